using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>Finds the usual words that claim an event: something that may happen at a meeting, but does not follow from a step being done.</summary>
internal static partial class EventClaims
{
    public static IEnumerable<string> Find(string text) => Claim().Matches(text).Select(claim => claim.Value);

    [GeneratedRegex(
        "(đã|được) (được )?(đọc|thảo luận|nhất trí|tuyên thệ)|đã (được )?(niêm phong|thông qua)|đọc lại",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Claim();
}
