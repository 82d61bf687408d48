using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>
/// Processes the shipped procedures through their pages. See "The walker" in docs/developers/testing.md.
/// </summary>
[StartsFirst]
[Trait("group", "slow")]
public sealed class WayTests(WalkedOffice office) : IClassFixture<WalkedOffice>
{
    private const int MostFieldsOfPage = 14;

    /// <summary>The first page of an admission also asks for its day, for citizenship, for an earlier membership and for a move.</summary>
    private const int MostFieldsOfApplicant = 17;
    private const int MostFieldsOfAdmission = 44;

    /// <summary>The four procedures that the customer asked for.</summary>
    internal static readonly string[] OfTheCustomer =
    [
        "admission",
        "branch-congress",
        "member-rating",
        "member-discipline",
    ];

    public static TheoryData<string> Shipped =>
        [.. Environment.GetEnvironmentVariable("WAYS")?.Split(',') ?? ShippedProcedure.Ids];

    public static IEnumerable<TheoryDataRow<string>> MainWays =>
        Shipped.Select(row => OfTheCustomer.Contains(row.Data) ? row : row.WithTrait("group", "procedures"));

    public static TheoryData<string> CustomersProcedures => [.. OfTheCustomer];

    [Theory, MemberData(nameof(CustomersProcedures)), Trait("group", "procedures")]
    public Task The_pages_of_the_customers_procedures_are_kept_for_the_browser(string id) =>
        The_main_way_leads_from_the_start_list_to_the_end(id);

    [Theory, MemberData(nameof(MainWays))]
    public async Task The_main_way_leads_from_the_start_list_to_the_end(string id)
    {
        var procedure = new ShippedProcedure(id, office.Reference);
        var log = new WalkLog { Way = "the demo" };
        var pages = new StepPages(id);
        var walker = new Walker(office, log) { OnArrival = pages.Keep, OnMistake = pages.KeepMistake };

        var demo = procedure.Demo;
        await office.BeginAsync(demo, procedure.Definition);

        var @case = await walker.StartAsync(procedure.Definition, demo);
        if (@case is { } started && await walker.ProcessAsync(started))
            await walker.ReadCaseAsync(started);
        else if (!log.Faults.Any())
            log.Fault("no way on", log.Refusals.Values.LastOrDefault());

        CheckWeight(id, pages, log);
        log.Report("main-ways", $"{id}\t{log.Sent}\t{log.Pages}");
    }

    /// <summary>The demo's default day is under regulations that were replaced in 2026. The other day is under their successors.</summary>
    [Theory]
    [InlineData("admission", "2026-01-05", "admitted")]
    [InlineData("admission", "2027-01-04", "admitted")]
    [InlineData("branch-congress", "2026-01-05", "done")]
    [InlineData("branch-congress", "2027-01-04", "done")]
    [InlineData("member-rating", "2026-01-05", "rated")]
    [InlineData("member-rating", "2027-01-04", "rated")]
    [InlineData("member-discipline", "2026-01-05", "disciplined")]
    [InlineData("member-discipline", "2027-01-04", "disciplined")]
    public async Task A_main_procedure_reaches_its_decision_on_both_days_of_the_demo(
        string id,
        string day,
        string outcome
    )
    {
        var today = DateOnly.Parse(day, null);
        var procedure = new ShippedProcedure(id, office.Reference);
        var log = new WalkLog { Way = day };
        // in January, members are rated for the past year
        var walker = new Walker(office, log) { Period = $"{today.Year - 1}" };
        var demo = procedure.DemoOn(today);
        await office.BeginAsync(demo, procedure.Definition);

        var @case = (await walker.StartAsync(procedure.Definition, demo)).ShouldNotBeNull();
        await walker.ProcessAsync(@case);
        await walker.ReadCaseAsync(@case);

        log.Faults.ShouldBeEmpty();
        (await office.ReadAsync(@case)).State.Outcome.ShouldBe(outcome, string.Join('\n', log.Refusals));
    }

    public static IEnumerable<TheoryDataRow<string>> WaysWithLongTexts =>
        [new("cell-meeting"), .. CustomersProcedures.Select(row => row.WithTrait("group", "procedures"))];

    [Theory, MemberData(nameof(WaysWithLongTexts))]
    public async Task Typed_line_breaks_are_kept_on_every_page_and_paper_of_a_case(string id)
    {
        var procedure = new ShippedProcedure(id, office.Reference);
        var log = new WalkLog { Way = "two lines" };
        var walker = new Walker(office, log) { TypesLines = true };
        await office.BeginAsync(procedure.Demo, procedure.Definition);

        var @case = (await walker.StartAsync(procedure.Definition, procedure.Demo)).ShouldNotBeNull();
        await walker.ProcessAsync(@case);
        await walker.ReadCaseAsync(@case);

        log.Faults.ShouldBeEmpty();
    }

    [Theory, MemberData(nameof(Shipped)), Trait("group", "procedures")]
    public async Task Every_outcome_of_every_step_can_be_taken(string id)
    {
        var procedure = new ShippedProcedure(id, office.Reference);
        var log = new WalkLog();
        using var explorer = new Explorer(office, procedure, log);

        await explorer.ExploreAsync();

        log.Way = "";
        foreach (var outcome in explorer.Missing)
        {
            log.Step = $"{id}/{outcome}";
            log.Fault(
                "not reached",
                log.Refusals.GetValueOrDefault($"{outcome} as told") ?? log.Refusals.GetValueOrDefault(outcome)
            );
        }
        log.Report(
            "all-ways",
            $"{id}\t{log.Sent}\t{log.Pages}\t{procedure.Outcomes.Count()}\t{procedure.Outcomes.Except(log.TakenOutcomes).Count()}"
        );
    }

    [Fact, Trait("group", "procedures")]
    public async Task A_cell_reads_of_its_merger_and_the_committee_reads_the_opinions_and_the_numbers()
    {
        var procedure = new ShippedProcedure("cell-merge", office.Reference);
        var shown = new Dictionary<string, string>();
        var walker = new Walker(office, new WalkLog())
        {
            OnArrival = (work, page) => shown.TryAdd(work.Item.Step, page is null ? "" : Screen.Words(page.Main)),
        };
        await office.BeginAsync(procedure.Demo, procedure.Definition);

        await walker.ProcessAsync((await walker.StartAsync(procedure.Definition, procedure.Demo)).ShouldNotBeNull());

        shown["answer"].ShouldContain("Chi bộ có đồng ý sáp nhập không?");
        shown["answer"].ShouldContain("Nơi gửi: Đảng bộ xã An Lạc.");
        shown["answer"].ShouldMatch("Các chi bộ sáp nhập ?Chi bộ .*; Chi bộ");
        shown["decision-vote"].ShouldMatch("Các đồng chí khác nói gì.*Chi bộ [^:]* Đồng ý");
        shown["decision-vote"].ShouldMatch(@"\d+ đảng viên về Chi bộ thôn Mẫu");
    }

    private static int MostFieldsOf(Work work) =>
        work.Form == "admission/open-dossier" ? MostFieldsOfApplicant : MostFieldsOfPage;

    private static void CheckWeight(string procedure, StepPages pages, WalkLog log)
    {
        foreach (var (work, fields) in pages.All.Where(page => page.Fields > MostFieldsOf(page.Work)))
            log.Fault("a page opens with too many fields", $"{work.Form}: {fields}");
        var ofSecretary = pages.All.Where(page =>
            page.Work.Item.Pending is null && page.Work.Step.Who[0].Role == "cell-secretary"
        );
        var shown = ofSecretary.Sum(page => page.Fields);
        if (procedure == "admission" && shown > MostFieldsOfAdmission)
            log.Fault("the secretary sees too many fields", $"{shown}");
    }
}
