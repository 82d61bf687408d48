using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>How much somebody had to do: what was pressed, and what was typed, chosen from a list or attached.</summary>
internal sealed class Effort
{
    public int Clicks { get; set; }
    public int Entries { get; set; }

    /// <summary>How long it takes somebody who is used to it, as the monthly meeting is counted: 3 seconds a tap, 60 to say or type something, 40 to read a form.</summary>
    public int Seconds(int forms) => 3 * (Clicks + Entries) + 60 * Entries + 40 * forms;
}

/// <summary>Somebody at a page who reads only what stands on the screen. He presses what he reads and fills in what has a label; each of it counts.</summary>
internal sealed class Newcomer(IPage page, Effort effort)
{
    public IPage Page => page;

    /// <summary>A button or a link by its words.</summary>
    public Task PressAsync(string words, ILocator? within = null) =>
        PressAsync(
            Within(within)
                .GetByRole(AriaRole.Button, new() { Name = words, Exact = true })
                .Or(Within(within).GetByRole(AriaRole.Link, new() { Name = words, Exact = true }))
        );

    public async Task PressAsync(ILocator what)
    {
        effort.Clicks++;
        await what.ClickAsync();
    }

    /// <summary>A box, or one of several answers.</summary>
    public async Task TickAsync(string label, ILocator? within = null)
    {
        effort.Clicks++;
        await Within(within).GetByLabel(label).CheckAsync();
    }

    public async Task FillAsync(string label, string words, ILocator? within = null)
    {
        effort.Entries++;
        await Within(within).GetByLabel(label, new() { Exact = true }).FillAsync(words);
    }

    /// <summary>Out of a list, by the words of the line.</summary>
    public async Task ChooseAsync(string label, string line, ILocator? within = null)
    {
        effort.Entries++;
        await Within(within)
            .GetByLabel(label, new() { Exact = true })
            .SelectOptionAsync(new SelectOptionValue { Label = line });
    }

    public async Task AttachAsync(string label, FilePayload file)
    {
        effort.Entries++;
        await page.GetByLabel(label).SetInputFilesAsync(file);
    }

    private ILocator Within(ILocator? part) => part ?? page.Locator("body");
}
