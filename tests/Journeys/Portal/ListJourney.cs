using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>A list is taken away as Excel from its own page, which stays as it was filtered.</summary>
[Trait("needs", "browser")]
[Collection<WithShortInboxes>]
public sealed class ListJourney(Browser browser, DemoApp app)
{
    [Theory, MemberData(nameof(Widths.Walked), MemberType = typeof(Widths))]
    public async Task A_secretary_takes_the_members_whom_he_has_found_and_an_administrator_reads_it_in_the_protocol(
        int width
    )
    {
        var official = await Official.AtAsync(browser, await app.UrlAsync(), width);
        var page = official.Page;
        await official.BecomeAsync(Accounts.CellSecretary);
        await page.GotoAsync("/members?state=official");
        var download = await page.RunAndWaitForDownloadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Tải về Excel" }).ClickAsync()
        );
        download.SuggestedFilename.ShouldStartWith("dang-vien_chi-bo-thon-1_");
        new Uri(page.Url).PathAndQuery.ShouldBe("/members?state=official");

        await official.BecomeAsync(Accounts.Administrator);
        await page.GotoAsync("/administration/protocol");
        await page.GetByRole(AriaRole.Link, new() { Name = "Danh sách đã tải về" }).ClickAsync();
        await Assertions
            .Expect(page.Locator("main table"))
            .ToContainTextAsync("Tải về Excel danh sách đảng viên: Chi bộ thôn 1; diện đảng viên chính thức;");
    }
}
