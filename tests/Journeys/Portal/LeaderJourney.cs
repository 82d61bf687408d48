using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class LeaderJourney(Browser browser)
{
    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_leader_follows_up_an_overdue_task_in_three_taps_and_sees_the_reply(int width)
    {
        await using var demo = await StartAsync();
        var leader = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync("bithu.tinh");
        var page = leader.Page;
        await page.GotoAsync("/");

        await TapAsync(page.Locator("main"), "Xem và đôn đốc");
        await TapAsync(
            page.Locator(".late-work > li", new() { HasTextRegex = new("Nguyễn Xuân Cảnh, bí thư chi bộ") }).First,
            "Đôn đốc"
        );
        await page.ShouldSuitAllWidthsAsync();
        await leader.PressAsync("Gửi đôn đốc");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã đôn đốc");

        var assignee = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Accounts.CellSecretary);
        await TapAsync(assignee.Page.Locator("main"), "đôn đốc");
        await assignee.Page.GetByLabel("Lý do chậm").FillAsync("Chờ xác minh");
        await assignee.Page.GetByLabel("Hẹn xong ngày").FillAsync("32/1/2026");
        await assignee.PressAsync("Gửi trả lời");
        await assignee.Page.ShouldSuitAllWidthsAsync();
        await assignee.Page.GetByLabel("Hẹn xong ngày").FillAsync("9/1/2026");
        await assignee.PressAsync("Gửi trả lời");

        await page.ReloadAsync();
        await Assertions.Expect(page.Locator(".late-work")).ToContainTextAsync("09/01/2026. Chờ xác minh");
    }

    [Fact, Trait("group", "browser")]
    public async Task The_pages_of_a_leader_suit_both_widths_and_a_unit_prints_on_one_sheet()
    {
        await using var demo = await StartAsync();
        var page = (await (await Official.CreateAsync(browser, demo.Url, 1280)).SignInAsync("bithu.tinh")).Page;
        string[] addresses =
        [
            "/",
            "/cases?due=late",
            "/units/1/urge?due=late",
            "/?unit=2&by=late",
            "/?unit=2&sort=late",
            "/?unit=1",
            "/figures/list/met?unit=2&month=2025-11",
            "/units/2/urge",
            "/units/1/urge?figure=admitted",
            "/work/hand-over?due=late&holder=1",
            "/figures?tab=comparison",
            "/statistics?procedure=admission",
            "/statistics/cases?procedure=admission",
            "/?unit=2",
        ];
        foreach (var address in addresses)
        {
            (await page.GotoAsync(address))!.Status.ShouldBe(200, address);
            await page.ShouldSuitAllWidthsAsync();
        }

        var pdf = Encoding.Latin1.GetString(await page.PdfAsync(new() { Format = "A4" }));

        Regex.Count(pdf, @"/Type\s*/Page\b").ShouldBe(1);
    }

    private static Task<AppHost> StartAsync() =>
        AppHost.StartAsync(new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Demo:LivedIn"] = "true" });

    private static async Task TapAsync(ILocator within, string link)
    {
        await within.Page.ShouldSuitAllWidthsAsync();
        await within.GetByRole(AriaRole.Link, new() { Name = link }).ClickAsync();
        await within.Page.WaitUntilLoadedAsync();
    }
}
