using System.Diagnostics;
using System.Net.Http.Json;
using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Running;

/// <summary>The rehearsal of the admission in a whole province, part by part as the publish page asks for it.</summary>
internal static class RehearsalBenchmark
{
    private const int Runs = 4;

    private static readonly Uri Route = new("/api/designer/procedures/admission/rehearsal", UriKind.Relative);

    public static async Task RunAsync(Databases databases)
    {
        PublishedProgram.PublishOnce();
        var database = await FilledDatabase.WithAllMembersAsync(databases);
        await using var program = await PublishedProgram.StartAsync(database);
        using var administrator = await program.ClientAsync(
            Host.Province.Accounts.First(account => account.Role == Roles.Administrator).UserName
        );

        var table = new Table(
            $"Rehearsal of the admission, {databases.Name}",
            "run",
            "places",
            "outcomes reached",
            "first part, ms",
            "total, ms"
        );
        for (var run = 1; run <= Runs; run++)
        {
            var watch = Stopwatch.StartNew();
            var first = await RehearseAsync(administrator, place: 0);
            var untilProgress = watch.Elapsed.TotalMilliseconds;
            var unreached = first.Unreached.ToHashSet();
            for (var place = 1; place < first.Places; place++)
                unreached.IntersectWith((await RehearseAsync(administrator, place)).Unreached);
            table.Row(
                $"{run}",
                $"{first.Places}",
                $"{first.Outcomes - unreached.Count} of {first.Outcomes}",
                Table.Count(untilProgress),
                Table.Count(watch.Elapsed.TotalMilliseconds)
            );
        }
    }

    private static async Task<RehearsalView> RehearseAsync(HttpClient administrator, int place)
    {
        using var response = await administrator.PostAsJsonAsync(Route, new { place });
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<RehearsalView>())!;
    }
}
