using Microsoft.Playwright;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

/// <summary>Draws a blueprint with the mouse.</summary>
internal static class MouseDrawer
{
    /// <summary>Cards of a row of the canvas, and how far they lie apart on the screen.</summary>
    private const int Columns = 5;
    private const float Across = 282,
        Down = 150;

    /// <summary>From an empty page to the saved draft; gives the procedure's id.</summary>
    public static async Task<string> DrawAsync(Drawer drawer, Blueprint blueprint)
    {
        var page = drawer.Page;
        await page.SetViewportSizeAsync(2240, 2000);
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });

        var id = await drawer.BeginAsync(blueprint.Name);
        var inspector = new MouseInspector(page, blueprint, await RuleIdsAsync(page));
        await page.Locator(".react-flow__pane")
            .ClickAsync(
                new()
                {
                    Position = new() { X = 20, Y = 20 },
                }
            );
        await drawer.KeysAsync("Control+a", "Delete");
        await Assertions.Expect(drawer.Cards).ToHaveCountAsync(0);
        await page.GetByLabel("Hiện chữ tiếng Anh").CheckAsync();

        await inspector.ProcedureAsync();
        foreach (var (step, place) in blueprint.Steps.Select((step, index) => (step, index)))
        {
            await drawer.DragKindAsync(step.Kind.Name.Vi, 170 + place % Columns * Across, 60 + place / Columns * Down);
            await inspector.NameAsync(step);
            if (place == 0)
                await drawer.MakeRoomAsync();
        }
        await Assertions.Expect(drawer.Cards).ToHaveCountAsync(blueprint.Steps.Count);

        foreach (var step in blueprint.Steps.Where(step => step.Inputs.Count > 0))
        {
            await drawer.Card(step.Name).Locator(".card-name").ClickAsync();
            await inspector.FillAsync(step);
        }
        foreach (var line in blueprint.Lines)
            await drawer.ConnectAsync(
                blueprint.Step(line.From).Name,
                line.Port is "Done" or WaitStep.Due ? null : line.PortWords,
                blueprint.Step(line.To).Name
            );
        await page.Locator(".react-flow__pane")
            .ClickAsync(
                new()
                {
                    Position = new() { X = 20, Y = 20 },
                }
            );
        await Assertions.Expect(drawer.Lines).ToHaveCountAsync(blueprint.Lines.Count);
        await inspector.ProcedureOfStepsAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Sắp xếp lại sơ đồ" }).ClickAsync();
        await page.GetByText("Đã sắp xếp lại sơ đồ").WaitForAsync();
        await drawer.SavedAsync();
        return id;
    }

    private static async Task<IReadOnlySet<string>> RuleIdsAsync(IPage page)
    {
        var vocabulary = (
            await (await page.Context.APIRequest.GetAsync("/api/designer/vocabulary")).JsonAsync()
        )!.Value;
        return vocabulary
            .GetProperty("rules")
            .EnumerateArray()
            .Select(rule => rule.GetProperty("id").GetString()!)
            .ToHashSet();
    }
}
