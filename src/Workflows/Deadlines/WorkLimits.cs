using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Deadlines;

/// <summary>All deadlines that apply to one task, for pages, lists and emails.</summary>
/// <param name="All">the earliest first; on one day, a statutory limit comes first</param>
public sealed record WorkLimits(ImmutableArray<TimeLimit> All)
{
    /// <summary>The limits of work that has no deadline.</summary>
    public static readonly WorkLimits None = new([]);

    /// <summary>The limit that binds: the earliest. Null if there is none.</summary>
    [JsonIgnore]
    public TimeLimit? Binding => All.FirstOrDefault();

    /// <summary>Returns the limits that apply to an open work item.</summary>
    public static WorkLimits Compute(WorkItem item, CaseState @case, Definition definition)
    {
        var running = @case
            .Deadlines.Values.Where(deadline => deadline.IsSpan || deadline.Id == item.Deadline)
            .Select(LimitOf);
        if (item.InWriting is { } round)
            running = running.Append(new(LimitKind.WrittenVote, item.Step, round.Until, Statutory: false));
        return Compute(item.Step, running, definition);
    }

    /// <summary>The same for a list, which does not load its cases.</summary>
    /// <param name="running">the item's own limits, and all spans of its case</param>
    public static WorkLimits Compute(string step, IEnumerable<TimeLimit> running, Definition definition)
    {
        var ordered = running
            .Where(limit => limit.Kind != LimitKind.Span || definition.SpanCovers(limit.Of, step))
            .OrderBy(limit => limit.Due)
            .ThenByDescending(limit => limit.Statutory)
            .ThenBy(limit => limit.Kind)
            .ThenBy(limit => limit.Of, StringComparer.Ordinal);
        return new([.. ordered]);
    }

    /// <summary>Returns the limit that the deadline of a step or span sets.</summary>
    public static TimeLimit LimitOf(Deadline deadline) =>
        new(deadline.IsSpan ? LimitKind.Span : LimitKind.Step, deadline.Of, deadline.Due, deadline.Statutory);

    /// <summary>
    /// Checks whether a timer of this step's work can only be the closing of a written vote. A list knows the day of a timer, but not its
    /// purpose.
    /// </summary>
    public static bool HasOnlyClosingTimer(HumanStep step) =>
        step.Voters is not null && step.Reminders.IsEmpty && step.Outcomes.All(outcome => outcome.ByItself is null);
}
