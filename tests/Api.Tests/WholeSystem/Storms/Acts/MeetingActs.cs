using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>How people correct a meeting, from its own case or from a case that it has voted on.</summary>
internal static class MeetingActs
{
    private const int MaxSteps = 14;

    public static readonly Act[] All =
    [
        new("bring-to-meeting", 10, BringToMeetingAsync, @case => @case is { Procedure: "admission", IsClosed: false }),
        new("correct-meeting", 10, CorrectMeetingAsync, @case =>
            @case.Visits.Values.Any(visit => visit.Body is not null)
        ),
        new("correct-linked", 10, CorrectMeetingAsync, @case =>
            @case.Agenda is { IsEmpty: false } || WasAtMeeting(@case)
        ),
        new("correct-count", 6, CorrectCountAsync, WasAtMeeting),
        new("redo-vote", 4, RedoVoteAsync, WasAtMeeting),
    ];

    private static bool WasAtMeeting(CaseState @case) => @case.Visits.Values.Any(visit => visit.Sitting is not null);

    /// <summary>By chance a vote seldom waits when its cell meets.</summary>
    private static async Task BringToMeetingAsync(Turn turn)
    {
        await WorkUntilAsync(turn, (_, step) => step is Vote);
        var meetings = turn.Desk.Cases.Open.Where(open =>
            open.Procedure == "cell-meeting" && open.Organisation == turn.Case.Organisation
        );
        if (meetings.FirstOrDefault() is not { } found)
            return;
        var meeting = turn.About(found.Id);
        await WorkUntilAsync(meeting, (item, _) => item.Part == Meeting.Hold);
        await SittingActs.MeetAndVoteAsync(meeting);
        await WorkUntilAsync(meeting, (item, _) => item.Pending is null);
    }

    private static async Task WorkUntilAsync(Turn turn, Func<WorkItem, HumanStep, bool> hasArrived)
    {
        for (var steps = 0; steps < MaxSteps && turn.Item() is { } item; steps++)
        {
            if (hasArrived(item, turn.Definition.Step(item.Step)))
                return;
            var form = await StepForm.OpenAsync(turn, item, turn.Staff.HolderOf(item));
            if (form is null || !(await form.SendAsync()).IsDone)
                return;
        }
    }

    private static async Task CorrectMeetingAsync(Turn turn)
    {
        var held = turn.Case.Visits.Where(visit => visit.Value.Body is not null).ToArray();
        if (held.Length == 0)
            return;
        var (step, visit) = turn.Dice.OneOf(held);
        var data = turn.Dice.Between(1, 3) switch
        {
            1 => new JsonObject
            {
                [VoteSheetFields.MeetingDate] = $"{visit.EventDate.AddDays(turn.Dice.OneOf(-1, 1)):O}",
            },
            2 => new JsonObject { [VoteSheetFields.Place] = $"Phòng họp số {turn.Dice.Between(1, 99)}" },
            _ => new JsonObject { [MeetingFields.Roll] = WithOneAbsent(visit, turn.Dice) },
        };
        var officer = turn.Staff.ProvincialOfficer;
        var by = turn.Dice.OneOf(officer, turn.Staff.FirstOrAdministrator([visit.By]));
        var reply = await CorrectingActs.CorrectAsync(turn, by, step, data, reopens: turn.Dice.Chance(20));
        if (reply.IsDone && by != officer)
            await turn.PostAsync(officer, $"{turn.CasePath}/correct/{step}/answer", new { agrees = true });
    }

    private static JsonNode? WithOneAbsent(Visit meeting, Dice dice)
    {
        var roll = Value.GetValue(meeting.Data, MeetingFields.Roll).ToJson();
        if (roll is JsonArray rows && dice.Pick(rows) is { } row)
            row[MeetingFields.State] = "absent";
        return roll;
    }

    private static async Task CorrectCountAsync(Turn turn)
    {
        var (step, visit) = turn.Case.Visits.FirstOrDefault(visit => visit.Value.Sitting is not null);
        if (visit?.Vote is not { For: var inFavour })
            return;
        var moved = turn.Dice.OneOf(1, 2, inFavour);
        var data = new JsonObject
        {
            [VoteSheetFields.For] = inFavour - moved,
            [VoteSheetFields.Against] = Value.GetValue(visit.Data, VoteSheetFields.Against).Whole + moved,
        };
        await CorrectingActs.CorrectAsync(turn, turn.Staff.ProvincialOfficer, step, data, reopens: moved == inFavour);
    }

    private static async Task RedoVoteAsync(Turn turn)
    {
        var step = turn.Case.Visits.FirstOrDefault(visit => visit.Value.Sitting is not null).Key ?? "none";
        var reopened = await turn.PostAsync(
            turn.Staff.ProvincialOfficer,
            $"{turn.CasePath}/reopen-from/{step}",
            new { reason = Turn.Reason }
        );
        if (reopened.IsDone)
            await WorkUntilAsync(turn, (item, _) => item.Step != step);
    }
}
