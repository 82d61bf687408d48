using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "browser")]
[StartsFirst]
public sealed class MouseJourney(Browser browser, DemoApp shared) : IClassFixture<DemoApp>
{
    private const string OrganisationOfficer = "tochuc.trungtam";

    [Fact, Trait("part", "designer")]
    public async Task Every_kind_of_step_is_drawn_with_the_mouse_published_and_a_case_begins()
    {
        var url = await shared.UrlAsync();
        var small = Blueprint.OfEveryKind() with { Name = "Đủ loại bước, vẽ bằng chuột" };
        await DrawAsync(url, small);
        var official = await (await Official.AtAsync(browser, url)).SignInAsync(Accounts.CellSecretary);
        var @case = await official.StartAsync(small.Name, "Người xin vào Đảng 117");
        await official.DoAsync(await official.ItemAsync(@case));
        await official.Page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(official.Page.Locator("main")).ToContainTextAsync(small.Step("opinion").Name);
    }

    [Fact, Trait("part", "designer")]
    public async Task A_small_election_of_a_cell_is_drawn_tried_out_published_and_held_by_an_official()
    {
        var url = await shared.UrlAsync();
        var election = Blueprint.OfSmallElection();
        var procedure = await DrawAsync(url, election, HoldItInTheSimulatorAsync);

        var official = await (await Official.AtAsync(browser, url)).SignInAsync(OrganisationOfficer);
        var page = official.Page;
        var @case = await official.StartAsync(procedure, cell: 4);
        await official.OpenAsync(await official.ItemAsync(@case));
        await page.Locator("[data-all]").ClickAsync();
        await page.Locator("a[href='#agenda']").ClickAsync();
        await page.LeaveAsync(() => page.Locator("main button[value=send]:visible").First.ClickAsync());
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        await page.LeaveAsync(() => page.Locator("main form button.main").ClickAsync());
        await page.GotoAsync($"/work?step={procedure}/elect");
        await Assertions.Expect(page.Locator("main .tasks")).ToContainTextAsync("Danh sách bầu cử");
        await official.CarryAsync(@case);
        await page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Đã bầu chi ủy");
    }

    /// <summary>The meeting, the list and the ballot, each by the example of its form.</summary>
    private static async Task HoldItInTheSimulatorAsync(IPage page)
    {
        for (var told = 1; told <= 3; told++)
        {
            await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(told);
            await page.Locator(".work .button.main").First.ClickAsync();
        }
        await Assertions.Expect(page.Locator(".stage-now .note")).ToContainTextAsync("Đã bầu chi ủy");
    }

    [Fact, Trait("part", "drawing")]
    public async Task The_whole_admission_is_drawn_with_the_mouse_published_and_somebody_is_admitted_by_it()
    {
        await using var app = await DemoApp.StartAsync();
        var admission = Blueprint.Of("admission") with { Name = "Kết nạp, vẽ bằng chuột" };
        await DrawAsync(app.Url, admission);

        var official = await (await Official.AtAsync(browser, app.Url)).SignInAsync(Accounts.CellSecretary);
        var @case = await official.StartAsync(admission.Name, "Người xin vào Đảng 014");
        await official.CarryAsync(@case);
        await official.SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(official.Page.Locator("main")).ToContainTextAsync("Đã kết nạp");
        await official.Page.GotoAsync("/members");
        await official.Page.GetByLabel("Tìm theo họ tên").FillAsync("Người xin vào Đảng 014");
        await official.PressAsync("Lọc");
        await official.Page.Locator("main table a").First.ClickAsync();
        await Assertions
            .Expect(official.Page.Locator("main .summary"))
            .ToContainTextAsync("Dự bị", new() { IgnoreCase = true });
    }

    /// <summary>From the list of procedures to the published version; gives the procedure's id.</summary>
    /// <param name="trying">what is done in the simulator before it is published</param>
    private async Task<string> DrawAsync(string url, Blueprint blueprint, Func<IPage, Task>? trying = null)
    {
        var drawer = await Drawer.AtAsync(browser, url);
        var page = drawer.Page;
        var faults = new List<string>();
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
                faults.Add($"{message.Text} {message.Location}");
        };
        page.PageError += (_, fault) => faults.Add(fault);
        var id = await MouseDrawer.DrawAsync(drawer, blueprint);
        blueprint.Differences(await drawer.DraftAsync(id)).ShouldBeEmpty();

        if (trying is not null)
        {
            await page.GotoAsync($"/designer/{id}/simulator");
            await trying(page);
        }

        // it is there when it is opened again, and nothing has to be mended
        await drawer.OpenAsync(id);
        await drawer.UnfoldAllAsync();
        await Assertions.Expect(drawer.Cards).ToHaveCountAsync(blueprint.Steps.Count);
        await Assertions.Expect(drawer.Pluses).ToHaveCountAsync(blueprint.Lines.Count);
        var problems = page.Locator(".problems-bar [role=status]");
        await Assertions.Expect(problems).ToHaveTextAsync(new Regex("Không có lỗi|nên xem"));
        await Assertions.Expect(problems).Not.ToContainTextAsync("phải sửa");
        await drawer.SavedAsync();

        await page.Locator(".ways-on").GetByRole(AriaRole.Link, new() { Name = "Công bố" }).ClickAsync();
        await page.GetByLabel("Lý do").FillAsync("Vẽ từ một bản trống.");
        await page.GetByLabel("Tôi đã xem thay đổi").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Công bố" }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");
        faults.ShouldBeEmpty();
        return id;
    }
}
