using Microsoft.Playwright;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>What somebody who counts his taps does on the pages of officials.</summary>
internal static class NewcomerActs
{
    /// <summary>The page without its menu.</summary>
    public static ILocator Content(this Newcomer hand) => hand.Page.GetByRole(AriaRole.Main);

    /// <summary>By the menu, which is at the side of a wide page and at the foot of a narrow one.</summary>
    public static async Task GoToAsync(this Newcomer hand, string entry)
    {
        var menu = hand.Page.GetByRole(AriaRole.Navigation, new() { NameRegex = new("^(Chính|Thanh dưới)$") });
        var folded = menu.Locator($"details:not([open]):has(a:text-is('{entry}')) > summary");
        if (await folded.CountAsync() > 0)
            await hand.PressAsync(folded);
        await hand.PressAsync(menu.GetByRole(AriaRole.Link, new() { Name = entry, Exact = true }));
    }

    /// <summary>One of several answers.</summary>
    /// <param name="words">a pattern of how it reads</param>
    public static Task AnswerAsync(this Newcomer hand, string words, ILocator? among = null) =>
        hand.PressAsync((among ?? hand.Content()).GetByRole(AriaRole.Radio, new() { NameRegex = new(words) }));

    /// <summary>Sends a step; what is shown once more is confirmed.</summary>
    public static async Task SendAsync(this Newcomer hand)
    {
        var page = hand.Page;
        await page.LeaveAsync(() => hand.PressAsync(page.Locator("main button[value=send]:visible").First));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        if (page.Url.Contains("/check", StringComparison.Ordinal))
        {
            await page.LeaveBlanksAsync();
            await page.LeaveAsync(() => hand.PressAsync(page.Locator("main form button.main")));
        }
        await Assertions.Expect(page.GetByRole(AriaRole.Status).First).ToContainTextAsync("Đã ghi nhận");
    }

    /// <summary>The page fits its width, and everybody can read it.</summary>
    public static async Task CheckAsync(this Newcomer hand)
    {
        await hand.Page.LoadedAsync();
        await hand.Page.ShouldFitItsWidthAsync();
        await hand.Page.ShouldBeAccessibleAsync();
    }
}
