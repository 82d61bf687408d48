using System.Text.Json;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Meetings.Ratings;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Campaigns;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>Cells, committees and the province rate the year 2026 in January 2027, with the shipped procedures.</summary>
public abstract class AdoptionTests : IAsyncLifetime
{
    private static readonly OrganisationId Commune = DemoProvince.CommuneWithoutStandingCommittee,
        Cell = DemoProvince.CellOfEight,
        OtherCell = DemoProvince.CellOfNine;

    private TimersHost host = null!;

    private ByExample Forms => new(host);

    private protected abstract Task<string?> NewDatabaseAsync();

    public async ValueTask InitializeAsync() =>
        host = await TimersHost.StartAsync("2027-01-11T08:00", postgres: await NewDatabaseAsync(), congresses: true);

    public async ValueTask DisposeAsync()
    {
        await host.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task A_campaign_from_above_counts_running_and_finished_cases_and_both_boards_follow_them()
    {
        var byHand = await OpenAsync(RatingProcedures.Member, OtherCell, MemberOf(OtherCell, 4));
        var ofCell = await LaunchAsync(Cell);
        var finished = await CaseOfAsync(MemberOf(Cell, 4));
        await FinishAsync(finished);
        var before = (await host.CasesAsync(RatingProcedures.Member)).Length;

        var ofCommune = await PlanAsync(Commune);
        var preview = await PreviewAsync(ofCommune);
        await LaunchPlannedAsync(ofCommune);

        preview.Adopted.Count.ShouldBe(before + 1, "the cell itself has a case too");
        var cases = await host.CasesAsync(RatingProcedures.Member);
        cases.Select(row => row.SubjectPerson).ShouldBeUnique();
        (await TallyAsync(ofCommune)).ShouldSatisfyAllConditions(
            tally => tally.Scope.ShouldBe(cases.Length),
            tally => tally.Added.ShouldBe(0),
            tally => tally.Results.Values.Sum().ShouldBe(1)
        );

        await FinishAsync(await CaseOfAsync(MemberOf(Cell, 5)));
        await FinishAsync(byHand);

        (await TallyAsync(ofCell)).Done.ShouldBe(2);
        (await TallyAsync(ofCommune)).Done.ShouldBe(3);
        await VerifyAsync();
    }

    [Fact]
    public async Task The_committee_decides_its_cells_on_one_sheet_under_one_quota_before_and_after_it_launches()
    {
        await LaunchAsync(Cell);
        await LaunchAsync(OtherCell);
        CaseId[] cases = [await CaseOfAsync(MemberOf(Cell, 4)), await CaseOfAsync(MemberOf(OtherCell, 4))];
        foreach (var @case in cases)
            await Forms.AdvanceToAsync(@case, "decision-vote");
        (await SheetOfAsync(cases[0])).ShouldBe(await SheetOfAsync(cases[1]));
        await Forms.DoAsync(cases[0], "decision-vote");

        var ofCommune = await LaunchAsync(Commune);

        var sheet = await SheetOfAsync(cases[1]);
        sheet.Campaign.ShouldBe(ofCommune);
        var counted = await host.Get<SheetStore>()
            .ListCasesToCountAsync(
                sheet,
                OrganisationDirectory.Everywhere,
                [cases[1]],
                new HashSet<(CaseId, int, int)>()
            );
        counted.Select(row => row.State.Id).ShouldBe(cases, ignoreOrder: true);
    }

    [Fact]
    public async Task An_adopted_case_keeps_the_earlier_deadline_and_what_was_typed_on_its_sheet()
    {
        await LaunchAsync(Cell, papersBy: "2027-01-20");
        await LaunchAsync(OtherCell, papersBy: "2027-01-28");
        var early = await CaseOfAsync(MemberOf(Cell, 4));
        var drafts = host.Get<SheetDraftStore>();
        var typist = MemberOf(Cell, 0);
        await drafts.SaveAsync(typist, await SheetOfAsync(early), JsonElement.Parse("""{"points":["80"]}"""), null);

        await LaunchAsync(Commune, papersBy: "2027-01-25");

        (await DueOfAsync(early)).ShouldBe(new DateOnly(2027, 1, 20));
        (await DueOfAsync(await CaseOfAsync(MemberOf(OtherCell, 4)))).ShouldBe(new DateOnly(2027, 1, 25));
        (await drafts.FindAsync(typist, await SheetOfAsync(early))).ShouldNotBeNull();
    }

    [Fact]
    public async Task Two_campaigns_with_the_same_cases_remind_a_secretary_once_a_day()
    {
        await LaunchAsync(Cell);
        await LaunchAsync(Commune);

        await host.Get<CampaignReminders>().RunDueAsync(CaseClock.Parse("2027-01-25T08:00")!.Value);

        var letters = (await host.EnvelopesAsync()).Where(mail => mail.Kind == MailKinds.Campaign).ToArray();
        letters.ShouldNotBeEmpty();
        letters.Select(mail => mail.Name).ShouldBeUnique();
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_discarded_campaign_leaves_the_cases_that_the_other_one_counts(bool discardsHigher)
    {
        var ofCell = await LaunchAsync(Cell);
        var ofCommune = await LaunchAsync(Commune);
        var (discarded, kept) = discardsHigher ? (ofCommune, ofCell) : (ofCell, ofCommune);
        var open = (await TallyAsync(kept)).Open;

        var officer = TimersHost.As(Roles.OrganisationOfficer, Commune);
        (await host.Runner.RunAsync(discarded, new Discard("Nhầm") { By = officer })).ShouldBeOfType<RunResult.Done>();
        await host.Get<CampaignMonitor>().RunAsync();

        (await TallyAsync(kept)).Open.ShouldBe(open);
        (await TallyAsync(discarded)).Scope.ShouldBe(0);
        (await SheetOfAsync(await CaseOfAsync(MemberOf(Cell, 4)))).Campaign.ShouldBe(kept);
        await VerifyAsync();
    }

    [Fact]
    public async Task An_adopted_case_goes_on_when_its_member_is_taken_out_of_the_scope_and_can_be_added_again()
    {
        var ofCell = await LaunchAsync(Cell);
        var ofCommune = await LaunchAsync(Commune);
        var member = MemberOf(Cell, 4);
        var scope = (await TallyAsync(ofCommune)).Scope;

        await AdjustAsync("remove");
        (await SheetOfAsync(await CaseOfAsync(member))).Campaign.ShouldBe(ofCell);
        (await TallyAsync(ofCommune)).Scope.ShouldBe(scope - 1);

        await AdjustAsync("add");
        (await TallyAsync(ofCommune)).Open.ShouldBe(scope);
        await VerifyAsync();

        async Task AdjustAsync(string change)
        {
            var row = new
            {
                member = member.Value,
                change,
                ground = "not-eligible",
                on = "2027-01-11",
            };
            await Forms.DoAsync(ofCommune, RatingProcedures.Step, new { rows = new[] { row } });
            await host.Get<CampaignLauncher>().RunAsync();
        }
    }

    [Fact]
    public async Task A_unit_cannot_add_a_member_of_another_unit_to_its_campaign()
    {
        var ofCell = await LaunchAsync(Cell);
        var row = new
        {
            member = MemberOf(OtherCell, 4).Value,
            change = "add",
            ground = "other",
            on = "2027-01-11",
        };

        var result = await Forms.TryAsync(ofCell, RatingProcedures.Step, new { rows = new[] { row } });

        ByExample.Errors(result).ShouldBe([CampaignRefusals.OutsideUnit.Vi]);
    }

    [Fact]
    public async Task A_transferred_member_counts_in_the_campaign_of_the_new_cell_and_no_longer_in_the_old()
    {
        var ofOld = await LaunchAsync(Cell);
        var ofNew = await LaunchAsync(OtherCell);
        var (oldScope, newScope) = ((await TallyAsync(ofOld)).Scope, (await TallyAsync(ofNew)).Scope);
        var moved = await CaseOfAsync(MemberOf(Cell, 4));
        var officer = TimersHost.As(Roles.OrganisationOfficer, Commune) with { Administrator = true };

        var move = new MoveCase(OtherCell, "Chuyển sinh hoạt", host.Clock.Today) { By = officer };
        (await host.Runner.RunAsync(moved, move)).ShouldBeOfType<RunResult.Done>();
        await host.Get<CampaignMonitor>().RunAsync();

        (await TallyAsync(ofOld)).Scope.ShouldBe(oldScope - 1);
        (await TallyAsync(ofNew)).Scope.ShouldBe(newScope + 1);
        (await SheetOfAsync(moved)).Campaign.ShouldBe(ofNew);
        await VerifyAsync();
    }

    [Fact]
    public async Task A_unit_that_is_covered_from_above_is_told_so_and_gets_no_suggestion()
    {
        var workflow = host.Get<DefinitionStore>().Latest(RatingProcedures.Campaign)!;
        await host.Get<SuggestionFinder>().RunAsync(workflow, host.Clock.Now);
        var planned = await PlanAsync(Cell);
        (await SuggestedAsync()).ShouldContain(Commune);

        var ofProvince = await LaunchAsync(DemoProvince.Province);

        (await PreviewAsync(planned)).CoveredBy.ShouldBe($"{ofProvince}");
        var refused = (await TryOpenAsync(RatingProcedures.Campaign, Commune)).ShouldBeOfType<RunResult.Refused>();
        (refused.Refusal.Code, refused.Other).ShouldBe((CampaignRefusals.CoveredCode, ofProvince));
        (await SuggestedAsync()).ShouldBeEmpty();

        async Task<IEnumerable<OrganisationId>> SuggestedAsync() =>
            (await host.Get<SuggestionStore>().ListWaitingAsync(workflow.Id)).Select(suggestion => suggestion.Place);
    }

    [Fact]
    public async Task Two_launches_that_race_open_each_case_once_and_both_count_it()
    {
        CaseId[] both = [await PlanAsync(Commune), await PlanAsync(Cell)];
        foreach (var campaign in both)
            await Forms.DoAsync(campaign, RatingProcedures.Step);

        var launcher = host.Get<CampaignLauncher>();
        var unfinished = await host.Get<CampaignStore>().UnfinishedAsync();
        await Task.WhenAll(unfinished.Select(campaign => Task.Run(() => launcher.CarryOutAsync(campaign, default))));

        var cases = await host.CasesAsync(RatingProcedures.Member);
        cases.Select(row => row.SubjectPerson).ShouldBeUnique();
        (await TallyAsync(both[0])).Open.ShouldBe(cases.Length);
        (await TallyAsync(both[1])).Open.ShouldBe(cases.Count(row => row.Organisation == Cell));
        (await SheetOfAsync(await CaseOfAsync(MemberOf(Cell, 4)))).Campaign.ShouldBe(both[0]);
        await VerifyAsync();
    }

    [Theory, InlineData("screening-campaign", "screening"), InlineData("congress-campaign", "branch-congress")]
    public async Task The_province_adopts_the_screenings_and_congresses_of_a_commune(string campaign, string procedure)
    {
        await LaunchByExampleAsync(Commune);
        (await host.CasesAsync(procedure)).Length.ShouldBe(3, "the commune has three cells");

        var ofProvince = await LaunchByExampleAsync(DemoProvince.Province);

        var cases = await host.CasesAsync(procedure);
        cases.Select(row => row.Organisation).ShouldBeUnique();
        (await TallyAsync(ofProvince)).Open.ShouldBe(cases.Length);
        await VerifyAsync();

        async Task<CaseId> LaunchByExampleAsync(OrganisationId unit)
        {
            var opened = (await TryOpenAsync(campaign, unit, period: null)).ShouldBeOfType<RunResult.Done>().Case;
            var step = host.Get<DefinitionStore>()
                .Latest(campaign)!
                .HumanSteps.Single(step => step.Campaign is not null);
            await Forms.AdvanceToAsync(opened.Id, step.Id);
            await Forms.DoAsync(opened.Id, step.Id);
            await host.Get<CampaignLauncher>().RunAsync();
            return opened.Id;
        }
    }

    private static PersonId MemberOf(OrganisationId cell, int index) => TheRatingOf2026.MembersOf(cell)[index].Id;

    private Task<RunResult> TryOpenAsync(
        string procedure,
        OrganisationId unit,
        PersonId? member = null,
        string? period = "2026"
    )
    {
        Subject subject = member is null
            ? new(Subject.OrganisationKind, null, unit, "")
            : new(Subject.Member, member, null, "");
        var open = new OpenCase(CaseIds.New(), unit, subject, CaseJson.Empty) { By = Actor.Clock, Period = period };
        return host.Runner.OpenAsync(procedure, open);
    }

    private async Task<CaseId> OpenAsync(string procedure, OrganisationId unit, PersonId? member = null) =>
        (await TryOpenAsync(procedure, unit, member)).ShouldBeOfType<RunResult.Done>().Case.Id;

    private async Task<CaseId> PlanAsync(OrganisationId unit, string papersBy = "2027-01-25")
    {
        var campaign = await OpenAsync(RatingProcedures.Campaign, unit);
        await Forms.DoAsync(campaign, "plan", new { papersBy });
        await Forms.AdvanceToAsync(campaign, RatingProcedures.Step);
        return campaign;
    }

    private async Task<CaseId> LaunchAsync(OrganisationId unit, string papersBy = "2027-01-25")
    {
        var campaign = await PlanAsync(unit, papersBy);
        await LaunchPlannedAsync(campaign);
        return campaign;
    }

    private async Task LaunchPlannedAsync(CaseId campaign)
    {
        await Forms.DoAsync(campaign, RatingProcedures.Step);
        await host.Get<CampaignLauncher>().RunAsync();
    }

    private async Task<LaunchPreviewView> PreviewAsync(CaseId campaign)
    {
        var item = (await host.StateAsync(campaign)).WorkItems.Values.Single();
        var viewer = host.ViewerOf(ByExample.ActorOf(item));
        var preview = await host.Get<CampaignPreview>()
            .PreviewAsync(viewer, new(campaign, item.Id), Language.Vietnamese);
        return preview.ShouldNotBeNull();
    }

    private async Task FinishAsync(CaseId rating)
    {
        while ((await host.StateAsync(rating)).WorkItems.Values.FirstOrDefault() is { } item)
            await Forms.DoAsync(rating, item.Step);
    }

    private async Task<CaseId> CaseOfAsync(PersonId member) =>
        (await host.CasesAsync(RatingProcedures.Member)).Single(row => row.SubjectPerson == member).Id;

    private async Task<SheetKey> SheetOfAsync(CaseId rating) =>
        (await host.StateAsync(rating)).WorkItems.Values.First().Together!.Key;

    private async Task<DateOnly> DueOfAsync(CaseId rating) =>
        (await host.StateAsync(rating)).Deadlines.Values.Single(deadline => deadline.Of == "self-review").Due;

    /// <summary>The stored counts of the campaign's first procedure.</summary>
    private async Task<Tally> TallyAsync(CaseId campaign)
    {
        var campaigns = host.Get<CampaignStore>();
        var total = new Tally(host.Clock.Today);
        var stored = (await campaigns.ListForCaseAsync(campaign)).Single();
        foreach (var tally in (await campaigns.TalliesAsync(stored, host.Clock.Today, procedureIndex: 0)).Values)
            total.Add(tally);
        return total;
    }

    private async Task VerifyAsync()
    {
        var report = await host.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }
}

[Trait("group", "slow")]
public sealed class SqliteAdoptionTests : AdoptionTests
{
    private protected override Task<string?> NewDatabaseAsync() => Task.FromResult<string?>(null);
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresAdoptionTests(PostgresServer server) : AdoptionTests
{
    private protected override async Task<string?> NewDatabaseAsync() => await server.NewDatabaseAsync();
}
