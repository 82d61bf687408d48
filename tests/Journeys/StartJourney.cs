using Microsoft.Playwright;

namespace Procedures.Journeys;

[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class StartJourney(Browser browser)
{
    [Fact]
    public async Task The_started_program_answers_the_liveness_check_in_a_browser()
    {
        await using var app = await AppProcess.StartAsync(ready: "/health/live");
        var page = await browser.NewPageAsync(app.Url, width: 360);
        await page.GotoAsync("/health/live");
        (await page.InnerTextAsync("body")).ShouldBe("ok");
        await page.ShouldFitItsWidthAsync();
    }

    [Fact, Trait("group", "server")]
    public async Task A_demo_shows_its_progress_while_it_is_created_and_then_opens_by_itself()
    {
        using var folder = new TemporaryFolder();
        var port = Repository.FreePort();
        var page = await browser.NewPageAsync($"http://localhost:{port}", width: 360, locale: "en-GB");
        string[] command = ["demo", "--port", $"{port}", "--data", folder.Path];
        await using var demo = ChildProcess.StartGuarded(
            "dotnet",
            [AppProcess.Program, .. command],
            Path.Combine(Repository.Root, "src", "Api", "Host")
        );
        await demo.LinesAsync(line => line.Contains("Preparing", StringComparison.Ordinal));

        var response = await page.GotoAsync("/");

        response!.Status.ShouldBe(503);
        await page.ShouldSuitAllWidthsAsync();
        await demo.LinesAsync(line => line.EndsWith("50 %", StringComparison.Ordinal));
        await Assertions.Expect(page.GetByRole(AriaRole.Progressbar)).Not.ToHaveAttributeAsync("value", "0");
        await demo.LinesAsync(line => line.Contains("Open this address", StringComparison.Ordinal));
        await Assertions.Expect(page.GetByText("Open the designer")).ToBeVisibleAsync();
        demo.Lines[^2].ShouldEndWith($"http://localhost:{port}");
    }

    [Fact]
    public async Task The_accessibility_check_finds_what_is_wrong_with_a_page()
    {
        var page = await browser.NewPageAsync("http://127.0.0.1");
        await page.SetContentAsync(
            "<!DOCTYPE html><html lang='vi'><head><title>Thử</title></head><body><main><h1>Thử</h1><img src='data:,'></main></body></html>"
        );
        (await Record.ExceptionAsync(page.ShouldBeAccessibleAsync))
            .ShouldBeOfType<ShouldAssertException>()
            .Message.ShouldContain("image-alt");
        await page.SetContentAsync(
            "<!DOCTYPE html><html lang='vi'><head><title>Thử</title></head><body><main><h1>Thử</h1><p>Tốt</p></main></body></html>"
        );
        await page.ShouldBeAccessibleAsync();
    }
}
