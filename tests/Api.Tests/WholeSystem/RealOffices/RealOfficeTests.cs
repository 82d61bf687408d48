using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>An office that began empty finishes its cases. See "The real office" in docs/developers/testing.md.</summary>
[StartsFirst]
[Trait("group", "slow")]
public sealed class RealOfficeTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private readonly WalkLog log = new() { Way = "the real office" };

    public static IEnumerable<TheoryDataRow<string>> Shipped =>
        WayTests.Shipped.Select(row =>
            WayTests.OfTheCustomer.Contains(row.Data) ? row : row.WithTrait("group", "procedures")
        );

    [Fact]
    public async Task After_the_first_day_nothing_is_missing_that_would_stop_a_case()
    {
        await office.BeginAsync();
        var administrator = await PortalSession.OpenAsync(office, "/sign-in");
        await administrator.SignInAsync(OfficeSetup.AdministratorName, RealOffice.Password);
        await office.Factory.Services.ShowSecondFactorAsync(OfficeSetup.AdministratorName);

        var gaps = (await administrator.Client.GetAsync("/api/gaps").JsonAsync()).Items();

        gaps.Where(gap => gap.GetProperty("blocks").GetBoolean()).ShouldBeEmpty();
    }

    [Fact, Trait("group", "procedures")]
    public async Task No_shipped_procedure_has_a_dead_end_in_the_real_office()
    {
        await office.BeginAsync();

        await ShippedRehearsals.ShouldPassAsync(office);
    }

    [Theory, MemberData(nameof(Shipped))]
    public async Task A_case_ends_with_its_decision(string procedure)
    {
        await office.BeginAsync();

        await ShouldFinishAsync(PlannedCase.Of(procedure));
    }

    [Theory, Trait("group", "procedures")]
    // below a committee that is between the cell and the commune
    [InlineData("admission", "Chi bộ giáo viên")]
    [InlineData("branch-congress", "Chi bộ giáo viên")]
    [InlineData("member-rating", "Lê Thị Mẫu 410")]
    [InlineData("member-discipline", "Lê Thị Mẫu 410")]
    // a grassroots cell, which decides for itself
    [InlineData("admission", "Chi bộ công ty Mẫu")]
    [InlineData("branch-congress", "Chi bộ công ty Mẫu")]
    [InlineData("member-rating", "Lê Thị Mẫu 610")]
    [InlineData("member-discipline", "Lê Thị Mẫu 610")]
    // too small for a cell committee
    [InlineData("admission", "Chi bộ thôn Hai")]
    [InlineData("branch-congress", "Chi bộ thôn Hai")]
    [InlineData("member-rating", "Lê Thị Mẫu 206")]
    [InlineData("member-discipline", "Lê Thị Mẫu 206")]
    public async Task Other_kinds_of_cells_reach_the_same_decision(string procedure, string about)
    {
        await office.BeginAsync();

        await ShouldFinishAsync(PlannedCase.Of(procedure) with { About = about });
    }

    private async Task ShouldFinishAsync(PlannedCase planned)
    {
        var (organisation, member) = await office.FindAsync(planned.About);
        foreach (var earlier in planned.After)
        {
            if (DateOnly.TryParseExact(earlier, "O", out var day))
                await office.WaitUntilAsync(day);
            else
                await ShouldFinishAsync(PlannedCase.Of(earlier));
        }
        var walker = new Walker(office, log) { HasExamples = false, Period = $"{RealOffice.FirstDay.Year - 1}" };
        var definition = office.Reference.Definitions.LatestEvenIfOff(planned.Procedure)!;

        var started = await walker.StartAsync(definition, organisation, member);
        var id = started.ShouldNotBeNull($"Nobody can start {planned.Procedure}. {string.Join('\n', log.Faults)}");
        if (await walker.ProcessAsync(id))
            await walker.ReadCaseAsync(id);

        var found = await office.ReadAsync(id);
        var steps = found.Entries.SelectMany(entry => entry.Events).OfType<WorkItemCompleted>();
        var path = string.Join(' ', steps.Select(done => $"{done.Step}:{done.Outcome}"));
        log.Report(
            "office-ways",
            $"{planned.Procedure}\t{planned.About}\t{office.Today:O}\t{found.State.Outcome}\t{path}"
        );
        if (definition.Start.Every is not null)
            found.State.Occasion!.Period!.Id.ShouldBe(walker.Period);
        found.State.Outcome.ShouldBe(planned.Outcome, $"{path} {log.Refusals.Values.LastOrDefault()}");
    }
}
