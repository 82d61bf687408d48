using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>What the walker cannot see without a browser.</summary>
[Trait("needs", "browser")]
public sealed class WholeWayJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    [Fact]
    public async Task On_a_phone_a_long_form_comes_in_parts_and_an_error_leads_back_to_its_part()
    {
        var official = await Official.AtAsync(browser, await app.UrlAsync(), 360);
        var page = (await official.SignInAsync(Accounts.CellSecretary)).Page;
        await official.OpenAsync(
            await official.ItemAsync(await official.StartAsync("Có người muốn vào Đảng", "Người xin vào Đảng 733"))
        );
        await Assertions.Expect(page.Locator("button[value=send]")).ToBeHiddenAsync();
        await page.ShouldBeAccessibleAsync();

        await official.ChooseFirstOutcomeAsync();
        await official.SendAsync();

        var lastError = page.Locator(".errors a").Last;
        await lastError.ClickAsync();
        await Assertions.Expect(page.Locator((await lastError.GetAttributeAsync("href"))!)).ToBeVisibleAsync();
        await official.PressAsync("Điền mẫu");
        await official.SendAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Tiếp theo:");
    }

    [Fact, Trait("part", "journeys")]
    public async Task A_cell_holds_its_congress_from_the_date_to_the_ratification()
    {
        await using var own = await DemoApp.StartAsync();
        var official = await (await Official.AtAsync(browser, own.Url)).SignInAsync("tochuc.trungtam");
        var congress = await official.StartAsync("branch-congress", cell: 4);

        // the secretary is in the circle of the secret steps
        await official.CarryAsync(congress);

        await official.Page.GotoAsync($"/cases/{congress}?tab=papers");
        await Assertions.Expect(official.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("Quyết định chuẩn y");
    }
}
