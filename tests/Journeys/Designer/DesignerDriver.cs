using System.Text.Json;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>Operates the designer as an administrator.</summary>
internal sealed class DesignerDriver(IPage page)
{
    public IPage Page => page;
    public ILocator Cards => page.Locator(".react-flow__node");
    public ILocator Arrows => page.Locator(".react-flow__edge");

    /// <summary>Each line has one, whether it is an arrow or a chip.</summary>
    public ILocator InsertButtons => page.Locator(".plus");
    public ILocator SaveState => page.Locator(".saving");
    public ILocator Inspector => page.Locator(".inspector");

    /// <summary>Signs in as the administrator without opening a page.</summary>
    public static async Task<DesignerDriver> CreateAsync(Browser browser, string url, int width = 1280)
    {
        var official = await Official.CreateAsync(browser, url, width);
        await official.SwitchUserAsync(Accounts.Administrator);
        return new(official.Page);
    }

    /// <summary>Creates and opens a procedure, and returns its id.</summary>
    public async Task<string> CreateProcedureAsync(string name)
    {
        await page.GotoAsync("/designer");
        await page.GetByRole(AriaRole.Button, new() { Name = "Quy trình mới" }).ClickAsync();
        await page.Locator("dialog").GetByLabel("Tên quy trình").FillAsync(name);
        await page.GetByRole(AriaRole.Button, new() { Name = "Tạo và mở" }).ClickAsync();
        await page.Locator(".designer").WaitForAsync();
        return new Uri(page.Url).Segments[^1];
    }

    public async Task OpenAsync(string id)
    {
        await page.GotoAsync($"/designer/{id}");
        await page.Locator(".designer").WaitForAsync();
    }

    /// <summary>A short procedure opens unfolded already.</summary>
    public async Task UnfoldAllAsync()
    {
        var button = page.Locator(".diagram-tools select + button");
        if (await button.TextContentAsync() == "Mở mọi lối khác")
            await button.ClickAsync();
    }

    public Task WaitUntilSavedAsync() => Assertions.Expect(SaveState).ToHaveAttributeAsync("data-state", "saved");

    public Task WaitForSaveStateAsync(string state) =>
        Assertions.Expect(SaveState).ToHaveAttributeAsync("data-state", state);

    /// <summary>Drags a kind from the palette. On the margin of the diagram, the new step follows the selected one.</summary>
    public Task DragKindAsync(string kind, ILocator? onto = null) =>
        page.Locator(".palette")
            .GetByRole(AriaRole.Button, new() { Name = kind, Exact = true })
            .DragToAsync(
                onto ?? page.Locator(".canvas"),
                new() { TargetPosition = onto is null ? new() { X = 2, Y = 2 } : null }
            );

    public Task DeselectAsync() =>
        page.Locator(".canvas")
            .ClickAsync(
                new()
                {
                    Position = new() { X = 2, Y = 2 },
                }
            );

    /// <summary>Drags the chip of an outcome to a card.</summary>
    public async Task DragOutcomeAsync(string from, string outcome, string to)
    {
        await Card(from).Locator(".chip-text", new() { HasText = outcome }).HoverAsync();
        await page.Mouse.DownAsync();
        await Card(to).HoverAsync();
        await page.Mouse.UpAsync();
    }

    /// <summary>Chooses from the open list.</summary>
    public Task PickAsync(string name) =>
        page.Locator(".picker-words > span").GetByText(name, new() { Exact = true }).ClickAsync();

    public ILocator Step(string id) => page.Locator($".react-flow__node[data-id='{id}']");

    public ILocator Card(string name) =>
        page.Locator(".react-flow__node")
            .Filter(new() { Has = page.Locator(".card-name").GetByText(name, new() { Exact = true }) });

    public Task RenameStepAsync(string name) =>
        Inspector.GetByLabel("Tên bước", new() { Exact = true }).FillAsync(name);

    /// <summary>Presses each key. An item in double quotes is typed as text.</summary>
    public async Task PressKeysAsync(params string[] keys)
    {
        foreach (var key in keys)
            if (key.StartsWith('"'))
                await page.Keyboard.TypeAsync(key.Trim('"'));
            else
                await page.Keyboard.PressAsync(key);
    }

    /// <summary>Presses Tab until the canvas has the focus.</summary>
    public async Task TabToCanvasAsync()
    {
        for (var stops = 0; stops < 80; stops++)
        {
            if (
                await page.EvaluateAsync<bool>(
                    "() => document.activeElement?.classList.contains('canvas-focus') ?? false"
                )
            )
                return;
            await page.Keyboard.PressAsync("Tab");
        }
        throw new InvalidOperationException("Tab does not come to the canvas.");
    }

    /// <summary>The draft as the server holds it.</summary>
    public async Task<JsonElement> DraftAsync(string id, string version = "Latest") =>
        (
            await (
                await page.Context.APIRequest.GetAsync(
                    $"/elsa/api/workflow-definitions/by-definition-id/{id}?versionOptions={version}"
                )
            ).JsonAsync()
        )!.Value;

    public async Task<IReadOnlyList<string>> LinesOfAsync(string id) =>
        [
            .. (await DraftAsync(id))
                .GetProperty("root")
                .GetProperty("connections")
                .EnumerateArray()
                .Select(line =>
                    $"{line.GetProperty("source").GetProperty("activity")}:{line.GetProperty("source").GetProperty("port")}>{line.GetProperty("target").GetProperty("activity")}"
                ),
        ];
}
