using System.Collections.Immutable;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>One handling of a step. <c>DoneOn</c> is the day on which it happened on paper; null while it is open.</summary>
public sealed record StepTime(string Step, DateOnly OpenedOn, DateOnly? DoneOn, bool Late);

/// <summary>
/// How long the steps of a version took in its latest cases, told by their entries. A bounded number of them: a version with a hundred thousand cases costs no more than one
/// with three hundred, and the latest say more of today than the oldest.
/// </summary>
public sealed class StepTimeStore(IDatabase database, IMemoryCache cache)
{
    public const int MostCases = 300;
    private const int Block = 50;

    private static readonly TimeSpan KeptFor = TimeSpan.FromHours(8);

    /// <summary>The times of a case change only with a new entry or a new day.</summary>
    private sealed record CaseOnDay(CaseId Id, int Version, DateOnly Day);

    /// <param name="scope">the eyes: cases that they may not know of are left out</param>
    /// <returns>in how many cases, and each handling in them</returns>
    public async Task<(int Cases, ImmutableArray<StepTime> Times)> OfAsync(
        string version,
        ReadScope scope,
        DateOnly today,
        CancellationToken cancel = default
    )
    {
        List<CaseOnDay> latest;
        await using (var db = database.Open())
            latest = await db.CasesVisibleTo(scope)
                .Where(row => row.DefinitionVersion == version)
                .InAnyStatus(scope.SeesEverywhere)
                .OrderByDescending(row => row.OpenedAt)
                .Take(MostCases)
                .Select(row => new CaseOnDay(row.Id, row.Version, today))
                .ToListAsync(cancel);
        var times = ImmutableArray.CreateBuilder<StepTime>();
        var unread = new List<CaseOnDay>();
        foreach (var @case in latest)
            if (cache.Get<List<StepTime>>(@case) is { } kept)
                times.AddRange(kept);
            else
                unread.Add(@case);
        foreach (var block in unread.Chunk(Block))
        {
            var cases = block.ToDictionary(@case => @case.Id, _ => new List<CaseEntry>());
            await database.ReadAsync(
                cancel,
                [
                    .. cases.Keys.Select(id => new Query(StoredCases.ReadEntries.With(id, int.MaxValue), row =>
                        cases[id].Add(Entries.Read(row))
                    )),
                ]
            );
            foreach (var @case in block)
                times.AddRange(cache.Set(@case, TimesOf(cases[@case.Id], today), KeptFor));
        }
        return (latest.Count, times.ToImmutable());
    }

    private static List<StepTime> TimesOf(List<CaseEntry> entries, DateOnly today)
    {
        var times = new List<StepTime>();
        var open = new Dictionary<int, WorkItem>();
        var due = new Dictionary<int, DateOnly>();
        // a step that is done in parts takes from the first opening to the last completion
        var begun = new Dictionary<string, DateOnly>();
        foreach (var entry in entries)
        foreach (var @event in entry.Events)
            switch (@event)
            {
                case WorkItemOpened { Item: var next }:
                    open[next.Id] = begun.TryGetValue(next.Step, out var first) ? next with { OpenedOn = first } : next;
                    break;
                case WorkItemRedrawn redrawn:
                    open[redrawn.Item.Id] = redrawn.Item;
                    break;
                case DeadlineChanged { Deadline: { WorkItem: { } item, IsWait: false, Reminder: null } deadline }:
                    due[item] = deadline.Due;
                    break;
                case WorkItemClosed closed:
                    open.Remove(closed.WorkItem);
                    begun.Remove(closed.Step);
                    break;
                case PartVoided voided:
                    open.Remove(voided.WorkItem);
                    break;
                case WorkItemCompleted { Next: not null } part when open.Remove(part.WorkItem, out var here):
                    begun[part.Step] = here.OpenedOn;
                    break;
                case TakenBack taken:
                    open = taken.Before.WorkItems.ToDictionary();
                    break;
                case CaseRewound rewound:
                    open = rewound.Before.WorkItems.ToDictionary();
                    break;
                case MigrationUndone undone:
                    open = undone.Before.WorkItems.ToDictionary();
                    break;
                case WorkItemCompleted done when open.Remove(done.WorkItem, out var item):
                    begun.Remove(done.Step);
                    times.Add(
                        new StepTime(
                            done.Step,
                            item.OpenedOn,
                            done.On < item.OpenedOn ? item.OpenedOn : done.On,
                            entry
                                .Events.OfType<DeadlineEnded>()
                                .Any(ended => ended.Of == done.Step && ended.LateDays > 0)
                        )
                    );
                    break;
            }
        times.AddRange(
            open.Values.Select(item => new StepTime(
                item.Step,
                item.OpenedOn,
                null,
                due.TryGetValue(item.Id, out var day) && day < today
            ))
        );
        return times;
    }
}
