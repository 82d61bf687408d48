namespace Procedures.Organisations;

/// <summary>A value that an office keeps about a member, beside those that the procedures decide.</summary>
/// <param name="Label">also the title of its column in an export</param>
/// <param name="OtherTitles">what offices' own lists call that column</param>
public sealed record MemberDetail(string Id, Text Label, ImmutableArray<string> OtherTitles);

/// <summary>The details that every office has. An office adds its own by naming them.</summary>
public static class MemberDetails
{
    /// <summary>The id of an office's own detail is its title after this prefix.</summary>
    public const string OwnPrefix = "own:";

    public static readonly ImmutableArray<MemberDetail> Known =
    [
        new("phone", new("Điện thoại", "Phone"), ["Số điện thoại", "SĐT", "Số ĐT", "Điện thoại liên hệ", "Di động"]),
        new(
            "address",
            new("Nơi cư trú", "Address"),
            ["Địa chỉ", "Nơi ở hiện nay", "Chỗ ở hiện nay", "Nơi thường trú", "Địa chỉ thường trú", "Nơi ở"]
        ),
        new("nativePlace", new("Quê quán", "Native place"), ["Nguyên quán"]),
        new("occupation", new("Nghề nghiệp", "Occupation"), ["Nghề nghiệp hiện nay", "Công việc chính đang làm"]),
        new(
            "education",
            new("Trình độ học vấn", "Education"),
            ["Học vấn", "Học vấn phổ thông", "Giáo dục phổ thông", "Trình độ văn hóa", "Văn hóa"]
        ),
        new(
            "politicalTraining",
            new("Lý luận chính trị", "Political training"),
            ["Trình độ lý luận chính trị", "Trình độ LLCT", "LLCT", "Trình độ chính trị", "Lý luận"]
        ),
        new("religion", new("Tôn giáo", "Religion"), []),
    ];
}
