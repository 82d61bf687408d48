using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>How a recorded deadline or vote of a case would differ under other rule values.</summary>
/// <param name="Of">the id of the step or span</param>
public abstract record Reassessed(string Rule, string Of);

/// <summary>A deadline that would have been missed or kept, or one that still runs and ends on another day.</summary>
/// <param name="DoneOn">null while it runs</param>
public sealed record ReassessedDeadline(string Rule, string Of, DateOnly FormerDue, DateOnly Due, DateOnly? DoneOn)
    : Reassessed(Rule, Of);

/// <summary>A vote with enough votes or members present under one value, and too few under the other.</summary>
/// <param name="Counted">the votes for; for a quorum, the members present</param>
public sealed record ReassessedVote(
    string Rule,
    string Of,
    DateOnly On,
    bool IsQuorum,
    int Counted,
    int FormerNeeded,
    int Needed
) : Reassessed(Rule, Of);

/// <summary>Judges the recorded deadlines and votes of a case by a book of rules. It changes nothing.</summary>
/// <param name="changedRules">the ids of the rules to judge by</param>
public sealed class Reassessment(RuleBook rules, IReadOnlySet<string> changedRules, string? province)
{
    /// <summary>The history of one deadline.</summary>
    /// <param name="First">as it was counted when it began</param>
    /// <param name="Last">with its extensions and pauses</param>
    private sealed record Course(Deadline First, Deadline Last, DateOnly? DoneOn = null, int DoneInEntry = 0);

    public ImmutableArray<Reassessed> Reassess(
        CaseState @case,
        IEnumerable<CaseEntry> history,
        Definition definition,
        WorkingCalendar calendar
    )
    {
        var deadlines = CoursesOf(@case, history)
            .Where(course => !definition.Spans.Any(span => span.Id == course.Last.Of && span.ComesByItself))
            .Select(course => Judge(course, @case, calendar));
        var votes = @case.Visits.SelectMany(visit => Judge(visit.Key, visit.Value));
        return [.. deadlines.Concat<Reassessed?>(votes).OfType<Reassessed>()];
    }

    private static IEnumerable<Course> CoursesOf(CaseState @case, IEnumerable<CaseEntry> history)
    {
        var courses = new SortedDictionary<int, Course>();
        foreach (var entry in history)
        foreach (var @event in entry.Events)
            switch (@event)
            {
                case DeadlineChanged
                {
                    Deadline: { Rule: not null, Length: not null, IsWait: false, Reminder: null } deadline
                }:
                    var earlier = courses.GetValueOrDefault(deadline.Id)?.First;
                    courses[deadline.Id] = new(earlier?.Start == deadline.Start ? earlier : deadline, deadline);
                    break;
                case DeadlineEnded ended when courses.TryGetValue(ended.Deadline, out var course):
                    courses[ended.Deadline] = course with { DoneOn = ended.On, DoneInEntry = entry.Number };
                    break;
                case StepCorrected { On: { } day } corrected:
                    foreach (
                        var (id, done) in courses.Where(pair => pair.Value.DoneInEntry == corrected.Entry).ToArray()
                    )
                        courses[id] = done with { DoneOn = done.DoneOn is null ? null : day };
                    break;
            }
        // an undo starts a deadline again, and one that ended without a day no longer applies
        return from course in courses.Values
            let runs = @case.Deadlines.ContainsKey(course.Last.Id)
            where runs || course.DoneOn is not null
            select runs ? course with { DoneOn = null } : course;
    }

    private ReassessedDeadline? Judge(Course course, CaseState @case, WorkingCalendar calendar)
    {
        var (deadline, doneOn) = (course.Last, course.DoneOn);
        var rule = IdOf(deadline.Rule!);
        var length = LengthOf(rule, deadline.Start, @case) ?? deadline.Length!;
        var extendedBy = deadline.ExtendedBy;
        // a running deadline keeps the extension that it was given
        if (doneOn is not null && LongestExtension(@case, deadline) is { } longest && longest.Days < extendedBy)
            (rule, extendedBy) = longest;
        else if (!changedRules.Contains(rule))
            return null;

        var formerDue = DueOf(doneOn is null ? course.First.Length! : deadline.Length!, deadline.ExtendedBy);
        var due = DueOf(length, extendedBy);
        var differs = doneOn is { } day ? (day > formerDue) != (day > due) : formerDue != due;
        return differs ? new(rule, deadline.Of, formerDue, due, doneOn) : null;

        DateOnly DueOf(Duration duration, int extension) =>
            calendar.AddWorkingDays(
                DeadlineArithmetic.Due(deadline.Start, duration, calendar),
                extension + deadline.RestedFor
            );
    }

    private Duration? LengthOf(string rule, DateOnly start, CaseState @case)
    {
        var value = ContentOn(rule, start) as DurationRule;
        if (value?.ChosenBy is { } field && @case.LatestDateOf(field) is { } chosen)
            value = ContentOn(rule, chosen) as DurationRule;
        return value?.Duration;
    }

    private (string Rule, int Days)? LongestExtension(CaseState @case, Deadline deadline)
    {
        foreach (var rule in @case.RulesUsed.Select(IdOf))
            if (
                ContentOn(rule, deadline.OriginalDue) is ExtensionRule
                {
                    AtMost.Unit: DeadlineUnit.WorkingDays
                } extension
            )
                return (rule, extension.AtMost.Amount * deadline.Extensions);
        return null;
    }

    private IEnumerable<ReassessedVote?> Judge(string step, Visit visit)
    {
        if (visit.Vote is not { Base: > 0 } vote)
            yield break;
        var present = VoteSheetFields.Read(visit.Data, visit.EventDate).Present;
        yield return Compare(vote.Quorum, isQuorum: true, present, vote.PresentNeeded);
        if (visit.Outcome != Vote.NoMeeting)
            yield return Compare(vote.Rule, isQuorum: false, vote.For, vote.Needed);

        ReassessedVote? Compare(string recorded, bool isQuorum, int counted, int formerNeeded)
        {
            var rule = IdOf(recorded);
            if (ContentOn(rule, visit.EventDate) is not ThresholdRule { Threshold: var threshold })
                return null;
            var needed = threshold.VotesNeeded(vote.Base);
            var differs = (counted >= formerNeeded) != (counted >= needed);
            return differs ? new(rule, step, visit.EventDate, isQuorum, counted, formerNeeded, needed) : null;
        }
    }

    /// <summary>Null if the rule is not among the changed ones.</summary>
    private RuleContent? ContentOn(string rule, DateOnly day) =>
        changedRules.Contains(rule) && rules.TryAt(rule, day, out var value, province) ? value.Content : null;

    private static string IdOf(string recorded) => recorded.Split('@')[0];
}
