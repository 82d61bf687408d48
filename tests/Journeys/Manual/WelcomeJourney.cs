using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Manual;

/// <summary>A newcomer with an English browser follows the first tutorial without typing a user name.</summary>
[Trait("needs", "chromium")]
public sealed class WelcomeJourney(Browser browser)
{
    private const int MaxSteps = 20;

    [Fact]
    public async Task Following_the_tutorial_shows_four_procedures_the_dashboard_and_a_reminder()
    {
        var settings = new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Demo:LivedIn"] = "true" };
        await using var demo = await AppHost.StartAsync(settings);
        var page = await browser.NewPageAsync(demo.Url, locale: "en-GB");
        var tutorial = new Tutorial("process-a-case");
        using var animation = new Animation(page, "admission");

        await page.GotoAsync("/");
        await page.ShouldSuitAllWidthsAsync();
        await page.SaveScreenshotAsync("welcome", height: 900);
        await animation.AddFrameAsync();
        await OpenAsync("Admission", "for admission?");
        await ProcessCaseAsync(page, tutorial, animation.AddFrameAsync);
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Admitted");
        await animation.SaveAsync();

        await PressAsync(page, tutorial["Choose another case"]);
        await OpenAsync("Cell congress", "Elect the committee: Vote count", picture: "congress");
        await PressAsync(page, tutorial["Demo"]);
        await OpenAsync("Quality rating", "Hold the cell's review and vote", picture: "rating");
        await PressAsync(page, tutorial["Demo"]);
        await OpenAsync("Disciplinary review", "Hold the cell's disciplinary vote");
        await ProcessCaseAsync(page, tutorial, addFrame: () => Task.CompletedTask);
        await Assertions.Expect(page.Locator(".demo")).ToContainTextAsync("This case is finished");

        await OpenFromStartPageAsync(page, tutorial["Open the dashboard"], "Dashboard");
        await page.SaveScreenshotDownToAsync("leader", ".heat-card + details");
        await OpenFromStartPageAsync(page, tutorial["Read the weekly brief"], "Outbox");
        await page.Locator("main tbody :is(a, summary)").First.ClickAsync();
        await Assertions.Expect(page.Locator(".mailbody").First).ToBeVisibleAsync();
        await page.SaveScreenshotAsync("brief", height: 900);
        await OpenFromStartPageAsync(page, tutorial["See where cases wait"], "Member admission", picture: "report");
        await OpenFromStartPageAsync(page, tutorial["Skip ahead 3 days"], "Outbox");
        await Assertions.Expect(page.Locator("#subject")).ToContainTextAsync("Phạm Văn Việt");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("08/01/2026");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("bithu.congty");

        await Assertions.Expect(page.Locator(".mailbody")).ToContainTextAsync("07/01/2026");
        await page.SaveScreenshotAsync("reminder");
        tutorial.ShouldHaveBeenFollowed();

        async Task OpenAsync(string card, string heading, string? picture = null)
        {
            var entry = page.GetByRole(AriaRole.Listitem).Filter(new() { HasText = tutorial[card] });
            await page.RunAndWaitForLoadAsync(() => entry.GetByText(tutorial["Open as cell secretary"]).ClickAsync());
            // tall enough to show the ballots below the meeting's details
            await ShouldShowAsync(page, heading, picture, height: 1400);
        }
    }

    private static async Task ProcessCaseAsync(IPage page, Tutorial tutorial, Func<Task> addFrame)
    {
        var bar = page.Locator(".demo");
        var official = new Official(page, page.Url);
        for (var step = 0; step < MaxSteps; step++)
        {
            await addFrame();
            if (await page.GetByText(tutorial["Fill in an example"]).IsVisibleAsync())
                await PressAsync(page, "Fill in an example");
            // the main button is red only while no other outcome is open
            await Assertions.Expect(page.Locator(".ending[open]")).ToHaveCountAsync(0);
            await official.SubmitAsync();
            (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty(await page.TitleAsync());
            var isOver = await bar.GetByText("This case is finished").IsVisibleAsync();
            if (step == 0)
                await page.ShouldSuitAllWidthsAsync();
            if (step == 0 || isOver)
                await addFrame();
            if (isOver)
                return;
            var continueButton = bar.GetByText(tutorial["Continue as"])
                .Or(page.Locator(".now-card .main").GetByText(tutorial["Open task"]));
            // the same person's next step may have opened already
            if (await continueButton.IsVisibleAsync())
                await page.RunAndWaitForLoadAsync(() => continueButton.ClickAsync());
        }
    }

    private static async Task OpenFromStartPageAsync(IPage page, string entry, string heading, string? picture = null)
    {
        await PressAsync(page, "Demo");
        await PressAsync(page, entry);
        await ShouldShowAsync(page, heading, picture);
    }

    private static async Task ShouldShowAsync(IPage page, string heading, string? picture, int height = 900)
    {
        await Assertions.Expect(page.Locator("h1")).ToContainTextAsync(heading);
        if (picture is not null)
            await page.SaveScreenshotAsync(picture, height: height);
    }

    private static Task PressAsync(IPage page, string label) =>
        page.RunAndWaitForLoadAsync(() =>
            page.Locator("a, button").Filter(new() { HasTextRegex = new($@"^\s*{label}") }).First.ClickAsync()
        );
}
