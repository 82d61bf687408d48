using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnDrafts>]
public sealed class DesignerPagesJourney(Browser browser, DemoApp app)
{
    [Theory]
    [InlineData(1280)]
    [InlineData(360, Traits = ["group", "browser"])]
    public async Task The_pages_of_the_designer_are_accessible(int width)
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync(), width);
        await designer.Page.GotoAsync("/designer");
        await designer.Page.Locator(".procedures").WaitForAsync();
        await ShouldBeAccessibleAndFitAsync(designer);
        await designer.Page.ShouldFitATabletAsync();
        await designer.OpenAsync("admission");
        await designer.Step("cell-vote").Locator("[aria-expanded]").ClickAsync();
        await ShouldBeAccessibleAndFitAsync(designer);
        await designer.Step("cell-vote").ClickAsync(new() { Button = MouseButton.Right });
        await ShouldBeAccessibleAndFitAsync(designer);
        await designer.PressKeysAsync("Escape");
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.Locator("[data-row=cell-vote]").ClickAsync();
        await ShouldBeAccessibleAndFitAsync(designer);
        await designer.Page.Locator("[data-row=cell-vote]").DblClickAsync();
        var closed = designer.Inspector.Locator(".section:not([open]) > summary");
        while (await closed.CountAsync() > 0)
            await closed.First.ClickAsync();
        await designer.Inspector.Locator(".item-open").First.ClickAsync();
        await ShouldBeAccessibleAndFitAsync(designer);
        await designer.Page.Keyboard.PressAsync("Control+k");
        await ShouldBeAccessibleAndFitAsync(designer);
    }

    private static async Task ShouldBeAccessibleAndFitAsync(DesignerDriver designer)
    {
        await designer.Page.ShouldBeAccessibleAsync();
        await designer.Page.ShouldFitItsWidthAsync();
    }

    [Fact]
    public async Task The_designer_reports_an_error_while_editing_and_simulates_the_fixed_draft()
    {
        await using var demo = await DemoApp.StartAsync();
        var designer = await DesignerDriver.CreateAsync(browser, demo.Url);
        var page = designer.Page;
        await designer.OpenAsync("admission");
        await page.Keyboard.PressAsync("Control+2");
        await page.Locator(".problems-bar").ClickAsync();
        var errors = page.Locator(".problems-list .error");
        await Assertions.Expect(page.Locator(".problems-bar")).Not.ToContainTextAsync("Đang kiểm tra");
        await Assertions.Expect(errors).ToHaveCountAsync(0);

        // delete the path after the vote
        await page.Locator("[data-row=cell-vote]").FocusAsync();
        await designer.PressKeysAsync("ArrowDown", "Delete");
        await Assertions.Expect(errors.Filter(new() { HasText = "biểu quyết từng người một" })).Not.ToHaveCountAsync(0);
        await ShouldBeAccessibleAndFitAsync(designer);
        await designer.PressKeysAsync("Control+z");
        await Assertions.Expect(errors).ToHaveCountAsync(0);
        await designer.WaitUntilSavedAsync();

        // simulate the draft step by step
        await page.GotoAsync("/designer/admission/simulator");
        for (var step = 1; step <= 6; step++)
        {
            await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(step);
            await page.Locator(".work .button.main").First.ClickAsync();
        }
        await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(7);
        await Assertions
            .Expect(page.Locator(".happened"))
            .ToContainTextAsync(new System.Text.RegularExpressions.Regex("Đã đi [1-9]"));
        await ShouldBeAccessibleAndFitAsync(designer);
    }

    [Fact]
    public async Task A_user_who_is_not_an_administrator_cannot_open_the_designer()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync());
        await official.SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync("/designer/admission");
        await Assertions.Expect(official.Page.Locator("#designer")).ToHaveCountAsync(0);
        await Assertions.Expect(official.Page.Locator(".side")).Not.ToContainTextAsync("Quy trình");
    }

    [Fact, Trait("group", "browser")]
    public async Task A_workflow_of_200_steps_can_be_edited_and_the_time_per_edit_is_logged()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.Page.GotoAsync("/designer");
        await designer.Page.Locator(".procedures").WaitForAsync();
        await designer
            .Page.Locator("[data-import]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "200.json",
                    MimeType = "application/json",
                    Buffer = JsonSerializer.SerializeToUtf8Bytes(TwoHundredSteps()),
                }
            );
        await designer.Page.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();
        await designer.Page.GetByRole(AriaRole.Status).WaitForAsync();
        await designer.OpenAsync("two-hundred");
        await designer.Page.Keyboard.PressAsync("Control+1");
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(200);
        var cdp = await designer.Page.Context.NewCDPSessionAsync(designer.Page);
        await cdp.SendAsync("Performance.enable");
        await designer.Step("step-55").ClickAsync();

        const int Edits = 20;
        var before = await BusySecondsAsync(cdp);
        for (var edit = 1; edit <= Edits; edit++)
        {
            await designer.PressKeysAsync("Delete");
            await Assertions.Expect(designer.Cards).ToHaveCountAsync(200 - edit);
        }
        var busy = await BusySecondsAsync(cdp) - before;

        Console.WriteLine($"200 steps, deleting one: {busy * 1000 / Edits:0} ms of the page's thread");
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync("two-hundred")).ShouldContain("step-35:done>step-56");
    }

    private static async Task<double> BusySecondsAsync(ICDPSession cdp) =>
        (await cdp.SendAsync("Performance.getMetrics"))!
            .Value.GetProperty("metrics")
            .EnumerateArray()
            .First(metric => metric.GetProperty("name").GetString() == "ThreadTime")
            .GetProperty("value")
            .GetDouble();

    private static JsonObject TwoHundredSteps()
    {
        var steps = Enumerable
            .Range(0, 200)
            .Select(number => new JsonObject
            {
                ["id"] = number == 0 ? "start" : $"step-{number}",
                ["name"] = number == 0 ? "Start" : $"Step{number}",
                ["type"] =
                    number == 0 ? "Elsa.Start"
                    : number == 199 ? "Elsa.Finish"
                    : "Procedures.Task",
                ["version"] = 1,
                ["metadata"] = new JsonObject
                {
                    ["displayText"] = number == 0 ? "Bắt đầu" : $"Bước số {number}",
                    ["designer"] = new JsonObject
                    {
                        ["position"] = new JsonObject { ["x"] = number % 10 * 300, ["y"] = number / 10 * 170 },
                    },
                },
            });
        var lines = Enumerable
            .Range(1, 199)
            .Select(number => new JsonObject
            {
                ["source"] = new JsonObject
                {
                    ["activity"] = number == 1 ? "start" : $"step-{number - 1}",
                    ["port"] = number == 1 ? "Done" : "done",
                },
                ["target"] = new JsonObject { ["activity"] = $"step-{number}", ["port"] = "In" },
            });
        return new JsonObject
        {
            ["id"] = "",
            ["definitionId"] = "two-hundred",
            ["name"] = "Hai trăm bước",
            ["version"] = 1,
            ["customProperties"] = new JsonObject
            {
                ["procedure"] = new JsonObject
                {
                    ["prefix"] = "HT",
                    ["subject"] = "member",
                    ["class"] = "B",
                    ["start"] = new JsonObject { ["who"] = new JsonArray() },
                },
            },
            ["root"] = new JsonObject
            {
                ["id"] = "root",
                ["type"] = "Elsa.Flowchart",
                ["version"] = 1,
                ["activities"] = new JsonArray([.. steps]),
                ["connections"] = new JsonArray([.. lines]),
            },
        };
    }
}
