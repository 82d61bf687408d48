using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A newcomer with an English browser follows the tutorial "Design and publish a procedure".</summary>
[Trait("needs", "chromium")]
public sealed class DrawingTutorialJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    private const string Name = "Request for a hall";

    private readonly Tutorial tutorial = new("draw-a-procedure");

    [Fact, Trait("group", "browser")]
    public async Task Following_the_tutorial_publishes_a_procedure_and_starts_a_case()
    {
        var page = await browser.NewPageAsync(await app.UrlAsync(), locale: "en-GB");
        var user = new CountingUser(page, new Effort());
        await page.GotoAsync("/");
        await user.PressAsync(tutorial["Open the designer"]);
        await user.PressAsync("Back to procedures");
        await page.GetByRole(AriaRole.Button, new() { Name = "Show all" }).ClickAsync();
        await Assertions.Expect(page.Locator(".procedure-name").First).ToBeVisibleAsync();
        var procedureNames = await page.Locator(".procedure-name").AllInnerTextsAsync();
        procedureNames.ShouldContain("Member admission");
        procedureNames.ShouldAllBe(name => !name.Any(letter => char.IsLetter(letter) && !char.IsAscii(letter)));

        await DrawAsync(user);

        await user.PressAsync(tutorial["Publish"], page.Locator(".ways-on"));
        await user.FillAsync(tutorial["Reason"], "Cells ask for the hall.");
        await user.TickAsync(tutorial["I have reviewed the changes"]);
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Publish", Exact = true }));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Version 1 has been published");

        await new Official(page, await app.UrlAsync()).SignInAsync(Accounts.CellSecretary);
        await page.GetByRole(AriaRole.Link, new() { Name = tutorial["New case"], Exact = true }).First.ClickAsync();
        await user.PressAsync(page.GetByRole(AriaRole.Link, new() { Name = Name }).First);
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = tutorial["Create case"] }));
        await Assertions.Expect(page.GetByLabel("Purpose")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Main)).ToContainTextAsync("Ask for the hall");
        tutorial.ShouldHaveBeenFollowed();
    }

    private async Task DrawAsync(CountingUser user)
    {
        var page = user.Page;
        var dialog = page.Locator("dialog");
        var palette = page.Locator(".palette");
        var inspector = page.Locator(".inspector");
        await user.PressAsync(tutorial["New procedure"]);
        await user.FillAsync(tutorial["Procedure name"], Name, dialog);
        await user.ChooseAsync(tutorial["Case subject"], "An organisation (requests, reports, opinions …)", dialog);
        await user.PressAsync(tutorial["Create"], dialog);
        await page.Locator(".designer").WaitForAsync();

        await AddAsync("Intake", "Ask for the hall");
        await user.PressAsync(tutorial["Add a field"], inspector);
        await user.FillAsync(tutorial["Label"], "Purpose", inspector.Locator("li[data-path='fields[0]']"));

        await AddAsync("Approval", "Answer the request");
        await AssignToAsync("Organisation officer");
        await user.ChooseAsync(tutorial["Level"], "Parent committee", inspector.Locator("li[data-path='who[0]']"));
        await user.FillAsync(tutorial["Complete within"], "5", inspector);

        await AddAsync("Finish", "Answered");
        await user.PressAsync(tutorial["Connect both here"], inspector);

        async Task AddAsync(string kind, string name)
        {
            await user.PressAsync(tutorial[kind], palette);
            await user.FillAsync(tutorial["Step name"], name, inspector);
        }

        async Task AssignToAsync(string post)
        {
            await OpenSectionAsync("Assignee");
            await user.ChooseAsync(tutorial["Post"], post, inspector.Locator("li[data-path='who[0]']"));
        }

        Task OpenSectionAsync(string title) =>
            user.PressAsync(inspector.Locator(".section-title").GetByText(tutorial[title], new() { Exact = true }));
    }
}
