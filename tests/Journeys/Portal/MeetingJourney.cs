using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>A cell secretary tells of the monthly meeting on his phone. Every tap is counted: the whole must take no more than three minutes.</summary>
[Trait("needs", "browser")]
[Collection<WithShortInboxes>]
public sealed class MeetingJourney(Browser browser, DemoApp app, ITestOutputHelper log)
{
    private int taps;

    [Fact]
    public async Task All_came_and_the_meeting_is_entered_with_eight_taps()
    {
        var page = await AtTheMeetingAsync(await app.UrlAsync(), "bithu.o21");
        await TapAsync(Choice(page.Locator("main"), "90 phút"));
        await TapAsync(page.Locator("[data-all]"));
        await Assertions.Expect(page.Locator("[data-sum]")).ToContainTextAsync("Có mặt");
        await CheckAsync(page);
        await TapAsync(page.Locator("a[href='#agenda']"));
        await TapAsync(page.Locator("[name='f.conclusion']"));
        await page.Locator("[name='f.conclusion']").FillAsync("Vận động 12 hộ góp đất làm đường thôn.");
        await CheckAsync(page);
        await SendAsync(page, "Có mặt");
        log.WriteLine($"{taps} taps when all came");
        taps.ShouldBeLessThanOrEqualTo(8);
    }

    [Fact]
    public async Task Two_are_absent_and_the_sum_follows_every_tap()
    {
        var page = await AtTheMeetingAsync(await app.UrlAsync(), "bithu.o22");
        await TapAsync(Choice(page.Locator("main"), "90 phút"));
        await TapAsync(page.Locator("[data-all]"));
        var rows = page.Locator(".roll > li[data-counts=always]");
        var all = await rows.CountAsync();
        var sum = page.Locator("[data-sum] strong");
        await Assertions.Expect(sum).ToContainTextAsync($"Có mặt {all}/{all}, cần {all / 2 + 1}");
        await TapAsync(Choice(rows.Nth(3), "Vắng có lý do"));
        await TapAsync(Choice(rows.Nth(3), "Ốm"));
        await TapAsync(Choice(rows.Nth(5), "Vắng không lý do"));
        await Assertions.Expect(sum).ToContainTextAsync($"Có mặt {all - 2}/{all}");
        await TapAsync(page.Locator("a[href='#agenda']"));
        await SendAsync(page, $"Có mặt {all - 2}/{all}");
        log.WriteLine($"{taps} taps with two absent");
        taps.ShouldBeLessThanOrEqualTo(12);
    }

    /// <summary>139 seconds: 3 for each tap, 60 to speak the conclusion, 40 to read.</summary>
    [Fact]
    public async Task Scenario_26_two_absent_and_one_task_undone_take_thirteen_taps()
    {
        await using var demo = await DemoApp.StartAsync();
        await HoldJanuaryAsync(demo.Url, "Dọn đường thôn", "Rà soát hộ nghèo");
        var page = await AtTheMeetingAsync(demo.Url, Accounts.CellSecretary);
        await TapAsync(Choice(page.Locator("main"), "90 phút"));
        await TapAsync(page.Locator("[data-all]"));
        var rows = page.Locator(".roll > li[data-counts=always]");
        foreach (var (absent, why) in new[] { (3, "Ốm"), (5, "Công tác") })
        {
            await TapAsync(Choice(rows.Nth(absent), "Vắng có lý do"));
            await TapAsync(Choice(rows.Nth(absent), why));
        }
        await TapAsync(page.Locator("a[href='#agenda']"));
        await TapAsync(page.GetByRole(AriaRole.Checkbox, new() { Name = "Rà soát hộ nghèo" }));
        await TapAsync(page.Locator("[name='f.conclusion']"));
        await page.Locator("[name='f.conclusion']").FillAsync("Vận động 12 hộ góp đất làm đường thôn.");
        await CheckAsync(page);
        await SendAsync(page, "Có mặt");
        taps.ShouldBe(13);
    }

    /// <summary>January is entered with tasks for the next month, and it is February, a day after its meeting.</summary>
    private static async Task HoldJanuaryAsync(string url, params string[] tasks)
    {
        using var onlooker = new Onlooker(url);
        await onlooker.HoldMeetingAsync(new { tasks = tasks.Select(task => new { task }) });
        await onlooker.MoveToAsync("2026-02-04");
    }

    /// <summary>The secretary has his January meeting before him, two days after it.</summary>
    private async Task<IPage> AtTheMeetingAsync(string url, string secretary)
    {
        var official = await (await Official.AtAsync(browser, url, 360)).SignInAsync(secretary);
        var page = official.Page;
        await TapAsync(page.Locator("main a", new() { HasText = "Sinh hoạt chi bộ" }).First);
        await Assertions.Expect(page.Locator("[data-meeting]")).ToBeVisibleAsync();
        return page;
    }

    private async Task SendAsync(IPage page, string said)
    {
        await page.LeaveAsync(() => TapAsync(page.Locator("main button[value=send]:visible").First));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync(said);
        await CheckAsync(page);
        // the rest of the minutes is written by hand
        await TapAsync(page.GetByLabel("Để trống chỗ chưa điền"));
        await page.LeaveAsync(() => TapAsync(page.Locator("main form button.main")));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã ghi nhận");
    }

    /// <summary>A large answer: its radio button lies over the words.</summary>
    private static ILocator Choice(ILocator among, string answer) =>
        among.GetByRole(AriaRole.Radio, new() { Name = answer, Exact = true });

    private Task TapAsync(ILocator where)
    {
        taps++;
        return where.ClickAsync();
    }

    private static async Task CheckAsync(IPage page)
    {
        await page.ShouldBeAccessibleAsync();
        await page.ShouldFitItsWidthAsync();
    }
}
