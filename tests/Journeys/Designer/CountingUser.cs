using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>Counts a user's clicks and entries. An entry is a typed value, a list choice or an attachment.</summary>
internal sealed class Effort
{
    public int Clicks { get; set; }
    public int Entries { get; set; }

    /// <summary>
    /// Estimates the time: 3 seconds for a tap, 60 to dictate or type an entry, and 40 to read a form.
    /// </summary>
    public int Seconds(int forms) => 3 * (Clicks + Entries) + 60 * Entries + 40 * forms;
}

/// <summary>A user who finds controls by their visible labels, and counts each click and entry.</summary>
internal sealed class CountingUser(IPage page, Effort effort)
{
    public IPage Page => page;

    /// <summary>Clicks the button or link with this text.</summary>
    public Task PressAsync(string text, ILocator? within = null) =>
        PressAsync(
            Within(within)
                .GetByRole(AriaRole.Button, new() { Name = text, Exact = true })
                .Or(Within(within).GetByRole(AriaRole.Link, new() { Name = text, Exact = true }))
        );

    public async Task PressAsync(ILocator target)
    {
        effort.Clicks++;
        await target.ClickAsync();
    }

    /// <summary>Ticks a checkbox or a radio button.</summary>
    public async Task TickAsync(string label, ILocator? within = null)
    {
        effort.Clicks++;
        await Within(within).GetByLabel(label).CheckAsync();
    }

    public async Task FillAsync(string label, string text, ILocator? within = null)
    {
        effort.Entries++;
        await Within(within).GetByLabel(label, new() { Exact = true }).FillAsync(text);
    }

    /// <summary>Chooses an option of a list by its label.</summary>
    public async Task ChooseAsync(string label, string option, ILocator? within = null)
    {
        effort.Entries++;
        await Within(within)
            .GetByLabel(label, new() { Exact = true })
            .SelectOptionAsync(new SelectOptionValue { Label = option });
    }

    public async Task AttachAsync(string label, FilePayload file)
    {
        effort.Entries++;
        await page.GetByLabel(label).SetInputFilesAsync(file);
    }

    private ILocator Within(ILocator? part) => part ?? page.Locator("body");
}
