using System.Diagnostics;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Rules;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Filling;

/// <summary>
/// The small demo, and the same demo grown to a whole province with a year of cases.
/// The province contains the demo's cases, so one address opens the same case on both sides.
/// </summary>
internal sealed class Installations(Databases databases)
{
    /// <summary>To open its rounds takes longer than all other openings together, so the tenfold data go without.</summary>
    public const string Badges = "badge";

    private static readonly string[] RegisterTables =
    [
        "organisations",
        "organisation_parents",
        "organisation_types",
        "organisation_flags",
        "positions",
        "body_members",
        "persons",
        "member_rows",
        "accounts",
        "records",
        "held_numbers",
    ];

    /// <summary>The clock's setting for a host on these data: after everything that was written when they were made.</summary>
    public static Dictionary<string, string?> AtNoon => new() { ["Clock:Start"] = "2026-03-02T12:00" };

    public async Task<Database> SmallAsync()
    {
        var small = await CopyOfDemoAsync();
        await using (var host = await Host.StartAsync(small))
            await FinishAsync(host);
        await databases.SettleAsync(small);
        return small;
    }

    public async Task<Database> ProvinceAsync() =>
        await databases.CopyAsync(await databases.PreparedAsync("province", () => GrowAsync(Host.Province, years: 1)));

    /// <summary>Ten times the province, with five years. It is too large to copy, so a kept one keeps what a run does to it.</summary>
    public Task<Database> TenfoldAsync() =>
        databases.PreparedAsync("tenfold", () => GrowAsync(DemoProvince.Full(times: 10), years: 5, postponed: Badges));

    /// <summary>A register and the closed cases of three months. Only the demo's cells have open work.</summary>
    public Task<Database> QuarterAsync(int provinces) => databases.PreparedAsync($"quarter_{provinces}", async () =>
        {
            var province = DemoProvince.Full(provinces);
            var database = await CopyOfDemoAsync();
            await using var host = await StartWithoutTimeoutAsync(database);
            await FinishAsync(host);
            await TimeAsync("The register", () => GrowRegisterAsync(host, province));
            await TimeAsync("The past", () => PastYears.AddAsync(host, province, months: 3));
            await TimeAsync("The search index", () => IndexAsync(host));
            return database;
        });

    private async Task<Database> CopyOfDemoAsync() =>
        await databases.CopyAsync(await databases.PreparedAsync("demo", MakeDemoAsync));

    private async Task<Database> MakeDemoAsync()
    {
        Console.Error.WriteLine("The small demo lives through its months.");
        var database = await databases.NewAsync();
        var livedIn = new Dictionary<string, string?> { ["Demo:LivedIn"] = "true" };
        await using (var demo = await PublishedProgram.StartAsync(database, livedIn))
            await RareStates.AddAsync(demo);
        await using var host = await Host.StartAsync(database);
        await RatingBenchmark.LaunchAsync(host);
        return database;
    }

    private async Task<Database> GrowAsync(DemoProvince province, int years, string? postponed = null)
    {
        var database = await CopyOfDemoAsync();
        await using var host = await StartWithoutTimeoutAsync(database);
        await TimeAsync($"A register of {Table.Count(province.MemberCount)} members", () =>
            GrowRegisterAsync(host, province)
        );
        await TimeAsync("The cases of the day", () => OpenCasesOfTodayAsync(host, postponed));
        await TimeAsync("The past", () => PastYears.AddAsync(host, province, 12 * years));
        await TimeAsync("The launch of the rating", () => FinishAsync(host));
        await TimeAsync("The search index", () => IndexAsync(host));
        return database;
    }

    /// <summary>One statement copies all the years.</summary>
    private Task<Host> StartWithoutTimeoutAsync(Database database) =>
        Host.StartAsync(
            databases is PostgresDatabases
                ? database with
                {
                    Connection = PostgresSettings.WithoutTimeout(database.Connection),
                }
                : database
        );

    private static async Task TimeAsync(string what, Func<Task> work)
    {
        Console.Error.Write($"{what} … ");
        var watch = Stopwatch.StartNew();
        await work();
        Console.Error.WriteLine($"{watch.Elapsed.TotalSeconds:0} s");
    }

    /// <summary>The copied cases were written past the queues of the indexes.</summary>
    private static async Task IndexAsync(Host host)
    {
        await host.Get<SearchIndexer>().ClearAsync();
        await host.Get<SearchIndexer>().CatchUpAsync();
        await host.Get<ReportIndexer>().RestartAsync();
        await host.Get<ReportIndexer>().CatchUpAsync();
    }

    private static async Task GrowRegisterAsync(Host host, DemoProvince province)
    {
        await host.Store.WriteAsync([.. RegisterTables.Select(table => new Statement($"delete from {table}").With())]);

        var lastYear = host.Clock.Today.Year - 1;
        var seed = Host.RegisterOf(province, province.Members) with
        {
            Absences = [],
            Records = province.Congresses(),
            MemberRecords = DemoRatings.Build(province.Members()).Where(rating => rating.Record.From.Year == lastYear),
        };
        await host.Get<BulkRegister>().WriteAsync(seed);
    }

    private static async Task OpenCasesOfTodayAsync(Host host, string? postponed)
    {
        var published = host.ReferenceData.Definitions.Published.Select(procedure => procedure.Id);
        await host.Get<FirstDayStore>().SetAsync(published, host.Clock.Today);
        if (postponed is not null)
            await host.Get<FirstDayStore>().SetAsync(postponed, host.Clock.Today.AddYears(1));
        await host.Store.WriteAsync([new Statement("delete from schedules").With()]);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
    }

    /// <summary>Opens the campaigns' cases and resets the clock, so that kept files show the same day in every run.</summary>
    private static async Task FinishAsync(Host host)
    {
        await host.Get<CampaignLauncher>().RunAsync();
        var resetClock = new Statement("delete from settings where name = $1", Column.Str);
        await host.Store.WriteAsync([resetClock.With(CaseClock.OffsetSetting)]);
    }
}
