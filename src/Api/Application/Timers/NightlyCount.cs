using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Timers;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Timers;

/// <param name="Day">the first day on which no cell counts him</param>
public sealed record Uncounted(PersonId Person, string Name, DateOnly Day);

/// <summary>Looks every night whether each member is counted by exactly one cell on each day. Steps, acts by hand and imports refuse what would break it; administrators see what is found all the same.</summary>
public sealed class NightlyCount
{
    internal const string Schedule = "nightly-count";
    private const string Found = "uncounted";
    private const int Page = 1_000, Shown = 100;
    private static readonly TimeSpan Hour = TimeSpan.FromHours(2);

    private static readonly Statement ReadEnd = new($"select max(p.id) from (select id from persons where id > $1 order by id limit {Page}) p", Int);
    // where somebody was and as what: nothing else of him is looked at
    private static readonly Statement ReadRows = new("select person, organisation, state, valid_from, valid_to, recorded_at, cause from member_rows where person > $1 and person <= $2 order by person, id", Int, Int);
    private static readonly Statement ReadName = new("select name from persons where id = $1", Int);

    private readonly IStore store;
    private readonly ReferenceDataCache registers;
    private readonly ScheduleStore schedules;
    private readonly SettingStore settings;
    private readonly ILogger<NightlyCount> log;

    internal NightlyCount(IStore store, ReferenceDataCache registers, ScheduleStore schedules, SettingStore settings, ILogger<NightlyCount> log) =>
        (this.store, this.registers, this.schedules, this.settings, this.log) = (store, registers, schedules, settings, log);

    /// <summary>What the last night found, at most a hundred people.</summary>
    public async Task<ImmutableArray<Uncounted>> FoundAsync(CancellationToken cancel = default) =>
        await settings.GetAsync(Found, cancel) is { } json ? JsonSerializer.Deserialize<ImmutableArray<Uncounted>>(json, CaseJson.Options) : [];

    /// <summary>Nothing when it is not yet time.</summary>
    public async Task RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var due = await schedules.NextDueAsync(Schedule, cancel);
        if (due > now) return;
        var found = await RunAsync(now, cancel);
        if (!found.IsEmpty) log.LogError("{Count} members are counted by no cell on some day, the first being person {Person} on {Day:yyyy-MM-dd}.", found.Length, found[0].Person, found[0].Day);
        await settings.SetAsync(Found, JsonSerializer.Serialize(found.Take(Shown), CaseJson.Options), cancel);
        var tonight = Instant.StartOf(now.Day) + Hour;
        var next = now < tonight ? tonight : Instant.StartOf(now.Day.AddDays(1)) + Hour;
        if (due is { } was) await schedules.MoveAsync(Schedule, was, next, cancel);
        else await schedules.AddAsync(Schedule, next, cancel);
    }

    internal async Task<ImmutableArray<Uncounted>> RunAsync(Instant now, CancellationToken cancel = default)
    {
        var directory = (await registers.RefreshAsync(cancel)).Directory;
        var found = ImmutableArray.CreateBuilder<Uncounted>();
        var history = new List<MemberRow>();
        for (var after = 0; ;)
        {
            int? end = null;
            await store.ReadAsync(cancel, new Query(ReadEnd.With(after), row => end = row.IntOrNull(0)));
            if (end is not { } last) break;
            await store.ReadAsync(cancel, new Query(ReadRows.With(after, last), row =>
            {
                if (history.Count > 0 && history[0].Person != row.Person(0)) Look();
                history.Add(new(new MemberRecord(row.Person(0), "", null, "", "", row.Text(2), row.Organisation(1)), row.Day(3), row.DayOrNull(4), row.Instant(5), row.Text(6)));
            }));
            Look();
            after = last;
        }
        for (var at = 0; at < found.Count; at++)
        {
            var one = found[at];
            await store.ReadAsync(cancel, new Query(ReadName.With(one.Person), row => one = one with { Name = row.Text(0) }));
            found[at] = one;
        }
        return found.ToImmutable();

        void Look()
        {
            if (history.Count > 0 && Counted.FirstDayWithout(history, directory, now) is { } day) found.Add(new(history[0].Person, "", day));
            history.Clear();
        }
    }
}
