using System.Collections.Immutable;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Cases that belong to a step of another case: what they say of themselves, and how that step ends.</summary>
internal sealed partial class Run
{
    /// <summary>After every step a sub-case says how far it is.</summary>
    private void SayProgress()
    {
        if (State?.Parent is not { } parent || CampaignOf(parent) is not { } campaign)
            return;
        var completed = (
            events.LastOrDefault(@event => @event is WorkItemCompleted { Next: null }) as WorkItemCompleted
        )?.Step;
        var progress = Measuring.Of(
            campaign,
            State,
            definition.SecretSteps(),
            parent.Given is { } given ? new GivenValues(Values(), given) : Values(),
            completed
        );
        if (!progress.Equals(parent.Progress ?? SubCaseProgress.Begun))
            Emit(new ProgressChanged(progress));
    }

    /// <summary>The campaign as it was drawn when it opened the case.</summary>
    internal Campaign? CampaignOf(ParentCase parent) =>
        facts.Drawings?.Invoke(parent.Version)?.Nodes.GetValueOrDefault(parent.Step)?.Campaign;

    /// <summary>A step that nobody handles launches as soon as a token comes.</summary>
    internal void LaunchAtOnce(Token token, SubCases step)
    {
        OpenWorkItem(token, step, null);
        Emit(step.Launched(State, facts, Values(), Today));
    }

    /// <summary>The store has counted: the step ends when enough is done or its last day has come. Told late or twice, the state decides.</summary>
    internal Decision EndCampaign(EndCampaign counted)
    {
        if (
            State.WorkItems.Values.FirstOrDefault(item => item.Step == counted.Step) is not { } item
            || definition[item.Step] is not SubCases step
        )
            return Accept(Nothing);
        var look = new Look(this, step, item);
        if (step.End(look, counted.Counts) is not { } settled)
            return Accept(Nothing);
        if (settled.Outcome == SubCases.Incomplete && step.Extended(look, counted.Counts) is { } moved)
        {
            Emit(moved);
            return Accept(Nothing);
        }
        Write(
            item,
            look,
            settled,
            new CompleteWorkItem(
                item.Id,
                null,
                settled.Outcome,
                CaseJson.Empty,
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                null,
                null
            )
            {
                By = by,
            },
            CaseJson.Empty,
            "system"
        );
        return Accept(new Answer(settled.Outcome, settled.Words));
    }

    /// <summary>The answers have been worked on: whoever has not given one is not asked any more.</summary>
    /// <param name="token">of the step that is done now</param>
    private void StopAsking(Token token)
    {
        if (
            token.From is { } before
            && definition.Nodes.GetValueOrDefault(before) is SubCases asking
            && asking.EndsItsCases(answered: true)
        )
            Emit(new AskingEnded(before, Answered: true));
    }

    /// <summary>The case that has asked has gone on: what was answered stands, who has not answered is silent.</summary>
    internal Decision EndAsking(EndAsking end)
    {
        if (end.Discarded)
        {
            Emit(new CaseDiscarded("Hồ sơ đã mở hồ sơ này bị hủy."));
            Finish(CaseEnds.Discarded, withdrawn: true);
            return Accept(Nothing);
        }
        var isBusy = !State.WorkItems.IsEmpty;
        Emit(new AnswersClosed(Today));
        if (State.Visits.GetValueOrDefault(AnswerDrawing.Answer) is { } answer && !(end.Withdrawn && isBusy))
            Finish(answer.Outcome, withdrawn: false);
        else if (end.Withdrawn)
            Finish(ScopeChange.OutOfScope, withdrawn: true);
        else
            Finish(AnswerDrawing.Silent, withdrawn: false);
        return Accept(Nothing);
    }

    /// <summary>The subject is no longer meant by the campaign: its case ends, whoever had work in it.</summary>
    internal Decision LeaveScope(LeaveScope leave)
    {
        RequireReason(leave.Reason);
        EndOutOfScope(leave.Reason);
        return Accept(Nothing);
    }

    private void EndOutOfScope(string reason)
    {
        Emit(new CommentAdded(reason));
        Finish(ScopeChange.OutOfScope, withdrawn: true);
    }

    /// <summary>The campaign has another name, or its milestones other days.</summary>
    internal Decision ChangeCampaign(ChangeCampaign change)
    {
        if (
            State.Parent is not { } parent
            || parent.Name == change.Name && GivenValues.AreSame(parent.Given, change.Given)
        )
            return Accept(Nothing);
        Emit(new CampaignChanged(change.Name, change.Given, change.Reason));
        SayProgress();
        FollowDays("campaign", change.Reason);
        return Accept(Nothing);
    }
}
