using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// A congress that meets again to finish its elections is still one congress. Whoever attended an earlier session has not missed all of it,
/// and so stays in the base. Each session's record hands these people on to the next.
/// </summary>
internal static class ResumedMeeting
{
    private const string CameEarlier = "cameEarlier";

    internal static readonly RecordPath Path = new(
        CameEarlier,
        RecordPath.Rows,
        new("Người đã dự phiên trước của đại hội", "Attended an earlier session of the congress")
    )
    {
        Columns = [new(MeetingFields.Member, RecordPath.Member, new("Họ và tên", "Name"))],
    };

    /// <summary>Returns who attended the sessions before a recorded one.</summary>
    public static ImmutableHashSet<PersonId> CameBefore(Visit? session) =>
        session?.Record is { } record ? [.. ElectionForm.People(Value.GetValue(record, CameEarlier))] : [];

    /// <summary>Returns who attended the sessions before the one that is being entered; nobody if the meeting begins anew.</summary>
    public static ImmutableHashSet<PersonId> CameSoFar(Meeting meeting, StepContext context)
    {
        if (meeting.IsOfCommittee || context.Visit(meeting.Id) is not { } session)
            return [];
        if (session.Outcome != Meeting.Held)
            return CameBefore(session);
        var elections = context
            .Definition.Nodes.Values.OfType<Election>()
            .Where(election => election.Meeting == meeting.Id)
            .Select(election => context.Visit(election.Id))
            .OfType<Visit>()
            .Where(election => election.Number > session.Number)
            .ToArray();
        if (elections.MaxBy(election => election.Number) is not { } last || HasClosedAfter(last, context))
            return [];
        var present = session
            .Data.ItemsOf(MeetingFields.Roll)
            .Where(row => Value.GetValue(row, MeetingFields.State).Print() == RollStates.Present)
            .Select(row => ElectionForm.Person(row, MeetingFields.Member))
            .OfType<PersonId>();
        var latecomers = elections
            .SelectMany(election => ElectionRecord.Read(election.Record)?.Changes ?? [])
            .Where(change => change.Came)
            .Select(change => change.Member);
        return [.. CameBefore(session), .. present, .. latecomers];
    }

    /// <summary>The meeting is over if its last election was finished and the case went on to other steps.</summary>
    private static bool HasClosedAfter(Visit election, StepContext context) =>
        election.Outcome != Election.NoMeeting && context.Case.Visits.Values.Any(step => step.Number > election.Number);

    /// <summary>Adds those who attended earlier sessions to the record of this one.</summary>
    public static JsonElement? WithEarlierAttendees(JsonElement? record, Meeting meeting, StepContext context)
    {
        var came = CameSoFar(meeting, context);
        if (came.IsEmpty)
            return record;
        var result = record is { } found ? JsonObject.Create(found)! : [];
        result[CameEarlier] = new JsonArray([
            .. came.Select(person => person.Value).Order().Select(id => new JsonObject { [MeetingFields.Member] = id }),
        ]);
        return JsonSerializer.SerializeToElement(result);
    }
}
