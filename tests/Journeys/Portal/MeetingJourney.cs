using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// A cell secretary records the monthly meeting on a phone. The tap limits keep it within three minutes.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class MeetingJourney(Browser browser, DemoApp app, ITestOutputHelper log)
{
    private int taps;

    [Fact]
    public async Task A_meeting_with_full_attendance_is_recorded_in_ten_taps()
    {
        var page = await OpenMeetingAsync(await app.UrlAsync(), "bithu.o21");
        await TapAsync(Choice(page.Locator("main"), "90 phút"));
        await TapAsync(page.Locator("[data-all]"));
        await Assertions.Expect(page.Locator("[data-sum]")).ToContainTextAsync("Có mặt");
        await ShouldBeAccessibleAndFitAsync(page);
        await TapAsync(page.Locator("a[href='#agenda']"));
        await TapAsync(page.Locator("[name='f.conclusion']"));
        await page.Locator("[name='f.conclusion']").FillAsync("Vận động 12 hộ góp đất làm đường thôn.");
        await ShouldBeAccessibleAndFitAsync(page);
        await SendAsync(page, "Có mặt");
        log.WriteLine($"{taps} taps when all came");
        taps.ShouldBeLessThanOrEqualTo(10);
    }

    [Fact]
    public async Task The_usual_day_is_offered_for_a_meeting_without_an_invitation_and_is_not_filled_in()
    {
        await using var demo = await DemoApp.StartAsync();
        var page = await OpenMeetingAsync(demo.Url, "bithu.o21");
        await page.Locator("a[href='#agenda']").ClickAsync();
        var date = page.Locator("[name='f.meetingDate']");
        await Assertions.Expect(date).ToBeEmptyAsync();

        await page.Locator("[data-day]:visible").Last.ClickAsync();

        await Assertions.Expect(date).ToHaveValueAsync("03/01/2026");
    }

    [Fact]
    public async Task Beside_the_paper_each_screen_has_one_button_to_continue()
    {
        await using var demo = await DemoApp.StartAsync();
        var page = await OpenMeetingAsync(demo.Url, Accounts.CellSecretary);
        await page.SetViewportSizeAsync(1280, 800);
        await Assertions.Expect(page.Locator(".paper-beside")).ToBeVisibleAsync();
        var onward = page.Locator("main .button.main:visible");

        await Assertions.Expect(onward).ToHaveAttributeAsync("href", "#agenda");
        await onward.ClickAsync();

        await Assertions.Expect(onward).ToHaveAttributeAsync("value", "send");
    }

    [Fact]
    public async Task Marking_two_members_absent_updates_the_attendance_count()
    {
        var page = await OpenMeetingAsync(await app.UrlAsync(), "bithu.o22");
        await TapAsync(Choice(page.Locator("main"), "90 phút"));
        await TapAsync(page.Locator("[data-all]"));
        var rows = page.Locator(".roll > li[data-counts=always]");
        var memberCount = await rows.CountAsync();
        var sum = page.Locator("[data-sum] strong");
        await Assertions
            .Expect(sum)
            .ToContainTextAsync($"Có mặt {memberCount}/{memberCount}, cần {memberCount / 2 + 1}");
        // the chair and the minute-taker must be present
        var officers = string.Concat(await page.Locator(".meeting .known > summary").AllTextContentsAsync());
        var names = await rows.Locator(".who-is strong").AllTextContentsAsync();
        var others = names
            .Index()
            .Where(row => !officers.Contains(row.Item))
            .Select(row => rows.Nth(row.Index))
            .ToArray();
        await TapAsync(Choice(others[0], "Vắng có lý do"));
        await TapAsync(Choice(others[0], "Ốm"));
        await TapAsync(Choice(others[1], "Vắng không lý do"));
        await Assertions.Expect(sum).ToContainTextAsync($"Có mặt {memberCount - 2}/{memberCount}");
        await TapAsync(page.Locator("a[href='#agenda']"));
        await SendAsync(page, $"Có mặt {memberCount - 2}/{memberCount}");
        log.WriteLine($"{taps} taps with two absent");
        taps.ShouldBeLessThanOrEqualTo(14);
    }

    /// <summary>142 seconds: 3 for each tap, 60 to speak the conclusion, 40 to read.</summary>
    [Fact]
    public async Task A_meeting_with_two_absentees_and_one_unfinished_task_takes_fourteen_taps()
    {
        await using var demo = await DemoApp.StartAsync();
        await HoldJanuaryAsync(demo.Url, "Dọn đường thôn", "Rà soát hộ nghèo");
        var page = await OpenMeetingAsync(demo.Url, Accounts.CellSecretary);
        await TapAsync(Choice(page.Locator("main"), "90 phút"));
        await TapAsync(page.Locator("[data-all]"));
        var rows = page.Locator(".roll > li[data-counts=always]");
        foreach (var (absent, reason) in new[] { (3, "Ốm"), (5, "Công tác") })
        {
            await TapAsync(Choice(rows.Nth(absent), "Vắng có lý do"));
            await TapAsync(Choice(rows.Nth(absent), reason));
        }
        await TapAsync(page.Locator("a[href='#agenda']"));
        await TapAsync(page.GetByRole(AriaRole.Checkbox, new() { Name = "Rà soát hộ nghèo" }));
        await TapAsync(page.Locator("[name='f.conclusion']"));
        await page.Locator("[name='f.conclusion']").FillAsync("Vận động 12 hộ góp đất làm đường thôn.");
        await ShouldBeAccessibleAndFitAsync(page);
        await SendAsync(page, "Có mặt");
        taps.ShouldBe(14);
    }

    /// <summary>Records January's meeting with these tasks, and moves the clock to the day after February's.</summary>
    private static async Task HoldJanuaryAsync(string url, params string[] tasks)
    {
        using var api = new DemoApi(url);
        await api.HoldMeetingAsync(new { tasks = tasks.Select(task => new { task }) });
        await api.MoveClockAsync("2026-02-04");
    }

    /// <summary>Signs in as the secretary and opens the meeting's form.</summary>
    private async Task<IPage> OpenMeetingAsync(string url, string secretary)
    {
        var official = await (await Official.CreateAsync(browser, url, 360)).SignInAsync(secretary);
        var page = official.Page;
        await TapAsync(page.Locator("main a", new() { HasText = "Sinh hoạt chi bộ" }).First);
        await Assertions.Expect(page.Locator("[data-meeting]")).ToBeVisibleAsync();
        return page;
    }

    private async Task SendAsync(IPage page, string expectedText)
    {
        if (await page.Locator("[name='f.meetingDate']").InputValueAsync() == "")
            await TapAsync(page.Locator("[data-day]:visible").Last);
        await TapAsync(page.GetByLabel("Tất cả tán thành"));
        await page.RunAndWaitForLoadAsync(() => TapAsync(page.Locator("main button[value=send]:visible").First));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync(expectedText);
        await ShouldBeAccessibleAndFitAsync(page);
        // the rest of the minutes is written by hand
        await TapAsync(page.GetByLabel("Để trống chỗ chưa điền"));
        await page.RunAndWaitForLoadAsync(() => TapAsync(page.Locator("main form button.main")));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã ghi nhận");
    }

    /// <summary>Finds a choice by its radio button, which covers its label.</summary>
    private static ILocator Choice(ILocator container, string answer) =>
        container.GetByRole(AriaRole.Radio, new() { Name = answer, Exact = true });

    private Task TapAsync(ILocator where)
    {
        taps++;
        return where.ClickAsync();
    }

    private static async Task ShouldBeAccessibleAndFitAsync(IPage page)
    {
        // the fixed button covers whatever is scrolled under it
        await page.EvaluateAsync("window.scrollTo(0, document.body.scrollHeight)");
        await page.ShouldBeAccessibleAsync();
        await page.ShouldFitItsWidthAsync();
    }
}
