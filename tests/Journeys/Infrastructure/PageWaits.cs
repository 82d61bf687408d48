using System.Diagnostics;
using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>Waits by asking the page itself: the events of a page that is quick can pass before anybody listens.</summary>
internal static class PageWaits
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>Until the page has loaded.</summary>
    public static Task LoadedAsync(this IPage page) => UntilAsync(page, "() => document.readyState === 'complete'");

    /// <summary>Does what leads to another page, or to the same one anew, and waits until that has loaded.</summary>
    public static async Task LeaveAsync(this IPage page, Func<Task> act)
    {
        await page.EvaluateAsync("() => { document.documentElement.dataset.left = ''; }");
        await act();
        await UntilAsync(
            page,
            "() => document.documentElement.dataset.left === undefined && document.readyState === 'complete'"
        );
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
