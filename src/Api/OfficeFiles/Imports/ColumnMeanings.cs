using System.Collections.Frozen;
using System.Text.Json;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>What a column can mean: a field, a detail of a member, one of the office's own details, or nothing.</summary>
public static class ColumnMeanings
{
    /// <summary>The prefix of a column's id. The user's answer about the column has the same id.</summary>
    public const string Prefix = "column/";

    /// <summary>A column without a title is known only by its position, which says nothing about the next file.</summary>
    public const string UntitledPrefix = Prefix + "#";

    public const string Own = "own",
        Ignore = "ignore";

    private const int MaxTitleLength = 100;

    private static readonly (ImportField Field, Text Label)[] MemberFields =
    [
        (ImportField.Name, new("Họ và tên", "Full name")),
        (ImportField.FamilyName, new("Họ và chữ đệm", "Family and middle names")),
        (ImportField.GivenName, new("Tên", "Given name")),
        (ImportField.BirthDate, new("Ngày sinh", "Date of birth")),
        (ImportField.Male, new("Nam: ngày sinh hoặc đánh dấu", "Men: date of birth or a mark")),
        (ImportField.Female, new("Nữ: ngày sinh hoặc đánh dấu", "Women: date of birth or a mark")),
        (ImportField.Sex, new("Giới tính", "Sex")),
        (ImportField.Ethnicity, new("Dân tộc", "Ethnicity")),
        (ImportField.Cell, new("Chi bộ", "Cell")),
        (ImportField.CellCode, new("Mã chi bộ", "Cell code")),
        (ImportField.JoinDate, new("Ngày vào Đảng", "Date of admission")),
        (ImportField.OfficialDate, new("Ngày chính thức", "Full member since")),
        (ImportField.DecisionDate, new("Ngày quyết định kết nạp", "Admission decision date")),
        (ImportField.State, new("Trạng thái", "Status")),
        (ImportField.PersonalId, new("Số định danh cá nhân", "Identity number")),
        (ImportField.CardNumber, new("Số thẻ đảng viên", "Card number")),
        (ImportField.MemberNumber, new("Số lý lịch", "Member number")),
        (ImportField.Post, new("Chức vụ trong Đảng", "Party post")),
        (ImportField.Email, new("Thư điện tử", "Email")),
        (ImportField.Order, new("Số thứ tự", "Row number")),
    ];

    private static readonly (ImportField Field, Text Label)[] OrganisationFields =
    [
        (ImportField.Name, new("Tên tổ chức đảng", "Name")),
        (ImportField.NameEn, new("Tên tiếng Anh", "English name")),
        (ImportField.Code, new("Mã tổ chức đảng", "Code")),
        (ImportField.Parent, new("Trực thuộc", "Parent organisation")),
        (ImportField.Type, new("Loại tổ chức", "Type")),
        (ImportField.Kind, new("Loại hình cơ sở", "Category")),
        (ImportField.Area, new("Khu vực", "Area")),
        (ImportField.Flags, new("Đặc điểm", "Attributes")),
        (ImportField.Founded, new("Ngày thành lập", "Founded")),
        (ImportField.Members, new("Số đảng viên", "Number of members")),
        (ImportField.Order, new("Số thứ tự", "Row number")),
    ];

    private static readonly FrozenDictionary<string, string> DetailsByTitle = MemberDetails
        .Known.SelectMany(detail => detail.OtherTitles.Prepend(detail.Label.Vi), (detail, title) => (title, detail.Id))
        .DistinctBy(entry => DetailKey(entry.title))
        .ToFrozenDictionary(entry => DetailKey(entry.title), entry => entry.Id);

    /// <summary>The meanings from which a person chooses.</summary>
    public static IEnumerable<ReadChoice> ChoicesFor(ListKind kind)
    {
        var choices = FieldsOf(kind).Select(entry => new ReadChoice(IdOf(entry.Field), entry.Label));
        if (kind == ListKind.Members)
            choices = choices
                .Concat(MemberDetails.Known.Select(detail => new ReadChoice(detail.Id, detail.Label)))
                .Append(new(Own, new("Giữ làm mục riêng", "Keep under its own title")));
        return choices.Append(new(Ignore, new("Không nhập cột này", "Do not import")));
    }

    internal static string IdOf(ImportField field) => JsonNamingPolicy.CamelCase.ConvertName(field.ToString());

    /// <summary>The field of a meaning; <see cref="ImportField.Unknown"/> for the others.</summary>
    internal static ImportField FieldOf(string? meaning, ListKind kind) =>
        FieldsOf(kind).FirstOrDefault(entry => IdOf(entry.Field) == meaning).Field;

    /// <summary>Returns the meaning that a title usually has, and the rank of the match. Null if the title is unknown.</summary>
    internal static (string Meaning, int Rank)? Propose(string title, ListKind kind)
    {
        if (
            ColumnTitles.Match(title, kind) is (not (ImportField.Unknown or ImportField.Remark) and var field, var rank)
        )
            return (IdOf(field), rank);
        if (title == FaultyRows.Reason)
            return (Ignore, 0);
        return kind == ListKind.Members && DetailsByTitle.TryGetValue(DetailKey(title), out var detail)
            ? (detail, 0)
            : null;
    }

    /// <summary>Gives each column its id and a title that no other column has.</summary>
    internal static ListColumn[] NameColumns(IReadOnlyList<string> titles, int width)
    {
        var seen = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);
        return [.. Enumerable.Range(0, Math.Max(width, titles.Count)).Select(CreateColumn)];

        ListColumn CreateColumn(int column)
        {
            var title = titles.ElementAtOrDefault(column) ?? "";
            if (title.Length == 0)
                return new(column, $"{UntitledPrefix}{column + 1}", $"Cột {column + 1}");
            title = title[..Math.Min(title.Length, MaxTitleLength)];
            var times = seen[title] = seen.GetValueOrDefault(title) + 1;
            title = times == 1 ? title : $"{title} ({times})";
            // "!" is removed, because an id that contains it refers to a row, as in "Sheet1!20"
            return new(column, Prefix + title.ToLowerInvariant().Replace('!', ' ').TrimStart('#'), title);
        }
    }

    private static (ImportField Field, Text Label)[] FieldsOf(ListKind kind) =>
        kind == ListKind.Members ? MemberFields : OrganisationFields;

    /// <summary>The key leaves out "Trình độ", which lists often put above several columns.</summary>
    private static string DetailKey(string title) =>
        CellText.Key(title.Split('(')[0]).Replace("trinh do ", "", StringComparison.Ordinal);
}

/// <summary>A column of a sheet.</summary>
/// <param name="Position">counts from 0</param>
public sealed record ListColumn(int Position, string Id, string Title)
{
    /// <summary>One of <see cref="ColumnMeanings.ChoicesFor"/>. Null: neither its title nor an answer gives it one.</summary>
    public string? Meaning { get; init; }
}
