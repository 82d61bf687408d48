using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Tests gaps and conflicts in the numbers of the paper register.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class PaperRegisterJourney(Browser browser, DemoApp app)
{
    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task Registering_an_external_paper_leaves_a_gap_in_the_numbers_until_it_is_explained(int width)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), width);
        var page = official.Page;
        await official.SwitchUserAsync(Accounts.CellSecretary);
        await page.GotoAsync("/papers/note");
        await page.GetByLabel("Sổ", new() { Exact = true }).FillAsync($"KH/CB{width}");
        await page.GetByLabel("Số", new() { Exact = true }).FillAsync("3");
        await page.GetByLabel("Loại", new() { Exact = true }).FillAsync("Kế hoạch");
        await official.PressAsync("Ghi vào sổ");
        await Assertions.Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Đề nghị ghi trích yếu.");
        await page.GetByLabel("Trích yếu", new() { Exact = true }).FillAsync("sinh hoạt chuyên đề năm 2026");
        await official.PressAsync("Ghi vào sổ");
        await Assertions.Expect(page.Locator("main table")).ToContainTextAsync("sinh hoạt chuyên đề năm 2026");

        await page.GetByRole(AriaRole.Link, new() { Name = "01–02", Exact = true }).ClickAsync();
        await Assertions.Expect(page.GetByLabel("Đã dùng trước khi có chương trình")).ToBeCheckedAsync();
        await official.PressAsync("Ghi vào sổ");
        await Assertions.Expect(page.GetByText("Chưa rõ:")).ToBeHiddenAsync();
        await page.ShouldSuitAllWidthsAsync();
    }

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_number_that_somebody_took_meanwhile_is_refused_and_put_right(int width)
    {
        var url = await app.UrlAsync();
        var official = await Official.CreateAsync(browser, url, width);
        await official.SwitchUserAsync(Accounts.CellSecretary);
        var firstCase = await official.StartAdmissionAsync($"Người xin vào Đảng {width}1");
        var secondCase = await official.StartAdmissionAsync($"Người xin vào Đảng {width}2");
        await official.AdvanceToAsync(firstCase, until: "verification-letters");
        await official.AdvanceToAsync(secondCase, until: "verification-letters");
        var item = await official.TakeNextTaskAsync(firstCase);
        await official.OpenTaskAsync(item);
        await official.GoToLastScreenAsync();
        await official.PressAsync("Điền mẫu");

        using var colleague = new DemoApi(url);
        var letters = (await colleague.NextTaskAsync(secondCase)).ShouldNotBeNull();
        await colleague.CompleteAsync(letters.Item, letters.User);
        await official.SubmitAsync();
        var refusal = official.Page.Locator(".errors a", new() { HasText = "đã cấp cho văn bản khác" });
        await Assertions.Expect(refusal).ToContainTextAsync("Số kế tiếp là");

        // an empty field takes the next free number
        var field = (await refusal.GetAttributeAsync("href"))!.Split('#')[1];
        await refusal.ClickAsync();
        await official.Page.Locator($"#{field}").ClearAsync();
        await official.SubmitAsync();
        (await official.Page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        (await colleague.NextTaskAsync(firstCase)).ShouldNotBeNull().Item.ShouldNotBe(item);
    }
}
