using System.Text.Json;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// The province launches a campaign and reminds overdue units. A cell sees its own case on the board.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class CampaignJourney(Browser browser)
{
    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task An_officer_launches_a_campaign_and_reminds_the_units_that_are_late(int width)
    {
        await using var app = await DemoApp.StartWithAsync(
            CampaignProcedures.CongressJson(),
            CampaignProcedures.CampaignJson()
        );
        var (officer, id) = await CreateCampaignAsync(app.Url);
        var official = await (await Official.CreateAsync(browser, app.Url, width)).SignInAsync(officer);
        var page = official.Page;
        await official.CompleteAsync(await official.TakeNextTaskAsync(id));

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await Assertions.Expect(page.GetByText("hồ sơ sẽ được mở")).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();
        await official.SubmitAsync();

        await page.GotoAsync("/campaigns");
        await page.ShouldSuitAllWidthsAsync();
        await page.Locator("main table a").First.ClickAsync();
        await Assertions
            .Expect(page.Locator(".headline"))
            .ToContainTextAsync("chi bộ hoàn thành đại hội", new() { Timeout = 60_000 });

        await page.GotoAsync("/clock");
        await page.GetByLabel("Đến ngày").FillAsync("16/02/2026");
        await official.PressAsync("Chuyển đến ngày này");
        await page.GotoAsync($"/campaigns/{id}");
        await page.ShouldSuitAllWidthsAsync();

        await page.Locator("main tbody a.clock.late").First.ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToHaveTextAsync("Chưa có lịch");
        await page.ShouldSuitAllWidthsAsync();
        await page.GoBackAsync();
        await page.Locator("input.pick").First.CheckAsync();
        await official.PressAsync("Xem thư nhắc");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Gửi 1 thư");
        await Assertions.Expect(page.GetByText("Đã gửi 1 thư nhắc.")).ToBeVisibleAsync();

        await page.GetByText("Dời một mốc").ClickAsync();
        await page.Locator("input[name=milestone]").First.CheckAsync();
        await page.GetByLabel("Ngày mới").FillAsync("02/03/2026");
        await official.PressAsync("Dời mốc");
        await Assertions.Expect(page.GetByText("Đề nghị ghi rõ lý do").First).ToBeVisibleAsync();
        (await page.GetByLabel("Ngày mới").InputValueAsync()).ShouldBe("02/03/2026");
        await page.ShouldSuitAllWidthsAsync();

        // below a grassroots committee there are no units: its late cells are ticked one by one
        await official.SwitchUserAsync("tochuc.trungtam");
        await page.GotoAsync($"/campaigns/{id}");
        await page.ShouldSuitAllWidthsAsync();
        await page.Locator("input.pick").First.CheckAsync();
        await official.PressAsync("Xem thư nhắc");
        await official.PressAsync("Gửi 1 thư");
        await Assertions.Expect(page.GetByText("Đã gửi 1 thư nhắc.")).ToBeVisibleAsync();

        await official.SwitchUserAsync(Accounts.CellSecretary);
        await page.GotoAsync($"/campaigns/{id}");
        await page.ShouldSuitAllWidthsAsync();
        await Assertions.Expect(page.Locator(".steps li").First).ToContainTextAsync("Có lịch");
        await Assertions.Expect(page.GetByRole(AriaRole.Link, new() { Name = "Làm tiếp" })).ToBeVisibleAsync();
    }

    /// <summary>Creates the campaign's case, which then waits for its plan.</summary>
    private static async Task<(string Officer, string Id)> CreateCampaignAsync(string url)
    {
        using var http = new HttpClient { BaseAddress = new Uri(url) };
        var accounts = (await http.GetFromJsonAsync<JsonElement>("/api/demo/accounts"))
            .GetProperty("items")
            .EnumerateArray()
            .ToArray();
        var officer = accounts
            .First(account => account.GetProperty("role").GetString() == "provincial-organisation-officer")
            .GetProperty("userName")
            .GetString()!;
        var cell = accounts[0].GetProperty("organisation").GetProperty("id").GetInt32();
        using var signedIn = await http.PostAsJsonAsync("/api/sign-in", new { userName = officer, password = "demo" });
        http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            (await signedIn.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("accessToken").GetString()
        );
        using var opened = await http.PostAsJsonAsync(
            "/api/campaigns",
            new
            {
                procedure = CampaignProcedures.Campaign,
                organisation = cell,
                subject = new { kind = "organisation", organisation = cell },
                data = new { },
            }
        );
        opened.IsSuccessStatusCode.ShouldBeTrue(await opened.Content.ReadAsStringAsync());
        return (officer, (await opened.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!);
    }
}
