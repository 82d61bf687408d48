using Microsoft.EntityFrameworkCore;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>Congress rules that involve several cells, tested with the shipped procedures.</summary>
[Trait("group", "slow")]
public sealed class CongressYearTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    private static Task<TimersHost> StartAsync() => TimersHost.StartAsync("2027-03-01T08:00", congresses: true);

    [Fact]
    public async Task No_cell_of_a_commune_meets_before_its_pilot()
    {
        var (_, year) = await SharedYearAsync();
        await year.ScheduleAsync(DemoProvince.GrassrootsCell, "2027-04-17", pilot: true);
        var nonPilotCase = await year.CongressOfAsync(DemoProvince.AbsentSecretaryCell);
        ByExample
            .Errors(await year.TryAsync(nonPilotCase.Id, "schedule", new { plannedOn = "2027-04-10" }))
            .ShouldBe([
                "Ngày 10/04/2027 trước đại hội điểm của Đảng bộ xã An Lạc (17/04/2027). Đồng chí chọn ngày sau đó.",
            ]);
        await year.ScheduleAsync(DemoProvince.AbsentSecretaryCell, "2027-04-17");
    }

    [Fact]
    public async Task A_campaign_prefills_the_term_and_the_deadline_in_the_form_of_a_cell()
    {
        var (host, year) = await SharedYearAsync();
        var @case = await year.CongressOfAsync(DemoProvince.MainCell);
        var item = @case.WorkItems.Values.Single();
        var prefill = (await host.Get<CaseDryRun>().OfferAsync(@case, item.Id, TimersHost.Officer)).Prefill;
        (Of("termName"), Of("termUntil"), Of("termEnd"), Of("heldBy")).ShouldBe(
            ("2027–2032", "2032-06-30", "2027-06-20", "2027-06-30")
        );

        string? Of(string field) => prefill.TryGetProperty(field, out var value) ? value.ToString() : null;
    }

    [Fact]
    public async Task A_congress_without_a_quorum_counts_as_postponed()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        await year.ScheduleAsync(DemoProvince.MainCell, "2027-05-15");
        await year.AdvanceToAsync(DemoProvince.MainCell, "congress");
        await year.DoAsync((await year.CongressOfAsync(DemoProvince.MainCell)).Id, "congress");
        await host.MoveToAsync("2027-05-15T19:00");

        var members = ACongressYear.FullMembersOf(DemoProvince.MainCell);
        await year.DoAsync(
            (await year.CongressOfAsync(DemoProvince.MainCell)).Id,
            "congress",
            new
            {
                meetingDate = "2027-05-15",
                roll = members.Select(
                    (member, i) =>
                        i < 13
                            ? (object)new { member, state = "present" }
                            : new
                            {
                                member,
                                state = "excused",
                                reason = "duty",
                            }
                ),
            }
        );
        var total = (await year.Campaign.BoardAsync()).Total;
        (total.Results[0], await year.ReachedAsync("held")).ShouldBe((1, 0));
    }

    [Fact]
    public async Task A_dossier_that_was_sent_back_counts_as_returned_until_the_congress_is_approved()
    {
        var (host, year) = await SharedYearAsync();
        await year.ScheduleAsync(DemoProvince.DelegatedCell, "2027-05-15");
        await year.AdvanceToAsync(DemoProvince.DelegatedCell, "approval");
        var id = (await year.CongressOfAsync(DemoProvince.DelegatedCell)).Id;
        (
            await host.Runner.RunAsync(
                id,
                (await new ByExample(host).BuildCommandAsync(id, "approval", outcome: "return")) with
                {
                    ReturnTo = "submission",
                }
            )
        ).ShouldBeOfType<RunResult.Done>();
        (await year.Campaign.BoardAsync()).Total.Results[1].ShouldBe(1);
        await year.AdvanceToAsync(DemoProvince.DelegatedCell, "congress");
        (await year.Campaign.BoardAsync()).Total.Results[1].ShouldBe(0);
    }

    [Fact]
    public async Task A_late_ratification_is_marked_late_and_an_annulled_result_no_longer_counts_as_done()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        foreach (var cell in (OrganisationId[])[DemoProvince.MainCell, DemoProvince.DelegatedCell])
        {
            await year.ScheduleAsync(cell, "2027-05-15");
            await year.AdvanceToAsync(cell, "congress");
            await year.DoAsync((await year.CongressOfAsync(cell)).Id, "congress");
        }
        var former = LeadersOf(await host.Get<ReferenceDataCache>().RefreshAsync(), host);
        await host.MoveToAsync("2027-05-15T19:00");
        foreach (var cell in (OrganisationId[])[DemoProvince.MainCell, DemoProvince.DelegatedCell])
            await year.AdvanceToAsync(cell, "result-report");
        await host.MoveToAsync("2027-05-24T08:00");
        foreach (var cell in (OrganisationId[])[DemoProvince.MainCell, DemoProvince.DelegatedCell])
            await year.AdvanceToAsync(cell, "ratification-vote");
        (await host.Get<MemberStore>().UnratifiedCongressDayAsync(DemoProvince.DelegatedCell)).ShouldBe(
            new DateOnly(2027, 5, 15),
            "they lead, and wait for the ratification"
        );
        var board = await year.Campaign.BoardAsync();
        board.Total.Done.ShouldBe(2);
        board
            .Structure.Select(column => column.Name)
            .ShouldBe(["Có chi ủy", "Bí thư mới", "Nữ", "Dân tộc thiểu số", "Còn khuyết", "Phải bầu nhiều lần"]);
        board.Total.Structure.Max().ShouldBeGreaterThan(0);
        foreach (var (at, column) in board.Structure.Index().Where(indexed => !indexed.Item.IsOfPeople))
            (await year.Campaign.ListAsync($"structure.{column.Id}")).Count.ShouldBe(
                board.Total.Structure[at],
                column.Name
            );
        // of women and ethnic minorities the people elected are counted, and their cells listed
        board
            .Structure.Where(column => column.IsOfPeople)
            .Select(column => column.Id)
            .ShouldBe(["women", "ethnic-minority"]);
        var inMain = await WomenAsync(year, DemoProvince.MainCell);
        var inDelegated = await WomenAsync(year, DemoProvince.DelegatedCell);
        (inMain + inDelegated).ShouldBeGreaterThan(2, "else cells could be counted as well");
        board.Total.Structure[2].ShouldBe(inMain + inDelegated);
        (await year.Campaign.ListAsync("structure.women")).Count.ShouldBe(
            new[] { inMain, inDelegated }.Count(women => women > 0)
        );
        board.Undone.ShouldBeEmpty();

        // one is annulled
        await host.MoveToAsync("2027-06-07T08:00");
        var main = (await year.CongressOfAsync(DemoProvince.MainCell)).Id;
        await year.DoAsync(main, "ratification-vote", new { @for = 4, against = 5 });
        await year.DoAsync(main, "annulment", new { way = "again" });
        board = await year.Campaign.BoardAsync();
        board.Total.Done.ShouldBe(1);
        board.Undone.ShouldBe([new ReasonView("annulment", "Không chuẩn y, bãi bỏ kết quả", 1)]);
        (await year.Campaign.ListAsync("undone.annulment"))
            .Single()
            .Organisation.Id.ShouldBe(DemoProvince.MainCell.Value);
        board
            .Structure.Zip(board.Total.Structure)
            .Where(pair => !pair.First.IsOfPeople)
            .ShouldAllBe(pair => pair.Second <= 1);
        board.Total.Structure[2].ShouldBe(inDelegated);
        LeadersOf(await host.Get<ReferenceDataCache>().RefreshAsync(), host)
            .ShouldBe(former, "those before lead until the next election");
        (await year.CongressOfAsync(DemoProvince.MainCell))
            .Deadlines.Values.Single(deadline => deadline.Of == "congress.again")
            .Due.ShouldBe(new DateOnly(2027, 7, 19));

        // the other is ratified five working days after its limit of 14 June
        await host.MoveToAsync("2027-06-21T08:00");
        (await year.LateAsync("ratified")).ShouldBe(1);
        var ratifiedCase = (await year.CongressOfAsync(DemoProvince.DelegatedCell)).Id;
        await year.DoAsync(ratifiedCase, "ratification-vote");
        ByExample
            .Errors(await year.TryAsync(ratifiedCase, "ratification", new { signedOn = "2027-06-21" }))
            .Length.ShouldBe(1, "a reason is asked for");
        await year.DoAsync(
            ratifiedCase,
            "ratification",
            new { signedOn = "2027-06-21", breachReason = "Ban thường vụ họp muộn" }
        );
        (await year.LateAsync("ratified"), (await year.Campaign.BoardAsync()).Total.Done).ShouldBe((1, 1));
        (await host.Get<MemberStore>().UnratifiedCongressDayAsync(DemoProvince.DelegatedCell)).ShouldBeNull();
    }

    [Fact]
    public async Task A_congress_held_after_its_planned_date_and_the_deadline_misses_both_milestones()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        await year.ScheduleAsync(DemoProvince.MainCell, "2027-06-12");
        await year.AdvanceToAsync(DemoProvince.MainCell, "congress");
        await year.DoAsync((await year.CongressOfAsync(DemoProvince.MainCell)).Id, "congress");
        await host.MoveToAsync("2027-07-03T19:00");
        await year.DoAsync(
            (await year.CongressOfAsync(DemoProvince.MainCell)).Id,
            "congress",
            new { meetingDate = "2027-07-03" }
        );
        var row = (await year.Campaign.ListAsync("all", unit: DemoProvince.MainCommittee)).Single(subCase =>
            subCase.Organisation.Id == DemoProvince.MainCell.Value
        );
        row.Milestones.Where(milestone => milestone.Reached > milestone.Due)
            .Select(milestone => milestone.Id)
            .ShouldBe(["held", "planned"]);
    }

    [Fact]
    public async Task A_cell_that_has_not_met_is_reminded_up_to_the_last_day_and_its_committee_the_day_after()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        await year.ScheduleAsync(DemoProvince.MainCell, "2027-06-12");
        await host.Clock.MoveToAsync(CaseClock.Parse("2027-05-31T08:00")!.Value, host.Get<SettingStore>());
        await host.MoveToAsync("2027-07-02T08:00");
        (await RemindedAsync(TimersHost.Secretary)).ShouldBe([
            new(2027, 6, 2),
            new(2027, 6, 16),
            new(2027, 6, 23),
            new(2027, 6, 30),
            new(2027, 7, 1),
        ]);
        (await RemindedAsync(TimersHost.As(Roles.CommitteeSecretary, DemoProvince.Commune))).ShouldBe([
            new(2027, 7, 1),
        ]);

        async Task<DateOnly[]> RemindedAsync(Actor recipient)
        {
            await using var db = host.Get<IStore>().Open();
            return
            [
                .. (
                    await db
                        .Outbox.Where(mail => mail.Person == recipient.Person && mail.Kind == MailKinds.Campaign)
                        .ToListAsync()
                )
                    .Select(mail => mail.QueuedAt.Day)
                    .Order(),
            ];
        }
    }

    [Fact]
    public async Task A_cell_that_became_too_small_is_proposed_to_leave_the_scope()
    {
        var (host, year) = await SharedYearAsync();
        (await year.Campaign.ListAsync("excluded")).Single().Organisation.Id.ShouldBe(DemoProvince.TinyCell.Value);
        await year.DoAsync(
            (await year.CongressOfAsync(DemoProvince.OneAccountCell)).Id,
            "schedule",
            new { ground = "not-eligible" },
            "not-held"
        );
        var proposed = (await host.Get<ScopeProposals>().ProposeAsync(year.Campaign.Id, "congresses"))
            .ShouldNotBeNull()
            .EnumerateArray()
            .Single();
        (proposed.GetProperty("organisation").GetInt32(), proposed.GetProperty("change").GetString()).ShouldBe(
            (DemoProvince.OneAccountCell.Value, "remove")
        );
    }

    [Fact]
    public async Task A_cell_that_is_merged_during_its_congress_ends_its_case_and_is_proposed_to_leave_the_scope()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        await year.ScheduleAsync(DemoProvince.MainCell, "2027-05-15");
        await year.AdvanceToAsync(DemoProvince.MainCell, "congress");
        var id = (await year.CongressOfAsync(DemoProvince.MainCell)).Id;
        await year.DoAsync(id, "congress");
        await host.MoveToAsync("2027-05-15T19:00");
        await year.AdvanceToAsync(DemoProvince.MainCell, "elect-secretary");

        var merged = new RaiseInterrupt("merged", "Sáp nhập với Chi bộ thôn Tân Lập", host.Clock.Today)
        {
            By = TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune),
        };
        (await host.Runner.RunAsync(id, merged)).ShouldBeOfType<RunResult.Done>();
        (await host.StateAsync(id)).Outcome.ShouldBe("not-held");
        (await host.Get<ScopeProposals>().ProposeAsync(year.Campaign.Id, "congresses"))
            .ShouldNotBeNull()
            .EnumerateArray()
            .Single()
            .GetProperty("organisation")
            .GetInt32()
            .ShouldBe(DemoProvince.MainCell.Value);
    }

    [Fact]
    public async Task When_an_election_sheet_is_submitted_twice_at_once_one_submission_is_refused()
    {
        await using var host = await StartAsync();
        var year = await ACongressYear.LaunchedAsync(host);
        await year.ScheduleAsync(DemoProvince.MainCell, "2027-05-15");
        await year.AdvanceToAsync(DemoProvince.MainCell, "congress");
        var id = (await year.CongressOfAsync(DemoProvince.MainCell)).Id;
        await year.DoAsync(id, "congress");
        await host.MoveToAsync("2027-05-15T19:00");
        await year.AdvanceToAsync(DemoProvince.MainCell, "elect-committee");
        var both = await year.TwiceAsync(id, "elect-committee");
        both.OfType<RunResult.Done>().Count().ShouldBe(1);
        both.OfType<RunResult.Refused>()
            .Single()
            .Refusal.Code.ShouldBeOneOf(Refusal.AlreadyDone.Code, Refusal.StaleVersion.Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)] // though one of the nine is in temporary activity elsewhere
    public async Task A_cell_of_nine_elects_a_committee_and_one_of_eight_does_not(bool elects)
    {
        var (host, year) = await SharedYearAsync();
        var cell = elects ? DemoProvince.CellOfNine : DemoProvince.CellOfEight;
        await year.ScheduleAsync(cell, "2027-05-15");
        var @case = await year.CongressOfAsync(cell);
        var item = @case.WorkItems.Values.Single();
        var prefill = (
            await host.Get<CaseDryRun>()
                .OfferAsync(
                    @case,
                    item.Id,
                    new Actor(
                        item.Assignees[0].Person,
                        item.Assignees[0].Name,
                        item.Assignees[0].Role,
                        item.Assignees[0].Organisation
                    )
                )
        ).Prefill;
        prefill.GetProperty("withCommittee").GetBoolean().ShouldBe(elects);
    }

    /// <summary>For the tests that stay on the day of the launch. Each has a cell of its own.</summary>
    private async Task<(TimersHost Host, ACongressYear Year)> SharedYearAsync()
    {
        var host = await scenes.OnceAsync(StartAsync);
        return (host, await scenes.OnceAsync(() => ACongressYear.LaunchedAsync(host)));
    }

    /// <summary>How many women the cell has elected to its committee.</summary>
    private static async Task<int> WomenAsync(ACongressYear year, OrganisationId cell) =>
        (await year.CongressOfAsync(cell))
            .Visits["elect-committee"]
            .Record!.Value.GetProperty("elected")
            .EnumerateArray()
            .Count(member => Value.GetValue(member, "sex").Print() == "Nữ");

    /// <summary>Secretary, deputy and committee of the main cell.</summary>
    private static string[] LeadersOf(ReferenceData register, TimersHost host) =>
        [
            .. new[] { Roles.CellSecretary, Roles.CellDeputy }
                .SelectMany(role => register.Directory.PostAt(DemoProvince.MainCell, role, host.Clock.Today))
                .Select(post => $"{post.Role} {post.Person}"),
            .. register
                .Directory.Body(DemoProvince.MainCell, Bodies.CellCommittee, host.Clock.Today)
                .Select(seat => $"{seat.Person}")
                .Order(StringComparer.Ordinal),
        ];
}
