using Microsoft.Playwright;
using Procedures.Journeys.Weight;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Portal;

/// <summary>Nobody works for a long time. Then the province's officer closes the backlog on a phone, and undoes that.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class BacklogJourney(Browser browser, ITestOutputHelper output)
{
    private const string Officer = "chuyenvien.tinh";
    private const int MostClicks = 15;

    [Fact]
    public async Task The_backlog_of_six_weeks_is_closed_and_the_undo_brings_back_the_same_inboxes()
    {
        await using var demo = await DemoApp.StartAsync();
        using var api = new DemoApi(demo.Url, Officer);
        await api.StartApplicantCaseAsync("admission", "Lò Văn Bỏ Quên");
        await api.MoveClockAsync("2026-02-16");

        await CloseAndUndoAsync(demo.Url, api, fewestCases: 2);
    }

    [Fact]
    [Trait("group", "browser")]
    public async Task The_backlog_of_fourteen_months_is_closed_and_the_undo_brings_back_the_same_inboxes()
    {
        var settings = new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Demo:LivedIn"] = "true" };
        await using var demo = await AppHost.StartAsync(settings);
        using var api = new DemoApi(demo.Url, Officer);
        foreach (var months in Enumerable.Range(1, 14))
            await api.MoveClockAsync($"{new DateOnly(2026, 1, 5).AddMonths(months):O}");

        await CloseAndUndoAsync(demo.Url, api, fewestCases: 150);
    }

    private async Task CloseAndUndoAsync(string url, DemoApi api, int fewestCases)
    {
        var backlog = await BacklogAsync(api);
        var inboxes = await InboxesAsync(api);
        var page = (await (await Official.CreateAsync(browser, url, Widths.Phone)).SignInAsync(Officer)).Page;
        var phone = new PhoneUser(page);
        Task FollowAsync(string link) =>
            page.RunAndWaitForLoadAsync(() =>
                phone.TapAsync(page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true }).First, link)
            );
        Task PressAsync() =>
            page.RunAndWaitForLoadAsync(() => phone.TapAsync(page.Locator("main .button.main"), "button"));

        await phone.TapAsync(page.Locator("summary:visible", new() { HasText = "Thêm" }).Last, "menu");
        await FollowAsync("Hồ sơ");
        await phone.TapAsync(page.Locator(".actions > summary"), "actions");
        await FollowAsync("Đóng hồ sơ tồn");
        // first submit without a reason
        await PressAsync();
        await Expect(page.Locator(".errors")).ToContainTextAsync("chọn một lý do");
        await page.ShouldSuitAllWidthsAsync();
        await phone.TapAsync(page.GetByLabel("Không thực hiện"), "reason");
        await PressAsync();
        await Expect(page.Locator("main")).ToContainTextAsync($"Sẽ đóng {backlog.Count} hồ sơ");
        await page.Locator(".closing-groups details").First.EvaluateAsync("group => group.open = true");
        await page.ShouldSuitAllWidthsAsync();
        await PressAsync();

        await Expect(page.GetByRole(AriaRole.Status)).ToHaveTextAsync($"Đã đóng {backlog.Count} hồ sơ.");
        await page.ShouldSuitAllWidthsAsync();
        output.WriteLine($"{backlog.Count} cases closed in {phone.Taps.Count} clicks; left out: {backlog.Left}");
        phone.Taps.Count.ShouldBeLessThanOrEqualTo(MostClicks);
        backlog.Count.ShouldBeGreaterThanOrEqualTo(fewestCases);
        await api.RequestAsync(Officer, HttpMethod.Post, "/api/simulation/clock", new { advance = "PT1M" });
        (await BacklogAsync(api)).ShouldBe((0, 0));
        (await InboxesAsync(api)).Count.ShouldBeLessThan(inboxes.Count);

        await phone.TapAsync(page.Locator("main summary", new() { HasText = "Hoàn tác" }), "undo");
        await page.ShouldSuitAllWidthsAsync();
        await PressAsync();

        await Expect(page.GetByRole(AriaRole.Status)).ToHaveTextAsync($"Đã mở lại {backlog.Count} hồ sơ.");
        await api.RequestAsync(Officer, HttpMethod.Post, "/api/simulation/clock", new { advance = "PT1M" });
        (await InboxesAsync(api)).ShouldBe(inboxes);
    }

    private static async Task<(int Count, int Left)> BacklogAsync(DemoApi api)
    {
        var preview = await api.ReadAsync("/api/closings/preview?reason=lapsed");
        return (preview.GetProperty("cases").GetArrayLength(), preview.GetProperty("left").GetArrayLength());
    }

    /// <summary>Every row of every account's own work and queue, as the API gives it.</summary>
    private static async Task<List<string>> InboxesAsync(DemoApi api)
    {
        var rows = new List<string>();
        var accounts = (await api.ReadAsync("/api/demo/accounts")).GetProperty("items").EnumerateArray();
        foreach (var user in accounts.Select(account => account.GetProperty("userName").GetString()!).Distinct())
        foreach (var box in new[] { "mine", "queue" })
        {
            string? cursor = null;
            do
            {
                var more = cursor is null ? "" : $"&cursor={Uri.EscapeDataString(cursor)}";
                var inbox = await api.RequestAsync(user, HttpMethod.Get, $"/api/work-items?box={box}{more}");
                rows.AddRange(inbox.GetProperty("items").EnumerateArray().Select(row => $"{user} {box} {row}"));
                cursor = inbox.GetProperty("next").GetString();
            } while (cursor is not null);
        }
        return rows;
    }
}
