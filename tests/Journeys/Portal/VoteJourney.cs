using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class VoteJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task Thirteen_of_twenty_is_one_short_and_the_sheet_says_so_while_typing()
    {
        var official = await OpenVoteAsync("Người xin vào Đảng 111", javaScript: true);
        var page = official.Page;
        await official.PressAsync("Điền mẫu");
        await Assertions.Expect(page.Locator(".needed")).ToContainTextAsync("14/20");
        await official.UnfoldAsync();
        await FillCountsAsync(page, present: 18, issued: 18, collected: 18, valid: 17, yes: 13, no: 4);
        await Assertions
            .Expect(page.Locator("[data-result]"))
            .ToContainTextAsync("Không đạt: 13/20 tán thành, cần 14, thiếu 1.");
        await Assertions.Expect(page.Locator("[data-line=left] span").Last).ToHaveTextAsync("0");
        await Assertions.Expect(page.Locator("[data-line=invalid] span").Last).ToHaveTextAsync("1");
        await page.Locator("[name='f.for']").FillAsync("14");
        await Assertions.Expect(page.Locator("[data-result]")).ToContainTextAsync("Đạt: 14/20");
        await Assertions.Expect(page.Locator("[data-line=left] span").Last).ToHaveTextAsync("-1");
        await page.Locator("[name='f.for']").FillAsync("19");
        await Assertions.Expect(page.Locator("[data-result]")).ToContainTextAsync("nhiều hơn số có mặt");
        await page.Locator("[name='f.for']").FillAsync("14,9");
        await Assertions.Expect(page.Locator("[data-result]")).ToContainTextAsync("Chưa có số phiếu tán thành");
        (await page.Locator("main").InnerTextAsync()).ShouldNotContain("NaN");
        await page.Locator("[name='f.for']").FillAsync("13");
        await page.ShouldBeAccessibleAsync();
    }

    [Fact]
    public async Task Counts_that_do_not_add_up_are_refused_and_a_missed_vote_is_reported_up_without_script()
    {
        var official = await OpenVoteAsync("Người xin vào Đảng 112", javaScript: false);
        var page = official.Page;
        var voteUrl = page.Url;
        await official.PressAsync("Điền mẫu");
        await official.UnfoldAsync();
        await FillCountsAsync(page, present: 20, issued: 18, collected: 18, valid: 17, yes: 14, no: 4);
        await page.Locator("main button[value=send]").ClickAsync();
        await Assertions.Expect(page.Locator(".errors")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("[name='f.for']")).ToHaveValueAsync("14");

        await page.Locator("[name='f.for']").FillAsync("13");
        await page.GetByRole(AriaRole.Button, new() { Name = "Tính lại", Exact = true }).Last.ClickAsync();
        await Assertions.Expect(page.Locator("[data-result]")).ToContainTextAsync("thiếu 1");
        await official.PressAsync("Ký và chuyển kết quả biểu quyết");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Người thứ hai xác nhận");

        var id = new Uri(page.Url).Segments[2];
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Kết quả cần xác nhận" }))
            .ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("13");
        await official.PressAsync("Xác nhận");
        page.Url.ShouldNotContain("/check");
        await page.GotoAsync($"/cases/{id}?tab=content");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("14/20");
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Báo cáo" })).ToBeVisibleAsync();
        voteUrl.ShouldNotBe(page.Url);
    }

    private async Task<Official> OpenVoteAsync(string applicant, bool javaScript)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), javaScript: javaScript);
        await official.SwitchUserAsync(Accounts.CellSecretary);
        var id = await official.StartAdmissionAsync(applicant);
        await official.AdvanceToAsync(id, until: "cell-vote");
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        return official;
    }

    private static async Task FillCountsAsync(
        IPage page,
        int present,
        int issued,
        int collected,
        int valid,
        int yes,
        int no
    )
    {
        foreach (
            var (name, number) in new[]
            {
                ("present", present),
                ("issued", issued),
                ("collected", collected),
                ("valid", valid),
                ("for", yes),
                ("against", no),
            }
        )
            await page.Locator($"[name='f.{name}']").FillAsync($"{number}");
    }
}
