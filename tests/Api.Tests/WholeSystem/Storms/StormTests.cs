using System.Collections.Concurrent;
using System.Diagnostics;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>docs/developers/testing.md#the-storm says how to run more seeds, and what to do with a failure.</summary>
[StartsFirst]
[Trait("group", "slow")]
public sealed class StormTests(PostgresServer postgres)
{
    private const int ShortStorm = 800;
    private const int ActsOfYear = 6_250;

    /// <summary>A year reaches the same code on both databases, and takes three times as long on PostgreSQL.</summary>
    private const int ActsOfQuarter = 1_600;

    private const int LongestScriptToShrink = 1_000;

    private static readonly string KeptFolder = Path.Combine(
        Repository.Root,
        "tests",
        "Api.Tests",
        "WholeSystem",
        "Storms",
        "Kept"
    );

    public static TheoryData<string> KeptScripts =>
        [.. new DirectoryInfo(KeptFolder).GetFiles("*.moves").Select(file => file.Name)];

    [Fact]
    public async Task A_short_storm_calls_each_writing_route_that_is_not_exempt_and_finds_no_fault()
    {
        await using var office = await OpenAsync(seed: 1, onPostgres: false);
        var desk = await Desk.OfAsync(office);

        var failure = await RunStormAsync(desk, seed: 1, ShortStorm);

        failure.ShouldBeNull();
        desk.Mails.Sought.ShouldBeGreaterThan(100);
        desk.Mails.Compared.ShouldBeGreaterThan(100);
        desk.SameFacts.Compared.ShouldBeGreaterThan(5);
        var unsent = office
            .Routes.Where(route => !route.IsPage && LeftOut.ReasonFor(route.Pattern) is null)
            .SelectMany(
                route => route.Methods.Except(["GET", "HEAD"]),
                (route, method) => (Route: route, Method: method)
            )
            .Where(writing => !desk.Sent.Any(sent => sent.Method == writing.Method && writing.Route.Matches(sent.Path)))
            .Select(writing => $"{writing.Method} {writing.Route.Pattern}");
        var unreachable = PageActs.Pages(office.Routes).Where(page => PageActs.EntranceOf(page, office.Routes) is null);
        unsent
            .Concat(unreachable.Select(page => page.Pattern))
            .ShouldBeEmpty("Make each an act of the storm, or name it in LeftOut.");
    }

    [Fact]
    public async Task A_seed_replays_exactly_and_so_does_its_script()
    {
        await using var first = await Office.OpenAsync();
        await using var second = await Office.OpenAsync();
        var storm = new Storm(await Desk.OfAsync(first));
        var replay = new Storm(await Desk.OfAsync(second));

        await storm.RunAsync(seed: 2, acts: 250);
        await replay.ReplayAsync(storm.Script.Select(move => Move.Parse($"{move}")));

        var events = await storm.EventsAsync();
        events.Count.ShouldBeGreaterThan(100);
        foreach (var (replayed, original) in (await replay.EventsAsync()).Zip(events))
            replayed.ShouldBe(original);
        (await replay.EventsAsync()).Count.ShouldBe(events.Count);
    }

    [Fact]
    public async Task A_failing_script_shrinks_to_the_moves_that_it_needs()
    {
        Move[] script = [.. Enumerable.Range(1, 500).Select(seed => new Move("work", seed, $"case {seed % 7}"))];
        Move[] needed = [script[16], script[303], script[499]];
        var shrinker = new Shrinker(moves => Task.FromResult(!needed.Except(moves).Any()), mostReplays: 60);

        (await shrinker.ShrinkAsync(script)).ShouldBe(needed);
    }

    /// <summary>Scripts that once found a fault.</summary>
    [Theory]
    [MemberData(nameof(KeptScripts))]
    public async Task A_kept_script_finds_nothing(string name)
    {
        await using var office = await Office.OpenAsync();
        var script = await File.ReadAllLinesAsync(Path.Combine(KeptFolder, name));

        await new Storm(await Desk.OfAsync(office)).ReplayAsync(script.Select(Move.Parse));

        office.Findings.All.ShouldBeEmpty();
    }

    /// <summary>Each core runs one seed at a time. The slow ones on PostgreSQL come first.</summary>
    [Fact]
    [Trait("group", "stress")]
    public async Task A_year_of_storm_finds_nothing()
    {
        var first = Setting("FIRST", 101);
        var count = Setting("SEEDS", 2);
        var onPostgres = Setting("POSTGRES", Math.Max(1, count / 10));
        var failures = new ConcurrentBag<string>();

        await Parallel.ForEachAsync(Enumerable.Range(first, count), async (seed, _) =>
        {
            var isOnPostgres = seed < first + onPostgres;
            var acts = Setting("ACTS", isOnPostgres ? ActsOfQuarter : ActsOfYear);
            await using var office = await OpenAsync(seed, isOnPostgres);
            if (await RunStormAsync(await Desk.OfAsync(office), seed, acts) is { } failure)
                failures.Add(failure);
        });

        Assert.True(failures.IsEmpty, string.Join("\n\n", failures.Order()));
    }

    [Fact]
    [Trait("group", "procedures")]
    public async Task A_storm_in_the_real_office_finds_nothing()
    {
        await using var office = await Office.OpenRealAsync();

        var failure = await RunStormAsync(await Desk.OfAsync(office), Setting("FIRST", 201), Setting("ACTS", 1_500));

        failure.ShouldBeNull();
    }

    private static int Setting(string name, int usual) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), out var given) ? given : usual;

    private async Task<Office> OpenAsync(int seed, bool onPostgres) =>
        await Office.OpenAsync(
            onPostgres ? await postgres.NewDatabaseAsync() : null,
            isEncrypted: int.IsOddInteger(seed)
        );

    /// <returns>what it has found, in words; null when nothing was wrong</returns>
    private async Task<string?> RunStormAsync(Desk desk, int seed, int acts)
    {
        var report = new StormReport(seed, desk);
        var often = Environment.GetEnvironmentVariable("OFTEN")?.Split(' ') ?? [];
        var storm = new Storm(desk) { OnFindings = report.KeepEvidenceAsync, Often = often };
        var began = Stopwatch.GetTimestamp();
        await storm.RunAsync(seed, acts);
        await report.WriteAsync(storm, Stopwatch.GetElapsedTime(began));
        if (desk.Office.Findings.All is not [var first, ..] findings)
            return null;

        // replaying a long script takes many minutes, so it is shrunk only on request
        var replays = Setting("REPLAYS", first.Move <= LongestScriptToShrink ? 40 : 0);
        var shrinker = new Shrinker(moves => FindsAsync(seed, moves, first.Kind, desk.Office), replays);
        var shortest = await shrinker.ShrinkAsync([.. storm.Script.Take(first.Move)]);
        var file = await report.KeepAsync(shortest);
        return $"Seed {seed}:\n{string.Join('\n', findings.AsEnumerable())}\nThe {shortest.Length} moves in {file} lead to the first finding.";
    }

    private async Task<bool> FindsAsync(int seed, Move[] script, string kind, Office like)
    {
        await using var office = like.IsReal
            ? await Office.OpenRealAsync()
            : await OpenAsync(seed, onPostgres: like.Line is not null);
        await new Storm(await Desk.OfAsync(office)).ReplayAsync(script);
        return office.Findings.All.Any(finding => finding.Kind == kind);
    }
}
