using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A newcomer with an English browser follows the tutorial "Draw and publish a procedure".</summary>
[Trait("needs", "browser")]
public sealed class DrawingTutorialJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    private const string Name = "Request for a hall";

    private readonly Tutorial tutorial = new("draw-a-procedure");

    [Fact, Trait("part", "designer")]
    public async Task A_procedure_is_drawn_published_and_begun()
    {
        var page = await browser.NewPageAsync(await app.UrlAsync(), locale: "en-GB");
        var hand = new Newcomer(page, new Effort());
        await page.GotoAsync("/");
        await hand.PressAsync(tutorial["Open the designer"]);
        await hand.PressAsync("Back to procedures");
        await Assertions.Expect(page.Locator(".procedure-name").First).ToBeVisibleAsync();
        var listed = await page.Locator(".procedure-name").AllInnerTextsAsync();
        listed.ShouldContain("Member admission");
        listed.ShouldAllBe(name => !name.Any(letter => char.IsLetter(letter) && !char.IsAscii(letter)));

        await DrawAsync(hand);

        await hand.PressAsync(tutorial["Publish"], page.Locator(".ways-on"));
        await hand.FillAsync(tutorial["Reason"], "Cells ask for the hall.");
        await hand.TickAsync(tutorial["I have reviewed the changes"]);
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Publish", Exact = true }));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Version 1 is published");

        await new Official(page, await app.UrlAsync()).SignInAsync(Accounts.CellSecretary);
        await page.GetByRole(AriaRole.Link, new() { Name = tutorial["Report"], Exact = true }).First.ClickAsync();
        await hand.PressAsync(page.GetByRole(AriaRole.Link, new() { Name = Name }).First);
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = tutorial["Start the case"] }));
        await Assertions.Expect(page.GetByLabel("Purpose")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Main)).ToContainTextAsync("Ask for the hall");
        tutorial.ShouldHaveBeenFollowed();
    }

    private async Task DrawAsync(Newcomer hand)
    {
        var page = hand.Page;
        var dialog = page.Locator("dialog");
        var palette = page.Locator(".palette");
        var inspector = page.Locator(".inspector");
        await hand.PressAsync(tutorial["New procedure"]);
        await hand.FillAsync(tutorial["Procedure name"], Name, dialog);
        await hand.ChooseAsync(tutorial["Case subject"], "An organisation (requests, reports, opinions …)", dialog);
        await hand.PressAsync(tutorial["Create"], dialog);
        await page.Locator(".designer").WaitForAsync();

        await AddAsync("Intake", "Ask for the hall");
        await hand.PressAsync(tutorial["Add a field"], inspector);
        await hand.FillAsync(tutorial["Label"], "Purpose", inspector.Locator("li[data-path='fields[0]']"));

        await AddAsync("Approval", "Answer the request");
        await GiveToAsync("Organisation officer");
        await hand.ChooseAsync(
            tutorial["Level"],
            "The next committee above",
            inspector.Locator("li[data-path='who[0]']")
        );
        await hand.FillAsync(tutorial["Complete within"], "5", inspector);

        await AddAsync("Finish", "Answered");
        await hand.PressAsync(tutorial["Connect all 2 here"], inspector);

        async Task AddAsync(string kind, string name)
        {
            await hand.PressAsync(tutorial[kind], palette);
            await hand.FillAsync(tutorial["Step name"], name, inspector);
        }

        async Task GiveToAsync(string post)
        {
            await OpenSectionAsync("Who handles it");
            await hand.ChooseAsync(tutorial["Post"], post, inspector.Locator("li[data-path='who[0]']"));
        }

        Task OpenSectionAsync(string title) =>
            hand.PressAsync(inspector.Locator(".section-title").GetByText(tutorial[title], new() { Exact = true }));
    }
}
