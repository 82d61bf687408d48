using System.Text.Json;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>A commune's organisation officer reviews overdue tasks and sets the year's targets.</summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed class OverviewJourney(Browser browser)
{
    private const string Leader = "tochuc.xa01";

    [Fact]
    public async Task A_leader_reaches_an_overdue_case_in_two_clicks_from_the_dashboard()
    {
        await using var demo = await DemoApp.StartAsync();
        var secretary = await (await Official.CreateAsync(browser, demo.Url)).SignInAsync(Accounts.CellSecretary);
        await secretary.Page.GotoAsync("/clock");
        await secretary.Page.GetByLabel("Đến ngày").FillAsync("16/03/2026");
        await secretary.PressAsync("Chuyển đến ngày này");
        var cell = await MainCellNameAsync(demo.Url);

        foreach (var width in (int[])[1280, 360])
        {
            var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Leader);
            var page = official.Page;
            await Assertions
                .Expect(page.GetByRole(AriaRole.Heading, new() { Level = 1, Name = "Bảng tình hình" }))
                .ToBeVisibleAsync();
            await ShouldBeAccessibleAndFitAsync(page);
            await page.Locator(".heat tr", new() { HasText = "khu Trung tâm" })
                .Locator("a.heat-cell[href^='/cases?due=late']")
                .ClickAsync();
            await page.WaitUntilLoadedAsync();
            await page.GetByRole(AriaRole.Link, new() { Name = $"{cell}, tháng 3/2026" }).ClickAsync();
            await page.WaitUntilLoadedAsync();
            await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToContainTextAsync(cell);

            await page.GotoAsync("/figures");
            await ShouldBeAccessibleAndFitAsync(page);
            await page.GetByText("Ghi chỉ tiêu, số liệu").ClickAsync();
            await ShouldBeAccessibleAndFitAsync(page);
            await page.GetByLabel("Kết nạp đảng viên").FillAsync("mười");
            await official.PressAsync("Lưu");
            await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync("số nguyên");
            await page.GetByLabel("Kết nạp đảng viên").FillAsync("12");
            await page.GetByLabel("Nghị quyết giao chỉ tiêu").FillAsync("Nghị quyết 05");
            await official.PressAsync("Lưu");
            await Assertions.Expect(page.Locator("#admitted")).ToContainTextAsync("/12");
        }
    }

    /// <summary>What the cell of the main scene is called.</summary>
    private static async Task<string> MainCellNameAsync(string url)
    {
        using var http = new HttpClient { BaseAddress = new Uri(url) };
        var accounts = (await http.GetFromJsonAsync<JsonElement>("/api/demo/accounts"))
            .GetProperty("items")
            .EnumerateArray();
        return accounts
            .First(account => account.GetProperty("userName").GetString() == Accounts.CellSecretary)
            .GetProperty("organisation")
            .GetProperty("name")
            .GetString()!;
    }

    private static async Task ShouldBeAccessibleAndFitAsync(IPage page)
    {
        await page.WaitUntilLoadedAsync();
        await page.ShouldFitItsWidthAsync();
        await page.ShouldBeAccessibleAsync();
    }
}
