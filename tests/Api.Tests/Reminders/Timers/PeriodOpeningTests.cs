using System.Text.Json;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>Cases that recur for every cell of a province: each once, whoever opens it and whatever happens to the host.</summary>
public abstract class PeriodOpeningTests
{
    /// <summary>As many cells as a province has.</summary>
    private const int Cells = 6_000;

    private protected abstract Task<TimersHost> StartAsync(
        ICommandWatch? watch = null,
        bool join = false,
        bool probationers = false
    );

    /// <summary>The command in the middle of the morning's openings; PostgreSQL gets many at once.</summary>
    private protected abstract int Middle { get; }

    /// <summary>A watch that lets the host die before a command, and whether it has.</summary>
    private protected abstract (ICommandWatch Watch, Action<int> Arm, Func<bool> HasDied) PrepareCrash();

    /// <summary>The next host finds what the dead one left.</summary>
    private protected virtual void UseCrashedDatabase() { }

    [Fact, Trait("group", "stress")]
    public async Task After_a_crash_the_run_resumes_and_every_cell_gets_exactly_one_case()
    {
        var crash = PrepareCrash();
        int cells;
        await using (var first = await StartAsync(crash.Watch))
        {
            await AddCellsAsync(first, Cells);
            await PublishAsync(first, SmallProcedures.Monthly, SmallProcedures.MonthlyJson);
            cells = await CellsAsync(first);
            crash.Arm(Middle);
            try
            {
                await first.Get<DailyOpenings>().RunDueAsync(first.Clock.Now);
            }
            catch (Exception) when (crash.HasDied())
            {
                // the simulated crash
            }
        }
        UseCrashedDatabase();
        await using var second = await StartAsync(join: true);
        var before = (await second.CasesAsync(SmallProcedures.Monthly)).Length;
        before.ShouldBeInRange(1, cells - 1);
        (await second.Get<DailyOpenings>().RunDueAsync(second.Clock.Now)).ShouldBe(cells - before);
        var opened = await second.CasesAsync(SmallProcedures.Monthly);
        opened.Length.ShouldBe(cells);
        opened.Select(row => row.Organisation).ShouldBeUnique();
        (await second.Get<DailyOpenings>().RunDueAsync(second.Clock.Now)).ShouldBe(0);
        var report = await second.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults.Take(5)));
    }

    [Fact]
    public async Task Concurrent_runs_open_one_case_per_cell_and_month()
    {
        await using var host = await StartAsync();
        await PublishAsync(host, SmallProcedures.Monthly, SmallProcedures.MonthlyJson);
        var cells = await CellsAsync(host);
        var counts = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => Task.Run(() => host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now)))
        );
        counts.Sum().ShouldBe(cells);
        await host.MoveToAsync("2026-02-02T08:00");
        (await host.CasesAsync(SmallProcedures.Monthly))
            .GroupBy(row => row.Organisation)
            .ShouldAllBe(group => group.Count() == 2);
    }

    [Fact]
    public async Task A_manually_opened_case_counts_for_its_month_even_after_it_is_closed()
    {
        await using var host = await StartAsync();
        await PublishAsync(host, SmallProcedures.Monthly, SmallProcedures.MonthlyJson);
        var manual = (await OpenAsync(host, SmallProcedures.Monthly)).ShouldBeOfType<RunResult.Done>().Case;
        manual = await host.CompleteAsync(
            await host.CompleteAsync(manual, "meeting", "done", new { }),
            "look",
            "done",
            new { }
        );
        manual.IsClosed.ShouldBeTrue();
        var refused = (await OpenAsync(host, SmallProcedures.Monthly)).ShouldBeOfType<RunResult.Refused>();
        refused.Refusal.Sentence.Vi.ShouldBe($"Kỳ tháng 1/2026 của {manual.Subject.Name} đã có hồ sơ {manual.Number}.");
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        (await host.CasesAsync(SmallProcedures.Monthly))
            .Count(row => row.Organisation == DemoProvince.MainCell)
            .ShouldBe(1);
    }

    [Fact]
    public async Task A_procedure_that_recurs_for_full_and_probationary_members_opens_for_both()
    {
        await using var host = await StartAsync(probationers: true);
        await PublishAsync(host, SmallProcedures.Reviews, SmallProcedures.ReviewsJson);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var opened = (await host.CasesAsync(SmallProcedures.Reviews))
            .Select(row => row.SubjectName)
            .Order(StringComparer.Ordinal);
        var members = new List<string>();
        foreach (var (state, period) in new[] { ("official", "tháng 1/2026"), ("probationary", "quý I/2026") })
        {
            var before = members.Count;
            await foreach (var member in host.Get<DueWorkStore>().MembersAsync(state, host.Clock.Today, default))
                members.Add($"{member.Name}, {period}");
            members.Count.ShouldBeGreaterThan(before);
        }
        opened.ShouldBe(members.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_cell_makes_several_proposals_at_once_and_lists_call_each_by_its_topic()
    {
        await using var host = await StartAsync();
        await PublishAsync(host, SmallProcedures.Proposals, SmallProcedures.ProposalsJson);
        foreach (var topic in new[] { "Sửa cầu", "Sửa đường" })
            await host.CompleteAsync(
                (await OpenAsync(host, SmallProcedures.Proposals)).ShouldBeOfType<RunResult.Done>().Case,
                "propose",
                "done",
                new { topic }
            );
        await OpenAsync(host, SmallProcedures.Proposals);
        var cell = host.Get<ReferenceDataCache>().Current.Directory.NameOf(DemoProvince.MainCell);
        (await host.CasesAsync(SmallProcedures.Proposals))
            .Select(row => row.SubjectName)
            .ShouldBe(["Sửa cầu", "Sửa đường", cell], ignoreOrder: true);
        var inbox = await host.Get<InboxStore>()
            .ReadAsync(
                ReadScope.Create(
                    TimersHost.Secretary.Person!.Value,
                    host.Get<ReferenceDataCache>().Current.Directory,
                    host.Clock.Today
                ),
                InboxBox.Mine
            );
        inbox.Items.Select(item => item.SubjectName).ShouldBe(["Sửa cầu", "Sửa đường", cell], ignoreOrder: true);
    }

    private static Task<RunResult> OpenAsync(TimersHost host, string procedure) =>
        host.Runner.OpenAsync(
            procedure,
            new OpenCase(
                CaseIds.New(),
                DemoProvince.MainCell,
                new Subject(Subject.OrganisationKind, null, DemoProvince.MainCell, ""),
                JsonSerializer.SerializeToElement(new { })
            )
            {
                By = TimersHost.Secretary,
            }
        );

    private static async Task PublishAsync(TimersHost host, string procedure, string json)
    {
        await host.Get<DefinitionStore>().ImportAsync(json, publish: true);
        await host.Get<FirstDayStore>().SetAsync(procedure, host.Clock.Today);
    }

    private static async Task AddCellsAsync(TimersHost host, int count)
    {
        var founded = new DateOnly(2025, 7, 1);
        var cells = Enumerable
            .Range(0, count)
            .Select(n => new Organisation(
                new(100_000 + n),
                $"T.{n:0000}",
                $"Chi bộ thử {n:0000}",
                $"Test cell {n:0000}",
                Dated.Since<OrganisationId?>(DemoProvince.MainCommittee, founded),
                Dated.Since(OrganisationTypes.Cell, founded),
                [],
                "rural",
                founded
            ));
        foreach (var block in cells.Chunk(500))
            await host.Get<IStore>()
                .WriteAsync([.. block.SelectMany(RegisterRows.BuildCalls), ReferenceDataCache.IncrementVersion.With()]);
    }

    private static async Task<int> CellsAsync(TimersHost host)
    {
        var directory = (await host.Get<ReferenceDataCache>().RefreshAsync()).Directory;
        var today = host.Clock.Today;
        return directory.All.Count(organisation =>
            organisation.Exists(today) && OrganisationTypes.IsCell(directory.TypeAt(organisation.Id, today))
        );
    }
}

public sealed class SqlitePeriodOpeningTests : PeriodOpeningTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private int file;

    private protected override int Middle => 8_000;

    private protected override Task<TimersHost> StartAsync(ICommandWatch? watch, bool join, bool probationers) =>
        TimersHost.StartAsync(sqlite: folder.File($"{file}.db"), watch: watch, join: join, probationers: probationers);

    private protected override (ICommandWatch Watch, Action<int> Arm, Func<bool> HasDied) PrepareCrash()
    {
        var image = new ImageAtCommand(folder.File($"{file}.db"), folder.File($"{file + 1}.db"));
        return (image, image.Arm, () => false); // the image is what the dead host leaves, this one lives on
    }

    private protected override void UseCrashedDatabase() => file++;

    public void Dispose() => folder.Dispose();
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresPeriodOpeningTests(PostgresServer server) : PeriodOpeningTests
{
    private string? database;

    private protected override int Middle => 20;

    private protected override async Task<TimersHost> StartAsync(ICommandWatch? watch, bool join, bool probationers) =>
        await TimersHost.StartAsync(
            postgres: database ??= await server.NewDatabaseAsync(),
            watch: watch,
            join: join,
            probationers: probationers
        );

    private protected override (ICommandWatch Watch, Action<int> Arm, Func<bool> HasDied) PrepareCrash()
    {
        var dead = new DeadFromCommand();
        return (dead, dead.Arm, () => dead.Died);
    }
}
