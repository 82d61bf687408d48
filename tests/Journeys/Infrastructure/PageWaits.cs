using System.Diagnostics;
using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>Waits by asking the page itself: the events of a page that is quick can pass before anybody listens.</summary>
internal static class PageWaits
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>For every page of a browser. Our script may hold a form back, so its page may stay a while after the click.</summary>
    public const string MarkSentForms = """
        addEventListener('submit', event => {
          if (event.defaultPrevented && !event.target.closest('#designer') && !event.submitter?.hasAttribute('formaction'))
            document.documentElement.dataset.left = '';
        });
        """;

    /// <summary>Until the page has loaded. After a form was held back, that is the next page.</summary>
    public static Task LoadedAsync(this IPage page) =>
        UntilAsync(
            page,
            "() => document.documentElement.dataset.left === undefined && document.readyState === 'complete'"
        );

    /// <summary>The form that was sent last has stayed on its page, so no next page is awaited.</summary>
    public static Task StayAsync(this IPage page) =>
        page.EvaluateAsync("() => delete document.documentElement.dataset.left");

    /// <summary>The paper beside a form arrives after the page, and also when the window grows wide. It moves the form.</summary>
    public static async Task PaperShownAsync(this IPage page)
    {
        if (await page.Locator("[data-preview]").CountAsync() == 0)
            return;
        // the script hears of a new width before the next frame
        await page.EvaluateAsync("() => new Promise(requestAnimationFrame)");
        await UntilAsync(page, "() => !document.querySelector('[data-preview][aria-busy]')");
    }

    /// <summary>Does what leads to another page, or to the same one anew, and waits until that has loaded.</summary>
    public static async Task LeaveAsync(this IPage page, Func<Task> act)
    {
        await page.EvaluateAsync("() => { document.documentElement.dataset.left = ''; }");
        await act();
        await page.LoadedAsync();
    }

    private static async Task UntilAsync(IPage page, string holds)
    {
        for (var begun = Stopwatch.GetTimestamp(); ; await Task.Delay(20))
        {
            try
            {
                if (await page.EvaluateAsync<bool>(holds))
                    return;
            }
            catch (PlaywrightException) when (Stopwatch.GetElapsedTime(begun) < Patience)
            {
                // the page that was asked has just gone
            }
            if (Stopwatch.GetElapsedTime(begun) > Patience)
                throw new TimeoutException($"{page.Url} does not come to: {holds}");
        }
    }
}
