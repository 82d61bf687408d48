using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

internal static partial class StartedCases
{
    /// <summary>Waits for the first form of a new case, or for its page, and returns the case's id.</summary>
    public static async Task<string> StartedCaseAsync(this IPage page)
    {
        await Assertions.Expect(page).ToHaveURLAsync(Started());
        await page.WaitUntilLoadedAsync();
        return Started().Match(page.Url).Groups[1].Value;
    }

    [GeneratedRegex(@"/(?:work-items|cases)/([0-9a-f-]{32,36})(?:-\d+|\?done=opened)$")]
    private static partial Regex Started();
}
