using System.Diagnostics;
using System.Globalization;
using System.Net;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Failover;

/// <summary>
/// Two hosts on the manual's Patroni cluster and behind its proxy, with the real clock.
/// One party after the other is frozen, killed or cut off, and comes back.
/// FAILOVER_ROUNDS and FAILOVER_SEED change the run.
/// </summary>
[Trait("group", "server"), Trait("needs", "postgres")]
[Collection<OnIdleMachine>]
public sealed class FailoverTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Reminding = "test-reminding";
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongestPauseAtProxy = TimeSpan.FromSeconds(10);
    private static readonly int Rounds = Variable("FAILOVER_ROUNDS") ?? 9;
    private static readonly int Seed = Variable("FAILOVER_SEED") ?? 1;

    private readonly Random random = new(Seed);
    private readonly Network network = new();
    private readonly Proxy proxy = new();
    private readonly Dictionary<ClusterNode, AppProcess> hosts = [];
    private readonly Queue<string> heldReminders = [];
    private Cluster cluster = null!;
    private SmtpPeer mailServer = null!;
    private FrozenProcesses? frozen;

    private enum Fault
    {
        Frozen,
        Killed,
        CutOff,
    }

    private enum Role
    {
        Primary,
        Standby,
        Host,
    }

    public async ValueTask InitializeAsync()
    {
        mailServer = await SmtpPeer.StartAsync();
        cluster = new(network);
    }

    public async ValueTask DisposeAsync()
    {
        network.Reconnect();
        await ThawAsync();
        await proxy.DisposeAsync();
        await KillHostsAsync();
        await cluster.DisposeAsync();
        await network.DisposeAsync();
        await mailServer.DisposeAsync();
    }

    [Fact]
    public async Task No_acknowledged_act_is_lost_or_doubled_and_work_resumes_within_a_minute()
    {
        await cluster.SetUpAsync();
        var secretary = await PrepareOfficeAsync();
        string[] reminding = [.. heldReminders];
        foreach (var host in ClusterNode.Hosts)
            await StartHostAsync(host, Repository.FreePort());
        string[] urls = [.. ClusterNode.Hosts.Select(host => hosts[host].Url)];
        await proxy.StartAsync(cluster.Recipe, [.. urls.Select(url => new Uri(url))]);
        using var throughProxy = proxy.NewClient();
        var visitors = new Visitors(throughProxy, secretary);
        await using var clerks = new Clerks(urls, proxy.NewClient(), secretary);
        await Eventually.TrueAsync(() => Task.FromResult(clerks.FinishedCases.Count > 3 || !clerks.Faults.IsEmpty));
        (await DoctorAsync()).ShouldContain("The standby confirms every commit");

        foreach (var (role, fault) in Plan())
        {
            await RoundAsync(role, fault, clerks, visitors);
            clerks.Faults.ShouldBeEmpty();
        }
        await clerks.StopAsync();
        clerks.Faults.ShouldBeEmpty();

        var primary = await cluster.UntilHealthyAsync();
        foreach (var @case in reminding)
            await Eventually.TrueAsync(() => IsRemindedAsync(primary, @case));
        await KillHostsAsync();
        var refusals = clerks.Refusals.CountBy(code => code).Select(code => $"{code.Value} {code.Key}");
        output.WriteLine($"{clerks.Acknowledged.Count} acts acknowledged; refused: {string.Join(", ", refusals)}");
        await CheckOfficeAsync(primary, secretary, clerks);
    }

    /// <summary>Every nine rounds have each fault in each role.</summary>
    private IEnumerable<(Role, Fault)> Plan()
    {
        (Role, Fault)[] all =
        [
            .. from role in Enum.GetValues<Role>() from fault in Enum.GetValues<Fault>() select (role, fault),
        ];
        for (var round = 0; round < Rounds; round++)
        {
            if (round % all.Length == 0)
                random.Shuffle(all);
            yield return all[round % all.Length];
        }
    }

    private async Task RoundAsync(Role role, Fault fault, Clerks clerks, Visitors visitors)
    {
        var primary = await cluster.UntilHealthyAsync();
        var victim = role switch
        {
            Role.Primary => primary,
            Role.Standby => primary.Other,
            Role.Host => ClusterNode.Host(random.Next(1, 3)),
        };
        // this reminder is waiting, or in a host's hands, when the fault comes
        await LetReminderFallDueAsync(primary);
        await Task.Delay(random.Next(5_000));

        var cutsBefore = clerks.Refusals.Count(code => code == Clerks.CutByProxy);
        var sinceFault = Stopwatch.StartNew();
        var repairAsync = await CauseAsync(fault, victim);
        var visits = victim.IsHost ? visitors.VisitAsync(2 * LongestPauseAtProxy) : null;
        if (!victim.IsHost)
        {
            primary = victim.Other;
            await Eventually.TrueAsync(() => cluster.WorksAloneAsync(primary));
        }
        var untilServer = sinceFault.Elapsed;

        var availableAt = Stopwatch.GetTimestamp();
        var reminder = await LetReminderFallDueAsync(primary);
        foreach (var host in ClusterNode.Hosts.Where(host => host != victim))
            await UntilWorkingAsync(host, availableAt, clerks);
        await UntilWorkingAsync(host: null, availableAt, clerks);
        var untilWork = Stopwatch.GetElapsedTime(availableAt);
        await Eventually.TrueAsync(() => IsRemindedAsync(primary, reminder));
        var untilTimers = Stopwatch.GetElapsedTime(availableAt);

        var line =
            $"{role} {fault} ({victim}): a server after {untilServer.TotalSeconds:0} s; "
            + $"from then, work after {untilWork.TotalSeconds:0} s and timers after {untilTimers.TotalSeconds:0} s";
        Report(line);
        untilTimers.ShouldBeLessThan(MaxPause, line);
        if (visits is not null)
            ShouldHaveAvoidedSickHost(await visits, fault);
        else
            // while no host is ready, people still get a host's own answer, which keeps their input
            clerks.Refusals.Count(code => code == Clerks.CutByProxy).ShouldBe(cutsBefore, line);
        if (role == Role.Primary && fault == Fault.Killed)
            (await DoctorAsync()).ShouldContain("The database is running without its standby");

        await repairAsync();
        if (victim.IsHost)
            await UntilWorkingAsync(victim, Stopwatch.GetTimestamp(), clerks);
    }

    private void ShouldHaveAvoidedSickHost(Visit[] visits, Fault fault)
    {
        var failed = Array.FindAll(visits, visit => visit.Status != HttpStatusCode.OK);
        var lastSent = failed.Select(visit => visit.SentAt).DefaultIfEmpty().Max();
        var lastAnswered = failed.Select(visit => visit.AnsweredAt).DefaultIfEmpty().Max();
        var line =
            $"  through the proxy, {failed.Length} of {visits.Length} visits failed; "
            + $"the last was sent after {lastSent.TotalSeconds:0.0} s, and all had ended after {lastAnswered.TotalSeconds:0.0} s";
        Report(line);
        lastSent.ShouldBeLessThan(LongestPauseAtProxy, line);
        // a host without a database answers by itself, when its own timeouts have run out
        if (fault != Fault.CutOff)
            lastAnswered.ShouldBeLessThan(LongestPauseAtProxy, line);
    }

    private void Report(string line)
    {
        output.WriteLine(line);
        Cluster.KeepLog("rounds", [line]);
    }

    /// <returns>what ends the fault</returns>
    private async Task<Func<Task>> CauseAsync(Fault fault, ClusterNode victim)
    {
        if (fault == Fault.CutOff)
        {
            network.CutOff(victim);
            return () => Task.Run(network.Reconnect);
        }
        if (fault == Fault.Frozen)
        {
            frozen = await (
                victim.IsHost ? FrozenProcesses.FreezeAsync(hosts[victim].ProcessId) : cluster.FreezeAsync(victim)
            );
            return ThawAsync;
        }
        if (victim.IsHost)
        {
            var port = new Uri(hosts[victim].Url).Port;
            await KillHostAsync(victim);
            return () => StartHostAsync(victim, port);
        }
        await cluster.KillAsync(victim);
        return () => cluster.StartAsync(victim);
    }

    private Task ThawAsync() => Interlocked.Exchange(ref frozen, null)?.ThawAsync() ?? Task.CompletedTask;

    /// <param name="host">null for the proxy</param>
    private static Task UntilWorkingAsync(ClusterNode? host, long since, Clerks clerks) =>
        Eventually.TrueAsync(() =>
            Task.FromResult(
                !clerks.Faults.IsEmpty || clerks.Acknowledged.Any(act => act.Host == host && act.SentAt > since)
            )
        );

    /// <summary>
    /// A reminder falls due on a morning, and the test cannot wait for one. So its cases are opened in the past,
    /// and their deadlines stay claimed until a round needs them.
    /// </summary>
    private async Task<Secretary> PrepareOfficeAsync()
    {
        var settings = Settings(cluster.Recipe.Database(), ClockAt(days: -21));
        await using var office = new ProgramFactory(settings, TestServices.RemoveBackgroundWork);
        using var http = office.NewClient();
        var definitions = office.Services.GetRequiredService<DefinitionStore>();
        await definitions.ImportAsync(SmallProcedures.DueJson, publish: true);
        await definitions.ImportAsync(RemindingJson, publish: true);

        var officials = new Officials(http);
        var account = (await officials.AccountsAsync())[0];
        var user = account.Text("userName");
        var cell = account.GetProperty("organisation").GetProperty("id").GetInt32();
        while (heldReminders.Count < 2 * Rounds)
        {
            var opening = Officials.Opening(user, Reminding, cell, $"Người được nhắc {heldReminders.Count:00}");
            heldReminders.Enqueue((await officials.SendAsync(opening).JsonAsync()).Text("id"));
        }
        var cases = string.Join(", ", heldReminders.Select(id => $"'{id}'"));
        var hold = $"update deadlines set claimed_until = {long.MaxValue} where case_id in ({cases})";
        await cluster.ScalarAsync(await cluster.UntilHealthyAsync(), hold);
        return new(user, cell, await officials.TokenAsync(user));
    }

    private static string RemindingJson =>
        SmallProcedures
            .DueJson.Replace(SmallProcedures.Due, Reminding, StringComparison.Ordinal)
            .Replace("\"TH\"", "\"TR\"", StringComparison.Ordinal)
            .Replace(
                "\"rule\": \"sla.admission.cell-comment\"",
                """ "lasts": { "amount": 3, "unit": "working-days" }, "remind": [0] """,
                StringComparison.Ordinal
            );

    private async Task<string> LetReminderFallDueAsync(ClusterNode primary)
    {
        var @case = heldReminders.Dequeue();
        await cluster.ScalarAsync(primary, $"update deadlines set claimed_until = null where case_id = '{@case}'");
        return @case;
    }

    private async Task<bool> IsRemindedAsync(ClusterNode primary, string @case)
    {
        await Task.Delay(400);
        var reminders = $"select count(*) from outbox where kind = 'reminder' and case_id = '{@case}'";
        return await cluster.ScalarAsync(primary, reminders) is > 0L;
    }

    /// <summary>Reminders leave with the morning email, so a last host moves the clock on.</summary>
    private async Task CheckOfficeAsync(ClusterNode primary, Secretary secretary, Clerks clerks)
    {
        await cluster.ScalarAsync(primary, "delete from settings where name = 'clock-offset'");
        await using var office = await FaultHost.StartAsync(Settings(cluster.Recipe.Database(), ClockAt(days: 0)));
        await office.VerifyAsync("in the end");
        var ofClerks = $"from cases where procedure = '{SmallProcedures.Due}'";
        var finished =
            $"select array_agg(replace(id::text, '-', '')) {ofClerks} and status = 'finished' and version = 2";
        ((string[])(await cluster.ScalarAsync(primary, finished))!).ShouldBe(clerks.FinishedCases, ignoreOrder: true);
        (await office.CountAsync($"select count(*) {ofClerks}")).ShouldBe(clerks.FinishedCases.Count);

        var reminders = $"""
            from outbox reminder join cases on cases.id = reminder.case_id left join outbox morning on morning.key = reminder.included_in
            where reminder.kind = 'reminder' and procedure = '{Reminding}'
            """;
        (await office.CountAsync($"select count(*) {reminders}")).ShouldBe(2 * Rounds, "each reminder once");
        var sent = $"select count(*) {reminders} and morning.state = 'accepted'";
        // the longest holiday has nine days
        for (var days = 0; days < 12 && await office.CountAsync(sent) < 2 * Rounds; days++)
        {
            var nextDay = new Act(secretary.User, "/api/simulation/clock", """{"advance":"P1D"}""", "Wait", "clock");
            await new Officials(office.Http).SendAsync(nextDay).JsonAsync();
        }
        var states = $"select string_agg(distinct concat(reminder.state, ' in ', morning.state), ', ') {reminders}";
        (await office.CountAsync(sent)).ShouldBe(2 * Rounds, $"{await cluster.ScalarAsync(primary, states)}");
    }

    private async Task<string> DoctorAsync() =>
        (
            await InProcess.RunAsync(
                "doctor",
                "--postgres",
                cluster.Recipe.Database(),
                $"--Workflows={QuietProcedures.Folder}"
            )
        ).Said;

    private async Task StartHostAsync(ClusterNode host, int port) =>
        hosts[host] = await AppProcess.StartAsync(Settings(cluster.Recipe.Database(host), clock: "now"), port);

    private async Task KillHostAsync(ClusterNode host)
    {
        hosts.Remove(host, out var process);
        await process!.KillAsync();
        Cluster.KeepLog($"host-{host.Machine}", process.Output);
        await process.DisposeAsync();
    }

    private async Task KillHostsAsync()
    {
        foreach (var host in hosts.Keys.ToArray())
            await KillHostAsync(host);
    }

    private Dictionary<string, string?> Settings(string database, string clock) =>
        new(mailServer.Settings())
        {
            ["Database:Postgres"] = database,
            ["Demo:Enabled"] = "true",
            ["Clock:Start"] = clock,
            ["Workflows"] = QuietProcedures.Folder,
        };

    private static string ClockAt(int days) => $"{TimeProvider.System.GetUtcNow().AddDays(days):O}";

    private static int? Variable(string name) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), CultureInfo.InvariantCulture, out var value)
            ? value
            : null;
}

/// <summary>A failover has time limits, so no other test runs beside it.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class OnIdleMachine;
