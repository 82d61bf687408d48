using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>After every act, any two records that state the same fact must agree.</summary>
internal sealed class SameFactChecks(Office office, TrackedCases cases)
{
    /// <summary>How often a vote was compared with its meeting.</summary>
    public int Compared { get; private set; }

    public async Task RunAsync(IReadOnlyList<CaseChange> changes)
    {
        await CheckNamesAsync();
        foreach (var id in changes.SelectMany(MeetingsOf).Distinct())
            await CheckMeetingAsync((await cases.ReadAsync(id)).State);
        foreach (var change in changes)
        foreach (var correction in change.Events.OfType<StepCorrected>())
            await CheckOldPlaceIsGoneAsync(change.After, correction);
    }

    /// <summary>An open case calls its subject what the register does.</summary>
    private async Task CheckNamesAsync()
    {
        var names = (
            await office.ReadAsync("select id, name from persons", row => (row.Person(0), row.Text(1)))
        ).ToDictionary();
        foreach (var @case in cases.Open)
        {
            if (@case.Subject.Person is { } person && names.TryGetValue(person, out var name))
                Agree("a person's name", @case, "the register", @case.Subject.Name, name);
        }
    }

    private static IEnumerable<CaseId> MeetingsOf(CaseChange change)
    {
        var visits = change.After.Visits.Values.Concat(change.Before?.Visits.Values ?? []);
        var linked = visits.Select(visit => visit.Sitting?.Case).OfType<CaseId>();
        return change.After.Agenda is null ? linked : linked.Append(change.After.Id);
    }

    private async Task CheckMeetingAsync(CaseState meeting)
    {
        if (
            Sitting.Find(meeting, DefinitionOf(meeting)) is not { IsRecorded: true } sitting
            || meeting.Outcome == CaseEnds.Discarded
        )
            return;
        var held = meeting.Visits[sitting.Step.Id];
        var inMinutes = Value.GetValue(held.Record!.Value, SittingFields.Items).Items.OfType<ObjectValue>().ToArray();
        foreach (var (index, item) in sitting.Items.Index())
        {
            var listed = Value.TextAt(inMinutes[index].Json, "result");
            Agree("the result of an item", meeting, item.Number, item.Result?.Words.Vi, listed);
            var voted = (await cases.ReadAsync(item.Case)).State;
            if (voted.WorkItems.GetValueOrDefault(item.WorkItem) is { Pending: null })
                Agree("whether a vote is valid", meeting, item.Number, item.Result?.HadQuorum == true, false);
            var vote = voted.Visits.Values.FirstOrDefault(visit => visit.Sitting?.Case == meeting.Id && !visit.Lapsed);
            if (vote is not null && voted.Outcome != CaseEnds.Discarded)
                CheckVote(meeting, held, item, vote);
        }
    }

    private void CheckVote(CaseState meeting, Visit held, AgendaItem item, Visit vote)
    {
        Compared++;
        Agree("the day of a meeting", meeting, item.Number, held.EventDate, vote.EventDate);
        Agree("the place of a meeting", meeting, item.Number, PlaceIn(held.Data), PlaceIn(vote.Data));
        var chair = Value.GetValue(vote.Data, VoteSheetFields.Chair).Whole;
        if (chair != Value.GetValue(held.Data, GradedFields.StandIn).Whole)
            Agree(
                "the chair of a meeting",
                meeting,
                item.Number,
                Value.GetValue(held.Data, VoteSheetFields.Chair).Whole,
                chair
            );
        var fitsRoll =
            Value.GetValue(vote.Data, VoteSheetFields.Present).Whole
            <= Value.GetValue(held.Record!.Value, "attended").Whole;
        Agree("the number present", meeting, item.Number, true, fitsRoll);
        if (vote is not { Vote: { } count, Outcome: Vote.Reached or Vote.NotReached })
            return;
        var isAdopted = item.Result?.Fate == ItemResult.Adopted;
        Agree("the outcome of a vote", meeting, item.Number, isAdopted, vote.Outcome == Vote.Reached);
        var listed = item.Result?.Words.Vi.Split(' ').FirstOrDefault(word => word.Contains('/'));
        Agree("the count of a vote", meeting, item.Number, listed, $"{count.For}/{count.Base}");
    }

    /// <summary>No valid record of the same body and day may keep a place that was corrected.</summary>
    private async Task CheckOldPlaceIsGoneAsync(CaseState corrected, StepCorrected correction)
    {
        var old = PlaceIn(correction.Before);
        if (old is null || old == PlaceIn(correction.Data) || !IsCompared(corrected, correction.Step))
            return;
        var own = corrected.Visits[correction.Step];
        var candidates = cases.All.Where(other => other.Id != corrected.Id && other.Visits.Values.Any(IsOfSameMeeting));
        foreach (var id in candidates.Select(other => other.Id).ToArray())
        {
            var other = await cases.ReadAsync(id);
            var rights = new CorrectionRights(
                other.State,
                other.Entries,
                other.Definition,
                office.Tree,
                default,
                office.Today
            );
            foreach (var (step, visit) in other.State.Visits.Where(visit => IsOfSameMeeting(visit.Value)))
            {
                var isCorrectable = rights.RefusalToCorrect(step)?.Code == Refusal.NotAllowed.Code;
                if (isCorrectable && IsCompared(other.State, step) && PlaceIn(visit.Data) == old)
                    Agree("the place of a meeting", corrected, other.State.Number, PlaceIn(correction.Data), old);
            }
        }

        bool IsOfSameMeeting(Visit visit) =>
            visit.Body == own.Body
            && visit.EventDate == own.EventDate
            && SameMeeting.AreOneMeeting(correction.Before, visit.Data);
    }

    private bool IsCompared(CaseState @case, string step) =>
        @case.Visits.GetValueOrDefault(step)?.Body is not null
        && !WaitingVote.IsRestricted(@case, DefinitionOf(@case).Step(step));

    private static string? PlaceIn(JsonElement form) => Value.TextAt(form, VoteSheetFields.Place);

    private Definition DefinitionOf(CaseState @case) => office.Reference.Definitions.Find(@case.DefinitionVersion)!;

    private void Agree<T>(string fact, CaseState first, string second, T inFirst, T inSecond) =>
        office.Findings.AddUnless(
            EqualityComparer<T>.Default.Equals(inFirst, inSecond),
            $"two records disagree on {fact}",
            () => $"{first.Number} says {inFirst}, and {second} says {inSecond}"
        );
}
