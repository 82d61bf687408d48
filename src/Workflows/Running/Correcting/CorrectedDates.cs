using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Checks that a corrected date changes no legal time limit, lateness, competent body or order of steps. Internal deadlines are not
/// moved by a correction.
/// </summary>
internal sealed class CorrectedDates(Run run) : RunPart(run)
{
    /// <summary>Whether the case would have taken the same path if the step had happened on this day.</summary>
    internal bool CanMoveTo(SentForm sent, DateOnly day)
    {
        var visit = State.Visits[sent.Done.Step];
        return !SharesDateWithOtherSteps(Definition.Step(sent.Done.Step))
            && !HasStartedLimit(sent.Entry, visit.EventDate)
            && KeepsLateness(sent.Entry, visit.EventDate, day)
            && BodiesOn(day) == BodiesOn(visit.EventDate);
    }

    /// <summary>
    /// Returns an error if a later step would have an earlier date than this one after the correction, or else null.
    /// </summary>
    internal Text? FindOrderError(SentForm sent, DateOnly day)
    {
        var corrected = State.Visits[sent.Done.Step];
        // a refusal must not reveal that the case has passed a secret step
        var (step, overtaken) = State
            .Visits.RemoveRange(Definition.SecretStepsIn(State))
            .Where(later => later.Value.Number > corrected.Number && !later.Value.Lapsed)
            .Where(later => corrected.EventDate <= later.Value.EventDate && later.Value.EventDate < day)
            .OrderBy(later => later.Value.Number)
            .FirstOrDefault();
        if (overtaken is null)
            return null;
        var label = Definition.Nodes.GetValueOrDefault(step)?.Label ?? new(step);
        return new(
            $"Bước sau đó, “{label.Vi}”, mang ngày {overtaken.EventDate.Print()}. Đề nghị sửa ngày của bước đó trước.",
            $"A later step, “{label.En}”, is dated {overtaken.EventDate.Print()}. Correct that date first."
        );
    }

    /// <summary>Elections take their day and their voters from their meeting.</summary>
    private bool SharesDateWithOtherSteps(HumanStep step) =>
        step is Election || (step is Meeting && Definition.Nodes.Values.OfType<Election>().Any());

    private static bool HasStartedLimit(CaseEntry entry, DateOnly oldDate) =>
        entry
            .Events.OfType<DeadlineChanged>()
            .Select(changed => changed.Deadline)
            .Any(deadline => deadline.Start == oldDate && (deadline.Statutory || deadline.IsSpan || deadline.IsWait));

    /// <summary>A correction neither hides that a step was late, nor makes it late.</summary>
    private bool KeepsLateness(CaseEntry entry, DateOnly oldDate, DateOnly day)
    {
        var running = Facts.StateBefore(entry.Number).Deadlines;
        return entry
            .Events.OfType<DeadlineEnded>()
            .Where(ended => ended.On is not null)
            .Select(ended => running.GetValueOrDefault(ended.Deadline))
            .OfType<Deadline>()
            .All(deadline => StepDeadlines.IsLate(deadline, oldDate) == StepDeadlines.IsLate(deadline, day));
    }

    private (OrganisationId? Proposer, string? ProposerBody, OrganisationId Decider, string DeciderBody)? BodiesOn(
        DateOnly day
    ) =>
        Run.Competence.FindForPaper(day) is { } row
            ? (row.Proposer, row.ProposerBody, row.Decider, row.DeciderBody)
            : null;
}
