using System.Diagnostics;
using Procedures.Api.Storage.Database;
using Procedures.Benchmarks.Running;
using Procedures.Tests;

namespace Procedures.Benchmarks.Hour;

/// <summary>One build on its own copy of the <see cref="BusyMorning"/>, with its mail server and its people.</summary>
internal sealed class BusyOffice(Databases databases, Database database, IStore store, Crowd crowd, SmtpPeer smtp)
    : IAsyncDisposable
{
    private const int WarmUpVisits = 800;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(10);

    private static readonly Statement CountClockEntries = new(
        "select count(*) from case_events where at >= $1:long and person is null"
    );

    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly List<PublishedProgram> hosts = [];

    private TimeSpan HostsCpu => TimeSpan.FromTicks(hosts.Sum(host => host.Cpu.Ticks));

    private Instant Now => BusyMorning.Begins + clock.Elapsed;

    /// <param name="earlierProgram">null: this build</param>
    public static async Task<BusyOffice> StartAsync(Databases databases, int hosts, string? earlierProgram)
    {
        var database = await BusyMorning.CopyAsync(databases);
        if (earlierProgram is not null)
            await EarlierBuild.HideLaterMigrationsAsync(database, earlierProgram);
        var store = database.Open();
        await BusyMorning.HoldBackAsync(store);
        var crowd = await Crowd.PrepareAsync(store, Host.Province);
        var smtp = await SmtpPeer.StartAsync("no-tls");
        var office = new BusyOffice(databases, database, store, crowd, smtp);
        // without an address, emails would wait
        var settings = new Dictionary<string, string?>(smtp.OpenSettings("None"))
        {
            ["Public:Url"] = "http://localhost",
        };
        while (office.hosts.Count < hosts)
            office.hosts.Add(await PublishedProgram.StartLiveAsync(database, office.Now, settings, earlierProgram));
        crowd.Hosts = [.. office.hosts.Select(host => host.Url)];
        return office;
    }

    /// <summary>The runtime compiles busy code twice more. That takes a core for minutes, and is no cost of a visit.</summary>
    public async Task WarmUpAsync()
    {
        for (var round = 0; round < 2; round++)
        {
            // in turn, so that the runtime has a core on which to optimise the code
            await crowd.VisitInTurnAsync(WarmUpVisits * hosts.Count, crowd.NewTally());
            await WaitUntilIdleAsync();
        }
    }

    public Task ResumeTimersAsync() => BusyMorning.ResumeAsync(store, Now);

    /// <param name="sharesServer">another office uses the database server too, so only the time of our own sessions counts</param>
    public async Task<Trial> TryAsync(int rate, TimeSpan length, bool sharesServer = false)
    {
        var visits = await crowd.PlanAsync((int)(rate * length.TotalSeconds));
        var hostsBefore = HostsCpu;
        var databaseBefore = DatabaseCpu();
        var tally = await crowd.ArriveAsync(visits, rate);
        return new(tally, length, OfOneVisit(HostsCpu - hostsBefore), OfOneVisit(DatabaseCpu() - databaseBefore));

        TimeSpan DatabaseCpu() => sharesServer ? databases.CpuOfSessions(database) : databases.Cpu();

        double OfOneVisit(TimeSpan ofAll) => ofAll.TotalMilliseconds / visits.Length;
    }

    /// <summary>Throws if an acknowledged step is missing.</summary>
    public async Task ReportAsync()
    {
        var steps = await crowd.RequireNothingLostAsync(store);
        var reminders = await store.SingleAsync(CountClockEntries.With(BusyMorning.Begins), row => row.Long(0));
        Console.WriteLine(
            $"\nAll {Table.Count(steps)} acknowledged steps are stored. In {clock.Elapsed.TotalSeconds:0} s, {Table.Count(reminders)} reminders were handled "
                + $"and {Table.Count(smtp.Mails.Count)} mails arrived. A host has {Table.Size(hosts[0].Resident)}."
        );
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in hosts)
            await host.DisposeAsync();
        await smtp.DisposeAsync();
        await store.DisposeAsync();
    }

    private async Task WaitUntilIdleAsync()
    {
        var pause = TimeSpan.FromSeconds(2);
        var waited = Stopwatch.StartNew();
        TimeSpan before;
        do
        {
            if (waited.Elapsed > IdleTimeout)
                throw new TimeoutException("The host has no visitors, but it still keeps half a core busy.");
            before = HostsCpu;
            await Task.Delay(pause);
        } while (HostsCpu - before > pause / 2);
    }
}
