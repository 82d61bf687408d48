using System.Diagnostics;
using System.Net.Http.Json;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Running;

/// <summary>The forms of the level above for a whole province as one workbook, from the published build: the first after a start, which reads everybody, and those that follow.</summary>
internal static class FormsBenchmark
{
    private const int Rounds = 5;

    public static async Task RunAsync(Databases databases)
    {
        PublishedProgram.PublishOnce();
        var database = await FilledDatabase.WithAllMembersAsync(databases);
        await using var program = await PublishedProgram.StartAsync(database);
        using var officer = await program.ClientAsync(
            Host.Province.Accounts.First(account => account.Role == Roles.ProvincialOrganisationOfficer).UserName
        );
        var first = new Sample();
        var others = new Sample();
        var size = 0L;
        for (var i = 0; i <= Rounds; i++)
        {
            var started = Stopwatch.GetTimestamp();
            using var response = await officer.PostAsJsonAsync(
                new Uri("/api/figures/forms/excel", UriKind.Relative),
                new { period = "2026-H1" }
            );
            response.EnsureSuccessStatusCode();
            size = (await response.Content.ReadAsByteArrayAsync()).LongLength;
            (i == 0 ? first : others).Add(started);
        }
        Limits.Row(
            $"forms of {Table.Count(Host.Province.MemberCount)} members as a workbook, the first after a start",
            databases,
            first.Percentile(0.5) / 1000,
            10,
            "s",
            Table.Size(size)
        );
        Limits.Row("the same again", databases, others.Percentile(0.5) / 1000, 10, "s");
    }
}
