using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>What comes out of the printer, as the browser lays it out.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class PrintJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task A_printed_case_includes_collapsed_sections_and_the_whole_diagram()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync());
        await official.SwitchUserAsync(Accounts.CellSecretary);
        var page = official.Page;
        await page.GotoAsync($"/cases/{await official.StartAdmissionAsync("Người xin vào Đảng 131")}");
        var collapsedItem = page.Locator("details.why ol.timeline li").Last;
        await Assertions.Expect(collapsedItem).ToBeHiddenAsync();

        await page.EmulateMediaAsync(new() { Media = Media.Print });
        await Assertions.Expect(collapsedItem).ToBeVisibleAsync();
        await page.GotoAsync($"{page.Url}?tab=diagram");
        var sheets = page.Locator(".chart > .on-paper");
        var diagramHeight = await page.Locator(".on-desk > svg")
            .EvaluateAsync<double>("svg => svg.viewBox.baseVal.height");
        (await sheets.EvaluateAllAsync<double[]>("all => all.map(svg => svg.viewBox.baseVal.height)"))
            .Sum()
            .ShouldBe(diagramHeight, 1, "nothing of the drawing is left out");
        (
            await sheets.EvaluateAllAsync<bool>(
                "all => all.every(svg => svg.getBoundingClientRect().width > 0 && svg.getBoundingClientRect().right <= document.documentElement.clientWidth)"
            )
        ).ShouldBeTrue();
        var splitCards = await sheets.EvaluateAllAsync<int>(
            """
            all => [...document.querySelectorAll("#on-desk > .card")].filter(card => {
              const top = card.transform.baseVal.consolidate().matrix.f, box = card.querySelector(".box");
              const bottom = top + (box.points ? Math.max(...[...box.points].map(point => point.y)) : box.height.baseVal.value);
              return !all.some(svg => svg.viewBox.baseVal.y <= top && bottom <= svg.viewBox.baseVal.y + svg.viewBox.baseVal.height);
            }).length
            """
        );
        splitCards.ShouldBe(0, "no card is cut between two sheets");
    }
}
