using Procedures.Api.Application.Shared.Viewing;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Builds the progress list: finished steps, waiting steps, and the steps still ahead on the main path.</summary>
internal static class ProgressViews
{
    public static IReadOnlyList<ProgressView> Build(
        CaseState @case,
        IReadOnlyList<CaseEntry> entries,
        Definition definition,
        ViewContext context
    )
    {
        var daysByStep = DaysByStep(entries, context.CalendarOf(@case.Organisation));
        var waiting = @case.WorkItems.Values.ToLookup(item => item.Step);
        var rows = new List<ProgressView>();
        foreach (
            var (step, visit) in @case
                .Visits.Where(visit => !waiting.Contains(visit.Key))
                .OrderBy(visit => visit.Value.At)
                .ThenBy(visit => visit.Key, StringComparer.Ordinal)
        )
        {
            var (used, allowed) = daysByStep.GetValueOrDefault(step);
            var human = definition.Nodes.GetValueOrDefault(step) as HumanStep;
            var day = CaseDays.GetDay(human, visit.EventDate, visit.At);
            var (done, author) = LastCompletion(step, entries);
            var role = done?.PaperAuthor?.Role ?? author?.Role;
            rows.Add(
                new ProgressView(
                    step,
                    Name(step),
                    "done",
                    day,
                    role is null ? author?.PersonName : context.Role(role),
                    Outcome(step, visit.Outcome),
                    visit.Count,
                    used,
                    allowed,
                    visit.Lapsed,
                    day < visit.At.Day
                )
                {
                    IsDayOfEntry = human is not null && CaseDays.IsDayOfEntry(human, visit.Data, @case),
                    Person = done?.PaperAuthor?.Name ?? (author?.Person is null ? null : author.PersonName),
                    Comment = done?.Comment,
                }
            );
        }
        foreach (var item in waiting.SelectMany(group => group).OrderBy(item => item.OpenedAt).ThenBy(item => item.Id))
        {
            var deadline = DeadlineViews.FindForTask(item, @case, definition, context);
            rows.Add(
                new ProgressView(
                    item.Step,
                    Name(item.Step),
                    "waiting",
                    On: null,
                    By: string.Join(
                        ", ",
                        item.Assignees.Select(assignee => context.Role(assignee.Role, assignee.Organisation)).Distinct()
                    ),
                    Outcome: null,
                    Times: @case.Visits.GetValueOrDefault(item.Step)?.Count ?? 0,
                    deadline?.DaysUsed,
                    deadline?.DaysAllowed,
                    Lapsed: false,
                    EnteredLater: false
                )
            );
        }
        if (!@case.IsClosed)
            rows.AddRange(StepsAhead(@case, definition).Select(step => RowAhead(step, context)));
        return definition.Layout.HasPhases ? [.. GroupByPhase(rows, definition.Layout, context)] : rows;

        string Name(string step) => CaseLabels.Step(step, definition, context).Name;
        string? Outcome(string step, string outcome) =>
            (definition.Nodes.GetValueOrDefault(step) as HumanStep)?.Outcome(outcome) is { } chosen
                ? context.Say(chosen.Label)
                : null;
    }

    /// <summary>Whoever entered the form is the author of a step. A second person only confirmed it.</summary>
    private static (WorkItemCompleted? Done, CaseEntry? Author) LastCompletion(
        string step,
        IReadOnlyList<CaseEntry> entries
    )
    {
        var completion = entries.LastOrDefault(entry =>
            entry.Events.OfType<WorkItemCompleted>().Any(done => done.Step == step)
        );
        var done = completion?.Events.OfType<WorkItemCompleted>().Last(done => done.Step == step);
        var entered = entries.LastOrDefault(entry =>
            entry.Events.OfType<SheetEntered>().Any(sheet => sheet.WorkItem == done?.WorkItem)
        );
        return (done, entered ?? completion);
    }

    private static ProgressView RowAhead(HumanStep step, ViewContext context) =>
        new(
            step.Id,
            context.Say(step.Label),
            "ahead",
            On: null,
            By: step.Who.Select(who => who.Role).OfType<string>().Select(context.Role).FirstOrDefault(""),
            Outcome: null,
            Times: 0,
            Used: null,
            Allowed: null,
            Lapsed: false,
            EnteredLater: false
        );

    /// <summary>
    /// Assigns the rows to phases. Several phases may lead to the same step on a side path, so that step belongs to the
    /// phase that the case came from.
    /// </summary>
    private static IEnumerable<ProgressView> GroupByPhase(List<ProgressView> rows, Layout layout, ViewContext context)
    {
        var placeByStep = layout
            .Phases.SelectMany(phase => phase.Steps.Select(step => (Phase: phase, Step: step)))
            .ToDictionary(entry => entry.Step.Id);
        var current = layout.Phases[0];
        foreach (var row in rows)
        {
            if (
                placeByStep.TryGetValue(row.Step, out var place)
                && (place.Step.IsMain || row.State == "ahead" || place.Phase.Number > current.Number)
            )
                current = place.Phase;
            yield return row with
            {
                Phase = new(current.Number, context.Say(current.Title)),
            };
        }
    }

    /// <summary>Working days used and allowed for each finished step that had a deadline.</summary>
    private static Dictionary<string, (int? Used, int? Allowed)> DaysByStep(
        IEnumerable<CaseEntry> entries,
        WorkingCalendar calendar
    )
    {
        var open = new Dictionary<int, Deadline>();
        var times = new Dictionary<string, (int?, int?)>();
        foreach (var @event in entries.SelectMany(entry => entry.Events))
        {
            if (@event is DeadlineChanged changed)
                open[changed.Deadline.Id] = changed.Deadline;
            if (
                @event is not DeadlineEnded { On: { } on } ended
                || !open.TryGetValue(ended.Deadline, out var deadline)
                || deadline.IsWait
            )
                continue;
            // a step that happened before its task was opened has no known duration
            times[ended.Of] = (
                on < deadline.Start ? null : calendar.WorkingDaysBetween(deadline.Start, on),
                Math.Max(0, calendar.WorkingDaysBetween(deadline.Start, deadline.Due))
            );
        }
        return times;
    }

    /// <summary>
    /// Returns, in order, the steps ahead if every step takes its first outcome. All paths of a decision are followed, because its result
    /// is not known yet.
    /// </summary>
    private static List<HumanStep> StepsAhead(CaseState @case, Definition definition)
    {
        var seen = new HashSet<string>(@case.Tokens.Values.Select(token => token.Node));
        var toVisit = new Queue<string>(
            @case.Tokens.Values.Where(token => token.Host is null).Select(token => token.Node).Distinct()
        );
        var ahead = new List<HumanStep>();
        while (toVisit.TryDequeue(out var node))
            foreach (var line in MainExits(definition, node))
            {
                if (!seen.Add(line.To))
                    continue;
                if (
                    definition[line.To] is HumanStep step
                    && !(@case.Visits.TryGetValue(step.Id, out var visit) && !visit.Lapsed)
                )
                    ahead.Add(step);
                toVisit.Enqueue(line.To);
            }
        // If a branch skips some steps, its target must still be listed after those steps.
        var stepsBefore = ahead.SelectMany(step => ReachableFrom(definition, step.Id)).CountBy(id => id).ToDictionary();
        return [.. ahead.OrderBy(step => stepsBefore[step.Id])];
    }

    /// <summary>A step, and all that follow it on the main path.</summary>
    private static HashSet<string> ReachableFrom(Definition definition, string first)
    {
        HashSet<string> reached = [first];
        var toVisit = new Queue<string>(reached);
        while (toVisit.TryDequeue(out var node))
            foreach (var next in MainExits(definition, node).Select(line => line.To).Where(reached.Add))
                toVisit.Enqueue(next);
        return reached;
    }

    private static IEnumerable<Line> MainExits(Definition definition, string node) =>
        definition[node] switch
        {
            HumanStep { Outcomes: [var first, ..] } => definition.Map.From(node, first.Id),
            _ => definition.Lines.Where(line => line.From == node && line.Port != HumanStep.Overdue),
        };
}
