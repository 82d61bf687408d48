using Procedures.Api.OfficeFiles.Excel;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The two sample files for imports. They have every known column and three example rows, which are never imported.</summary>
public static class SampleFiles
{
    public static readonly IReadOnlyList<SheetColumn> Members =
    [
        new("Mã chi bộ", 22),
        new("Chi bộ", 28),
        new("Họ và tên", 28),
        new("Ngày sinh", 13),
        new("Giới tính", 10),
        new("Dân tộc", 12),
        new("Số định danh cá nhân", 18),
        new("Số thẻ đảng viên", 18),
        new("Số lý lịch", 16),
        new("Ngày quyết định kết nạp", 15),
        new("Ngày vào Đảng", 13),
        new("Ngày chính thức", 13),
        new("Trạng thái", 13),
        new("Chức vụ trong Đảng", 22),
        new("Thư điện tử", 28),
        .. MemberDetails.Known.Select(detail => DetailColumn(detail.Id)),
    ];

    public static readonly IReadOnlyList<SheetColumn> Organisations =
    [
        new("Mã tổ chức đảng", 22),
        new("Tên tổ chức đảng", 40),
        new("Tên tiếng Anh", 36),
        new("Loại hình", 26),
        new("Trực thuộc (mã)", 18),
        new("Khu vực", 12),
        new("Đặc điểm", 26),
        new("Ngày thành lập", 14),
    ];

    public static SheetColumn DetailColumn(string id) => new(MemberDetails.LabelOf(id).Vi, 24);

    public static void Write(Stream to, ListKind kind)
    {
        DateOnly? Day(int year, int month, int day) => new DateOnly(year, month, day);
        using var writer = new SheetWriter(
            to,
            kind == ListKind.Members ? "Đảng viên" : "Tổ chức đảng",
            kind == ListKind.Members ? Members : Organisations
        );
        if (kind == ListKind.Members)
        {
            writer.WriteRow(
                "99.001.001",
                "Chi bộ thôn 1",
                Examples.People[0],
                Day(1985, 5, 14),
                "Nam",
                "Kinh",
                "099085000001",
                "99000001",
                "000001-VD",
                Day(2010, 5, 3),
                Day(2010, 5, 19),
                Day(2011, 5, 19),
                "Chính thức",
                "Bí thư chi bộ",
                "vidu1@example.invalid",
                "0900000001",
                "Thôn 1, xã Mẫu",
                "Xã Mẫu, tỉnh Mẫu",
                "Công chức",
                "Ủy ban nhân dân xã Mẫu",
                "12/12",
                "Đại học",
                "Trung cấp",
                "Không"
            );
            writer.WriteRow(
                "99.001.001",
                "Chi bộ thôn 1",
                Examples.People[1],
                "1961",
                "Nữ",
                "Kinh",
                "099161000002",
                "99000002",
                "000002-VD",
                default,
                Day(1990, 2, 3),
                Day(1991, 2, 3),
                "Chính thức"
            );
            writer.WriteRow(
                "99.001.002",
                "Chi bộ thôn 2",
                Examples.People[2],
                Day(2001, 9, 30),
                "Nam",
                "Gia Rai",
                "099201000003",
                default,
                default,
                Day(2026, 3, 5),
                Day(2026, 3, 26),
                default,
                "Dự bị"
            );
            return;
        }
        writer.WriteRow(
            "99.001",
            $"Đảng bộ xã {Examples.Mark}",
            "Example Commune Party Organisation",
            "Đảng bộ cơ sở",
            "99",
            "Miền núi",
            "Đồng bào dân tộc thiểu số",
            Day(2025, 7, 1)
        );
        writer.WriteRow(
            "99.001.001",
            $"Chi bộ thôn 1 {Examples.Mark}",
            "Example Hamlet 1 Cell",
            "Chi bộ",
            "99.001",
            "Miền núi",
            default,
            Day(2025, 7, 1)
        );
        writer.WriteRow(
            "99.001.002",
            $"Chi bộ thôn 2 {Examples.Mark}",
            "Example Hamlet 2 Cell",
            "Chi bộ",
            "99.001",
            "Miền núi",
            default,
            Day(2025, 7, 1)
        );
    }
}
