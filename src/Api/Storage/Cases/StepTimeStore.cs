using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Storage.Secrecy;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>One handling of a step. <c>DoneOn</c> is the day on which it happened on paper; null while it is open.</summary>
public sealed record StepTime(string Step, DateOnly OpenedOn, DateOnly? DoneOn, bool Late)
{
    public required CaseSummary Case { get; init; }

    public required int WorkItem { get; init; }

    /// <summary>The day of an assignee's first act before the completion, such as taking the work; null: there was none.</summary>
    public DateOnly? TakenOn { get; init; }

    /// <summary>Why this handling sent the case back; null: it did not.</summary>
    public string? ReturnReason { get; init; }
}

/// <summary>Which cases are read.</summary>
/// <param name="Version">null: all versions</param>
/// <param name="Opened">null: on any day</param>
public sealed record StepTimeFilter(string Procedure, string? Version, string Path, FigurePeriod? Opened);

/// <summary>
/// Calculates from their entries how long the steps of a procedure took in its latest cases. The number of cases is limited, so a hundred
/// thousand cases cost no more than three hundred. The latest cases also describe the present better than the oldest.
/// </summary>
public sealed class StepTimeStore(IDatabase database, IMemoryCache cache)
{
    public const int MostCases = 300;
    private const int BlockSize = 50;

    private static readonly TimeSpan CacheLifetime = TimeSpan.FromHours(8);

    /// <summary>The times of a case change only with a new entry or a new day.</summary>
    private sealed record CaseOnDay(CaseSummary Case, int Version, DateOnly Day);

    /// <param name="scope">the reader's scope; cases outside it are left out</param>
    /// <returns>the number of cases, and each handling in them</returns>
    public async Task<(int Cases, ImmutableArray<StepTime> Times)> OfAsync(
        StepTimeFilter filter,
        ReadScope scope,
        DateOnly today,
        CancellationToken cancel = default
    )
    {
        var cipher = database.Cipher;
        List<CaseOnDay> latest;
        await using (var db = database.Open())
            latest = await db.CasesVisibleTo(scope)
                .Where(
                    filter.Version is null
                        ? row => row.Procedure == filter.Procedure
                        : row => row.DefinitionVersion == filter.Version
                )
                .Where(Gate.Within<CaseRow>(filter.Path, row => row.UnitPath))
                .NotMistaken()
                .OpenedWithin(filter.Opened?.First, filter.Opened?.Last)
                .InAnyStatus(scope.SeesEverywhere && filter.Path == OrganisationDirectory.Everywhere)
                .OrderByDescending(row => row.OpenedAt)
                .Take(MostCases)
                .Select(row => new CaseOnDay(
                    new(row.Id, row.Number, cipher.Decrypt(row.SubjectName), row.DefinitionVersion, row.Organisation),
                    row.Version,
                    today
                ))
                .ToListAsync(cancel);
        var times = ImmutableArray.CreateBuilder<StepTime>();
        var uncached = new List<CaseOnDay>();
        foreach (var @case in latest)
            if (cache.Get<List<StepTime>>(@case) is { } cached)
                times.AddRange(cached);
            else
                uncached.Add(@case);
        foreach (var block in uncached.Chunk(BlockSize))
        {
            var cases = block.ToDictionary(@case => @case.Case.Id, _ => new List<CaseEntry>());
            await database.ReadAsync(
                cancel,
                [
                    .. cases.Keys.Select(id => new Query(StoredCases.ReadEntries.With(id, int.MaxValue), row =>
                        cases[id].Add(Entries.Read(row))
                    )),
                ]
            );
            foreach (var @case in block)
                times.AddRange(cache.Set(@case, TimesOf(@case.Case, cases[@case.Case.Id], today), CacheLifetime));
        }
        return (latest.Count, times.ToImmutable());
    }

    private static List<StepTime> TimesOf(CaseSummary @case, List<CaseEntry> entries, DateOnly today)
    {
        var times = new List<StepTime>();
        var open = new Dictionary<int, WorkItem>();
        var due = new Dictionary<int, DateOnly>();
        // a step that is done in parts takes from the first opening to the last completion
        var firstOpenedOn = new Dictionary<string, DateOnly>();
        var takenOn = new Dictionary<string, DateOnly>();
        // the day of the step from which each task came
        var arrivedOn = new Dictionary<int, DateOnly>();
        foreach (var entry in entries)
        {
            // a question or a remark, such as the answer to a follow-up, does not count as work on the step
            if (entry.Events is not [CommentAdded or TalkEvent])
                foreach (
                    var assigned in open.Values.Where(item =>
                        item.Assignees.Any(assignee => assignee.Person == entry.Person)
                    )
                )
                    takenOn.TryAdd(assigned.Step, entry.On);
            foreach (var @event in entry.Events)
                switch (@event)
                {
                    case WorkItemOpened { Item: var next }:
                        arrivedOn[next.Id] = entry.On;
                        open[next.Id] = firstOpenedOn.TryGetValue(next.Step, out var first)
                            ? next with
                            {
                                OpenedOn = first,
                            }
                            : next;
                        break;
                    case WorkItemRedrawn redrawn:
                        open[redrawn.Item.Id] = redrawn.Item;
                        break;
                    case DeadlineChanged { Deadline: { WorkItem: { } item, IsWait: false, Reminder: null } deadline }:
                        due[item] = deadline.Due;
                        break;
                    case WorkItemClosed closed:
                        open.Remove(closed.WorkItem);
                        firstOpenedOn.Remove(closed.Step);
                        takenOn.Remove(closed.Step);
                        break;
                    case PartVoided voided:
                        open.Remove(voided.WorkItem);
                        break;
                    case WorkItemCompleted { Next: not null } part when open.Remove(part.WorkItem, out var partItem):
                        firstOpenedOn[part.Step] = partItem.OpenedOn;
                        break;
                    case TakenBack takenBack:
                        open = takenBack.Before.WorkItems.ToDictionary();
                        times.RemoveAll(time => open.ContainsKey(time.WorkItem));
                        break;
                    case CaseRewound rewound:
                        open = rewound.Before.WorkItems.ToDictionary();
                        break;
                    case MigrationUndone undone:
                        open = undone.Before.WorkItems.ToDictionary();
                        break;
                    case WorkItemCompleted done when open.Remove(done.WorkItem, out var item):
                        firstOpenedOn.Remove(done.Step);
                        DateOnly? firstActOn = takenOn.Remove(done.Step, out var date) ? date : null;
                        // both steps were entered after the fact, so only their own days tell how long it took
                        if (done.On < item.OpenedOn && arrivedOn.GetValueOrDefault(item.Id, item.OpenedOn) <= done.On)
                            item = item with { OpenedOn = arrivedOn[item.Id] };
                        times.Add(CompletedTime(@case, item, entry, done, firstActOn));
                        break;
                }
        }
        times.AddRange(
            open.Values.Select(item => new StepTime(
                item.Step,
                item.OpenedOn,
                null,
                due.TryGetValue(item.Id, out var day) && day < today
            )
            {
                Case = @case,
                WorkItem = item.Id,
            })
        );
        return times;
    }

    private static StepTime CompletedTime(
        CaseSummary @case,
        WorkItem item,
        CaseEntry entry,
        WorkItemCompleted done,
        DateOnly? firstActOn
    ) =>
        new(
            done.Step,
            item.OpenedOn,
            done.On < item.OpenedOn ? item.OpenedOn : done.On,
            entry.Events.OfType<DeadlineEnded>().Any(ended => ended.Of == done.Step && ended.LateDays > 0)
        )
        {
            Case = @case,
            WorkItem = item.Id,
            TakenOn = firstActOn,
            ReturnReason = entry
                .Events.OfType<WorkItemOpened>()
                .Select(opened => opened.Item.Returned)
                .FirstOrDefault(returned => returned?.At == entry.At)
                ?.Reason,
        };
}
