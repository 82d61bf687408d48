using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports;

/// <summary>Finds whether a case has met or missed its statutory deadlines.</summary>
internal static class StatutoryDeadlines
{
    public static StatutoryLimits Compute(CaseState state, IEnumerable<CaseEntry> entries, Definition definition)
    {
        var statutory = new Dictionary<int, Deadline>();
        var isLateById = new Dictionary<int, bool>();
        var endedInEntry = new Dictionary<int, int>();
        foreach (var entry in entries)
        foreach (var @event in entry.Events)
            if (@event is DeadlineChanged { Deadline: var deadline } && CanBeMissed(deadline))
                statutory[deadline.Id] = deadline;
            else if (@event is DeadlineEnded ended && statutory.ContainsKey(ended.Deadline))
                End(ended, entry.Number);
            else if (@event is StepCorrected { On: { } day } corrected)
                foreach (var (id, _) in endedInEntry.Where(pair => pair.Value == corrected.Entry))
                    isLateById[id] = day > LastDayOf(statutory[id]);

        // an undo may have started a deadline again
        var verdicts = isLateById.Where(pair => !state.Deadlines.ContainsKey(pair.Key)).ToArray();
        var running = state.Deadlines.Values.Where(deadline => CanBeMissed(deadline) && deadline.RestingWith is null);
        return new(
            HasMet: verdicts.Any(verdict => !verdict.Value),
            HasMissed: verdicts.Any(verdict => verdict.Value),
            Next: state.Status == CaseStatus.Running ? running.Min(deadline => (DateOnly?)LastDayOf(deadline)) : null
        );

        bool CanBeMissed(Deadline deadline) =>
            deadline is { Statutory: true, IsWait: false, Reminder: null }
            && !(deadline.IsSpan && definition.Spans.Any(span => span.Id == deadline.Of && span.ComesByItself));

        // a deadline that ends without a day no longer applies, and is neither met nor missed
        void End(DeadlineEnded ended, int entry)
        {
            isLateById.Remove(ended.Deadline);
            endedInEntry.Remove(ended.Deadline);
            if (ended.On is null)
                return;
            isLateById[ended.Deadline] = ended.LateDays > 0;
            endedInEntry[ended.Deadline] = entry;
        }
    }

    /// <summary>The last day on which the work does not count as late.</summary>
    public static DateOnly LastDayOf(Deadline deadline) =>
        deadline.ExcusedUntil > deadline.Due ? deadline.ExcusedUntil.Value : deadline.Due;
}
