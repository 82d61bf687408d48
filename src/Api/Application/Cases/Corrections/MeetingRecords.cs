using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Meetings;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>A step of a case that records a meeting, or a vote at one.</summary>
internal sealed record MeetingStep(CaseState State, Definition Definition, string Step)
{
    public Visit Visit => State.Written[Step];

    public HumanStep Node => Definition.Step(Step);

    public (CaseId Case, string Step) Key => (State.Id, Step);

    /// <summary>Null unless the step is a meeting that has taken the votes of other cases.</summary>
    public Sitting? AsSitting =>
        Sitting.Find(State, Definition) is { IsRecorded: true, Items.IsEmpty: false } sitting && sitting.Step.Id == Step
            ? sitting
            : null;
}

/// <summary>Finds the steps that record the same meeting, among the cases that the viewer may see.</summary>
[Singleton]
public sealed class MeetingRecords(ListedCases listed, MeetingStore meetings, CaseStore cases, ViewContexts views)
{
    /// <summary>Returns the meeting that has taken a vote and lists it; null if there is none, or it is being entered again.</summary>
    internal async Task<MeetingStep?> MeetingOfAsync(MeetingStep vote, Viewer viewer)
    {
        if (CorrectionRights.MeetingWithRollOf(vote.State, vote.Node) is not { } link)
            return null;
        var meeting = (await cases.StatesAsync(viewer.ForReads(), [link.Case])).GetValueOrDefault(link.Case);
        return meeting is not null && Sitting.Find(meeting, views.Definition(meeting)) is { IsRecorded: true } sitting
            ? new(meeting, views.Definition(meeting), sitting.Step.Id)
            : null;
    }

    /// <summary>Returns the valid votes that a meeting has taken, in its order.</summary>
    internal async Task<MeetingStep[]> VotesOfAsync(Sitting sitting, Viewer viewer)
    {
        var states = await cases.StatesAsync(viewer.ForReads(), [.. sitting.Items.Select(item => item.Case)]);
        var votes =
            from id in sitting.Items.Select(item => item.Case).Distinct()
            where states.ContainsKey(id)
            let step = sitting.StepVotedIn(states[id])
            where step is not null
            select new MeetingStep(states[id], views.Definition(states[id]), step);
        return [.. votes];
    }

    /// <inheritdoc cref="MeetingStore.CommandsForRestrictedVotesAsync"/>
    internal async Task<List<(CaseId Case, Command Command)>> ToRestrictedVotesAsync(
        MeetingStep meeting,
        StepCorrected written
    ) =>
        Sitting.Find(meeting.State, meeting.Definition) is { } sitting
        && sitting.Step.Id == meeting.Step
        && meeting.Visit.Body is { } seat
            ? await meetings.CommandsForRestrictedVotesAsync(
                sitting,
                seat,
                written.Before,
                written.Data,
                written.Reason
            )
            : [];

    /// <summary>Returns the steps on the same minutes of a shared sheet, and the rows of that sheet and day that are not final yet.</summary>
    internal async Task<(MeetingStep[] Final, MeetingStep[] Waiting)> OnSameMinutesAsync(
        MeetingStep correctedStep,
        FoundCase found,
        ViewContext context
    )
    {
        var minutes = CasePapers
            .List(found.Entries, found.Definition, context)
            .Find(paper =>
                paper.Entry == correctedStep.Visit.Number && ListMinutes.IsListMinutes(paper, found.Definition)
            );
        if (minutes is null)
            return ([], []);
        var others = await listed.OthersAsync(minutes, found.State, found.Definitions, context.Viewer, context);
        var final =
            from state in others.Append(found.State).OrderBy(state => state.Number, StringComparer.Ordinal)
            let definition = views.Definition(state)
            from step in ListedCases.StepsOn(minutes, state, definition)
            select new MeetingStep(state, definition, step);
        var waiting =
            from state in others.Append(found.State)
            from item in state.WorkItems.Values
            where
                item.Together is { } row
                && row.Sheet == correctedStep.Node.Together?.Sheet
                && row.Organisation == minutes.Issuer
            where
                item.WaitingCount is { } count
                && Value.GetValue(count, VoteSheetFields.MeetingDate).Day == correctedStep.Visit.EventDate
            select new MeetingStep(state, views.Definition(state), item.Step);
        return ([.. final], [.. waiting]);
    }

    /// <summary>
    /// Returns the steps that the same body has recorded for the same day, unless they belong to a different meeting.
    /// Restricted cases are left out.
    /// </summary>
    internal async Task<MeetingStep[]> OnSameDayAsync(MeetingStep correctedStep, Viewer viewer)
    {
        if (
            correctedStep.Visit is not { Body: { } seat, EventDate: var day }
            || WaitingVote.IsRestricted(correctedStep.State, correctedStep.Node)
        )
            return [];
        var scope = viewer.ForReads();
        var states = await cases.StatesAsync(scope, [.. await meetings.CasesOfDayAsync(scope, seat, day)]);
        var others =
            from state in states.Values
            where state.Id != correctedStep.State.Id
            from visit in state.Visits
            where visit.Value.Body == seat && visit.Value.EventDate == day && !visit.Value.Lapsed
            where SameMeeting.AreOneMeeting(correctedStep.Visit.Data, visit.Value.Data)
            let other = new MeetingStep(state, views.Definition(state), visit.Key)
            where !WaitingVote.IsRestricted(state, other.Node)
            orderby state.Number
            select other;
        return [.. others];
    }
}
