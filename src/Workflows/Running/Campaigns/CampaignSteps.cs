using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Handles campaigns: how sub-cases report their progress, and how the step that opened them ends.</summary>
internal sealed class CampaignSteps(Run run) : RunPart(run), IWaiting
{
    private static readonly Refusal StepIsAutomatic = new(
        "runs-by-itself",
        "Bước này tự chạy và chỉ chờ các hồ sơ khác, nên không giao cho ai được.",
        "This step waits for other cases automatically and cannot be assigned."
    );

    /// <summary>The highest campaign that counts the case.</summary>
    internal ParentCase? HighestCampaign => State.CampaignAt(State.Organisation, Facts.Organisations, Today);

    /// <summary>Records the progress of a sub-case after every step, for each campaign that counts it. Its sheets follow those campaigns.</summary>
    internal void RecordProgress()
    {
        if (State is null or { Parent: null, AdoptedBy: null })
            return;
        foreach (var parent in State.CountedBy())
        {
            if (HasMovedOutOf(parent))
                Leave(parent);
            else
                RecordProgressIn(parent);
        }
        if (State is { AdoptedBy: not null } or { Parent.HasLeft: true })
            foreach (var item in State.WorkItems.Values)
                Run.SharedSheets.FollowCampaign(item);
    }

    private void RecordProgressIn(ParentCase parent)
    {
        if (CampaignOf(parent) is not { } campaign)
            return;
        var completed = (
            Run.Events.LastOrDefault(@event => @event is WorkItemCompleted { Next: null }) as WorkItemCompleted
        )?.Step;
        var progress = SubCaseMeter.Measure(
            campaign,
            State,
            parent.Progress,
            Definition.SecretSteps(),
            parent.Given is { } given ? new GivenValues(Values(), given) : Values(),
            completed
        );
        if (!progress.Equals(parent.Progress ?? SubCaseProgress.Empty))
            Emit(new ProgressChanged(progress) { Adopter = AdopterOf(parent) });
    }

    /// <summary>
    /// Checks whether the case has moved out of the campaign's unit. A new case is counted as it was planned, so it
    /// leaves the campaign at its next step at the earliest.
    /// </summary>
    private bool HasMovedOutOf(ParentCase parent) =>
        parent.Unit is { } unit
        && !State.IsClosed
        && Run.Before is not null
        && !Facts.Organisations.IsWithin(State.Organisation, unit, Today);

    /// <summary>Returns the launching case if it has only adopted this one; null if it opened it.</summary>
    private CaseId? AdopterOf(ParentCase parent) => parent.Case == State.Parent?.Case ? null : parent.Case;

    /// <param name="campaign">the launching case; null: the one that opened this case</param>
    private ParentCase? FindCountingCampaign(CaseId? campaign) =>
        State.CountedBy().FirstOrDefault(parent => parent.Case == (campaign ?? State.Parent?.Case));

    /// <summary>Lets another campaign count the case. Its deadlines apply only where they are earlier.</summary>
    internal Decision Adopt(AdoptCase adopt)
    {
        RefuseUnless(State.Outcome is not (CaseEnds.Discarded or ScopeChange.OutOfScope), Refusal.CaseClosed);
        // a case that is done stays done since the same day, even if it was closed in bulk later
        var done = State.AllCampaigns().Select(known => known.Progress).LastOrDefault(known => known?.Done is not null);
        var adopter = adopt.Campaign with { Progress = done };
        var dueBefore = DueDatesOf(adopter);
        Emit(new CaseAdopted(adopter));
        RecordProgress();
        if (!State.IsClosed && !dueBefore.SequenceEqual(DueDatesOf(adopter)))
            Run.ComputedDates.RecomputeAfterDataChange("campaign", $"Theo hạn của đợt “{adopter.Name}”.");
        return Accept(Nothing);
    }

    private DateOnly?[] DueDatesOf(ParentCase parent) =>
        [.. (CampaignOf(parent)?.Milestones ?? []).Select(milestone => DueOf(milestone.Id))];

    /// <summary>Returns the earliest due date that the campaigns of the case give to a milestone.</summary>
    internal DateOnly? DueOf(string milestone) => State.CountedBy().Min(parent => DueIn(parent, milestone));

    private DateOnly? DueIn(ParentCase parent, string id)
    {
        var milestones = CampaignOf(parent)?.Milestones ?? [];
        var (index, milestone) = milestones.Index().FirstOrDefault(entry => entry.Item.Id == id);
        if (milestone is null)
            return null;
        var planned = milestone.Due is PathTerm term ? GivenValues.GetValue(parent.Given, term.Path)?.Day : null;
        return parent.Progress?.Milestones.ElementAtOrDefault(index).Due ?? planned;
    }

    /// <summary>Takes the case out of a campaign. The deadlines of open tasks stay as they are.</summary>
    private void Leave(ParentCase parent) => Emit(new CampaignLeft(parent.Case, parent.Name));

    /// <summary>The campaign as it was configured when it opened the case.</summary>
    internal Campaign? CampaignOf(ParentCase parent) =>
        Facts.FindVersion?.Invoke(parent.Version)?.Nodes.GetValueOrDefault(parent.Step)?.Campaign;

    /// <summary>Launches the campaign of a step without assignees as soon as a token arrives.</summary>
    internal void LaunchAtOnce(Token token, SubCases step)
    {
        Run.WorkItems.Open(token, step, null);
        Emit(step.CreateLaunchEvent(State, Facts, Values(), Today));
    }

    /// <summary>
    /// Ends the step if the store's counts show that enough is done, or if its last day has come. The command may
    /// arrive late or twice, so the state decides what happens.
    /// </summary>
    internal Decision EndCampaign(EndCampaign command)
    {
        if (
            State.WorkItems.Values.FirstOrDefault(item => item.Step == command.Step) is not { } item
            || Definition[item.Step] is not HumanStep step
        )
            return Accept(Nothing);
        var context = new StepContext(Run, step, item);
        if (step.End(context, command.Counts) is not { } settled)
            return Accept(Nothing);
        if (settled.Outcome == SubCases.Incomplete && step.TryExtend(context, command.Counts) is { } moved)
        {
            Emit(moved);
            return Accept(Nothing);
        }
        var completion = CompleteWorkItem.Create(item.Id, settled.Outcome, CaseJson.Empty, By);
        Run.Completion.Write(item, context, settled, completion, CaseJson.Empty, "system");
        return Accept(new Answer(settled.Outcome, settled.Words));
    }

    /// <summary>Ends the consultation after its answers were processed. Whoever has not answered is no longer asked.</summary>
    /// <param name="token">the token of the step that has just been completed</param>
    internal void EndConsultationBefore(Token token)
    {
        if (
            token.From is { } before
            && Definition.Nodes.GetValueOrDefault(before)?.EndsItsCases(answered: true) == true
        )
            Emit(new AskingEnded(before, Answered: true));
    }

    /// <summary>
    /// Ends a sub-case because the case that asked has moved on. An answer that was given stays valid. Without one, the
    /// case ends as "silent".
    /// </summary>
    internal Decision EndAsking(EndAsking end)
    {
        if (end.Campaign is not null && FindCountingCampaign(end.Campaign) is null)
            return Accept(Nothing);
        // a campaign ends only the cases that it opened and that no other campaign needs
        if (
            FindCountingCampaign(end.Campaign) is { } parent
            && (AdopterOf(parent) is not null || State.CountedBy().Length > 1)
        )
        {
            Leave(parent);
            return Accept(Nothing);
        }
        if (end.Discarded)
        {
            Emit(new CaseDiscarded("Hồ sơ đã mở hồ sơ này bị hủy."));
            Run.Finish(CaseEnds.Discarded, withdrawn: true);
            return Accept(Nothing);
        }
        var hasOpenWork = !State.WorkItems.IsEmpty;
        Emit(new AnswersClosed(Today));
        if (Definition.RequestRole is RequestRole.Answers)
            Run.Finish(
                RequestAnswer.FromCase(State).IsSent ? RequestSteps.Answered : AnswerWorkflow.Silent,
                withdrawn: false
            );
        else if (State.Visits.GetValueOrDefault(AnswerWorkflow.Answer) is { } answer && !(end.Withdrawn && hasOpenWork))
            Run.Finish(answer.Outcome, withdrawn: false);
        else if (end.Withdrawn)
            Run.Finish(ScopeChange.OutOfScope, withdrawn: true);
        else
            Run.Finish(AnswerWorkflow.Silent, withdrawn: false);
        return Accept(Nothing);
    }

    /// <summary>
    /// Ends the case because its subject has left the campaign's scope, even if it has open work. An adopted case goes on.
    /// </summary>
    internal Decision LeaveScope(LeaveScope leave)
    {
        RequireReason(leave.Reason);
        var parent = FindCountingCampaign(leave.Campaign);
        if (parent is not null && AdopterOf(parent) is not null)
            Leave(parent);
        else if (parent is not null || leave.Campaign is null)
            EndOutOfScope(leave.Reason);
        return Accept(Nothing);
    }

    internal void EndOutOfScope(string reason)
    {
        Emit(new CommentAdded(reason));
        Run.Finish(ScopeChange.OutOfScope, withdrawn: true);
    }

    /// <summary>Applies a new name of the campaign, or new due dates of its milestones.</summary>
    internal Decision ChangeCampaign(ChangeCampaign change)
    {
        if (
            FindCountingCampaign(change.Campaign) is not { } parent
            || parent.Name == change.Name && GivenValues.AreSame(parent.Given, change.Given)
        )
            return Accept(Nothing);
        Emit(new CampaignChanged(change.Name, change.Given, change.Reason) { Adopter = AdopterOf(parent) });
        RecordProgress();
        Run.ComputedDates.RecomputeAfterDataChange("campaign", change.Reason);
        return Accept(Nothing);
    }

    /// <summary>Moves a milestone. Only days in the campaign's plan can be moved, not days that a sub-case sets itself.</summary>
    internal Decision MoveMilestone(MoveMilestone move)
    {
        RefuseUnless(
            State.WorkItems.Values.Any(item =>
                item.Step == move.Step && item.Assignees.Any(assignee => assignee.Person == By.Person)
            ),
            Refusal.NotAllowed
        );
        RequireReason(move.Reason);
        var campaign = Definition[move.Step].Campaign;
        var milestone = campaign?.Milestones.FirstOrDefault(candidate => candidate.Id == move.Milestone);
        if (
            campaign is null
            || milestone is null
            || Facts.Launched(State.Id, move.Step) is not { } launch
            || launch.PathOf(milestone.Due) is not { } path
            || Value.From(launch.Given[path]).Day is not { } from
        )
            return Decision.Refuse(
                Refusal.Invalid("milestone", "Đề nghị chọn một mốc của đợt.", "Choose a campaign milestone.")
            );
        if (from == move.To)
            return Accept(Nothing);
        var moved = launch with { Given = launch.Given.SetItem(path, JsonSerializer.SerializeToElement(move.To)) };
        if (
            Launch.CheckOrder([.. Launch.DueDates(campaign, Facts, new GivenValues(Values(), moved.Given))]) is
            { } refusal
        )
            return Decision.Refuse(Refusal.ForField("to", refusal.Code, refusal.Sentence));
        Emit(new MilestoneMoved(move.Step, milestone.Id, milestone.Label, from, move.To, move.Reason, moved));
        return Accept(Nothing);
    }

    // Sub-cases go on. The step that waits for them cannot end while its case is suspended.
    void IWaiting.OnSuspension(string reason) { }

    // The store counts the sub-cases at least once a day.
    void IWaiting.OnResumption(DateOnly suspendedOn, string reason) { }

    // Each sub-case has its own organisation.
    void IWaiting.OnMoveToCell(CellMove move) { }

    // Sub-cases keep the campaign as it was configured at the launch.
    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change) { }

    Refusal? IWaiting.RefusalToHandOver(WorkItem item) =>
        Definition.Step(item.Step).IsUnattended ? StepIsAutomatic : null;

    // Each sub-case counts its own deadlines again.
    void IWaiting.OnCalendarChange(string reason) { }

    // Each sub-case follows its own people.
    void IWaiting.OnPeopleChange(WorkItem item, string reason) { }
}
