namespace Procedures.Organisations;

/// <summary>A value that an office keeps about a member, beside those that the procedures decide.</summary>
/// <param name="Label">also the title of its column in an export</param>
/// <param name="OtherTitles">what offices' own lists call that column</param>
public sealed record MemberDetail(string Id, Text Label, ImmutableArray<string> OtherTitles);

/// <summary>The details that every office has. An office adds its own by naming them.</summary>
public static class MemberDetails
{
    /// <summary>The id of an office's own detail is its title after this prefix.</summary>
    public const string CustomPrefix = "own:";

    public const string Phone = "phone",
        Address = "address",
        NativePlace = "nativePlace",
        Occupation = "occupation",
        Workplace = "workplace",
        Education = "education",
        Qualification = "qualification",
        PoliticalTraining = "politicalTraining",
        Religion = "religion";

    public static readonly StringComparer IdComparer = StringComparer.OrdinalIgnoreCase;

    public static readonly ImmutableArray<MemberDetail> Known =
    [
        new(Phone, new("Điện thoại", "Phone"), ["Số điện thoại", "SĐT", "Số ĐT", "Điện thoại liên hệ", "Di động"]),
        new(
            Address,
            new("Nơi cư trú", "Address"),
            ["Địa chỉ", "Nơi ở hiện nay", "Chỗ ở hiện nay", "Nơi thường trú", "Địa chỉ thường trú", "Nơi ở"]
        ),
        new(NativePlace, new("Quê quán", "Native place"), ["Nguyên quán"]),
        new(Occupation, new("Nghề nghiệp", "Occupation"), ["Nghề nghiệp hiện nay", "Công việc chính đang làm"]),
        new(Workplace, new("Nơi làm việc", "Place of work or study"), ["Nơi công tác, học tập"]),
        new(
            Education,
            new("Trình độ học vấn", "Education"),
            ["Học vấn", "Học vấn phổ thông", "Giáo dục phổ thông", "Trình độ văn hóa", "Văn hóa"]
        ),
        new(
            Qualification,
            new("Trình độ chuyên môn", "Professional qualification"),
            ["Chuyên môn", "Chuyên môn nghiệp vụ", "Trình độ chuyên môn nghiệp vụ", "Trình độ CM"]
        ),
        new(
            PoliticalTraining,
            new("Lý luận chính trị", "Political training"),
            ["Trình độ lý luận chính trị", "Trình độ LLCT", "LLCT", "Trình độ chính trị", "Lý luận"]
        ),
        new(Religion, new("Tôn giáo", "Religion"), []),
    ];

    public static readonly ImmutableArray<string> KnownIds = [.. Known.Select(detail => detail.Id)];

    public static bool IsCustom(string id) => id.StartsWith(CustomPrefix, StringComparison.Ordinal);

    public static bool IsDetail(string id) => IsCustom(id) || KnownIds.Contains(id);

    /// <summary>An office's own detail has its title in both languages.</summary>
    public static Text LabelOf(string id) =>
        IsCustom(id)
            ? new(id[CustomPrefix.Length..])
            : Known.FirstOrDefault(detail => detail.Id == id)?.Label ?? new(id);

    /// <summary>Returns each id once: the known details in their order, then the office's own by title.</summary>
    public static IEnumerable<string> Sort(IEnumerable<string> ids) =>
        ids.Distinct(IdComparer)
            .OrderBy(id => IsCustom(id) ? KnownIds.Length : KnownIds.IndexOf(id))
            .ThenBy(TextFolding.Fold, StringComparer.Ordinal);
}
