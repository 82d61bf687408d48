using Microsoft.Playwright;
using Procedures.Api.Application.Operation.Demo;

namespace Procedures.Journeys.Manual;

/// <summary>Opens the pages of docs/tour.md that <see cref="WelcomeJourney"/> does not visit.</summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed class TourJourney(Browser browser)
{
    [Fact]
    public async Task The_demo_shows_the_pages_of_the_tour()
    {
        var settings = new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Demo:LivedIn"] = "true" };
        await using var demo = await AppHost.StartAsync(settings);
        var page = await browser.NewPageAsync(demo.Url, locale: "en-GB");

        await EnterAsync(DemoDoor.Admission);
        await ClickAsync(".trail a[href^='/cases/']");
        await ShouldShowAsync(".timeline", picture: "case");
        await page.GotoAsync("/work");
        await ShouldShowAsync(".task-groups", picture: "inbox");
        await page.SaveScreenshotAsync("inbox-360", width: 360);

        await EnterAsync(DemoDoor.Leader);
        await page.GotoAsync("/cases?procedure=admission&state=finished");
        await ClickAsync("tr:has-text('Admitted') a[href^='/cases/']");
        await ClickAsync("a[href*='tab=papers']");
        await ClickAsync("main a[href*='/papers/']:has-text('decision')");
        await ShouldShowAsync(".paper", picture: "paper");

        await EnterAsync(DemoDoor.Designer);
        await Assertions.Expect(page.Locator(".problems-bar")).Not.ToContainTextAsync("Checking");
        await ShouldShowAsync(".react-flow__node", picture: "designer");
        await page.GotoAsync("/designer/admission/simulator");
        for (var step = 1; step <= 3; step++)
        {
            await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(step);
            await page.Locator(".work .button.main").First.ClickAsync();
        }
        await ShouldShowAsync(".told li:nth-child(4)", picture: "designer-simulator");

        async Task EnterAsync(DemoDoor door)
        {
            await page.GotoAsync("/demo");
            await ClickAsync($"[name=door][value={door}]");
        }

        Task ClickAsync(string selector) =>
            page.RunAndWaitForLoadAsync(() => page.Locator(selector).First.ClickAsync());

        async Task ShouldShowAsync(string selector, string picture)
        {
            await Assertions.Expect(page.Locator(selector).First).ToBeVisibleAsync();
            await page.WaitForLoadStateAsync(LoadState.NetworkIdle);
            await page.EvaluateAsync("() => scrollTo(0, 0)");
            await page.SaveScreenshotAsync(picture, height: 900);
        }
    }
}
