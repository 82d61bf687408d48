using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>
/// Finds common phrases which claim that something happened at a meeting, such as "đã thảo luận". A completed step does
/// not prove that it happened.
/// </summary>
internal static partial class EventClaims
{
    public static IEnumerable<string> Find(string text) => Claim().Matches(text).Select(claim => claim.Value);

    [GeneratedRegex(
        "(đã|được) (được )?(đọc|thảo luận|nhất trí|tuyên thệ)|đã (được )?(niêm phong|thông qua)|đọc lại",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Claim();
}
