using Microsoft.Playwright;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>Portal actions for a user whose taps are counted.</summary>
internal static class PortalActions
{
    /// <summary>The page without its menu.</summary>
    public static ILocator Content(this CountingUser user) => user.Page.GetByRole(AriaRole.Main);

    /// <summary>Opens a menu entry. The menu is at the side of a wide page and at the foot of a narrow one.</summary>
    public static async Task GoToAsync(this CountingUser user, string entry)
    {
        var menu = user.Page.GetByRole(AriaRole.Navigation, new() { NameRegex = new("^(Chính|Thanh dưới)$") });
        var folded = menu.Locator($"details:not([open]):has(a:text-is('{entry}')) > summary");
        if (await folded.CountAsync() > 0)
            await user.PressAsync(folded);
        await user.PressAsync(menu.GetByRole(AriaRole.Link, new() { Name = entry, Exact = true }));
    }

    /// <summary>Chooses a radio button.</summary>
    /// <param name="pattern">a regular expression for its label</param>
    public static Task AnswerAsync(this CountingUser user, string pattern, ILocator? container = null) =>
        user.PressAsync((container ?? user.Content()).GetByRole(AriaRole.Radio, new() { NameRegex = new(pattern) }));

    /// <summary>Submits a step. If a review page follows, chooses to leave its blanks for handwriting, and confirms.</summary>
    public static async Task SendAsync(this CountingUser user)
    {
        var page = user.Page;
        await page.RunAndWaitForLoadAsync(() => user.PressAsync(page.Locator("main button[value=send]:visible").First));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        if (page.Url.Contains("/check", StringComparison.Ordinal))
        {
            await page.LeaveBlanksAsync();
            await page.RunAndWaitForLoadAsync(() => user.PressAsync(page.Locator("main form button.main")));
        }
        await Assertions.Expect(page.GetByRole(AriaRole.Status).First).ToContainTextAsync("Đã ghi nhận");
    }

    /// <summary>Checks that the page fits its width and is accessible.</summary>
    public static async Task CheckPageAsync(this CountingUser user)
    {
        await user.Page.WaitUntilLoadedAsync();
        await user.Page.ShouldFitItsWidthAsync();
        await user.Page.ShouldBeAccessibleAsync();
    }
}
