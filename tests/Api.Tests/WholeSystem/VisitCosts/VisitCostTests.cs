using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Benchmarks.Hour;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.VisitCosts;

/// <summary>Makes the visits of the benchmark "hour", and counts what each costs. Unlike a time, a count is the same on every machine.</summary>
[Trait("needs", "postgres"), Trait("group", "slow")]
public sealed class VisitCostTests(PostgresServer server)
{
    private const string Officer = "tochuc.xa01";
    private const string Leader = "bithu.xa01";
    private const string Secretary = "bithu.thon1";
    private const string OtherSecretary = "bithu.thon2";

    private static readonly Visit[] AllVisits =
    [
        new("inbox", Officer, tab => tab.OpenAsync("inbox", "/work")),
        new("first page", Leader, tab => tab.OpenAsync("first page", "/")),
        new("search for a name", Officer, tab => Visits.SearchAsync(tab, "commune", "a name", "Lê Văn Bách")),
        new("search for meetings", Officer, tab =>
            Visits.SearchAsync(tab, "commune", "meetings", "sinh hoạt phân xưởng 2")
        ),
        new("meeting", Secretary, Visits.SendMeetingAsync),
        new("rating sheet", Secretary, Visits.SendRatingsAsync),
    ];

    [Fact]
    public async Task No_visit_sends_more_statements_than_its_limit()
    {
        using var counted = new CountedCommands();
        await using var office = new VisitedOffice(await server.NewDatabaseAsync(), counted);
        await office.InitializeAsync();
        await office.LaunchRatingsAsync();

        var costs = new List<Cost>();
        foreach (var visit in AllVisits)
            costs.Add(await CostOfAsync(visit, office, counted));
        Report(costs);

        var limits = ReadLimits();
        var overLimit =
            from cost in costs
            where cost.Statements.Length > limits[cost.Visit]
            select $"{cost.Visit}: {cost.Statements.Length} statements, and the limit is {limits[cost.Visit]}";
        overLimit.ShouldBeEmpty("artifacts/tests/visit-statements.tsv lists them");
    }

    private static async Task<Cost> CostOfAsync(Visit visit, VisitedOffice office, CountedCommands counted)
    {
        // An earlier visit fills the host's caches. A cell can send its work only once.
        await visit.MakeAsync(await office.SignInAsync(visit.User == Secretary ? OtherSecretary : visit.User));

        var tab = await office.SignInAsync(visit.User);
        var allocatedBefore = GC.GetTotalAllocatedBytes();
        var work = await counted.WorkOfAsync(() => visit.MakeAsync(tab));
        var allocated = GC.GetTotalAllocatedBytes() - allocatedBefore;

        using var api = await office.AsAsync(visit.User);
        foreach (var item in tab.Tally.Completed)
            (await api.GetAsync($"/api/work-items/{item}").JsonAsync()).Text("state").ShouldBe("done", visit.Name);

        // a session is prolonged by the real clock
        var statements = work.Statements.Where(sql => !sql.StartsWith("update sessions", StringComparison.Ordinal));
        return new(visit.Name, [.. statements], work.Commands.Count, work.Rows, allocated);
    }

    private static Dictionary<string, int> ReadLimits() =>
        File.ReadLines(Path.Combine(Repository.Root, "tests", "Api.Tests", "WholeSystem", "VisitCosts", "limits.tsv"))
            .Where(line => !line.StartsWith('#'))
            .Select(line => line.Split('\t'))
            .ToDictionary(cells => cells[0], cells => int.Parse(cells[1]));

    private static void Report(List<Cost> costs)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "tests")).FullName;
        var totals = costs.Select(cost =>
            $"{cost.Visit}\t{cost.Statements.Length}\t{cost.RoundTrips}\t{cost.Rows}\t{cost.Bytes / 1_000}"
        );
        File.WriteAllLines(
            Path.Combine(folder, "visit-costs.tsv"),
            ["visit\tstatements\tround trips\trows read\tkB allocated", .. totals]
        );
        var statements =
            from cost in costs
            from alike in cost.Statements.CountBy(sql => sql.ReplaceLineEndings(" "))
            select $"{cost.Visit}\t{alike.Value}\t{alike.Key}";
        File.WriteAllLines(Path.Combine(folder, "visit-statements.tsv"), statements);
    }

    private sealed record Visit(string Name, string User, Func<Tab, Task> MakeAsync);

    /// <param name="Bytes">allocated by the whole process, so it means something only when this test runs alone</param>
    private sealed record Cost(string Visit, string[] Statements, int RoundTrips, int Rows, long Bytes);
}
