using Procedures.Api.Host.Demo;
using Procedures.Benchmarks.Filling;
using Procedures.Benchmarks.Running;
using Procedures.Tests;

namespace Procedures.Benchmarks.EveryPage;

/// <summary>Visits every page as five people, on the small demo and on the whole province, and judges each.</summary>
internal static class EveryPageBenchmark
{
    private const int Rounds = 3;

    /// <summary>A page that takes more than half of its limit is measured this often again.</summary>
    private const int FurtherRounds = 4;

    /// <summary>A page that is this slow gets no further rounds.</summary>
    private const int HopelessMs = 1_000;

    private const int Slowest = 10;
    private const int MaxBytes = 300 * 1024;

    private static readonly string[] People =
    [
        "bithu.thon1",
        "tochuc.xa01",
        "chuyenvien.tinh",
        "bithu.tinh",
        "quantri",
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

    /// <returns>whether every page kept its limits</returns>
    public static async Task<bool> RunAsync(Databases databases, Options options)
    {
        var installations = new Installations(databases);
        var provinceData = await installations.ProvinceAsync();
        await using var small = await PublishedProgram.StartAsync(
            await installations.SmallAsync(),
            Installations.AtNoon
        );
        await using var province = await PublishedProgram.StartAsync(provinceData, Installations.AtNoon);
        var visitors = new List<Visitor>();
        var visits = new List<Visit>();
        foreach (var person in People)
        {
            var visitor = new Visitor(
                person,
                await small.BrowserAsync(person),
                await province.BrowserAsync(person),
                options.Only
            );
            visitors.Add(visitor);
            visits.AddRange(await visitor.ExploreAsync(Starts(), Searches));
            Console.Error.WriteLine($"{person} has looked around: {visits.Count} pages so far.");
        }

        var idle = await Machine.IdleAsync();
        await MeasureAsync(visits, Rounds);
        var median = Sample.Median(visits.Select(visit => visit.ProvinceMs));
        await MeasureAsync([.. visits.Where(visit => visit.ProvinceMs > visit.LimitMs(median) / 2)], FurtherRounds);
        visitors.ForEach(visitor => visitor.Dispose());
        Console.WriteLine($"\n## Every page, {databases.Name} (idle before: {Table.Percent(idle)})");
        var areAllWithinLimits = Report([.. visits.OrderByDescending(visit => visit.ProvinceMs)], median);
        return await LeaderPages.RunAsync(province) && areAllWithinLimits;
    }

    private static IEnumerable<string> Starts()
    {
        var workflowFiles = Directory.GetFiles(Repository.Workflows, "workflow.json", SearchOption.AllDirectories);
        var startPages = workflowFiles.Select(file => $"/cases/start/{Directory.GetParent(file)!.Name}");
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
            .. startPages,
        ];
    }

    private static async Task MeasureAsync(List<Visit> visits, int rounds)
    {
        for (var round = 0; round < rounds; round++)
            foreach (var visit in visits.Where(visit => visit.Province.Count < Rounds || visit.ProvinceMs < HopelessMs))
                await visit.Visitor.MeasureAsync(visit);
    }

    private static bool Report(Visit[] visits, double median)
    {
        Visit[] slow = [.. visits.Where(visit => visit.ProvinceMs > visit.LimitMs(median))];
        Visit[] oversized = [.. visits.Where(visit => visit.Bytes > MaxBytes)];
        string[] unvisited = [.. PageRoutes.All.Except(visits.Select(visit => visit.Route))];
        Console.WriteLine(
            $"\n{visits.Length} visits to {PageRoutes.All.Count - unvisited.Length} of {PageRoutes.All.Count} routes. "
                + $"The median page of the province takes {Table.Ms(median)} ms. "
                + $"{slow.Length} are over their limit, and {oversized.Length} are oversized."
        );
        Print("The slowest routes", [.. visits.DistinctBy(visit => visit.Route).Take(Slowest)], median);
        Print("Over their limit", slow, median);
        Print($"Larger than {Table.Size(MaxBytes)}", oversized, median);
        Console.WriteLine($"\n### Not visited\n\n{string.Join('\n', unvisited.Select(route => $"* `{route}`"))}");
        return slow.Length == 0 && oversized.Length == 0;
    }

    private static void Print(string title, Visit[] visits, double median)
    {
        if (visits.Length == 0)
            return;
        var table = new Table(
            title,
            "page",
            "as",
            "small demo, ms",
            "province, ms",
            "limit, ms",
            "first time, ms",
            "size"
        );
        foreach (var visit in visits)
            table.Row(
                $"`{visit.Name}`",
                visit.UserName,
                Table.Ms(visit.SmallMs),
                Table.Ms(visit.ProvinceMs),
                Table.Ms(visit.LimitMs(median)),
                Table.Ms(visit.FirstMs),
                Table.Size(visit.Bytes)
            );
    }
}
