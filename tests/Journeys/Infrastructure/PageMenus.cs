using Microsoft.Playwright;

namespace Procedures.Journeys;

internal static class PageMenus
{
    /// <summary>Opens the menu of rare actions at the top of the page.</summary>
    public static Task OpenActionsAsync(this IPage page) => page.Locator(".head .actions > summary").ClickAsync();
}
