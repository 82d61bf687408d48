using Microsoft.Playwright;
using Procedures.Api.Host.Demo;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class SearchJourney(Browser browser, DemoApp app)
{
    [Theory]
    [InlineData("bithu.thon1", 16)]
    [InlineData("chuyenvien.tinh", 430)]
    public async Task On_a_phone_a_member_is_three_taps_from_the_first_page(string user, int member)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), 360);
        var page = (await official.SignInAsync(user)).Page;
        var name = DemoPeople.NameOf(member);
        await page.GotoAsync("/");

        await page.Locator("header a[href='/search']").ClickAsync();
        await Assertions.Expect(page.Locator("main [name=q]")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync(TextFolding.Fold(name));
        await page.Locator("main .ask button").ClickAsync();
        var hit = page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
        await Assertions.Expect(hit).ToBeInViewportAsync();
        await page.ShouldFitItsWidthAsync();
        await page.ShouldBeAccessibleAsync();
        await hit.ClickAsync();

        await Assertions.Expect(page.Locator("h1")).ToContainTextAsync(name);
    }
}
