using System.Collections.Frozen;

namespace Procedures.Votes;

/// <summary>Why a person is not eligible, and the sentences that say so.</summary>
internal static class Causes
{
    public const string Probationary = "probationary",
        NotRecognisedYet = "not-recognised-yet",
        NotOfOrganisation = "not-of-organisation",
        NotAMember = "not-a-member",
        NotElected = "not-elected",
        HoldsPost = "holds-post";

    private static readonly FrozenDictionary<string, Text> TextByCause = new Dictionary<string, Text>
    {
        [Probationary] = new("đảng viên dự bị", "probationary"),
        [NotRecognisedYet] = new(
            "ngày {0:dd/MM/yyyy} chưa ký quyết định công nhận",
            "recognition decision not signed by {0:dd/MM/yyyy}"
        ),
        [NotOfOrganisation] = new("không thuộc {1} ngày đó", "not a member of {1} on that date"),
        [NotAMember] = new("không có trong danh sách đảng viên ngày đó", "not in the register on that date"),
        [NotElected] = new("không trúng cử cấp ủy", "not elected to the committee"),
        [HoldsPost] = new("đã trúng cử chức danh khác tại đại hội này", "elected to another post at this congress"),
    }.ToFrozenDictionary();

    /// <summary>Every bar gets this same message, so that its reason stays confidential.</summary>
    public static Text Barred(string name) =>
        new(
            $"{name}: cần trao đổi với đảng ủy cơ sở trước khi tiếp tục.",
            $"{name}: contact the grassroots committee before continuing."
        );

    public static Text Sentence(string name, Purpose purpose, string[] causes, DateOnly on, string organisation)
    {
        Text refused = purpose switch
        {
            Purpose.Election => new("không được ứng cử, nhận đề cử", "is not eligible to stand"),
            Purpose.Sponsorship => new("không được giới thiệu người vào Đảng", "cannot be a sponsor"),
            _ => new("không được chỉ định vào cấp ủy", "cannot be appointed to a committee"),
        };
        return new(
            $"{name} {refused.Vi}: {Joined(words => words.Vi)}.",
            $"{name} {refused.En}: {Joined(words => words.En)}."
        );

        string Joined(Func<Text, string> language) =>
            string.Join(
                "; ",
                causes.Select(cause =>
                    string.Format(CultureInfo.InvariantCulture, language(TextByCause[cause]), on, organisation)
                )
            );
    }
}
