using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>What a sitting does differently from other meetings.</summary>
internal static class SittingForm
{
    /// <summary>The invitation and the result start with what the agenda says. Everybody is present until somebody is unticked.</summary>
    public static JsonObject Prefill(Meeting meeting, StepContext context, JsonObject prefill)
    {
        var agenda = new Sitting(context.Case, meeting).AgendaForm;
        var invitation = context.Finished.LastOrDefault()?.Data ?? MeetingForm.EarlierInvitation(meeting, context);
        foreach (var field in (string[])[MeetingFields.Time, MeetingFields.Place, MeetingFields.Agenda])
            if (
                Value.GetValue(invitation, field).IsEmpty && Value.GetValue(agenda, field) is { IsEmpty: false } planned
            )
                prefill[field] = planned.ToJson();

        if (prefill.ContainsKey(MeetingFields.Roll))
            prefill[MeetingFields.MinutesTaker] ??= LikelyMinutesTaker(prefill, context.By.Person);
        return prefill;
    }

    /// <summary>Whoever enters the result takes the minutes. If that is the chair, the first other member who is expected does.</summary>
    private static int? LikelyMinutesTaker(JsonObject prefill, PersonId? enteredBy)
    {
        var form = JsonSerializer.SerializeToElement(prefill);
        var chair = Value.GetValue(form, MeetingFields.Chair).Whole;
        if (enteredBy?.Value != chair || enteredBy is null)
            return enteredBy?.Value;
        return Value
            .GetValue(form, MeetingFields.Roll)
            .Items.OfType<ObjectValue>()
            .Where(row => Value.TextAt(row.Json, MeetingFields.State) is null)
            .Select(row => Value.GetValue(row.Json, MeetingFields.Member).Whole)
            .FirstOrDefault(member => member != chair, chair);
    }

    /// <summary>In an example nobody comes late or stands in, and nobody objects.</summary>
    public static JsonObject Example(JsonObject example)
    {
        foreach (var field in SittingFields.ExtraFields)
            example[field.Id] = null;
        example[SittingFields.NoObjection] = true;
        return example;
    }

    /// <summary>The sitting is held when any item had its quorum. When no item came to a vote, the roll decides.</summary>
    public static MeetingCount ApplyItemQuorums(MeetingCount byRoll, StepContext context)
    {
        ItemResult[] results = [.. (context.Case.Agenda ?? []).Select(item => item.Result).OfType<ItemResult>()];
        if (!results.Any(result => result.HadQuorum || result.Fate == ItemResult.NoQuorum))
            return byRoll;

        return results.Any(result => result.HadQuorum)
            ? byRoll with
            {
                IsValid = true,
                Words = Summary(byRoll.Present, byRoll.Summoned.Size, results),
            }
            : byRoll with
            {
                IsValid = false,
                Words = new("Không mục nào đủ số người dự họp.", "There was no quorum for any item."),
            };
    }

    private static Text Summary(int? present, int? summoned, ItemResult[] results)
    {
        var attended = $"{present}/{summoned}";
        var adopted = $"{results.Count(result => result.Fate == ItemResult.Adopted)}/{results.Length}";
        return new($"Dự họp {attended}; thông qua {adopted} hồ sơ.", $"{attended} attended; {adopted} items adopted.");
    }

    /// <summary>
    /// Returns the correction that gives a recorded meeting these items. Its form stays, and the caller adds the
    /// reason.
    /// </summary>
    public static StepCorrected BuildCorrection(
        Sitting sitting,
        SentForm sent,
        ImmutableArray<AgendaItem> items,
        ImmutableArray<ItemCorrected> corrected
    )
    {
        var visit = sitting.Case.Visits[sitting.Step.Id];
        var record = WithItems(visit.Record, items, isResult: true);
        ItemResult[] results = [.. items.Select(item => item.Result).OfType<ItemResult>()];
        return new(sitting.Step.Id, sent.Entry.Number, sent.Data, sent.Data, Reason: "")
        {
            Record = record,
            Words =
                sitting.Step.IsSitting && visit.Outcome == Meeting.Held
                    ? Summary(
                        Value.GetValue(record, "present").Whole,
                        Value.GetValue(record, "summoned").Whole,
                        results
                    )
                    : visit.Words,
            Items = corrected,
            IsFollowUp = true,
        };
    }

    /// <summary>Adds the items to what the invitation or the result records, and names the case by body and day.</summary>
    public static Settled WithAgenda(Settled settled, Meeting meeting, StepContext context, JsonElement data)
    {
        var day = Value.GetValue(data, settled.Next is null ? MeetingFields.MeetingDate : MeetingFields.PlannedOn);
        return WithItems(WithTitle(settled, meeting, context, day), context);
    }

    public static string Title(Seat seat, Value day, OrganisationDirectory tree) =>
        $"{tree.Bodies.NameOf(seat.Body)} họp ngày {day.Print()}";

    /// <summary>Names the case by body and day.</summary>
    public static Settled WithTitle(Settled settled, Meeting meeting, StepContext context, Value day)
    {
        var title = Title(context.Seat(meeting.Body), day, context.Facts.Organisations);
        return title == context.Case.Title
            ? settled
            : settled with
            {
                Brings = settled.Brings.Add(new CaseNamed(title)),
            };
    }

    /// <summary>Adds the items to what the invitation or the result records.</summary>
    public static Settled WithItems(Settled settled, StepContext context)
    {
        var isResult = settled.Next is null;
        var events = isResult ? settled.Brings.Add(new SittingRecorded()) : settled.Brings;
        return settled with
        {
            Record = WithItems(settled.Record, context.Case.Agenda ?? [], isResult),
            Brings = events,
        };
    }

    private static JsonElement WithItems(JsonElement? recorded, ImmutableArray<AgendaItem> items, bool isResult)
    {
        var record = JsonNode.Parse((recorded ?? CaseJson.Empty).GetRawText())!.AsObject();
        record[SittingFields.Items] = new JsonArray([
            .. items.Select(
                (item, index) =>
                    new JsonObject
                    {
                        ["no"] = item.PlaceAt(index),
                        ["matter"] = item.Matter.Vi,
                        ["name"] = item.Name,
                        ["subject"] = item.Subject?.Value,
                        ["number"] = item.Number,
                        ["lateReason"] = item.LateReason,
                        ["result"] = isResult ? item.Result?.Words.Vi : null,
                    }
            ),
        ]);
        return Settled.SerializeRecord(record);
    }
}
