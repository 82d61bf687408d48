using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "browser")]
[Collection<WithOwnDrafts>]
public sealed class DesignerPagesJourney(Browser browser, DemoApp app)
{
    [Theory]
    [InlineData(1280)]
    [InlineData(360, Traits = ["part", "designer"])]
    public async Task The_pages_of_the_designer_are_accessible(int width)
    {
        var drawer = await Drawer.AtAsync(browser, await app.UrlAsync(), width);
        await drawer.Page.GotoAsync("/designer");
        await drawer.Page.Locator(".procedures").WaitForAsync();
        await LookAsync(drawer);
        await drawer.OpenAsync("admission");
        await drawer.Step("cell-vote").Locator("[aria-expanded]").ClickAsync();
        await LookAsync(drawer);
        await drawer.Step("cell-vote").ClickAsync(new() { Button = MouseButton.Right });
        await LookAsync(drawer);
        await drawer.KeysAsync("Escape");
        await drawer.Page.Keyboard.PressAsync("Control+2");
        await drawer.Page.Locator("[data-row=cell-vote]").ClickAsync();
        await LookAsync(drawer);
        await drawer.Page.Locator("[data-row=cell-vote]").DblClickAsync();
        var closed = drawer.Inspector.Locator(".section:not([open]) > summary");
        while (await closed.CountAsync() > 0)
            await closed.First.ClickAsync();
        await drawer.Inspector.Locator(".item-open").First.ClickAsync();
        await LookAsync(drawer);
        await drawer.Page.Keyboard.PressAsync("Control+k");
        await LookAsync(drawer);
    }

    private static async Task LookAsync(Drawer drawer)
    {
        await drawer.Page.ShouldBeAccessibleAsync();
        await drawer.Page.ShouldFitItsWidthAsync();
    }

    [Fact]
    public async Task A_mistake_is_found_while_drawing_and_a_story_of_the_draft_is_told_before_it_is_published()
    {
        await using var own = await DemoApp.StartAsync();
        var drawer = await Drawer.AtAsync(browser, own.Url);
        var page = drawer.Page;
        await drawer.OpenAsync("admission");
        await page.Keyboard.PressAsync("Control+2");
        await page.Locator(".problems-bar").ClickAsync();
        var mistakes = page.Locator(".problems-list .error");
        await Assertions.Expect(page.Locator(".problems-bar")).Not.ToContainTextAsync("Đang kiểm tra");
        await Assertions.Expect(mistakes).ToHaveCountAsync(0);

        // the way after the vote is cut
        await page.Locator("[data-row=cell-vote]").FocusAsync();
        await drawer.KeysAsync("ArrowDown", "Delete");
        await Assertions
            .Expect(mistakes.Filter(new() { HasText = "biểu quyết từng người một" }))
            .Not.ToHaveCountAsync(0);
        await LookAsync(drawer);
        await drawer.KeysAsync("Control+z");
        await Assertions.Expect(mistakes).ToHaveCountAsync(0);
        await drawer.SavedAsync();

        // told step by step, with the mails that would go out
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
        await LookAsync(drawer);
    }

    [Fact]
    public async Task Who_is_no_administrator_is_told_so()
    {
        var official = await Official.AtAsync(browser, await app.UrlAsync());
        await official.SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync("/designer/admission");
        await Assertions.Expect(official.Page.Locator("#designer")).ToHaveCountAsync(0);
        await Assertions.Expect(official.Page.Locator(".side")).Not.ToContainTextAsync("Quy trình");
    }

    [Fact, Trait("part", "designer")]
    public async Task A_drawing_of_two_hundred_steps_is_edited_and_the_time_of_an_edit_is_printed()
    {
        var drawer = await Drawer.AtAsync(browser, await app.UrlAsync());
        await drawer.Page.GotoAsync("/designer");
        await drawer.Page.Locator(".procedures").WaitForAsync();
        await drawer
            .Page.Locator("[data-import]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "200.json",
                    MimeType = "application/json",
                    Buffer = JsonSerializer.SerializeToUtf8Bytes(TwoHundredSteps()),
                }
            );
        await drawer.Page.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();
        await drawer.Page.GetByRole(AriaRole.Status).WaitForAsync();
        await drawer.OpenAsync("two-hundred");
        await drawer.Page.Keyboard.PressAsync("Control+1");
        await Assertions.Expect(drawer.Cards).ToHaveCountAsync(200);
        var cdp = await drawer.Page.Context.NewCDPSessionAsync(drawer.Page);
        await cdp.SendAsync("Performance.enable");
        await drawer.Step("step-55").ClickAsync();

        const int Edits = 20;
        var before = await BusySecondsAsync(cdp);
        for (var edit = 1; edit <= Edits; edit++)
        {
            await drawer.KeysAsync("Delete");
            await Assertions.Expect(drawer.Cards).ToHaveCountAsync(200 - edit);
        }
        var busy = await BusySecondsAsync(cdp) - before;

        Console.WriteLine($"200 steps, deleting one: {busy * 1000 / Edits:0} ms of the page's thread");
        await drawer.SavedAsync();
        (await drawer.LinesOfAsync("two-hundred")).ShouldContain("step-35:done>step-56");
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
