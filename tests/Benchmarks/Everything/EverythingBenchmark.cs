using Procedures.Api.Host.Demo;
using Procedures.Benchmarks.Running;
using Procedures.Tests;

namespace Procedures.Benchmarks.Everything;

/// <summary>Times the start, every page and API route as five people, the usual acts and the commands, on two <see cref="Sides"/>.</summary>
internal static class EverythingBenchmark
{
    private const int Starts = 3;
    private const int RoundsOfActs = 3;

    /// <summary>A visit that takes more than half of its limit is measured this often again.</summary>
    private const int FurtherRounds = 2;

    /// <summary>A visit is too slow if it takes this many times as long as on the small demo, and as the median page.</summary>
    private const double Limit = 5;

    private const int MaxPageBytes = 300 * 1024;

    private static readonly string[][] PeopleByLevel =
    [
        ["bithu.tinh", "chuyenvien.tinh", "quantri"],
        ["tochuc.xa01", "bithu.thon1"],
    ];

    private static readonly string[] Searches =
    [
        DemoPeople.NameOf(16),
        "Nguyễn",
        "mất thẻ",
        "KN 2025/7",
        "1-QĐ/ĐU",
        "thôn Đồng Tâm tháng 12",
        "thôn Tân Lập xã Nghĩa Lộc",
        "sinh hoạt thôn Tân Lập",
        "không ai tên này",
    ];

    /// <returns>whether nothing failed, and every visit kept its limits</returns>
    public static async Task<bool> RunAsync(Databases databases, Options options)
    {
        var sides = await Sides.PrepareAsync(databases, options.EarlierProgramFolder);
        Console.WriteLine(
            $"\n## Everything, {databases.Name} (idle before: {Table.Percent(await Machine.IdleAsync())})"
        );
        foreach (var side in sides.Both)
            await side.SettleAsync();
        for (var start = 0; start < Starts && options.Only.IsMatch("start"); start++)
            foreach (var side in sides.Both)
                await (await side.TimeAsync("start until ready", "operator", side.StartAsync)).DisposeAsync();

        List<string> faults = [];
        await using (var baseline = await sides.Baseline.StartAsync())
        await using (var measured = await sides.Measured.StartAsync())
        {
            await Task.WhenAll(baseline.IdleAsync(), measured.IdleAsync());
            List<(string When, long Baseline, long Measured)> memory = [("idle", baseline.Resident, measured.Resident)];
            faults.AddRange(await VisitAsync(sides, baseline, measured, options));
            memory.Add(("after the visits", baseline.Resident, measured.Resident));
            if (options.Only.IsMatch("leaders"))
                faults.AddRange(await LeaderPages.RunAsync(measured, databases));
            if (options.Only.IsMatch("exports"))
                await ExportLimits.RunAsync(measured, databases);
            faults.AddRange(await ActAsync(sides, baseline, measured, options));
            memory.Add(("after the acts", baseline.Resident, measured.Resident));

            var table = new Table("The host's memory", "when", sides.Baseline.Name, sides.Measured.Name, "ratio");
            foreach (var (when, first, second) in memory)
                table.Row(when, Table.Size(first), Table.Size(second), $"{(double)second / first:0.00}");
        }
        faults.AddRange(await OperatorCommands.RunAsync(sides, options.Only));
        Timing.Print("Acts and commands", sides, sides.Timings);
        PrintList("Faults", faults);
        return faults is [];
    }

    private static async Task<List<string>> VisitAsync(
        Sides sides,
        PublishedProgram baseline,
        PublishedProgram measured,
        Options options
    )
    {
        using var administrator = await measured.ClientAsync("quantri");
        var routes = await Routes.ReadAsync(administrator);
        var visitors = new List<Visitor>();
        var visits = new List<Visit>();
        foreach (var (people, level) in PeopleByLevel.Select(people => (people, new Level())))
        foreach (var person in people)
        {
            var onBaseline = await baseline.BrowserAsync(person, opensFirstPage: false);
            var onMeasured = await measured.BrowserAsync(person, opensFirstPage: false);
            visitors.Add(new(person, onBaseline, onMeasured, routes, level, options.Only));
            visits.AddRange(await visitors[^1].ExploreAsync(UnlinkedAddresses(), Searches));
            Console.Error.WriteLine($"{person} has looked around: {visits.Count} addresses so far.");
        }

        await MeasureAsync(visits, rounds: 1);
        Visit[] pages = [.. visits.Where(visit => !Routes.IsApi(visit.Route))];
        var median = pages is [] ? 0 : Sample.Median(pages.Select(visit => visit.Timing.Measured.LaterMs));
        await MeasureAsync([.. visits.Where(visit => ShareOfLimit(visit) > 0.5)], FurtherRounds);
        visitors.ForEach(visitor => visitor.Dispose());

        string[] unvisited = [.. routes.All.Except(visits.Select(visit => visit.Route))];
        Console.WriteLine(
            $"\n{visits.Count} visits to {routes.All.Count - unvisited.Length} of {routes.All.Count} routes. "
                + $"The median page takes {Table.Ms(median)} ms."
        );
        var slowestFirst = visits.Select(visit => visit.Timing).OrderByDescending(timing => timing.Measured.LaterMs);
        Timing.Print("Pages and routes", sides, slowestFirst);
        PrintList("Not visited", unvisited.Where(route => options.Only.IsMatch(route)));
        return
        [
            .. visitors.SelectMany(visitor => visitor.Faults).Distinct(),
            .. from visit in visits
            where ShareOfLimit(visit) > 1
            select $"{visit.Timing.Name} takes {visit.Timing.Measured.LaterMs:0} ms for {visit.Timing.UserName}: {visit.Timing.Ratio:0.0} times the {sides.Baseline.Name}.",
            .. from page in pages
            where page.Bytes > MaxPageBytes
            select $"{page.Timing.Name} has {Table.Size(page.Bytes)} for {page.Timing.UserName}.",
        ];

        double ShareOfLimit(Visit visit) =>
            visit.Timing.Measured.LaterMs / (Limit * Math.Max(visit.Timing.Baseline.LaterMs, median));
    }

    private static async Task<List<string>> ActAsync(
        Sides sides,
        PublishedProgram baseline,
        PublishedProgram measured,
        Options options
    )
    {
        using var onBaseline = new Acts(sides.Baseline, baseline);
        using var onMeasured = new Acts(sides.Measured, measured);
        var faults = new List<string>();
        foreach (var (name, run) in Acts.All.Where(act => options.Only.IsMatch($"act {act.Name}")))
            try
            {
                for (var round = 0; round < RoundsOfActs; round++)
                {
                    await run(onBaseline, round);
                    await run(onMeasured, round);
                }
            }
            catch (HttpRequestException refusal)
            {
                faults.Add($"The act \"{name}\" failed. {refusal.Message}");
            }
        return faults;
    }

    private static IEnumerable<string> UnlinkedAddresses()
    {
        var workflowFiles = Directory.GetFiles(Repository.Workflows, "workflow.json", SearchOption.AllDirectories);
        var startPages = workflowFiles.Select(file => $"/cases/start/{Directory.GetParent(file)!.Name}");
        string[] reports = ["cases", "columns", "step-totals", "steps"];
        return
        [
            "/organisations/1",
            "/organisations/2",
            "/status/404",
            "/cases/start/register?situation=death",
            "/imports/1",
            "/approvals/1",
            "/designer/admission",
            "/designer/admission/versions",
            "/lists/members/excel",
            "/lists/cases/excel",
            "/api/units/1",
            "/api/imports?kind=members",
            "/organisations/4/edit/rename",
            "/api/designer/procedures/admission/versions",
            .. reports.Select(report => $"/api/statistics/{report}?procedure=admission"),
            .. startPages,
        ];
    }

    private static async Task MeasureAsync(List<Visit> visits, int rounds)
    {
        for (var round = 0; round < rounds; round++)
            foreach (var visit in visits)
                await visit.Visitor.MeasureAsync(visit);
    }

    private static void PrintList(string title, IEnumerable<string> lines) =>
        Console.WriteLine($"\n### {title}\n\n{string.Join('\n', lines.Select(line => $"* {line}"))}");
}
