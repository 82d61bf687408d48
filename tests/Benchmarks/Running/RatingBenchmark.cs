using System.Collections.Immutable;
using System.Diagnostics;
using System.Text.Json;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Benchmarks.Approval;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// Launches the rating of a year as it is shipped, a case for every member and organisation of a province, and reads both of its boards. Then once more in an equal database, while
/// officials go on working.
/// </summary>
internal static class RatingBenchmark
{
    private const int WarmUpRounds = 10,
        Rounds = 100;
    private const double MaxBoardMs = 200,
        MaxSlowdown = 5;

    public static async Task RunAsync(Databases databases)
    {
        var database = await databases.NewAsync();
        CaseId campaign;
        await using (var host = await Host.StartAsync(database))
        {
            await host.SeedAsync(allMembers: true);
            foreach (var procedure in new[] { "member-rating", "organisation-rating", "rating-campaign" })
                await host.Get<DefinitionStore>()
                    .ImportAsync(
                        await File.ReadAllTextAsync(
                            Path.Combine(Repository.Root, "workflows", procedure, "workflow.json")
                        ),
                        publish: true
                    );
            campaign = await LaunchAsync(host);
        }
        var first = await databases.CopyAsync(database);
        var copy = await databases.CopyAsync(database);
        await MeasureAloneAsync(databases, database, campaign, await MeasureColdAsync(databases, first));
        await MeasureUnderLoadAsync(databases, copy);
    }

    /// <summary>Times the first launch, which includes just-in-time compilation.</summary>
    private static async Task<TimeSpan> MeasureColdAsync(Databases databases, Database database)
    {
        TimeSpan elapsed;
        await using (var host = await Host.StartAsync(database))
        {
            var started = Stopwatch.GetTimestamp();
            await host.Get<CampaignLauncher>().RunAsync();
            elapsed = Stopwatch.GetElapsedTime(started);
        }
        await databases.SettleAsync(database);
        return elapsed;
    }

    private static async Task MeasureAloneAsync(Databases databases, Database database, CaseId campaign, TimeSpan first)
    {
        await using var host = await Host.StartAsync(database);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var peakHeap = 0L;
        var started = Stopwatch.GetTimestamp();
        var processCpu = Environment.CpuUsage.TotalTime;
        var serverCpu = databases.Cpu();
        int opened;
        using (new Timer(_ => peakHeap = Math.Max(peakHeap, GC.GetTotalMemory(false)), null, 0, 50))
            opened = await host.Get<CampaignLauncher>().RunAsync();
        Limits.Row(
            $"{Table.Count(opened)} ratings launched, of {Table.Count(Host.Province.MemberCount)} members and of organisations, scope and counts included",
            databases,
            Stopwatch.GetElapsedTime(started).TotalSeconds,
            null,
            "s",
            $"the first launch of the process {first.TotalSeconds:0.0} s; CPU of process / server {(Environment.CpuUsage.TotalTime - processCpu).TotalSeconds:0.0} / {(databases.Cpu() - serverCpu).TotalSeconds:0.0} s; heap before {Table.Size(before)}, most {Table.Size(peakHeap)}"
        );

        var queries = host.Get<CampaignQueries>();
        var viewer = ViewerOf(Roles.ProvincialOrganisationOfficer, host);
        foreach (var procedure in new[] { "member-rating", "organisation-rating" })
        {
            var sample = new Sample();
            var scope = 0;
            for (var i = 0; i < WarmUpRounds + Rounds; i++)
            {
                var requestStart = Stopwatch.GetTimestamp();
                scope = (
                    await queries.BoardAsync(
                        viewer,
                        campaign,
                        null,
                        null,
                        null,
                        Language.Vietnamese,
                        new UnitFilter { Procedure = procedure }
                    )
                )!
                    .Total
                    .Scope;
                if (i >= WarmUpRounds)
                    sample.Add(requestStart);
            }
            Limits.Row(
                $"the board of {procedure}, p95",
                databases,
                sample.Percentile(0.95),
                MaxBoardMs,
                "ms",
                $"{Table.Count(scope)} cases, p50 {Table.Ms(sample.Percentile(0.5))} ms"
            );
        }
    }

    private static async Task MeasureUnderLoadAsync(Databases databases, Database database)
    {
        await using var host = await Host.StartAsync(database);
        var work = new ApprovalWork(host.ReferenceData, host.Clock.Today);
        await Officials.WorkAsync(host, work, () => Task.Delay(TimeSpan.FromSeconds(2)));
        var alone = await Officials.WorkAsync(host, work, () => Task.Delay(TimeSpan.FromSeconds(3)));
        var started = Stopwatch.GetTimestamp();
        var meanwhile = await Officials.WorkAsync(host, work, () => host.Get<CampaignLauncher>().RunAsync());
        var quiet = alone.Percentile(0.99);
        var busy = meanwhile.Percentile(0.99);
        Limits.Row(
            "steps of officials meanwhile, p99, in times of the quiet one",
            databases,
            busy / quiet,
            MaxSlowdown,
            "×",
            $"{Table.Ms(busy)} ms, alone {Table.Ms(quiet)} ms; launched in {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"
        );
    }

    /// <summary>Processes a rating campaign up to its launch. <see cref="CampaignLauncher"/> then opens its cases.</summary>
    public static async Task<CaseId> LaunchAsync(Host host)
    {
        var open = new OpenCase(
            CaseIds.New(),
            host.ReferenceData.Directory.Root,
            new Subject(Subject.OrganisationKind, null, host.ReferenceData.Directory.Root, ""),
            JsonSerializer.SerializeToElement(new { })
        )
        {
            By = ActorOf(Roles.ProvincialOrganisationOfficer, host),
        };
        var opened = (RunResult.Done)await host.Runner.OpenAsync("rating-campaign", open);
        await CompleteAsync(
            host,
            opened.Case.Id,
            "accept",
            Roles.ProvincialOrganisationOfficer,
            new
            {
                name = "Xếp loại năm 2026",
                launchOn = "2026-03-02",
                countingDay = "2026-03-02",
                papersBy = "2026-03-16",
                cellsBy = "2026-03-30",
                membersBy = "2026-04-09",
                organisationsBy = "2026-04-15",
                provinceBy = "2026-05-05",
            }
        );
        await CompleteAsync(host, opened.Case.Id, "agree", Roles.ProvincialOrganisationHead, new { });
        await CompleteAsync(
            host,
            opened.Case.Id,
            null,
            Roles.Clerk,
            new { number = "1-HD/BTCTU", signedOn = "2026-03-02" }
        );
        await CompleteAsync(host, opened.Case.Id, null, Roles.ProvincialOrganisationOfficer, new { });
        return opened.Case.Id;
    }

    private static async Task CompleteAsync(Host host, CaseId id, string? outcome, string role, object data)
    {
        var item = (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!.State.WorkItems.Values.Single();
        if (
            await host.Runner.RunAsync(
                id,
                new CompleteWorkItem(
                    item.Id,
                    null,
                    outcome,
                    JsonSerializer.SerializeToElement(data),
                    ImmutableSortedDictionary<string, DossierTick>.Empty,
                    null,
                    null
                )
                {
                    By = ActorOf(role, host),
                }
            )
            is RunResult.Refused refused
        )
            throw new InvalidOperationException($"{item.Step}: {refused.Refusal}");
    }

    private static Position PostOf(string role, Host host) =>
        Host.Province.Positions.First(post =>
            post.Role == role && post.Organisation == host.ReferenceData.Directory.Root
        );

    private static Actor ActorOf(string role, Host host)
    {
        var post = PostOf(role, host);
        return new(post.Person, post.Name, post.Role, post.Organisation);
    }

    private static Viewer ViewerOf(string role, Host host)
    {
        var post = PostOf(role, host);
        return Viewer.Create("", post.Person, "", post.Name, host.ReferenceData.Directory, host.Clock.Today);
    }
}
