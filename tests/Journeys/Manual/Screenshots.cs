using Microsoft.Playwright;

namespace Procedures.Journeys.Manual;

/// <summary><c>SCREENSHOTS=1 ./test Journeys.Manual</c> takes all pictures of the manual and of the guides.</summary>
internal static class Screenshots
{
    public static bool AreEnabled => Environment.GetEnvironmentVariable("SCREENSHOTS") == "1";

    public static string PathOf(string file) => Path.Combine(Repository.Root, "docs", "screenshots", file);

    /// <summary>Saves the page down to the foot of an element, so that nothing is cut off.</summary>
    public static async Task SaveScreenshotDownToAsync(this IPage page, string name, string selector)
    {
        const int Margin = 8;
        var last = (await page.Locator(selector).First.BoundingBoxAsync())!;
        await page.SaveScreenshotAsync(name, height: (int)(last.Y + last.Height) + Margin);
    }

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
                Quality = 82,
                Animations = ScreenshotAnimations.Disabled,
            }
        );
        await page.SetViewportSizeAsync(sizeBefore.Width, sizeBefore.Height);
    }
}
