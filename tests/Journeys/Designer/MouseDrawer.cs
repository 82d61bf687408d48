using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>Draws a blueprint with the mouse.</summary>
internal static class MouseDrawer
{
    /// <summary>From an empty page to the saved draft; gives the procedure's id.</summary>
    public static async Task<string> DrawAsync(Drawer drawer, Blueprint blueprint)
    {
        var page = drawer.Page;
        await page.SetViewportSizeAsync(1920, 1080);
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });

        var id = await drawer.BeginAsync(blueprint.Name);
        var inspector = new MouseInspector(page, blueprint, await RuleIdsAsync(page));
        await drawer.Cards.ClickAsync();
        await drawer.KeysAsync("Control+a", "Delete");
        await Assertions.Expect(drawer.Cards).ToHaveCountAsync(0);
        await page.GetByLabel("Hiện chữ tiếng Anh").CheckAsync();

        await inspector.ProcedureAsync();
        // without a start and a selection, a new step stays loose
        foreach (var step in blueprint.Steps.Skip(1).Append(blueprint.Steps[0]))
        {
            await drawer.DeselectAsync();
            await drawer.DragKindAsync(step.Kind.Name.Vi);
            await inspector.NameAsync(step);
        }
        await Assertions.Expect(drawer.Cards).ToHaveCountAsync(blueprint.Steps.Count);

        foreach (var step in blueprint.Steps.Where(step => step.Inputs.Count > 0))
        {
            await drawer.Step(step.Id).ClickAsync();
            await inspector.FillAsync(step);
        }
        // the start comes last, so that the ends keep their order
        foreach (var line in blueprint.Lines.OrderBy(line => line.From == blueprint.Steps[0].Id))
            await ConnectAsync(drawer, line, blueprint.Step(line.To).Name);
        await Assertions.Expect(drawer.Pluses).ToHaveCountAsync(blueprint.Lines.Count);
        await drawer.DeselectAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Bảng thuộc tính", Exact = true }).ClickAsync();
        await inspector.ProcedureOfStepsAsync();
        await drawer.SavedAsync();
        return id;
    }

    private static async Task ConnectAsync(Drawer drawer, BlueprintLine line, string target)
    {
        var card = drawer.Step(line.From);
        await card.ClickAsync();
        await card.GetByLabel("Nối", new() { Exact = true }).ClickAsync();
        var asksForOutcome = await drawer.Page.Locator("dialog h2").TextContentAsync() != "Nối đến bước";
        if (asksForOutcome)
            await drawer.PickAsync(line.PortWords);
        await drawer.PickAsync(target);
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
