using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Host.Demo;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

public abstract class DailyOpeningTests
{
    private const string Recognition = "recognition";

    private protected abstract Task<TimersHost> StartAsync(string clock);

    private static MemberRecord[] Probationers { get; } =
    [.. TimersHost.Demo.Members().Select(row => row.Record).Where(record => record.State == MemberStates.Probationary)];

    [Fact]
    public async Task Imported_probationers_get_their_recognition_when_their_day_has_come_and_the_others_later()
    {
        await using var host = await StartAsync("2026-01-05T08:00");
        var run = await host.MoveToAsync("2026-01-05T08:00");

        var opened = await host.CasesAsync(Recognition);
        opened
            .Select(row => row.SubjectPerson!.Value)
            .Order()
            .ShouldBe(
                Probationers
                    .Where(member => member.ProbationEnd <= new DateOnly(2026, 4, 5))
                    .Select(member => member.Id)
                    .Order()
            );
        var daily = await host.CasesAsync(SmallProcedures.Daily);
        daily.Length.ShouldBe(Probationers.Count(member => member.JoinDate <= new DateOnly(2026, 1, 5)));
        run.Opened.ShouldBe(opened.Length + daily.Length);
        opened.ShouldAllBe(row => row.Status == CaseStatus.Running);
    }

    [Fact]
    public async Task A_recognition_opens_at_six_in_the_morning_of_its_day()
    {
        // ceremony 12-11-2025: ninety days before 12-11-2026 is Friday 14-8-2026
        var probationer = Probationers.Single(member =>
            member.Cell == DemoProvince.MainCell && member.JoinDate == new DateOnly(2025, 11, 12)
        );
        await using var host = await StartAsync("2026-08-13T08:00");
        await host.MoveToAsync("2026-08-14T05:59");
        (await CountRecognitionsAsync(host, probationer.Id)).ShouldBe(0);
        await host.MoveToAsync("2026-08-14T06:00");
        (await CountRecognitionsAsync(host, probationer.Id)).ShouldBe(1);
    }

    [Fact]
    public async Task Repeated_or_concurrent_runs_open_each_case_once()
    {
        await using var host = await StartAsync("2026-01-05T08:00");
        var openings = host.Get<DailyOpenings>();
        var expected =
            Probationers.Count(member => member.JoinDate <= new DateOnly(2026, 1, 5))
            + Probationers.Count(member => member.ProbationEnd <= new DateOnly(2026, 4, 5));

        var counts = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => Task.Run(() => openings.RunDueAsync(host.Clock.Now)))
        );
        counts.Sum().ShouldBe(expected);
        (await openings.RunDueAsync(host.Clock.Now + TimeSpan.FromDays(1))).ShouldBe(
            0 + Probationers.Count(member => member.ProbationEnd == new DateOnly(2026, 4, 6))
        );

        var all = (await host.CasesAsync(Recognition)).Concat(await host.CasesAsync(SmallProcedures.Daily));
        all.GroupBy(row => (row.Procedure, row.SubjectPerson)).ShouldAllBe(group => group.Count() == 1);
    }

    [Fact]
    public async Task A_closed_case_is_not_opened_again_for_the_same_ceremony()
    {
        await using var host = await StartAsync("2026-01-05T08:00");
        await host.MoveToAsync("2026-01-05T08:00");
        var row = (await host.CasesAsync(SmallProcedures.Daily)).First(@case =>
            @case.Organisation == DemoProvince.MainCell
        );
        await host.CompleteAsync(await host.StateAsync(row.Id), "look", "done", new { });

        await host.MoveToAsync("2026-01-08T08:00");

        (await host.CasesAsync(SmallProcedures.Daily))
            .Count(@case => @case.SubjectPerson == row.SubjectPerson)
            .ShouldBe(1);
    }

    private static async Task<int> CountRecognitionsAsync(TimersHost host, PersonId person) =>
        (await host.CasesAsync(Recognition)).Count(row => row.SubjectPerson == person);
}

public sealed class SqliteDailyOpeningTests : DailyOpeningTests
{
    private protected override Task<TimersHost> StartAsync(string clock) =>
        TimersHost.StartAsync(clock, probationers: true);
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresDailyOpeningTests(PostgresServer server) : DailyOpeningTests
{
    private protected override async Task<TimersHost> StartAsync(string clock) =>
        await TimersHost.StartAsync(clock, postgres: await server.NewDatabaseAsync(), probationers: true);
}
