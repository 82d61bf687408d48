using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A shipped drawing opens with nothing to mend, reads in Vietnamese, and is drawn by another BPMN tool.</summary>
[Trait("needs", "browser")]
[Collection<WithOwnDrawings>]
public sealed class ShippedDrawingJourney(Browser browser, DemoApp shared)
{
    [Fact]
    public async Task A_large_drawing_is_read_and_exported() =>
        await ReadAndExportAsync(await shared.UrlAsync(), ["member-discipline"]);

    [Fact, Trait("part", "designer")]
    public async Task Every_drawing_is_read_and_exported()
    {
        await using var app = await DemoApp.StartAsync();
        var folders = new DirectoryInfo(Repository.Workflows).GetDirectories();
        await ReadAndExportAsync(
            app.Url,
            folders.Where(folder => folder.GetFiles("workflow.json").Length > 0).Select(folder => folder.Name),
            comesBack: true
        );
    }

    [Fact]
    public async Task BPMN_from_elsewhere_becomes_a_draft_with_a_report()
    {
        var drawer = await Drawer.AtAsync(browser, await shared.UrlAsync());
        var page = drawer.Page;
        await page.GotoAsync("/designer");
        await page.Locator(".procedures").WaitForAsync();
        await page.Locator("[data-import]")
            .SetInputFilesAsync(Path.Combine(Repository.Root, "tests", "Examples", "bpmn", "room.bpmn"));
        await Assertions
            .Expect(page.GetByRole(AriaRole.Dialog))
            .ToContainTextAsync("Không nhập phần của “Đơn vị mượn”");
        await page.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Mở quy trình" }).ClickAsync();
        await Assertions.Expect(drawer.Card("1. Xem lịch")).ToContainTextAsync("3 ngày");
    }

    /// <param name="comesBack">whether each file is imported again, which overwrites the draft</param>
    private async Task ReadAndExportAsync(string url, IEnumerable<string> procedures, bool comesBack = false)
    {
        var drawer = await Drawer.AtAsync(browser, url);
        var page = drawer.Page;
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
            await drawer.OpenAsync(id);
            await Assertions.Expect(page.Locator(".problems-bar")).ToHaveTextAsync("Không có lỗi");
            await drawer.KeysAsync("Control+1");
            await drawer.UnfoldAllAsync();
            await ReadAsync(page, id);
            (await page.CrossingLinesAsync()).ShouldBeEmpty(id);
            await drawer.KeysAsync("Control+2");
            await ReadAsync(page, id);

            await drawer.KeysAsync("Control+k");
            var file = await page.RunAndWaitForDownloadAsync(() =>
                page.GetByText("Lưu quy trình thành tệp BPMN").ClickAsync()
            );
            var warnings = await viewer.EvaluateAsync<string[]>(
                DrawBpmn,
                await File.ReadAllTextAsync(await file.PathAsync())
            );
            warnings.ShouldBeEmpty(id);
            var steps = (await drawer.DraftAsync(id)).GetProperty("root").GetProperty("activities").GetArrayLength();
            await Assertions.Expect(viewer.Locator($"[data-element-id=Step_{steps - 1}]")).ToHaveCountAsync(1);
            if (comesBack)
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

    private static async Task ReadAsync(IPage page, string id)
    {
        Spelling.ForeignWordsIn(await page.Locator("main").InnerTextAsync()).ShouldBeEmpty(id);
        (await page.CutLabelsAsync()).ShouldBeEmpty(id);
    }

    private const string DrawBpmn = """
        async xml => {
          window.viewer ??= new BpmnJS({ container: document.body });
          return (await viewer.importXML(xml)).warnings.map(warning => warning.message);
        }
        """;
}
