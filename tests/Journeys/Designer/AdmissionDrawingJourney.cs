using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "chromium")]
[StartsFirst]
public sealed class MouseJourney(Browser browser, DemoApp sharedDemo) : IClassFixture<DemoApp>
{
    private const string OrganisationOfficer = "tochuc.trungtam";

    [Fact, Trait("group", "browser")]
    public async Task A_cell_election_is_drawn_simulated_published_and_held_by_an_official()
    {
        var url = await sharedDemo.UrlAsync();
        var election = Blueprint.OfSmallElection();
        var procedure = await DrawAndPublishAsync(url, election, SimulateElectionAsync);

        var official = await (await Official.CreateAsync(browser, url)).SignInAsync(OrganisationOfficer);
        var page = official.Page;
        var @case = await official.StartAsync(procedure, cell: 4);
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(@case));
        await page.Locator("[data-all]").ClickAsync();
        await page.Locator("a[href='#agenda']").ClickAsync();
        await page.GetByLabel("Tất cả tán thành").CheckAsync();
        await page.RunAndWaitForLoadAsync(() => page.Locator("main button[value=send]:visible").First.ClickAsync());
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        await page.RunAndWaitForLoadAsync(() => page.Locator("main form button.main").ClickAsync());
        await page.GotoAsync($"/work?step={procedure}/elect");
        await Assertions.Expect(page.Locator("main .tasks")).ToContainTextAsync("Danh sách bầu cử");
        await official.ProcessCaseAsync(@case);
        await page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Đã bầu chi ủy");
    }

    /// <summary>Completes the meeting, the candidate list and the ballot with their example values.</summary>
    private static async Task SimulateElectionAsync(IPage page)
    {
        for (var entryCount = 1; entryCount <= 3; entryCount++)
        {
            await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(entryCount);
            await page.Locator(".work .button.main").First.ClickAsync();
        }
        await Assertions.Expect(page.Locator(".stage-now .note")).ToContainTextAsync("Đã bầu chi ủy");
    }

    [Fact, Trait("group", "browser")]
    public async Task Every_kind_of_step_is_drawn_and_published() =>
        await DrawAndPublishAsync(await sharedDemo.UrlAsync(), Blueprint.OfEveryKind());

    [Fact, Trait("group", "browser")]
    public async Task The_whole_admission_is_drawn_with_the_mouse_published_and_somebody_is_admitted_by_it()
    {
        await using var app = await DemoApp.StartAsync();
        var admission = Blueprint.Of("admission") with { Name = "Kết nạp, vẽ bằng chuột" };
        await DrawAndPublishAsync(app.Url, admission);

        var official = await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Accounts.CellSecretary);
        var @case = await official.StartAsync(admission.Name, "Người xin vào Đảng 014");
        await official.ProcessCaseAsync(@case);
        await official.SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(official.Page.Locator("main")).ToContainTextAsync("Đã kết nạp");
        await official.Page.GotoAsync("/members");
        await official.Page.GetByLabel("Tìm theo họ tên").FillAsync("Người xin vào Đảng 014");
        await official.PressAsync("Lọc");
        await official.Page.Locator("main table a").First.ClickAsync();
        await Assertions
            .Expect(official.Page.Locator("main .facts"))
            .ToContainTextAsync("Dự bị", new() { IgnoreCase = true });
    }

    /// <summary>Returns the id of the new procedure.</summary>
    /// <param name="simulate">runs in the simulator before publishing</param>
    private async Task<string> DrawAndPublishAsync(string url, Blueprint blueprint, Func<IPage, Task>? simulate = null)
    {
        var designer = await DesignerDriver.CreateAsync(browser, url);
        var page = designer.Page;
        var errors = new List<string>();
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
                errors.Add($"{message.Text} {message.Location}");
        };
        page.PageError += (_, error) => errors.Add(error);
        var id = await MouseBuilder.DrawAsync(designer, blueprint);
        blueprint.Differences(await designer.DraftAsync(id)).ShouldBeEmpty();

        if (simulate is not null)
        {
            await page.GotoAsync($"/designer/{id}/simulator");
            await simulate(page);
        }

        // the reopened workflow is complete and has no errors
        await designer.OpenAsync(id);
        await designer.UnfoldAllAsync();
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(blueprint.Steps.Count);
        await Assertions.Expect(designer.InsertButtons).ToHaveCountAsync(blueprint.Lines.Count);
        var problems = page.Locator(".problems-bar [role=status]");
        await Assertions.Expect(problems).ToHaveTextAsync(new Regex("Không có lỗi|nên xem"));
        await Assertions.Expect(problems).Not.ToContainTextAsync("phải sửa");
        await designer.WaitUntilSavedAsync();

        await page.Locator(".ways-on").GetByRole(AriaRole.Link, new() { Name = "Công bố" }).ClickAsync();
        await page.GetByLabel("Lý do").FillAsync("Vẽ từ một bản trống.");
        await page.GetByLabel("Tôi đã xem thay đổi").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Công bố" }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");
        errors.ShouldBeEmpty();
        return id;
    }
}
