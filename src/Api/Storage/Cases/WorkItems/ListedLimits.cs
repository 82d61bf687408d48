using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>An open task in a list, with the deadline of its own step.</summary>
internal sealed record ListedWork(
    CaseId Case,
    string DefinitionVersion,
    int Item,
    string Step,
    DateOnly? Due,
    bool Statutory
);

/// <summary>Gives the tasks of a list their <see cref="WorkLimits"/>, without loading their cases. The caller checks access first.</summary>
internal sealed class ListedLimits
{
    private static readonly ManyStatement ReadTimers = new(
        """
        select case_id, "of", due, statutory, is_span, work_item from deadlines
        where case_id in ($keys:case) and (is_span or is_reminder)
        """
    )
    {
        KeepsPlan = true,
    };

    private readonly ReferenceData referenceData;
    private readonly ILookup<CaseId, Timer> timers;

    private ListedLimits(ReferenceData referenceData, IEnumerable<Timer> timers)
    {
        this.referenceData = referenceData;
        this.timers = timers.ToLookup(timer => timer.Case);
    }

    /// <summary>Most tasks can have only their own step's deadline. Nothing is read for them.</summary>
    public static async Task<ListedLimits> ReadAsync(
        IDatabase database,
        ReferenceData referenceData,
        IEnumerable<ListedWork> listed,
        CancellationToken cancel
    )
    {
        var cases = listed.Where(MayHaveMoreLimits).Select(work => work.Case);
        var timers = new List<Timer>();
        await database.ReadAllAsync(ReadTimers.BuildQueries(cases, row => timers.Add(TimerOf(row))), cancel);
        return new(referenceData, timers);

        bool MayHaveMoreLimits(ListedWork work) =>
            referenceData.Definitions.Find(work.DefinitionVersion) is { } definition
            && (definition.Spans.Any(span => !span.ComesByItself) || IsPlainVote(work, definition));
    }

    public WorkLimits Compute(ListedWork work) =>
        referenceData.Definitions.Find(work.DefinitionVersion) is { } definition
            ? WorkLimits.Compute(work.Step, RunningLimits(work, definition), definition)
            : WorkLimits.None;

    private IEnumerable<TimeLimit> RunningLimits(ListedWork work, Definition definition)
    {
        if (work.Due is { } due)
            yield return new(LimitKind.Step, work.Step, due, work.Statutory);
        foreach (var timer in timers[work.Case])
        {
            if (timer.IsSpan)
                yield return new(LimitKind.Span, timer.Of, timer.Due, timer.Statutory);
            // a written vote closes on the morning after its last day
            else if (timer.Item == work.Item && IsPlainVote(work, definition))
                yield return new(LimitKind.WrittenVote, work.Step, timer.Due.AddDays(-1), Statutory: false);
        }
    }

    private static bool IsPlainVote(ListedWork work, Definition definition) =>
        definition.Nodes.GetValueOrDefault(work.Step) is HumanStep step && WorkLimits.HasOnlyClosingTimer(step);

    private static Timer TimerOf(Row row) =>
        new(row.Case(0), row.Text(1), row.Day(2), row.Flag(3), row.Flag(4), row.IntOrNull(5));

    private sealed record Timer(CaseId Case, string Of, DateOnly Due, bool Statutory, bool IsSpan, int? Item);
}
