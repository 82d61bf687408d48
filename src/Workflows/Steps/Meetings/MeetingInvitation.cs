using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>What those who belong to a body are told of its meeting.</summary>
internal static class MeetingInvitation
{
    private static readonly ImmutableArray<string> Told =
    [
        MeetingFields.PlannedOn,
        MeetingFields.Time,
        MeetingFields.Place,
        MeetingFields.Agenda,
    ];

    /// <summary>The invitation; one that takes the place of another says what has changed, and why.</summary>
    public static MeetingCalled Convened(Meeting meeting, Look look, JsonElement data)
    {
        var before = MeetingForm.Earlier(meeting, look);
        return Of(meeting, look, MeetingNews.Convened, Value.At(data, MeetingFields.PlannedOn).Day!.Value, data) with
        {
            Changed = Value.At(before, MeetingFields.PlannedOn).IsEmpty ? null : Changes(before, data),
            Reason = look.Voided.LastOrDefault(part => part.Part == Meeting.Convene)?.Voided,
        };
    }

    /// <summary>Who was invited hears that it is on another day, or not at all.</summary>
    public static MeetingCalled CalledOff(
        Meeting meeting,
        Look look,
        JsonElement data,
        DateOnly invitedFor,
        JsonElement invitation
    ) =>
        Value.At(data, MeetingFields.NewDate).Day is { } day
            ? Of(meeting, look, MeetingNews.Postponed, day, invitation) with
            {
                Changed = Day(invitedFor, day),
            }
            : Of(meeting, look, MeetingNews.CalledOff, invitedFor, invitation);

    private static MeetingCalled Of(Meeting meeting, Look look, MeetingNews news, DateOnly on, JsonElement said)
    {
        // the roll of today: that of a day to come is not known yet
        var invited = MeetingForm
            .Members(meeting, look with { On = look.Today })
            .Where(member => member is { HasMail: true, Suspended: false, TemporaryElsewhere: false })
            .Select(member => new Recipient(member.Person, member.Name, "member"));
        // nobody comes in his place where the cell has none
        var follows = meeting.IsOfCell
            ? look
                .Facts.Organisations.PostAt(look.Seat(meeting.Body).Organisation, Roles.AssignedMember, look.Today)
                .Where(one => !one.OnPaper)
                .Select(one => new Recipient(one.Person, one.Name, one.Role))
            : [];
        return new MeetingCalled(meeting.Id, news, on, [.. invited.Concat(follows).DistinctBy(one => one.Person)])
        {
            Time = Words(said, MeetingFields.Time),
            Place = Words(said, MeetingFields.Place),
            Agenda = Words(said, MeetingFields.Agenda),
        };
    }

    private static Text? Changes(JsonElement before, JsonElement now)
    {
        var changed = MeetingFields
            .OfConvening.Where(field =>
                Told.Contains(field.Id) && Value.At(before, field.Id).Print() != Value.At(now, field.Id).Print()
            )
            .Select(field =>
                field.Id == MeetingFields.Agenda
                    ? new("nội dung", "the agenda")
                    : Change(field.Label, Value.At(before, field.Id), Value.At(now, field.Id))
            )
            .ToArray();
        return changed.Length == 0
            ? null
            : new(string.Join("; ", changed.Select(one => one.Vi)), string.Join("; ", changed.Select(one => one.En)));
    }

    private static Text Day(DateOnly before, DateOnly now) =>
        Change(MeetingFields.OfConvening[0].Label, Value.Of(before), Value.Of(now));

    /// <summary>"ngày họp 03/01/2027 → 05/01/2027".</summary>
    private static Text Change(Text label, Value before, Value now) =>
        DayNames.Within(label) is var name && before.IsEmpty
            ? new($"{name.Vi} {now.Print()}", $"{name.En} {now.Print()}")
            : new($"{name.Vi} {before.Print()} → {now.Print()}", $"{name.En} {before.Print()} → {now.Print()}");

    private static string? Words(JsonElement said, string field) =>
        Value.At(said, field) is { IsEmpty: false } text ? text.Print() : null;
}
