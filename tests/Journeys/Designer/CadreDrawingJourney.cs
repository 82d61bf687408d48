using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>The procedures of cadre work can be drawn from an empty page, without a line of JSON.</summary>
[Trait("needs", "chromium")]
public sealed class CadreDrawingJourney(Browser browser, DemoApp sharedDemo) : IClassFixture<DemoApp>
{
    /// <summary>The variable DRAW names other folders of <c>workflows</c>, separated by commas.</summary>
    public static TheoryData<string> ProcedureIds =>
        [.. (Environment.GetEnvironmentVariable("DRAW") ?? "working-regulations,appointment").Split(',')];

    [Theory, MemberData(nameof(ProcedureIds)), Trait("group", "browser")]
    public async Task A_redrawn_workflow_exports_the_same_as_the_shipped_file(string procedure)
    {
        var shipped = Blueprint.Of(procedure);
        var blueprint = shipped with { Name = $"Vẽ lại: {shipped.Name}", IgnoresNotation = true };
        var designer = await DesignerDriver.CreateAsync(browser, await sharedDemo.UrlAsync());
        var page = designer.Page;
        var errors = new List<string>();
        page.PageError += (_, error) => errors.Add(error);

        // the matter defaults to the procedure's id, and the copy gets a different id
        var vocabulary = await (await page.APIRequest.GetAsync("/api/designer/vocabulary")).JsonAsync();
        var matters = vocabulary!.Value.GetProperty("matters").EnumerateArray();
        if (matters.Any(matter => matter.GetProperty("id").ValueEquals(procedure)))
            blueprint.Procedure["matter"] ??= procedure;

        var id = await MouseBuilder.DrawAsync(designer, blueprint);
        await designer.OpenAsync(id);
        await designer.PressKeysAsync("Control+k");
        var file = await page.RunAndWaitForDownloadAsync(() =>
            page.GetByText("Lưu quy trình thành tệp", new() { Exact = true }).ClickAsync()
        );

        await using var content = await file.CreateReadStreamAsync();
        using var exported = await JsonDocument.ParseAsync(
            content,
            cancellationToken: TestContext.Current.CancellationToken
        );
        blueprint.Differences(exported.RootElement).ShouldBeEmpty();
        await Assertions
            .Expect(page.Locator(".problems-bar"))
            .ToHaveTextAsync(new Regex(@"^\s*(Không có lỗi|\d+ nên xem)\s*$"));
        errors.ShouldBeEmpty();
    }
}
