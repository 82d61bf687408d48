using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>A user with a keyboard and a screen reader. Scripts only read the page: they never focus, fill or click.</summary>
internal sealed class KeyboardUser(IPage page)
{
    private const int MaxTabs = 80;

    // a page may open with the focus on a group of buttons, whose text begins like its first button
    private const string NameOfFocusScript = """
        () => {
          const active = document.activeElement;
          if (active.localName === 'div') return '';
          return active.getAttribute('aria-label') ?? (active.labels?.[0] ?? active).textContent.trim().replace(/\s+/g, ' ');
        }
        """;

    public IPage Page => page;

    public async Task PressAsync(params string[] keys)
    {
        foreach (var key in keys)
            await page.Keyboard.PressAsync(key);
    }

    /// <summary>Replaces the text of the focused field.</summary>
    public async Task TypeAsync(string text)
    {
        await Assertions.Expect(page.Locator("input:focus, textarea:focus")).ToBeVisibleAsync();
        await PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(text);
    }

    /// <summary>Searches the open picker and chooses the first match.</summary>
    public async Task PickAsync(string text)
    {
        await Assertions.Expect(page.Locator("dialog input:focus")).ToBeVisibleAsync();
        await page.Keyboard.InsertTextAsync(text);
        await PressAsync("Enter");
    }

    /// <summary>Presses Tab until the name of the focused control starts with this text.</summary>
    public async Task TabToAsync(string name)
    {
        for (var stop = 0; stop < MaxTabs; stop++)
        {
            if ((await page.EvaluateAsync<string>(NameOfFocusScript)).StartsWith(name, StringComparison.Ordinal))
                return;
            await PressAsync("Tab");
        }
        throw new InvalidOperationException($"Tab does not come to “{name}”.");
    }
}
