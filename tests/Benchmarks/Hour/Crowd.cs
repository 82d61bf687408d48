using System.Diagnostics;
using Microsoft.AspNetCore.Identity;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Hour;

/// <summary>The people of a province at their browsers. They make the same visits in every run.</summary>
internal sealed class Crowd
{
    private static readonly Statement SetPasswords = new("update accounts set password_hash = $1", Column.Str);

    // beyond the cells of the small demo, which already have a history
    private static readonly Statement ReadUnusedCells = new(
        """
        select c.organisation from cases c where c.procedure = 'cell-meeting' and c.status = 'running' and c.organisation > 100
        and not exists (select 1 from cases r where r.unit_path = c.unit_path and r.procedure || '' = 'member-rating' and r.version > 1)
        order by c.organisation limit 5000
        """
    );

    private static readonly Statement ReadDone = new(
        "select 1 from work_items where case_id = $1 and item = $2 and state = 'done'",
        Column.Case,
        Column.Int
    );

    private readonly Random random = new(38);
    private readonly Dictionary<string, string> cookies = [];
    private readonly List<Tally> trials = [];
    private readonly Queue<int> cellsToRate;
    private readonly Queue<int> cellsToMeet;
    private readonly ILookup<int, DemoAccount> accounts;
    private readonly int[] communes;
    private int planned;
    private int requests;

    private Crowd(DemoProvince province, int[] cells)
    {
        random.Shuffle(cells);
        cellsToRate = new(cells);
        cellsToMeet = new(cells);
        accounts = province.Accounts.ToLookup(account => account.Organisation.Value);
        communes =
        [
            .. province
                .Organisations.Where(unit => unit.Types[0].Value == OrganisationTypes.DirectSuperior)
                .Select(unit => unit.Id.Value)
                .Take(139),
        ];
    }

    public Uri[] Hosts { get; set; } = [];

    /// <summary>Gives everybody a password that is quick to check: thousands sign in before the measuring begins.</summary>
    public static async Task<Crowd> PrepareAsync(IStore store, DemoProvince province)
    {
        var weak = Microsoft.Extensions.Options.Options.Create(new PasswordHasherOptions { IterationCount = 1 });
        await store.WriteAsync([
            SetPasswords.With(new PasswordHasher<string>(weak).HashPassword("", DemoMode.Password)),
        ]);
        return new(province, [.. await store.ListAsync(ReadUnusedCells.With(), row => row.Int(0))]);
    }

    /// <summary>Visits begin at this rate, whether or not earlier ones have ended.</summary>
    public async Task<Tally> ArriveAsync(Visit[] visits, int perSecond)
    {
        var tally = NewTally();
        var begun = Stopwatch.GetTimestamp();
        var running = new List<Task>();
        foreach (var visit in visits)
        {
            var arrival = begun + running.Count * Stopwatch.Frequency / perSecond;
            var wait = Stopwatch.GetElapsedTime(Stopwatch.GetTimestamp(), arrival);
            if (wait > TimeSpan.Zero)
                await Task.Delay(wait);
            running.Add(RunVisitAsync(visit, tally, Math.Min(arrival, Stopwatch.GetTimestamp())));
        }
        await Task.WhenAll(running);
        return tally;
    }

    /// <summary>One visit after the other.</summary>
    public async Task VisitInTurnAsync(int count, Tally tally)
    {
        foreach (var visit in await PlanAsync(count))
            await RunVisitAsync(visit, tally, arrival: null);
    }

    public Tally NewTally()
    {
        trials.Add(new());
        return trials[^1];
    }

    /// <returns>how many steps were acknowledged</returns>
    public async Task<int> RequireNothingLostAsync(IStore store)
    {
        WorkItemKey[] acknowledged =
        [
            .. trials.SelectMany(trial => trial.Completed).Select(item => WorkItemKey.Parse(item, null)),
        ];
        var done = 0;
        foreach (var items in acknowledged.Chunk(500))
            await store.ReadAsync(
                default,
                [.. items.Select(key => new Query(ReadDone.With(key.Case, key.Item), _ => done++))]
            );
        return done == acknowledged.Length
            ? done
            : throw new InvalidOperationException(
                $"Only {done} of {acknowledged.Length} acknowledged steps are in the database."
            );
    }

    /// <summary>Chooses the next visits and signs their people in.</summary>
    public async Task<Visit[]> PlanAsync(int count)
    {
        Visit[] visits = [.. Enumerable.Range(0, count).Select(_ => NextVisit())];
        foreach (var visit in visits.Where(visit => !cookies.ContainsKey(visit.UserName)))
        {
            var tab = new Tab(NextHost, new Tally());
            await Visits.SignInAsync(tab, visit.UserName);
            cookies[visit.UserName] = tab.Cookies;
        }
        return visits;
    }

    /// <summary>Of ten visits, one is a rating sheet, one a meeting, two are searches, two first pages and four inboxes.</summary>
    private Visit NextVisit()
    {
        // every tenth round of ten is the province's
        var isProvince = planned / 10 % 10 == 0;
        var commune = communes[random.Next(communes.Length)];
        var level = isProvince ? "province" : "commune";
        var officer = isProvince ? "chuyenvien.tinh" : UserOf(commune, Roles.OrganisationOfficer);
        var leader = isProvince ? "bithu.tinh" : UserOf(commune, Roles.CommitteeSecretary);
        return (planned++ % 10) switch
        {
            0 => new(UserOf(cellsToRate.Dequeue(), Roles.CellSecretary), Visits.SendRatingsAsync),
            5 => new(UserOf(cellsToMeet.Dequeue(), Roles.CellSecretary), Visits.SendMeetingAsync),
            2 => new(officer, tab => Visits.SearchAsync(tab, level, "a name", accounts[commune].First().Name)),
            7 => new(officer, tab => Visits.SearchAsync(tab, level, "meetings", "sinh hoạt thôn Tân Lập")),
            3 or 8 => new(leader, tab => tab.OpenAsync($"first page: {level}", "/")),
            _ => new(officer, tab => tab.OpenAsync($"inbox: {level}", "/work")),
        };
    }

    private async Task RunVisitAsync(Visit visit, Tally tally, long? arrival)
    {
        try
        {
            await visit.RunAsync(new Tab(NextHost, tally, arrival) { Cookies = cookies[visit.UserName] });
        }
        catch (BusyException)
        {
            // the tab has counted it, and the person gives up
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            tally.Errors.Enqueue(failure.Message);
        }
    }

    private string UserOf(int organisation, string role) =>
        accounts[organisation].First(account => account.Role == role).UserName;

    private Uri NextHost() => Hosts[Interlocked.Increment(ref requests) % Hosts.Length];

    public sealed record Visit(string UserName, Func<Tab, Task> RunAsync);
}
