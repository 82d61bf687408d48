using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A shipped workflow opens without errors, shows only Vietnamese, and renders in another BPMN tool.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnWorkflows>]
public sealed class ShippedDrawingJourney(Browser browser, DemoApp sharedDemo)
{
    [Fact]
    public async Task A_large_workflow_is_legible_and_exports_valid_BPMN() =>
        await ReadAndExportAsync(await sharedDemo.UrlAsync(), ["member-discipline"]);

    [Fact, Trait("group", "browser")]
    public async Task Every_workflow_is_legible_and_passes_its_scenarios_after_a_BPMN_round_trip()
    {
        await using var app = await DemoApp.StartAsync();
        var folders = new DirectoryInfo(Repository.Workflows).GetDirectories();
        await ReadAndExportAsync(
            app.Url,
            folders.Where(folder => folder.GetFiles("workflow.json").Length > 0).Select(folder => folder.Name),
            reimport: true
        );
    }

    [Fact]
    public async Task BPMN_from_elsewhere_becomes_a_draft_with_a_report()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await sharedDemo.UrlAsync());
        var page = designer.Page;
        await page.GotoAsync("/designer");
        await page.Locator(".procedures").WaitForAsync();
        await page.Locator("[data-import]")
            .SetInputFilesAsync(Path.Combine(Repository.Root, "tests", "Examples", "bpmn", "room.bpmn"));
        await Assertions
            .Expect(page.GetByRole(AriaRole.Dialog))
            .ToContainTextAsync("Không nhập phần của “Đơn vị mượn”");
        await page.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Mở quy trình" }).ClickAsync();
        await Assertions.Expect(designer.Card("1. Xem lịch")).ToContainTextAsync("3 ngày");
    }

    /// <param name="reimport">whether each file is imported again, which overwrites the draft</param>
    private async Task ReadAndExportAsync(string url, IEnumerable<string> procedures, bool reimport = false)
    {
        var designer = await DesignerDriver.CreateAsync(browser, url);
        var page = designer.Page;
        var viewer = await browser.NewPageAsync(url, 1280);
        await viewer.AddScriptTagAsync(
            new()
            {
                Path = Path.Combine(
                    Repository.Peers,
                    "node_modules",
                    "bpmn-js",
                    "dist",
                    "bpmn-viewer.production.min.js"
                ),
            }
        );
        foreach (var id in procedures)
        {
            await designer.OpenAsync(id);
            await Assertions.Expect(page.Locator(".problems-bar")).ToHaveTextAsync("Không có lỗi");
            await designer.PressKeysAsync("Control+1");
            await designer.UnfoldAllAsync();
            await ShouldBeLegibleAsync(page, id);
            (await page.CrossingLinesAsync()).ShouldBeEmpty(id);
            await designer.PressKeysAsync("Control+2");
            await ShouldBeLegibleAsync(page, id);

            await designer.PressKeysAsync("Control+k");
            var file = await page.RunAndWaitForDownloadAsync(() =>
                page.GetByText("Lưu quy trình thành tệp BPMN").ClickAsync()
            );
            var warnings = await viewer.EvaluateAsync<string[]>(
                DrawBpmn,
                await File.ReadAllTextAsync(await file.PathAsync())
            );
            warnings.ShouldBeEmpty(id);
            var steps = (await designer.DraftAsync(id)).GetProperty("root").GetProperty("activities").GetArrayLength();
            await Assertions.Expect(viewer.Locator($"[data-element-id=Step_{steps - 1}]")).ToHaveCountAsync(1);
            if (reimport)
                await ImportAndRunScenariosAsync(page, id, await file.PathAsync());
        }
    }

    private static async Task ImportAndRunScenariosAsync(IPage page, string id, string file)
    {
        await page.GotoAsync("/designer");
        await page.Locator(".procedures").WaitForAsync();
        await page.Locator("[data-import]").SetInputFilesAsync(file);
        var imported = await page.RunAndWaitForResponseAsync(
            () => page.GetByText("Ghi đè bản nháp", new() { Exact = true }).ClickAsync(),
            response => response.Url.Contains("/import", StringComparison.Ordinal)
        );
        imported.Ok.ShouldBeTrue(id);
        await page.GotoAsync($"/designer/{id}/publish");
        await Assertions
            .Expect(page.GetByLabel("Kịch bản chạy thử"))
            .ToContainTextAsync("kịch bản đều đúng với bản nháp");
    }

    private static async Task ShouldBeLegibleAsync(IPage page, string id)
    {
        Spelling.ForeignWordsIn(await page.Locator("main").InnerTextAsync()).ShouldBeEmpty(id);
        (await page.OverflowingLabelsAsync()).ShouldBeEmpty(id);
    }

    private const string DrawBpmn = """
        async xml => {
          window.viewer ??= new BpmnJS({ container: document.body });
          return (await viewer.importXML(xml)).warnings.map(warning => warning.message);
        }
        """;
}
