using System.Diagnostics;
using System.Text.Json;
using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>Waits by polling the page, because a fast page can fire its events before a test listens.</summary>
internal static class PageWaits
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Marks a page whose form was submitted. Our script may delay the submission, and so the navigation.
    /// </summary>
    public const string MarkSentForms = """
        addEventListener('submit', event => {
          if (event.defaultPrevented && !event.target.closest('#designer') && !event.submitter?.hasAttribute('formaction'))
            document.documentElement.dataset.left = '';
        });
        """;

    /// <summary>Waits until the page has loaded. After a delayed submission, it waits for the next page.</summary>
    public static Task WaitUntilLoadedAsync(this IPage page) =>
        UntilAsync(
            page,
            "() => document.documentElement.dataset.left === undefined && document.readyState === 'complete'"
        );

    /// <summary>The form that was sent last has stayed on its page, so no next page is awaited.</summary>
    public static Task CancelNavigationWaitAsync(this IPage page) =>
        page.EvaluateAsync("() => delete document.documentElement.dataset.left");

    /// <summary>The paper beside a form arrives after the page, and also when the window grows wide. It moves the form.</summary>
    public static async Task WaitForPreviewAsync(this IPage page)
    {
        if (await page.Locator("[data-preview]").CountAsync() == 0)
            return;
        // the script sees a new width before the next frame
        await page.EvaluateAsync("() => new Promise(requestAnimationFrame)");
        await UntilAsync(page, "() => !document.querySelector('[data-preview][aria-busy]')");
    }

    /// <summary>A script's function that returns the text of a stored value, or nothing if the page's key does not open it.</summary>
    public const string Decrypt = """
        async ({ iv, data }) => {
          try {
            const hex = document.querySelector('main').dataset.draftKey;
            const bytes = Uint8Array.from(hex.match(/../g), pair => parseInt(pair, 16));
            const key = await crypto.subtle.importKey('raw', bytes, 'AES-GCM', false, ['decrypt']);
            const plain = await crypto.subtle.decrypt({ name: 'AES-GCM', iv: new Uint8Array(iv) }, key, new Uint8Array(data));
            return new TextDecoder().decode(plain);
          } catch {
            return '';
          }
        }
        """;

    /// <summary>Waits until the device's outbox holds a value that was typed into a form. It is stored in the background.</summary>
    /// <param name="isSaved">whether the server must have confirmed the draft</param>
    public static Task WaitUntilStoredAsync(this IPage page, string typed, bool isSaved = false) =>
        UntilAsync(
            page,
            $$"""
            async () => {
              const resultOf = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result)));
              const database = await resultOf(indexedDB.open('procedures'));
              const stored = await resultOf(database.transaction('outbox').objectStore('outbox').getAll());
              database.close();
              const items = (await Promise.all(stored.map({{Decrypt}}))).filter(Boolean).map(text => JSON.parse(text));
              const typed = {{JsonSerializer.Serialize(typed)}};
              const holding = items.filter(item => item.entries?.some(([, value]) => value === typed));
              return holding.some(item => (item.savedRevision === item.revision) === {{(isSaved ? "true" : "false")}});
            }
            """
        );

    /// <summary>Runs an action that navigates or reloads, and waits until the new page has loaded.</summary>
    public static async Task RunAndWaitForLoadAsync(this IPage page, Func<Task> action)
    {
        await page.EvaluateAsync("() => { document.documentElement.dataset.left = ''; }");
        await action();
        await page.WaitUntilLoadedAsync();
    }

    private static async Task UntilAsync(IPage page, string condition)
    {
        for (var startTime = Stopwatch.GetTimestamp(); ; await Task.Delay(20))
        {
            try
            {
                if (await page.EvaluateAsync<bool>(condition))
                    return;
            }
            catch (PlaywrightException) when (Stopwatch.GetElapsedTime(startTime) < MaxWait)
            {
                // the page navigated during the poll
            }
            if (Stopwatch.GetElapsedTime(startTime) > MaxWait)
                throw new TimeoutException($"{page.Url} does not come to: {condition}");
        }
    }
}
