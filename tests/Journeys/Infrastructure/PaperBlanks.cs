using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>For a journey that is not about papers.</summary>
internal static class PaperBlanks
{
    /// <summary>Chooses to leave the blanks of a check page for handwriting, if it has any.</summary>
    public static async Task LeaveBlanksAsync(this IPage page)
    {
        foreach (var tick in await page.Locator("#leave-blank").AllAsync())
            await tick.CheckAsync();
    }
}
