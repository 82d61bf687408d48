using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Weight;

/// <summary>Measures the work of a cell secretary at 360 px. See "The weight of the pages" in docs/reference/test-suites.md.</summary>
[Trait("needs", "chromium")]
[Trait("group", "procedures")]
public sealed class WeightJourney(Browser browser)
{
    private const string OfficerOfCommune = "tochuc.trungtam";
    private const string ProvincialOfficer = "chuyenvien.tinh";

    private static readonly string[] CommonProcedures =
    [
        "admission",
        "recognition",
        "branch-congress",
        "member-rating",
        "member-discipline",
        "cell-meeting",
        "transfer",
        "badge",
        "exemption",
    ];

    private static readonly string ResultsFolder = Path.Combine(Repository.Root, "artifacts", "weight");
    private static readonly string SavedPagesFolder = Path.Combine(Repository.Root, "artifacts", "step-pages");

    [Fact]
    public async Task One_admission_shows_the_secretary_few_fields_and_words()
    {
        await using var app = await DemoApp.StartAsync();
        using var api = new DemoApi(app.Url);
        var id = await api.StartApplicantCaseAsync("admission", "Người xin vào Đảng 736");

        var steps = await WalkAsync(app, api, id, "admission");

        steps.Sum(step => step.Weight.Fields).ShouldBeLessThanOrEqualTo(44);
        steps.Sum(step => step.Weight.Words).ShouldBeLessThanOrEqualTo(1_200);
    }

    [Fact]
    public async Task A_cell_congress_takes_few_taps()
    {
        await using var app = await DemoApp.StartAsync();
        using var api = new DemoApi(app.Url);
        var id = await api.StartCaseAsync(OfficerOfCommune, "branch-congress", Accounts.MainCell, null);

        var steps = await WalkAsync(app, api, id, "congress");

        steps.Sum(step => step.Taps.Length).ShouldBeLessThanOrEqualTo(66);
    }

    [Fact]
    public async Task Rating_a_cell_with_two_exceptions_takes_few_taps_on_low_rows()
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Clock:Start"] = "2026-11-02T08:00" }
        );
        using var api = new DemoApi(app.Url, ProvincialOfficer);
        await RatingYearJourney.LaunchAsync(api);
        await CompleteOwnPapersOfCellAsync(api);
        var official = await Official.CreateAsync(browser, app.Url, Widths.Phone);

        var walk = new RatingWalk(official, ResultsFolder);

        var sheets = await walk.WalkAsync();

        Report("rating", sheets);
        sheets.Sum(sheet => sheet.Taps.Length).ShouldBeLessThanOrEqualTo(30);
        sheets.Max(sheet => sheet.Weight.Row).ShouldBeInRange(1, 72);
        ShouldNotGrowMuch("rating-errors", walk.Errors);
    }

    /// <summary>The walker of <c>WayTests</c> has saved the pages, earlier in this part.</summary>
    [Fact]
    public async Task No_step_page_of_any_procedure_is_tall()
    {
        await using var app = await DemoApp.StartAsync();
        var page = await PageForSavedAsync(app);
        var pages = new List<WeighedStep>();
        foreach (var file in Directory.GetFiles(SavedPagesFolder).Select(Path.GetFileName).Order())
        {
            await page.GotoAsync($"/saved/{file}");
            pages.Add(new(Path.GetFileNameWithoutExtension(file)!, await PageWeight.OfAsync(page), []));
        }

        Report("step-pages", pages);
        var commonPages = pages.Where(step => CommonProcedures.Contains(step.Name.Split('.')[0]));
        int[] heights = [.. commonPages.Select(step => step.Weight.Height).Order()];
        heights[heights.Length / 2].ShouldBeLessThanOrEqualTo(1_500);
        pages.Where(step => step.Weight.Height > MostHeightOf(step.Name)).Select(step => step.Name).ShouldBeEmpty();

        static int MostHeightOf(string step) => step == "admission.open-dossier" ? 2_500 : 2_200;
    }

    /// <summary>The walker has saved each page twice: filled in, and after it was sent without one answer.</summary>
    [Fact]
    public async Task No_step_page_of_any_procedure_grows_much_after_one_error()
    {
        await using var app = await DemoApp.StartAsync();
        var page = await PageForSavedAsync(app);
        var errors = new List<ErrorWeight>();
        foreach (
            var file in Directory.GetFiles(Path.Combine(SavedPagesFolder, "refused")).Select(Path.GetFileName).Order()
        )
        {
            await page.GotoAsync($"/saved/filled/{file}");
            var before = await ErrorWeight.HeightOfAsync(page);
            await page.GotoAsync($"/saved/refused/{file}");
            errors.Add(new(Path.GetFileNameWithoutExtension(file)!, before, await ErrorWeight.HeightOfAsync(page)));
        }

        ShouldNotGrowMuch("step-errors", errors);
    }

    /// <summary>The walk counts the members' papers. <c>EffortTests</c> counts the cell's own too.</summary>
    private static async Task CompleteOwnPapersOfCellAsync(DemoApi api)
    {
        var cases = await api.ReadAsync($"/api/cases?procedure=organisation-rating&organisation={Accounts.MainCell}");
        var id = cases.GetProperty("items")[0].GetProperty("id").GetString()!;
        while (
            await api.NextTaskAsync(id) is (var item, "open" or "organisation-report" or "collective-report", var user)
        )
            await api.CompleteAsync(item, user);
    }

    /// <summary>A tab that finds the saved pages under <c>/saved</c>, and their styles and scripts in the host.</summary>
    private async Task<IPage> PageForSavedAsync(AppHost app)
    {
        var page = await browser.NewPageAsync(app.Url, Widths.Phone);
        await page.RouteAsync("**/saved/**", route =>
            route.FulfillAsync(new() { Path = Path.Combine(SavedPagesFolder, route.Request.Url.Split("/saved/")[^1]) })
        );
        return page;
    }

    private static void ShouldNotGrowMuch(string name, List<ErrorWeight> errors)
    {
        var lines = errors.Select(error =>
            FormattableString.Invariant($"{error.Name}\t{error.Before}\t{error.After}\t{error.Growth:0.00}")
        );
        Directory.CreateDirectory(ResultsFolder);
        File.WriteAllLines(Path.Combine(ResultsFolder, $"{name}.tsv"), lines.Prepend("page\tbefore\tafter\tgrowth"));
        errors.ShouldNotBeEmpty();
        errors.Where(error => error.Growth > ErrorWeight.MostGrowth).ShouldBeEmpty();
    }

    /// <summary>Completes the secretary's steps in the browser, and all other steps over the API.</summary>
    private async Task<List<WeighedStep>> WalkAsync(AppHost app, DemoApi api, string id, string name)
    {
        var official = await Official.CreateAsync(browser, app.Url, Widths.Phone);
        var page = (await official.SignInAsync(Accounts.CellSecretary)).Page;
        var steps = new List<WeighedStep>();
        while (await api.NextTaskAsync(id) is var (item, step, user))
        {
            if (user != Accounts.CellSecretary)
            {
                await api.CompleteAsync(item, user);
                continue;
            }
            var phone = new PhoneUser(page);
            if (!page.Url.Contains($"/work-items/{item}?", StringComparison.Ordinal))
                phone.Taps.Add("open the step");
            await official.OpenTaskAsync(item);
            var weight = await PageWeight.OfAsync(page);
            await page.ScreenshotAsync(
                new() { Path = Path.Combine(ResultsFolder, $"{name}-{steps.Count:00}-{step}.png"), FullPage = true }
            );
            if (step == "personnel")
                await phone.FillAsync(page.Locator("[name='f.deputy']"), Accounts.CellDeputyId);
            await phone.CompleteStepAsync(await api.ReadAsync($"/api/work-items/{item}"));
            steps.Add(new(step, weight, [.. phone.Taps]));
            Report(name, steps);
        }
        return steps;
    }

    private static void Report(string name, List<WeighedStep> steps)
    {
        var lines = steps.Select(step =>
            string.Join(
                '\t',
                step.Name,
                step.Weight.Fields,
                step.Weight.Words,
                step.Weight.Height,
                step.Weight.Row,
                step.Taps.Length,
                string.Join(", ", step.Taps)
            )
        );
        Directory.CreateDirectory(ResultsFolder);
        File.WriteAllLines(
            Path.Combine(ResultsFolder, $"{name}.tsv"),
            lines.Prepend("page\tfields\twords\theight\trow\ttaps\twhich")
        );
    }
}

internal sealed record WeighedStep(string Name, PageWeight Weight, string[] Taps);
