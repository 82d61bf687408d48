using System.Diagnostics;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Benchmarks.Filling;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Benchmarks.Hour;

/// <summary>Times what has no page, on both sizes: the jobs of a day, a change of the tree, and the long commands.</summary>
internal static class TenfoldJobs
{
    private static readonly Instant Morning = BusyMorning.MeetingDay;

    /// <summary>A long command is stopped after this time.</summary>
    private static readonly TimeSpan SampleTime = TimeSpan.FromSeconds(20);

    private static readonly Statement ForgetSchedules = new("delete from schedules");
    private static readonly Statement ForgetAnchor = new("delete from anchors where until >= $1", Column.Long);

    public static async Task RunAsync(
        Database province,
        Database tenfold,
        Regex only,
        Action<string, double, double> row
    )
    {
        await using var small = await StartAsync(province);
        await using var large = await StartAsync(tenfold);

        await CompareAsync("job: seal of the day, s", host => SecondsAsync(host.Get<DailyAnchor>().RunDueAsync));
        await CompareAsync("job: count of members, s", host => SecondsAsync(host.Get<NightlyCount>().RunDueAsync));
        await CompareAsync("job: routing, s", host => SecondsAsync(host.Get<Rerouting>().RunDueAsync));
        await CompareAsync("job: openings and suggestions, s", host =>
            SecondsAsync(host.Get<DailyOpenings>().RunDueAsync)
        );
        await CompareAsync("job: a deadline in every cell, s", host =>
            SecondsAsync(host.Get<DueWork>().RunUrgentAsync)
        );
        await CompareAsync("tree: a cell is moved, s", host => SecondsAsync((_, _) => ChangeTreeAsync(host)));
        await CompareAsync("command: verify, ms for 1,000 cases", host =>
            PaceAsync(host, stop => host.Get<Verification>().RunAsync(cancel: stop))
        );
        await CompareAsync("command: backup, ms for 1,000 rows", BackupAsync);

        // the pages need the meetings that these deadlines make ready
        if (only.IsMatch("pages"))
            foreach (var host in new[] { small, large })
                await host.Get<DueWork>().RunUrgentAsync(Morning);

        async Task CompareAsync(string what, Func<Host, Task<double>> measure)
        {
            if (only.IsMatch(what))
                row(what, await measure(small), await measure(large));
        }
    }

    private static async Task<Host> StartAsync(Database database)
    {
        var key = new Dictionary<string, string?>
        {
            ["Backup:Key"] = "a key for the benchmark, long enough to be taken",
        };
        var host = await Host.StartAsync(database, settings: key);
        if (host.Clock.Now < Morning)
            await host.Clock.MoveToAsync(Morning, host.Get<SettingStore>());
        await host.Get<FirstDayStore>().SetAsync(Installations.Badges, Morning.Day.AddYears(1));
        await host.Store.WriteAsync([ForgetSchedules.With(), ForgetAnchor.With(Instant.StartOf(Morning.Day))]);
        return host;
    }

    private static async Task ChangeTreeAsync(Host host)
    {
        var tree = host.ReferenceData.Directory;
        var officer = Host.Province.Positions.First(post => post.Role == Roles.ProvincialOrganisationOfficer);
        var viewer = Viewer.Create("", officer.Person, "", officer.Name, tree, Morning.Day);
        // two cells of one committee cannot have the same name
        var cell = tree.All.Last(unit =>
            tree.TypeAt(unit.Id, Morning.Day) == OrganisationTypes.Cell
            && tree.ChildrenAt(DemoProvince.DelegatedCommittee, Morning.Day)
                .All(sibling => tree.NameOf(sibling) != unit.Name)
        );
        var moved = await host.Get<RegisterCommands>()
            .DoAsync(
                viewer,
                new MoveOrganisation(cell.Id, DemoProvince.DelegatedCommittee, Morning.Day, new("1-QĐ/TU", Morning.Day))
            );
        if (moved.Refusal is { } refusal)
            throw new InvalidOperationException(refusal.Sentence.En);
    }

    private static async Task<double> BackupAsync(Host host)
    {
        using var folder = TemporaryFolder.OnDisk();
        return await PaceAsync(host, stop => host.Get<Backups>().WriteAsync(folder.File("backup.db"), cancel: stop));
    }

    private static async Task<double> SecondsAsync(Func<Instant, CancellationToken, Task> job)
    {
        var watch = Stopwatch.StartNew();
        await job(Morning, CancellationToken.None);
        return watch.Elapsed.TotalSeconds;
    }

    /// <summary>The milliseconds that a command needs for a thousand of what it counts.</summary>
    private static async Task<double> PaceAsync(Host host, Func<CancellationToken, Task> command)
    {
        using var stop = new CancellationTokenSource(SampleTime);
        var watch = Stopwatch.StartNew();
        var running = Task.Run(() => command(stop.Token), stop.Token);
        var pace = double.NaN;
        while (!running.IsCompleted && !stop.IsCancellationRequested)
        {
            if (host.Get<CommandProgress>().Done is > 0 and var done)
                pace = 1_000 * watch.Elapsed.TotalMilliseconds / done;
            await ((Task)running)
                .WaitAsync(TimeSpan.FromMilliseconds(500))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        try
        {
            await running;
        }
        catch (OperationCanceledException)
        {
            // the sample time is over
        }
        return pace;
    }
}
