using Procedures.Api.Application.Campaigns;
using Procedures.Api.Application.Timers;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Setup;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.EveryPage;

/// <summary>
/// The small demo, and the same demo grown to a whole province with a year of cases.
/// The province contains the demo's cases, so one address opens the same case on both sides.
/// </summary>
internal sealed record Installations(Database Small, Database Province)
{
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
    ];

    /// <param name="folder">keeps the SQLite files for later runs; null: they are made for this run only</param>
    public static async Task<Installations> OpenAsync(Databases databases, string? folder)
    {
        if (folder is null || databases is not SqliteDatabases)
            return await MakeAsync(databases);
        var small = SqliteDatabases.At(Path.Combine(folder, "small.db"));
        var province = SqliteDatabases.At(Path.Combine(folder, "province.db"));
        if (File.Exists(province.Connection))
            return new(await databases.CopyAsync(small), await databases.CopyAsync(province));
        var made = await MakeAsync(databases);
        Directory.CreateDirectory(folder);
        File.Copy(made.Small.Connection, small.Connection, overwrite: true);
        File.Copy(made.Province.Connection, province.Connection);
        return made;
    }

    private static async Task<Installations> MakeAsync(Databases databases)
    {
        Console.Error.WriteLine("The small demo lives through its months.");
        var small = await databases.NewAsync();
        var livedIn = new Dictionary<string, string?> { ["Demo:LivedIn"] = "true" };
        await using (var demo = await PublishedProgram.StartAsync(small, livedIn))
            await RareStates.AddAsync(demo);
        await using (var host = await Host.StartAsync(small))
            await RatingBenchmark.LaunchAsync(host);

        var province = await databases.CopyAsync(small);
        await using (var host = await Host.StartAsync(small))
            await FinishAsync(host);
        // one statement copies a year
        var patient =
            databases is PostgresDatabases
                ? province with
                {
                    Connection = $"{province.Connection};Command Timeout=600",
                }
                : province;
        await using (var host = await Host.StartAsync(patient))
        {
            Console.Error.WriteLine("The province gets its register and opens the cases of the day.");
            await GrowRegisterAsync(host);
            await OpenCasesOfTodayAsync(host);
            Console.Error.WriteLine("The province gets its past year.");
            await PastYear.AddAsync(host);
            Console.Error.WriteLine("The province launches its rating.");
            await FinishAsync(host);
        }
        await databases.SettleAsync(small);
        await databases.SettleAsync(province);
        return new(small, province);
    }

    private static async Task GrowRegisterAsync(Host host)
    {
        await host.Store.WriteAsync([.. RegisterTables.Select(table => new Statement($"delete from {table}").With())]);
        var province = Host.Province;
        var lastYear = host.Clock.Today.Year - 1;
        var seed = Host.RegisterOf(province.Members) with
        {
            Absences = [],
            Records = province.Congresses(),
            MemberRecords = DemoRatings.Of(province.Members()).Where(rating => rating.Record.From.Year == lastYear),
        };
        await host.Get<BulkRegister>().WriteAsync(seed);
    }

    private static async Task OpenCasesOfTodayAsync(Host host)
    {
        foreach (var procedure in host.Register.Definitions.Published)
            await host.Get<FirstDayStore>().SetAsync(procedure.Id, host.Clock.Today);
        await host.Store.WriteAsync([new Statement("delete from schedules").With()]);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
    }

    /// <summary>Opens the campaigns' cases and resets the clock, so that kept files show the same day in every run.</summary>
    private static async Task FinishAsync(Host host)
    {
        await host.Get<Launching>().RunAsync();
        var resetClock = new Statement("delete from settings where name = $1", Column.Str);
        await host.Store.WriteAsync([resetClock.With(CaseClock.OffsetSetting)]);
    }
}
