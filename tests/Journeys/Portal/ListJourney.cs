using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Exports a filtered list to Excel.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class ListJourney(Browser browser, DemoApp app)
{
    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task Exporting_members_keeps_the_filter_and_is_recorded_in_the_audit_log(int width)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), width);
        var page = official.Page;
        await official.SwitchUserAsync(Accounts.CellSecretary);
        await page.GotoAsync("/members?state=official");
        await page.OpenActionsAsync();
        var download = await page.RunAndWaitForDownloadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Tải về Excel" }).ClickAsync()
        );
        download.SuggestedFilename.ShouldStartWith("dang-vien_chi-bo-thon-binh-minh_");
        new Uri(page.Url).PathAndQuery.ShouldBe("/members?state=official");

        await official.SwitchUserAsync(Accounts.Administrator);
        await page.GotoAsync("/administration/protocol");
        await page.GetByRole(AriaRole.Link, new() { Name = "Danh sách đã tải về" }).ClickAsync();
        await Assertions
            .Expect(page.Locator("main table"))
            .ToContainTextAsync("Tải về Excel danh sách đảng viên: Chi bộ thôn Bình Minh; diện đảng viên chính thức;");
    }
}
