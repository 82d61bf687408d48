using System.Diagnostics;
using Procedures.Api.Host.Demo;
using Procedures.Benchmarks.Filling;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Hour;

/// <summary>The province beside an installation of ten times its size that has worked for five years.</summary>
internal static class TenfoldBenchmark
{
    private const int WarmUpVisits = 500;
    private const int Rounds = 50;
    private const int VisitsInRound = 10;

    public static async Task RunAsync(Databases databases, Options options)
    {
        var installations = new Installations(databases);
        var province = await installations.ProvinceAsync();
        var tenfold = await installations.TenfoldAsync();
        var table = new Table(
            $"Ten times the size (idle before: {Table.Percent(await Machine.IdleAsync())})",
            "what",
            "province",
            "tenfold",
            "ratio"
        );

        await TenfoldJobs.RunAsync(province, tenfold, options.Only, Row);
        if (options.Only.IsMatch("pages"))
            await PagesAsync(province, tenfold, Row);

        void Row(string what, double small, double large) =>
            table.Row(what, Table.Ms(small), Table.Ms(large), $"{large / small:0.0}");
    }

    private static async Task PagesAsync(Database province, Database tenfold, Action<string, double, double> row)
    {
        await using var small = await Side.StartAsync(province, Host.Province);
        await using var large = await Side.StartAsync(tenfold, DemoProvince.Full(times: 10));
        row("start until ready, s", small.Start.TotalSeconds, large.Start.TotalSeconds);

        for (var round = 0; round < Rounds; round++)
            foreach (var side in new[] { small, large })
                await side.Crowd.VisitInTurnAsync(VisitsInRound, side.Times);
        if (small.Times.Errors.Concat(large.Times.Errors).FirstOrDefault() is { } error)
            throw new InvalidOperationException(error);

        foreach (var (name, times) in small.Times.ByName)
            row($"{name}, ms", times.Percentile(0.5), large.Times.ByName[name].Percentile(0.5));
        row("the slowest request, ms", small.Times.Answered.Percentile(1), large.Times.Answered.Percentile(1));
        row("memory of the host, MB", small.Program.Resident >> 20, large.Program.Resident >> 20);
    }

    private sealed record Side(PublishedProgram Program, Crowd Crowd, TimeSpan Start) : IAsyncDisposable
    {
        public Tally Times { get; } = new();

        public static async Task<Side> StartAsync(Database database, DemoProvince province)
        {
            await using var store = database.Open();
            var crowd = await Crowd.PrepareAsync(store, province);
            PublishedProgram.PublishOnce();
            var watch = Stopwatch.StartNew();
            var program = await PublishedProgram.StartAsync(database);
            var side = new Side(program, crowd, watch.Elapsed);

            crowd.Hosts = [program.Url];
            await crowd.VisitInTurnAsync(WarmUpVisits, crowd.NewTally());
            await crowd.RequireNothingLostAsync(store);
            return side;
        }

        public ValueTask DisposeAsync() => Program.DisposeAsync();
    }
}
