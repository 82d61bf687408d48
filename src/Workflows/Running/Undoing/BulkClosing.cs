using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Closes a case as one of many, and undoes that. Closing does nothing that cannot be undone.</summary>
internal sealed class BulkClosing(Run run) : RunPart(run)
{
    private const string ClosedReason = "Hồ sơ đã đóng.";
    private const string UndoneReason = "Hoàn tác việc đóng hồ sơ.";

    private ImmutableHashSet<string> SecretSteps => Definition.SecretStepsIn(State);

    internal Decision Close(CloseInBulk close)
    {
        RefuseUnless(ClosingReasons.All.Contains(close.Reason), ClosingReasons.Unknown);
        var rights = Run.Undoing.Rights;
        var isAdministratorOfRetired = By.Administrator && close.IsRetired;
        RefuseUnless(rights.IsClosable, ClosingRefusals.NeedToKnow);
        RefuseUnless(isAdministratorOfRetired || rights.MayClose, ClosingRefusals.NotResponsible);
        RefuseUnless(
            close.Mark is null || close.Mark == CloseInBulk.MarkOf(State, Definition),
            ClosingRefusals.Changed
        );
        var visibleWork = State.WorkItems.Values.Where(item => !SecretSteps.Contains(item.Step)).ToArray();
        // The officer cannot tell whether such a case is stale. The refusal only repeats what the case's page says.
        if (visibleWork.Length == 0 && State.WorkItems.Values.FirstOrDefault() is { } hidden)
            return Decision.Refuse(ClosingRefusals.InProgress(Definition.Step(hidden.Step).NeutralName));
        RefuseUnless(!visibleWork.Any(HasInvitedPeople), ClosingRefusals.MeetingIsConvened);
        if (close.Reason == ClosingReasons.OpenedByMistake)
        {
            RefuseUnless(Definition.AllowsDiscarding, ClosingRefusals.DiscardingNotAllowed);
            RefuseUnless(!HasPapersOrRegisterChanges(), ClosingRefusals.HasPapersOrRegisterChanges);
        }

        Emit(new ClosedInBulk(close.Closing, close.Reason, close.Note.TrimOrNull()));
        // The usual end of a work item would also end its sub-cases for good. Here each of them is closed by its own command.
        foreach (var item in State.WorkItems.Values)
            Emit(new WorkItemClosed(item.Id, item.Step, ClosedReason));
        // This includes the spans that would outlive the case, so that nobody is reminded of it again.
        foreach (var deadline in State.Deadlines.Values)
            Run.Deadlines.Cancel(deadline);
        Run.Finish(close.Reason, withdrawn: true);
        return Accept(Nothing);
    }

    internal Decision Undo(UndoClosing undo)
    {
        var rights = Run.Undoing.Rights;
        RefuseUnless(State.IsClosed, ClosingRefusals.IsOpen);
        RefuseUnless(rights.Closing == undo.Closing, ClosingRefusals.EndedOtherwise);
        var entry = rights.ClosingEntry!;
        var isAdministratorWhoClosed = By.Administrator && entry.Person == By.Person;
        RefuseUnless(isAdministratorWhoClosed || rights.MayUndoClosing, ClosingRefusals.ClosedFromAbove);
        RefuseUnless(!Run.EventsSince(entry.Number).Any(IsCorrection), ClosingRefusals.Corrected);
        RefuseUnless(!Run.SubjectChanges.HasMissedDeath(), ClosingRefusals.SubjectDied);

        Emit(new ClosingUndone(undo.Closing));
        Run.Undoing.Restore(null, entry.Number, UndoneReason, item => item);
        Run.Disturbances.FollowCalendar(UndoneReason);
        Run.Deadlines.SkipMissedReminders();
        // If the time for entering a period has run out in the meantime, the case must not end again at once.
        if (State.Deadlines.Values.Any(timer => timer.Reminder == Deadline.Closing && timer.Due < Today))
            Run.Periods.ScheduleClosing();
        return Run.Rerouting.RerouteWork(new RerouteWork(UndoneReason) { By = By, Moved = true });
    }

    /// <summary>Whether closing the task would cancel an invitation. That email could not be undone.</summary>
    private bool HasInvitedPeople(WorkItem item) =>
        Definition.Nodes.GetValueOrDefault(item.Step) is HumanStep step
        && !step.Abandon(new StepContext(Run, step, item), ClosedReason).IsEmpty;

    /// <summary>Whether the case has a paper in force or has written into the register. What secret steps did is not looked at.</summary>
    private bool HasPapersOrRegisterChanges()
    {
        var issuing = State
            .Papers.Where(paper => !paper.Lapsed && !Run.Undoing.Rights.IsSecret(paper))
            .Select(paper => paper.Step);
        var writing = Run.EventsSince(1).OfType<RegisterChanged>().Select(change => change.Step);
        return issuing.Concat(writing).Any(step => !SecretSteps.Contains(step));
    }

    /// <summary>A closed case can be corrected. Its return to the earlier state would silently void that.</summary>
    private static bool IsCorrection(CaseEvent @event) => @event is StepCorrected or PaperIssued;
}
