using System.Text.RegularExpressions;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>One title in the column of posts, such as "Ủy viên Ban Thường vụ Đảng ủy xã".</summary>
public sealed partial record PartyTitle(string Words)
{
    private const string MemberOf = "(?:uy vien|uv) ?";
    private const string Commission = "(?:uy ban kiem tra|ub kiem tra|ubkt)";
    private const string OfStanding = $"(?:{MemberOf})?(?:ban thuong vu|thuong vu|btv)|{MemberOf}tv";
    private const string OfCommission = $"(?:{MemberOf}|pho chu nhiem |pcn ){Commission}";
    private const string OfCell = $"chi uy vien|cuv|{MemberOf}(?:ban )?chi uy";
    private const string OfProvince = "tinh uy vien|thanh uy vien|tuv";
    private const string OfCommittee = $"dang uy vien|duv|{MemberOf}(?:ban chap hanh|bch)";
    private const string Deputy = "pho bi thu|pbt";

    /// <summary>Other words after a title name something else, such as the committee of the Youth Union.</summary>
    private const string PartyPlace =
        "chi bo|cb|dang uy|dang bo|du|db|tinh uy|thanh uy|xa|phuong|dac khu|co so|bo phan|khoa|nhiem ky";

    /// <summary>The words without accents, case and punctuation.</summary>
    public string Key { get; } = CellText.Key(Words);

    /// <summary>Splits the text of a spreadsheet cell into its titles. Words that say "no post" are left out.</summary>
    public static IEnumerable<PartyTitle> Parse(string cell) =>
        Separator()
            .Split(cell)
            .SelectMany(SplitLines)
            .Where(words => !MemberWords.IsNoPost(words))
            .Select(words => new PartyTitle(words));

    /// <summary>A deputy secretary of a committee also sits on its standing committee, if it has one.</summary>
    public bool IsDeputySecretary => SeatTitle().Match(Key).Groups["deputy"].Success;

    /// <summary>The body in which the title gives a seat. Null if it names none.</summary>
    public (string Body, PostLevel Level)? FindSeat()
    {
        var match = SeatTitle().Match(Key);
        if (!match.Success)
            return null;
        var level = Has("province") ? PostLevel.Province : MemberWords.LevelOf(match.Groups["place"].Value);
        if (Has("standing"))
            return (Bodies.StandingCommittee, level ?? PostLevel.Committee);
        if (Has("commission"))
            return (Bodies.InspectionCommission, level ?? PostLevel.Committee);
        // a cell's deputy holds a post, and a small cell has no committee
        if (Has("deputy") && level is null or PostLevel.Cell)
            return null;
        if (Has("cell") || level == PostLevel.Cell)
            return (Bodies.CellCommittee, PostLevel.Cell);
        return (Bodies.FullCommittee, level ?? PostLevel.Committee);

        bool Has(string group) => match.Groups[group].Success;
    }

    /// <summary>
    /// Splits a text where a new title begins, because the line breaks of a spreadsheet cell have already become
    /// spaces. A text that does not begin with a title is not split, so that a former secretary ("Nguyên Bí thư") is
    /// not read as a secretary.
    /// </summary>
    private static IEnumerable<string> SplitLines(string text)
    {
        var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var first = 0;
        var next = LengthOfTitle(words, 0);
        while (next > 0 && next < words.Length)
        {
            var length = LengthOfTitle(words, next);
            var isFormer = CellText.Key(words[next - 1]) == "nguyen";
            if (length > 0 && !isFormer)
            {
                yield return string.Join(' ', words[first..next]);
                first = next;
            }
            next += Math.Max(1, length);
        }
        yield return string.Join(' ', words[first..]);
    }

    /// <summary>
    /// If a title begins at this word, returns how many words its opening phrase has. Otherwise returns 0.
    /// </summary>
    private static int LengthOfTitle(string[] words, int at)
    {
        const int MaxWords = 3;
        // without accents, the committee of an institute ("Đảng ủy Viện …") would read as "Đảng ủy viên"
        var beginning = words
            .Skip(at)
            .Take(MaxWords)
            .TakeWhile(word => !word.Equals("viện", StringComparison.OrdinalIgnoreCase));
        var match = TitleStart().Match(CellText.Key(string.Join(' ', beginning)));
        return match.Success ? match.Value.Split(' ').Length : 0;
    }

    [GeneratedRegex(@"[,;/+()]| [-–] |\bkiêm\b| và (?=ủy|uỷ|uv|bí|phó|chủ nhiệm|chi|đảng)", RegexOptions.IgnoreCase)]
    private static partial Regex Separator();

    [GeneratedRegex(@"^(?:(?:pho )?(?:bi thu|chu nhiem)|(?:(?:chi|dang|tinh|thanh) )?uy vien|uv\w*|[cdt]uv|p?bt)\b")]
    private static partial Regex TitleStart();

    [GeneratedRegex(
        $"^(?:(?<standing>{OfStanding})|(?<commission>{OfCommission})|(?<cell>{OfCell})|(?<province>{OfProvince})"
            + $@"|{OfCommittee}|(?<deputy>{Deputy}))(?: (?<place>(?:{PartyPlace})\b.*))?$"
    )]
    private static partial Regex SeatTitle();
}
