using System.Diagnostics;
using Procedures.Api.Storage.Database;
using Procedures.Benchmarks.Approval;
using Procedures.Benchmarks.Filling;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// A leader's first page and the board of a whole province, from the published build: all its members, a year of
/// meetings of every cell, open cases and overdue tasks.
/// </summary>
internal static class BoardBenchmark
{
    private const int WarmUpRounds = 10,
        Rounds = 100,
        LateCases = 2_000,
        OpenCases = 10_000;
    private const double MaxMs = 200;

    private static readonly string[] Columns =
    [
        "id",
        "number",
        "procedure",
        "definition_version",
        "organisation",
        "unit_path",
        "subject_kind",
        "subject_name",
        "search",
        "class",
        "status",
        "outcome",
        "opened_at",
        "closed_at",
        "version",
        "faults",
        "head",
        "period",
    ];
    private static readonly Column[] Types =
    [
        Column.Case,
        Column.Str,
        Column.Str,
        Column.Str,
        Column.Int,
        Column.Str,
        Column.Str,
        Column.Str,
        Column.Str,
        Column.Int,
        Column.Str,
        Column.Str,
        Column.Long,
        Column.Long,
        Column.Int,
        Column.Int,
        Column.Bytes,
        Column.Str,
    ];

    private static readonly Statement MakeLate = new(
        $"update deadlines set due = $1 where case_id in (select case_id from deadlines order by case_id limit {LateCases})",
        Column.Day
    );

    public static async Task RunAsync(Databases databases)
    {
        PublishedProgram.PublishOnce();
        var database = await databases.NewAsync();
        await using (var host = await Host.StartAsync(database))
        {
            await host.SeedAsync(allMembers: true);
            await Filler.FillAsync(host, new ApprovalWork(host.ReferenceData, host.Clock.Today), OpenCases);
            await host.Store.WriteAsync([MakeLate.With(host.Clock.Today.AddDays(-10))]);
            await host.Store.ImportAsync([new ImportTable("cases", Columns, Types, Meetings(host))]);
        }
        await databases.SettleAsync(database);
        await using var program = await PublishedProgram.StartAsync(database);
        using var leader = await program.BrowserAsync(
            Host.Province.Accounts.First(account => account.Role == Roles.ProvincialOrganisationHead).UserName
        );
        await PageAsync("/", "a leader's first page, the whole province");
        await PageAsync("/figures", "the board of the province, by unit");
        await PageAsync("/figures?tab=comparison&period=2026-H1&by=kind", "the board of the province, by kind");
        Limits.Row(
            "memory of the host with the register's people in it",
            databases,
            program.Resident / 1_048_576.0,
            null,
            "MB"
        );

        async Task PageAsync(string path, string what)
        {
            var sample = new Sample();
            var first = new Sample();
            var address = new Uri(path, UriKind.Relative);
            for (var i = 0; i < WarmUpRounds + Rounds; i++)
            {
                var started = Stopwatch.GetTimestamp();
                using var response = await leader.GetAsync(address);
                response.EnsureSuccessStatusCode();
                await response.Content.ReadAsByteArrayAsync();
                if (i == 0)
                    first.Add(started);
                else if (i >= WarmUpRounds)
                    sample.Add(started);
            }
            Limits.Row(
                $"{what}, p95",
                databases,
                sample.Percentile(0.95),
                MaxMs,
                "ms",
                $"p50 {Table.Ms(sample.Percentile(0.5))} ms, the first {Table.Ms(first.Percentile(0.5))} ms"
            );
        }
    }

    /// <summary>Twelve months and four quarters of every cell, nine in ten of them held.</summary>
    private static IEnumerable<object?[]> Meetings(Host host)
    {
        var tree = host.ReferenceData.Directory;
        var today = host.Clock.Today;
        var number = 0;
        var months = Enumerable
            .Range(1, 12)
            .Select(ago => today.AddMonths(-ago))
            .Select(day => (Procedure: "cell-meeting", Period: $"{day:yyyy-MM}", Day: day));
        var quarters = Enumerable
            .Range(1, 4)
            .Select(ago => today.AddMonths(-3 * ago))
            .Select(day => (Procedure: "thematic-meeting", Period: $"{day:yyyy}-Q{(day.Month + 2) / 3}", Day: day));
        var all = months
            .Concat(quarters)
            .Select(meeting =>
                (
                    meeting.Procedure,
                    meeting.Period,
                    At: Instant.StartOf(meeting.Day),
                    Version: host.ReferenceData.Definitions.LatestEvenIfOff(meeting.Procedure)!.VersionId
                )
            )
            .ToArray();
        foreach (var cell in tree.All.Where(unit => OrganisationTypes.IsCell(tree.TypeAt(unit.Id, today))))
        {
            var path = tree.PathAt(cell.Id, today);
            foreach (var (procedure, period, at, version) in all)
                yield return
                [
                    new CaseId(Guid.CreateVersion7()),
                    $"SH-{++number:0000000}",
                    procedure,
                    version,
                    cell.Id,
                    path,
                    "organisation",
                    cell.Name,
                    "",
                    0,
                    CaseStatus.Finished,
                    number % 10 == 0 ? PeriodEnds.NoEntry : "held",
                    at,
                    at,
                    3,
                    0,
                    new byte[32],
                    period,
                ];
        }
    }
}
