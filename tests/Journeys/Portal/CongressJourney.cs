using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>In the evening after a congress its secretary types the counts from the signed papers.</summary>
[Trait("needs", "chromium")]
[Collection<WithShortInboxes>]
public sealed class CongressJourney(Browser browser, DemoApp app)
{
    private const string OrganisationOfficer = "tochuc.trungtam";

    [Fact]
    public async Task A_congress_with_a_tie_and_a_second_ballot_is_counted_and_its_minutes_are_printed()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync());
        await official.SwitchUserAsync(OrganisationOfficer);
        var page = official.Page;
        var congress = await official.StartAsync("branch-congress", cell: 4);
        await official.AdvanceToAsync(congress, until: "elect-committee");

        // the list: four names for three seats
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(congress));
        await official.PressAsync("Điền mẫu");
        await Assertions.Expect(page.Locator(".watch")).ToContainTextAsync("Số dư 1/1");
        await page.ShouldSuitAllWidthsAsync();
        await official.SubmitAsync();

        // a tie for the last seat is shown while typing
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(congress));
        var votes = page.Locator(".typed input[name$='.for']");
        await Assertions.Expect(page.Locator("[name='f.valid']")).ToBeEmptyAsync();
        await page.Locator("[data-fill]").ClickAsync();
        var ballots = int.Parse(
            await page.Locator("[name='f.valid']").InputValueAsync(),
            System.Globalization.CultureInfo.InvariantCulture
        );
        foreach (var (index, count) in new[] { ballots, ballots - 2, ballots / 2 + 1, ballots / 2 + 1 }.Index())
            await votes.Nth(index).FillAsync($"{count}");
        await Assertions.Expect(page.Locator(".watch")).ToContainTextAsync("Trúng cử 2/3");
        await Assertions.Expect(page.Locator(".typed .result").Last).ToContainTextAsync("bằng phiếu, bầu lại");
        await page.ShouldSuitAllWidthsAsync();
        await SendAndConfirmAsync(official, congress);

        // the second ballot is between the two
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(congress));
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Bầu lại giữa những người bằng phiếu");
        await Assertions.Expect(votes).ToHaveCountAsync(2);
        await page.Locator("[data-fill]").ClickAsync();
        await votes.Nth(0).FillAsync($"{ballots / 2 + 1}");
        await votes.Nth(1).FillAsync($"{ballots - ballots / 2 - 1}");
        await Assertions.Expect(page.Locator(".watch")).ToContainTextAsync("Trúng cử 3/3");
        await SendAndConfirmAsync(official, congress);

        await page.GotoAsync($"/cases/{congress}");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Bầu bí thư");
        await page.GotoAsync($"/cases/{congress}?tab=papers");
        var minutes = page.GetByRole(AriaRole.Row)
            .Filter(new() { HasText = "Biên bản kiểm phiếu" })
            .Locator("a[href*='/papers/']");
        await Assertions.Expect(minutes).ToHaveCountAsync(2);
        await minutes.Last.ClickAsync();
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync("lần bầu thứ 2");
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync($"({ballots / 2 + 1} phiếu) trúng cử.");
        await page.EmulateMediaAsync(new() { Media = Media.Print });
        await Assertions.Expect(page.Locator(".paper table").Last).ToBeVisibleAsync();
    }

    /// <summary>The second teller confirms if they have an account. Otherwise the form asks whether they have signed on paper.</summary>
    private static async Task SendAndConfirmAsync(Official official, string congress)
    {
        foreach (var signedOnPaper in await official.Page.GetByLabel("Đã ký xác nhận trên giấy").AllAsync())
            await signedOnPaper.CheckAsync();
        await official.SubmitAsync();
        (await official.Page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(congress));
        if (await official.Page.Locator("[name=straight][value=confirm]").CountAsync() == 0)
            return;
        await official.SubmitAsync();
    }
}
