using Procedures.Api.Application.Register;
using Procedures.Organisations;

namespace Procedures.Api.Portal.Register;

/// <summary>One way to edit the entry of a member or an organisation.</summary>
/// <param name="Act">the name of the action in <see cref="RegisterForm"/></param>
public sealed record RegisterChoice(string Act, Text Title, Text Help)
{
    private static readonly RegisterChoice Change = new(
        "change",
        new("Thay đổi từ ngày", "Record a change"),
        new("Trước đây đúng, từ một ngày đã khác.", "The details were correct but have since changed.")
    );

    private static readonly RegisterChoice Correct = new(
        "correct",
        new("Sửa cho đúng", "Correct"),
        new("Ghi sai ngay từ đầu.", "The details were entered incorrectly.")
    );

    internal static readonly RegisterChoice[] ForMember =
    [
        Change,
        Correct,
        new(
            "move",
            new("Chuyển sinh hoạt", "Transfer to another cell"),
            new("Đã có quyết định, giấy giới thiệu.", "The decision and letter of introduction have been issued.")
        ),
        new(
            "recognise",
            new("Ghi công nhận chính thức", "Record full membership"),
            new("Đã có quyết định trên giấy.", "The decision has already been issued on paper.")
        ),
        new(
            "end",
            new("Ghi từ trần hoặc ra khỏi Đảng", "Record a death or departure"),
            new("Không xóa ai khỏi sổ.", "The person's record is kept.")
        ),
    ];

    internal static readonly RegisterChoice[] ForOrganisation =
    [
        Change with
        {
            Help = new("Đổi tên, mã, loại, nhiệm kỳ.", "A new name, code, type or term."),
        },
        Correct,
        new(
            "move",
            new("Chuyển cấp trên", "Change parent organisation"),
            new("Từ một ngày trực thuộc tổ chức khác.", "Move it under another organisation from a given date.")
        ),
        new(
            "end",
            new("Sáp nhập hoặc giải thể", "Merge or dissolve"),
            new("Đảng viên, hồ sơ đang mở chuyển theo.", "Members and open cases are transferred too.")
        ),
        new(
            "restore",
            new("Khôi phục tổ chức", "Restore organisation"),
            new("Việc sáp nhập hoặc giải thể đã ghi nhầm.", "The merger or dissolution was recorded by mistake.")
        ),
    ];

    /// <summary>The actions that fix a mistake in a person's register entry.</summary>
    /// <param name="days">the day of the person's last event of each kind</param>
    internal static IEnumerable<RegisterChoice> Amendments(IReadOnlyDictionary<MemberEvent, DateOnly> days)
    {
        if (days.TryGetValue(MemberEvent.Removal, out var removed))
        {
            yield return new("undo-removal", new("Khôi phục mục này", "Restore this entry"), RecordedAs(removed));
            yield break;
        }
        if (days.TryGetValue(MemberEvent.End, out var ended))
        {
            yield return new(
                "undo-end",
                new("Hủy việc từ trần, ra khỏi Đảng", "Undo a recorded death or departure"),
                RecordedAs(ended)
            );
            yield return new(
                "redate-end",
                new("Sửa ngày từ trần, ra khỏi Đảng", "Correct the date of death or departure"),
                RecordedAs(ended)
            );
        }
        if (days.TryGetValue(MemberEvent.Move, out var moved))
        {
            yield return new("undo-move", new("Hủy lần chuyển sinh hoạt", "Undo the transfer"), RecordedAs(moved));
            yield return new(
                "redate-move",
                new("Sửa ngày chuyển sinh hoạt", "Correct the transfer date"),
                RecordedAs(moved)
            );
        }
        yield return new(
            "join",
            new("Gộp với mục khác", "Merge with another entry"),
            new("Một người được ghi hai lần.", "The same person was entered twice.")
        );
        yield return new(
            "remove",
            new("Bỏ mục ghi nhầm", "Remove an entry added by mistake"),
            new("Người này không thuộc danh sách.", "This person does not belong on the list.")
        );
    }

    private static Text RecordedAs(DateOnly day) =>
        new($"Sổ đang ghi ngày {day.Print()}.", $"Currently recorded as {day.Print()}.");
}
