using Microsoft.Playwright;

namespace Procedures.Journeys.Manual;

/// <summary><c>SCREENSHOTS=1 ./test Journeys.Manual</c> takes all pictures of the manual and of the guides.</summary>
internal static class Screenshots
{
    public static bool AreEnabled => Environment.GetEnvironmentVariable("SCREENSHOTS") == "1";

    public static string PathOf(string file) => Path.Combine(Repository.Root, "docs", "screenshots", file);

    /// <summary>Saves what a window of this size shows.</summary>
    public static async Task SaveScreenshotAsync(this IPage page, string name, int width = 1280, int height = 800)
    {
        if (!AreEnabled)
            return;
        var sizeBefore = page.ViewportSize!;
        await page.SetViewportSizeAsync(width, height);
        await page.ScreenshotAsync(
            new()
            {
                Path = PathOf($"{name}.jpg"),
                Type = ScreenshotType.Jpeg,
                Quality = 75,
                Animations = ScreenshotAnimations.Disabled,
            }
        );
        await page.SetViewportSizeAsync(sizeBefore.Width, sizeBefore.Height);
    }
}
