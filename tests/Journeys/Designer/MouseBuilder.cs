using Microsoft.Playwright;

namespace Procedures.Journeys.Designer;

/// <summary>Draws a blueprint with the mouse.</summary>
internal static class MouseBuilder
{
    /// <summary>Creates the procedure, saves its draft and returns its id.</summary>
    public static async Task<string> DrawAsync(DesignerDriver designer, Blueprint blueprint)
    {
        var page = designer.Page;
        await page.SetViewportSizeAsync(1920, 1080);
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });

        var id = await designer.CreateProcedureAsync(blueprint.Name);
        var inspector = new MouseInspector(page, blueprint, await RuleIdsAsync(page));
        await designer.Cards.ClickAsync();
        await designer.PressKeysAsync("Control+a", "Delete");
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(0);
        await page.GetByLabel("Hiện chữ tiếng Anh").CheckAsync();

        await inspector.BeginProcedureAsync();
        // without a start and a selection, a new step stays loose
        foreach (var step in blueprint.Steps.Skip(1).Append(blueprint.Steps[0]))
        {
            await designer.DeselectAsync();
            await designer.DragKindAsync(step.Kind.Name.Vi);
            await inspector.NameAsync(step);
        }
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(blueprint.Steps.Count);

        foreach (var step in blueprint.Steps.Where(step => step.Inputs.Count > 0))
        {
            await designer.Step(step.Id).ClickAsync();
            await inspector.FillAsync(step);
        }
        // the start comes last, so that the ends keep their order
        foreach (var line in blueprint.Lines.OrderBy(line => line.From == blueprint.Steps[0].Id))
            await ConnectAsync(designer, line, blueprint.Step(line.To).Name);
        await Assertions.Expect(designer.InsertButtons).ToHaveCountAsync(blueprint.Lines.Count);
        await designer.DeselectAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Bảng thuộc tính", Exact = true }).ClickAsync();
        await inspector.FinishProcedureAsync();
        await designer.WaitUntilSavedAsync();
        return id;
    }

    private static async Task ConnectAsync(DesignerDriver designer, BlueprintLine line, string target)
    {
        var card = designer.Step(line.From);
        await card.ClickAsync();
        await card.GetByLabel("Nối", new() { Exact = true }).ClickAsync();
        var asksForOutcome = await designer.Page.Locator("dialog h2").TextContentAsync() != "Nối đến bước";
        if (asksForOutcome)
            await designer.PickAsync(line.PortLabel);
        await designer.PickAsync(target);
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
