using System.Collections.Frozen;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>What a column of a list can be.</summary>
public enum ImportField
{
    Unknown,
    Order,
    Remark,

    // of both lists
    Name,

    // of members
    FamilyName,
    GivenName,
    BirthDate,
    Male,
    Female,
    Cell,
    CellCode,
    JoinDate,
    OfficialDate,
    DecisionDate,
    State,
    PersonalId,
    CardNumber,
    MemberNumber,
    Sex,
    Ethnicity,
    Post,
    Email,

    // of organisations
    NameEn,
    Code,
    Parent,
    Type,
    Kind,
    Area,
    Flags,
    Founded,
    Members,
}

/// <summary>
/// The column titles that offices use, compared without diacritics, case and punctuation.
/// If two columns mean the same field, the title that is listed first below wins.
/// </summary>
internal static class ColumnTitles
{
    /// <summary>The columns of a member list that mean the same in every table about people.</summary>
    private static readonly ImportField[] FieldsInAnyTable =
    [
        ImportField.Name,
        ImportField.BirthDate,
        ImportField.Cell,
        ImportField.Sex,
        ImportField.PersonalId,
        ImportField.CardNumber,
        ImportField.MemberNumber,
        ImportField.Email,
    ];

    private static readonly Dictionary<string, string> Abbreviations = new()
    {
        ["qd"] = "quyet dinh",
        ["dv"] = "dang vien",
        ["tcd"] = "to chuc dang",
    };

    /// <summary>In each line, the first title is the one that we use. The others are its alternatives.</summary>
    private static readonly string[][] RecordTitles =
    [
        .. new[]
        {
            "Xếp loại|Kết quả xếp loại|Mức xếp loại|Xếp loại chất lượng|Kết quả đánh giá, xếp loại|Kết quả",
            "Năm|Năm xếp loại|Năm đánh giá|Năm khen thưởng",
            "Số quyết định|Quyết định số|Số, ký hiệu quyết định",
            "Ngày quyết định|Ngày ký quyết định|Ngày ban hành|Ngày ký|Ngày, tháng, năm quyết định",
            "Hình thức|Hình thức khen thưởng",
            "Năm tuổi Đảng|Số năm tuổi Đảng|Loại huy hiệu|Huy hiệu Đảng",
            "Ngày đại hội|Thời gian đại hội|Ngày tổ chức đại hội",
            "Số cấp ủy viên|Số lượng cấp ủy|Số lượng cấp ủy viên",
            "Ngày họp hằng tháng|Ngày họp hàng tháng|Ngày sinh hoạt định kỳ|Ngày họp",
        }.Select(titles => Array.ConvertAll(titles.Split('|'), KeyOf)),
    ];

    private static readonly FrozenDictionary<string, (ImportField Field, int Rank)> MemberTitles = Table(
        (ImportField.Order, "STT|TT|Số TT|Số thứ tự|No"),
        (ImportField.Remark, "Ghi chú"),
        (
            ImportField.Name,
            "Họ và tên|Họ tên|Họ và tên khai sinh|Họ tên khai sinh|Họ và tên đảng viên|Họ tên đảng viên|Họ, chữ đệm và tên|Họ, chữ đệm và tên khai sinh|Họ đệm và tên|Tên đảng viên|"
                + "Họ và tên đang dùng|Họ tên đang dùng|Họ và tên thường dùng|Họ tên thường dùng"
        ),
        (ImportField.FamilyName, "Họ đệm|Họ và chữ đệm|Họ, chữ đệm|Họ và đệm|Họ và tên đệm|Họ"),
        (ImportField.GivenName, "Tên"),
        (
            ImportField.BirthDate,
            "Ngày sinh|Ngày, tháng, năm sinh|Ngày tháng năm sinh|Sinh ngày|Ngày/tháng/năm sinh|Năm sinh|NTNS"
        ),
        (ImportField.Male, "Ngày sinh Nam|Ngày, tháng, năm sinh Nam|Năm sinh Nam|Giới tính Nam|Nam"),
        (ImportField.Female, "Ngày sinh Nữ|Ngày, tháng, năm sinh Nữ|Năm sinh Nữ|Giới tính Nữ|Nữ|Là nữ"),
        (
            ImportField.Cell,
            "Chi bộ|Chi bộ đang sinh hoạt|Chi bộ sinh hoạt|Sinh hoạt tại chi bộ|Tên chi bộ|Thuộc chi bộ|Nơi sinh hoạt|Nơi đang sinh hoạt|Đơn vị sinh hoạt|Tổ chức đảng đang sinh hoạt|Đơn vị"
        ),
        (ImportField.CellCode, "Mã chi bộ|Mã tổ chức đảng|Mã TCĐ|Mã đơn vị"),
        (
            ImportField.JoinDate,
            "Ngày vào Đảng|Ngày kết nạp|Ngày vào Đảng (dự bị)|Ngày vào Đảng, ngày chính thức|Ngày kết nạp, ngày chính thức|Ngày vào Đảng dự bị, chính thức|Ngày kết nạp Đảng|Ngày kết nạp vào Đảng|"
                + "Ngày, tháng, năm vào Đảng|Ngày vào Đảng Cộng sản Việt Nam|Ngày vào ĐCSVN|Ngày vào Đảng Kết nạp|Vào Đảng|Vào Đảng Dự bị|Ngày dự bị|Năm vào Đảng"
        ),
        (
            ImportField.OfficialDate,
            "Ngày chính thức|Ngày vào Đảng (chính thức)|Ngày, tháng, năm vào Đảng Chính thức|Ngày công nhận|Ngày công nhận chính thức|Ngày công nhận đảng viên chính thức|Ngày chuyển chính thức|"
                + "Ngày kết nạp Chính thức|Vào Đảng Chính thức|Chính thức"
        ),
        (ImportField.DecisionDate, "Ngày quyết định kết nạp|Ngày QĐ kết nạp|Ngày quyết định|Ngày QĐ"),
        (
            ImportField.State,
            "Trạng thái|Tình trạng|Loại đảng viên|Trạng thái đảng viên|Tình trạng sinh hoạt|Diện đảng viên|Tình trạng đảng viên|Trạng thái sinh hoạt"
        ),
        (
            ImportField.PersonalId,
            "Số định danh cá nhân|Số định danh|Mã định danh cá nhân|Số CCCD|CCCD|Số căn cước|Số căn cước công dân|Căn cước công dân|Căn cước|CMND/CCCD|Số CMND/CCCD|CCCD/CMND|Số CCCD/CMND|Số định danh cá nhân/CCCD|"
                + "Số CMND|CMND"
        ),
        (ImportField.CardNumber, "Số thẻ đảng viên|Số thẻ ĐV|Số TĐV|Số thẻ Đảng|Thẻ đảng viên|Số thẻ"),
        (ImportField.MemberNumber, "Số lý lịch|Số lý lịch đảng viên|Số LL|Số LLĐV"),
        (ImportField.Sex, "Giới tính|Nam/Nữ|Phái"),
        (ImportField.Ethnicity, "Dân tộc"),
        (
            ImportField.Post,
            "Chức vụ trong Đảng|Chức vụ Đảng|Chức vụ đảng hiện nay|Chức danh trong Đảng|Chức vụ trong cấp ủy|Chức danh|Chức vụ"
        ),
        (ImportField.Email, "Thư điện tử|Email|E-mail|Địa chỉ email|Địa chỉ thư điện tử|Hộp thư điện tử")
    );

    private static readonly FrozenDictionary<string, (ImportField Field, int Rank)> OrganisationTitles = Table(
        (ImportField.Order, "STT|TT|Số TT|Số thứ tự|No"),
        (ImportField.Remark, "Ghi chú"),
        (
            ImportField.Name,
            "Tên tổ chức đảng|Tổ chức đảng|Tên TCĐ|Đảng bộ/chi bộ|Đảng bộ, chi bộ|Tên đảng bộ, chi bộ|Tên đơn vị"
        ),
        (ImportField.NameEn, "Tên tiếng Anh"),
        (ImportField.Code, "Mã tổ chức đảng|Mã TCĐ|Mã đơn vị|Mã chi bộ|Mã"),
        (
            ImportField.Parent,
            "Trực thuộc (mã)|Mã cấp trên|Mã tổ chức đảng cấp trên|Trực thuộc|Tổ chức đảng cấp trên|Đảng bộ cấp trên|Cấp trên"
        ),
        (ImportField.Type, "Loại hình|Loại tổ chức|Loại hình tổ chức|Loại tổ chức đảng"),
        (ImportField.Kind, "Loại hình cơ sở|Khối"),
        (ImportField.Area, "Khu vực"),
        (ImportField.Flags, "Đặc điểm"),
        (ImportField.Founded, "Ngày thành lập|Ngày QĐ thành lập|Ngày quyết định thành lập"),
        (ImportField.Members, "Số đảng viên|Tổng số đảng viên|Số lượng đảng viên|Tổng số ĐV|Số ĐV")
    );

    /// <summary>Returns the field that a title means and the rank of the match. 0 is the best match.</summary>
    public static (ImportField Field, int Rank) Match(string title, ListKind kind)
    {
        var table = kind == ListKind.Members ? MemberTitles : OrganisationTitles;
        if (
            !table.TryGetValue(CellText.Key(title), out var found)
            && title.IndexOf('(', StringComparison.Ordinal) is > 0 and var bracket
        )
            table.TryGetValue(CellText.Key(title[..bracket]), out found);
        // without diacritics "Năm" would match "Nam"
        return found.Field == ImportField.Male && title.EndsWith("năm", StringComparison.OrdinalIgnoreCase)
            ? default
            : found;
    }

    /// <summary>The other usual titles of a column in any table. They are normalised by <see cref="KeyOf"/>.</summary>
    public static IEnumerable<string> AlternativesFor(string label)
    {
        var key = KeyOf(label);
        var ofMembers = Alternatives(MemberTitles, FieldsInAnyTable);
        var ofOrganisations = Alternatives(OrganisationTitles, [ImportField.Name, ImportField.Code]);
        var ofRecords = RecordTitles.Where(titles => titles[0] == key).SelectMany(titles => titles);
        return ofMembers.Concat(ofOrganisations).Concat(ofRecords);

        // only a field's first two titles identify it for sure: "Đơn vị" may be anything
        IEnumerable<string> Alternatives(
            FrozenDictionary<string, (ImportField Field, int Rank)> table,
            ImportField[] fields
        ) =>
            table.TryGetValue(CellText.Key(label), out var meant) && meant.Rank <= 1 && fields.Contains(meant.Field)
                ? table
                    .Where(title => title.Value.Field == meant.Field)
                    .OrderBy(title => title.Value.Rank)
                    .Select(title => KeyOf(title.Key))
                : [];
    }

    /// <summary>The key of a title, with the usual abbreviations written out.</summary>
    public static string KeyOf(string title) =>
        string.Join(' ', CellText.Key(title).Split(' ').Select(word => Abbreviations.GetValueOrDefault(word, word)));

    private static FrozenDictionary<string, (ImportField, int)> Table(
        params (ImportField Field, string Titles)[] fields
    )
    {
        var table = new Dictionary<string, (ImportField, int)>();
        foreach (var (field, titles) in fields)
        foreach (var (rank, title) in titles.Split('|').Index())
            table.TryAdd(CellText.Key(title), (field, rank));
        return table.ToFrozenDictionary();
    }
}
