using System.Text.Json;
using Procedures.Api.Application.Register;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Database;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>Open tasks are reassigned every morning, and after each change of posts or absences.</summary>
public abstract class ReroutingTests
{
    private protected abstract Task<TimersHost> StartAsync(ICommandWatch? watch = null, bool join = false);

    private static readonly PersonId Secretary = TimersHost.Secretary.Person!.Value,
        Substitute = TimersHost.As(Roles.CellSecretary, DemoProvince.TinyCell).Person!.Value;
    private static readonly Statement AddAbsence = new(
        "insert into absences (person, first_day, last_day, substitute) values ($1, $2, $3, $4)",
        Column.Int,
        Column.Day,
        Column.Day,
        Column.Int
    );
    private static readonly Statement EndPost = new(
        "update positions set valid_to = $3 where person = $1 and organisation = $2",
        Column.Int,
        Column.Int,
        Column.Day
    );

    [Fact]
    public async Task Work_goes_to_the_substitute_on_the_morning_of_the_absence_and_comes_back_after_it()
    {
        await using var host = await StartAsync();
        var cases = await OpenAsync(host, 3);
        await host.MoveToAsync("2026-01-05T09:00");
        await AddAbsenceAsync(host, new(2026, 1, 12), new(2026, 1, 16));

        await host.MoveToAsync("2026-01-12T04:59");
        (await AssigneesAsync(host, cases[0])).ShouldBe($"{Secretary} holder");
        (await host.MoveToAsync("2026-01-12T05:00")).Rerouted.ShouldBe(3);
        foreach (var id in cases)
            (await AssigneesAsync(host, id)).ShouldBe($"{Substitute} substitute");
        (await InboxAsync(host, Substitute)).ShouldBe(3);
        (await InboxAsync(host, Secretary)).ShouldBe(0);
        (await ReroutedAsync(host, cases[0]))
            .ShouldHaveSingleItem()
            .Reason.ShouldBe(
                $"Đồng chí {Name(Secretary)} vắng mặt từ 12/01/2026 đến 16/01/2026, đồng chí {Name(Substitute)} làm thay."
            );

        (await host.MoveToAsync("2026-01-16T17:00")).Rerouted.ShouldBe(0);
        (await host.MoveToAsync("2026-01-17T08:00")).Rerouted.ShouldBe(3);
        (await AssigneesAsync(host, cases[0])).ShouldBe($"{Secretary} holder");
        await ShouldVerifyAsync(host);
    }

    [Fact]
    public async Task Only_cases_whose_work_goes_to_somebody_else_get_an_entry()
    {
        await using var host = await StartAsync();
        var own = (await OpenAsync(host, 1))[0];
        var other = (await OpenAsync(host, 1, DemoProvince.TinyCell))[0];
        await host.MoveToAsync("2026-01-05T09:00");
        await AddAbsenceAsync(host, new(2026, 1, 6), new(2026, 1, 6), substitute: null);
        (await host.MoveToAsync("2026-01-06T08:00")).Rerouted.ShouldBe(1);
        (await ReroutedAsync(host, own)).Length.ShouldBe(1);
        (await ReroutedAsync(host, other)).ShouldBeEmpty();
        (await AssigneesAsync(host, own)).ShouldEndWith(" deputy");
    }

    [Fact]
    public async Task A_host_that_was_down_for_days_catches_up_with_the_day_it_finds()
    {
        await using var host = await StartAsync();
        var id = (await OpenAsync(host, 1))[0];
        await host.MoveToAsync("2026-01-05T09:00");
        await AddAbsenceAsync(host, new(2026, 1, 7), new(2026, 1, 30));
        await host.Clock.MoveToAsync(CaseClock.Parse("2026-01-20T10:00")!.Value, host.Get<SettingStore>());
        (await host.Get<Rerouting>().RunDueAsync(host.Clock.Now)).ShouldBe(1);
        (await AssigneesAsync(host, id)).ShouldBe($"{Substitute} substitute");
        (await host.Get<Rerouting>().RunDueAsync(host.Clock.Now)).ShouldBe(0);
    }

    [Fact]
    public async Task On_the_day_the_tree_changes_the_work_of_a_committee_goes_to_the_one_that_is_competent_now()
    {
        await using var host = await StartAsync();
        await host.Get<DefinitionStore>().ImportAsync(LeaveProcedure.Json, publish: true);
        var opened = await OpenAsync(host, 1, procedure: LeaveProcedure.Id);
        var @case = await host.CompleteAsync(
            await host.StateAsync(opened[0]),
            "request",
            "accept",
            new { reason = "Việc nhà", idNumber = "001098012345" }
        );
        // the months between do not matter here, so no job runs in them
        await host.Clock.MoveToAsync(CaseClock.Parse("2026-07-24T08:00")!.Value, host.Get<SettingStore>());
        await host.MoveToAsync("2026-07-25T08:00");
        var before = (await host.StateAsync(@case.Id)).WorkItems.Values.Single(item => item.Step == "decide").Assignees;
        before.ShouldAllBe(assignee => assignee.Organisation == DemoProvince.MainCommittee);

        await host.MoveToAsync("2026-07-26T05:00");

        var after = (await host.StateAsync(@case.Id)).WorkItems.Values.Single(item => item.Step == "decide").Assignees;
        after.ShouldAllBe(assignee => assignee.Organisation == DemoProvince.Commune);
        (await ReroutedAsync(host, @case.Id)).ShouldContain(assignment =>
            assignment.Reason!.Contains("nay là đảng bộ cơ sở, từ 26/07/2026", StringComparison.Ordinal)
        );
        await ShouldVerifyAsync(host);
    }

    [Fact, Trait("group", "stress")]
    public async Task After_a_crash_rerouting_resumes_and_each_case_gets_one_entry()
    {
        const int count = Rerouting.BatchSize + 100;
        foreach (var n in new[] { 3, 40, 700, 2_500 })
        {
            var crash = PrepareCrash();
            CaseId[] cases;
            await using (var first = await StartAsync(crash.Watch))
            {
                cases = await OpenAsync(first, count);
                await first.MoveToAsync("2026-01-05T09:00");
                await AddAbsenceAsync(first, new(2026, 1, 6), new(2026, 1, 9));
                await first.Clock.MoveToAsync(CaseClock.Parse("2026-01-06T08:00")!.Value, first.Get<SettingStore>());
                crash.Arm(n);
                try
                {
                    await first.Get<Rerouting>().RunDueAsync(first.Clock.Now);
                }
                catch (Exception e) when (e is not Shouldly.ShouldAssertException)
                {
                    // the simulated crash
                }
            }
            UseCrashedDatabase();
            await using var second = await StartAsync(join: true);
            await second.Get<Rerouting>().RunDueAsync(second.Clock.Now);
            foreach (var id in cases)
            {
                (await ReroutedAsync(second, id)).Length.ShouldBe(1, $"dead before command {n}");
                (await AssigneesAsync(second, id)).ShouldBe($"{Substitute} substitute");
            }
            (await second.Get<Rerouting>().RunDueAsync(second.Clock.Now)).ShouldBe(0);
            await ShouldVerifyAsync(second);
            UseNewDatabase();
        }
    }

    [Fact]
    public async Task Concurrent_runs_give_each_case_one_entry()
    {
        await using var host = await StartAsync();
        var cases = await OpenAsync(host, 40);
        await host.MoveToAsync("2026-01-05T09:00");
        await AddAbsenceAsync(host, new(2026, 1, 6), new(2026, 1, 9));
        await host.Clock.MoveToAsync(CaseClock.Parse("2026-01-06T08:00")!.Value, host.Get<SettingStore>());
        await using var other = await StartSecondHostAsync();
        var counts = await Task.WhenAll(
            new[] { host, other ?? host, host, other ?? host }.Select(runner =>
                Task.Run(() => runner.Get<Rerouting>().RunDueAsync(runner.Clock.Now))
            )
        );
        counts.Sum().ShouldBe(40);
        foreach (var id in cases)
            (await ReroutedAsync(host, id)).Length.ShouldBe(1);
        await ShouldVerifyAsync(host);
    }

    [Fact]
    public async Task A_claim_survives_an_absence_but_ends_with_the_claimants_post()
    {
        await using var host = await StartAsync();
        var cases = await OpenAsync(host, 2);
        await host.MoveToAsync("2026-01-05T09:00");
        var item = (await host.StateAsync(cases[0])).WorkItems.Values.Single().Id;
        (
            await host.Runner.RunAsync(cases[0], new Claim(item) { By = TimersHost.Secretary })
        ).ShouldBeOfType<RunResult.Done>();
        await AddAbsenceAsync(host, new(2026, 1, 6), new(2026, 1, 9));
        (await host.MoveToAsync("2026-01-06T08:00")).Rerouted.ShouldBe(1);
        (await host.StateAsync(cases[0])).WorkItems.Values.Single().ClaimedBy.ShouldBe(Secretary);

        await host.Get<IStore>()
            .WriteAsync([
                EndPost.With(Secretary, DemoProvince.MainCell, new DateOnly(2026, 1, 7)),
                ReferenceDataCache.IncrementVersion.With(),
            ]);
        await host.MoveToAsync("2026-01-08T08:00");
        (await host.StateAsync(cases[0])).WorkItems.Values.Single().ClaimedBy.ShouldBeNull();
        (await AssigneesAsync(host, cases[0])).ShouldBe(await AssigneesAsync(host, cases[1]));
        (await ReroutedAsync(host, cases[0]))[^1]
            .Reason.ShouldBe($"Đồng chí {Name(Secretary)} thôi giữ chức danh bí thư chi bộ.");
    }

    /// <summary>Another host on the same database, where there can be one.</summary>
    private protected virtual Task<TimersHost?> StartSecondHostAsync() => Task.FromResult<TimersHost?>(null);

    /// <summary>A watch that lets the host die before a command.</summary>
    private protected abstract (ICommandWatch Watch, Action<int> Arm) PrepareCrash();

    /// <summary>The next host finds what the dead one left.</summary>
    private protected virtual void UseCrashedDatabase() { }

    /// <summary>The next start finds an empty database.</summary>
    private protected abstract void UseNewDatabase();

    private static string Name(PersonId person) => TimersHost.Demo.Positions.First(post => post.Person == person).Name;

    private static async Task<CaseId[]> OpenAsync(
        TimersHost host,
        int count,
        OrganisationId? cell = null,
        string procedure = SmallProcedures.Due
    )
    {
        var at = cell ?? DemoProvince.MainCell;
        var opened = new List<CaseId>();
        foreach (var block in Enumerable.Range(0, count).Chunk(500))
            opened.AddRange(
                (
                    await host.Runner.OpenManyAsync(
                        procedure,
                        [
                            .. block.Select(number => new OpenCase(
                                CaseIds.New(),
                                at,
                                new Subject(
                                    Subject.Applicant,
                                    new PersonId(900_000 + at.Value * 2_000 + number),
                                    null,
                                    $"Người xin vào Đảng {at}.{number:0000}"
                                ),
                                JsonSerializer.SerializeToElement(new { })
                            )
                            {
                                By = TimersHost.As(Roles.CellSecretary, at),
                            }),
                        ]
                    )
                ).Select(result => result.ShouldBeOfType<RunResult.Done>().Case.Id)
            );
        return [.. opened];
    }

    private static Task AddAbsenceAsync(TimersHost host, DateOnly from, DateOnly to) =>
        AddAbsenceAsync(host, from, to, Substitute);

    private static Task AddAbsenceAsync(TimersHost host, DateOnly from, DateOnly to, PersonId? substitute) =>
        host.Get<IStore>()
            .WriteAsync([AddAbsence.With(Secretary, from, to, substitute), ReferenceDataCache.IncrementVersion.With()]);

    private static async Task<string> AssigneesAsync(TimersHost host, CaseId id) =>
        string.Join(
            ", ",
            (await host.StateAsync(id))
                .WorkItems.Values.Single()
                .Assignees.Select(assignee => $"{assignee.Person} {assignee.How}")
        );

    private static async Task<int> InboxAsync(TimersHost host, PersonId person) =>
        (
            await host.Get<InboxStore>()
                .ReadAsync(
                    ReadScope.Create(person, host.Get<ReferenceDataCache>().Current.Directory, host.Clock.Today),
                    InboxBox.Mine
                )
        )
            .Items
            .Length;

    private static async Task<WorkItemAssigned[]> ReroutedAsync(TimersHost host, CaseId id) =>
        [
            .. (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!
                .Entries.SelectMany(entry => entry.Events)
                .OfType<WorkItemAssigned>()
                .Where(assignment => assignment.Act == "rerouted"),
        ];

    private static async Task ShouldVerifyAsync(TimersHost host)
    {
        var report = await host.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }
}

public sealed class SqliteReroutingTests : ReroutingTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private int file;

    private protected override Task<TimersHost> StartAsync(ICommandWatch? watch, bool join) =>
        TimersHost.StartAsync(sqlite: folder.File($"{file}.db"), watch: watch, join: join);

    private protected override void UseNewDatabase() => file++;

    private protected override (ICommandWatch Watch, Action<int> Arm) PrepareCrash()
    {
        var image = new ImageAtCommand(folder.File($"{file}.db"), folder.File($"{file + 1}.db"));
        return (image, image.Arm);
    }

    private protected override void UseCrashedDatabase() => file++;

    public void Dispose() => folder.Dispose();
}

[Trait("needs", "postgres")]
[Trait("group", "stress")]
public sealed class PostgresReroutingTests(PostgresServer server) : ReroutingTests
{
    private string? database;

    private protected override async Task<TimersHost> StartAsync(ICommandWatch? watch, bool join) =>
        await TimersHost.StartAsync(postgres: database ??= await server.NewDatabaseAsync(), watch: watch, join: join);

    private protected override async Task<TimersHost?> StartSecondHostAsync() => await StartAsync(null, join: true);

    private protected override (ICommandWatch Watch, Action<int> Arm) PrepareCrash()
    {
        var dead = new DeadFromCommand();
        return (dead, dead.Arm);
    }

    private protected override void UseNewDatabase() => database = null;
}
