using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Builds the notifications that the members of a body get about its meeting.</summary>
internal static class MeetingInvitation
{
    private static readonly ImmutableArray<string> AnnouncedFieldIds =
    [
        MeetingFields.PlannedOn,
        MeetingFields.Time,
        MeetingFields.Place,
        MeetingFields.Agenda,
    ];

    /// <summary>Builds the invitation. If it replaces an earlier one, it says what has changed, and why.</summary>
    public static MeetingCalled BuildInvitation(Meeting meeting, StepContext context, JsonElement data)
    {
        var before = MeetingForm.EarlierInvitation(meeting, context);
        return Build(
            meeting,
            context,
            MeetingNews.Convened,
            Value.GetValue(data, MeetingFields.PlannedOn).Day!.Value,
            data
        ) with
        {
            Changed = Value.GetValue(before, MeetingFields.PlannedOn).IsEmpty ? null : DescribeChanges(before, data),
            Reason = context.Voided.LastOrDefault(part => part.Part == Meeting.Convene)?.Voided,
        };
    }

    /// <summary>Returns the day on which the meeting was convened; null unless that was before the day that it named.</summary>
    public static DateOnly? SentAheadOn(StepContext context) =>
        context.Finished.LastOrDefault(part => part.Part == Meeting.Convene) is { At.Day: var sentOn } invited
        && sentOn < Value.GetValue(invited.Data, MeetingFields.PlannedOn).Day
            ? sentOn
            : null;

    public static MeetingCalled? InForce(Meeting meeting, CaseState @case) =>
        @case.PartsOf(meeting.Id).LastOrDefault(part => part.Part == Meeting.Convene) is { } invited
        && Value.GetValue(invited.Data, MeetingFields.PlannedOn).Day is { } day
            ? WithDetails(new(meeting.Id, MeetingNews.Convened, day, To: []), invited.Data)
            : null;

    /// <summary>Notifies the invited people that the meeting is postponed or called off.</summary>
    public static MeetingCalled BuildCallOffNotice(
        Meeting meeting,
        StepContext context,
        JsonElement data,
        DateOnly invitedFor,
        JsonElement invitation
    ) =>
        Value.GetValue(data, MeetingFields.NewDate).Day is { } day
            ? Build(meeting, context, MeetingNews.Postponed, day, invitation) with
            {
                Changed = DescribeDateChange(invitedFor, day),
            }
            : Build(meeting, context, MeetingNews.CalledOff, invitedFor, invitation);

    /// <summary>Cancels the invitation of everybody who no longer belongs to the body.</summary>
    public static ImmutableArray<CaseEvent> BuildCancellationsForLeavers(Meeting meeting, StepContext context) =>
        MayHaveInvited(meeting, context)
            ? BuildCancellations(
                meeting,
                context,
                "Đồng chí không còn thuộc thành phần cuộc họp này.",
                Invitees(meeting, context)
            )
            : [];

    /// <summary>The cancellation for everybody who holds an invitation to a day that has not passed.</summary>
    /// <param name="staying">the people whose invitation stays valid</param>
    public static ImmutableArray<CaseEvent> BuildCancellations(
        Meeting meeting,
        StepContext context,
        string reason,
        ImmutableArray<Recipient> staying
    )
    {
        if (!MayHaveInvited(meeting, context))
            return [];
        var calls = context
            .Facts.History()
            .SelectMany(entry => entry.Events)
            .OfType<MeetingCalled>()
            .Where(call => call.Step == meeting.Id);
        var lastCalls = calls
            .SelectMany(call => call.To.Select(recipient => (Recipient: recipient, Call: call)))
            .GroupBy(notice => notice.Recipient.Person, (_, all) => all.Last());
        var invited = lastCalls
            .Where(notice => notice.Call.News != MeetingNews.CalledOff && notice.Call.On >= context.Today)
            .Where(notice => staying.All(member => member.Person != notice.Recipient.Person))
            .Where(notice =>
                context.Facts.Member(notice.Recipient.Person, context.Today)?.State != MemberStates.Deceased
            )
            .ToArray();
        if (invited is not [.., var last])
            return [];
        return
        [
            last.Call with
            {
                News = MeetingNews.CalledOff,
                To = [.. invited.Select(notice => notice.Recipient)],
                Changed = null,
                Reason = reason,
            },
        ];
    }

    /// <summary>Whether anybody may have been invited yet. Until then the history need not be read.</summary>
    private static bool MayHaveInvited(Meeting meeting, StepContext context) =>
        meeting.Convening is not null
        && (!context.Case.PartsOf(meeting.Id).IsEmpty || context.Visit(meeting.Id) is not null);

    private static MeetingCalled Build(
        Meeting meeting,
        StepContext context,
        MeetingNews news,
        DateOnly on,
        JsonElement invitation
    ) => WithDetails(new(meeting.Id, news, on, Invitees(meeting, context)), invitation);

    private static MeetingCalled WithDetails(MeetingCalled called, JsonElement invitation) =>
        called with
        {
            Time = TextOf(invitation, MeetingFields.Time),
            Place = TextOf(invitation, MeetingFields.Place),
            Agenda = TextOf(invitation, MeetingFields.Agenda),
        };

    private static ImmutableArray<Recipient> Invitees(Meeting meeting, StepContext context)
    {
        // use today's roll, because the roll of a future day is not known yet
        var invited = MeetingForm
            .Members(meeting, context with { On = context.Today })
            .Where(member => member is { HasMail: true, Suspended: false })
            // a meeting that must vote, such as a congress, also summons those on temporary transfer
            .Where(member => !member.TemporaryElsewhere || MeetingPack.MustVote(meeting))
            .Select(member => new Recipient(member.Person, member.Name, "member"));
        // also invite the member who is assigned to the cell; if the cell has none, nobody is invited instead
        var assignedMembers = meeting.IsOfCell
            ? context
                .Facts.Organisations.PostAt(
                    context.Seat(meeting.Body).Organisation,
                    Roles.AssignedMember,
                    context.Today
                )
                .Where(post => !post.OnPaper)
                .Select(post => new Recipient(post.Person, post.Name, post.Role))
            : [];
        return [.. invited.Concat(assignedMembers).DistinctBy(recipient => recipient.Person)];
    }

    private static Text? DescribeChanges(JsonElement before, JsonElement now)
    {
        var changed = MeetingFields
            .ConveningFields.Where(field =>
                AnnouncedFieldIds.Contains(field.Id)
                && Value.GetValue(before, field.Id).Print() != Value.GetValue(now, field.Id).Print()
            )
            .Select(field =>
                field.Id == MeetingFields.Agenda
                    ? new("nội dung", "the agenda")
                    : DescribeChange(field.Label, Value.GetValue(before, field.Id), Value.GetValue(now, field.Id))
            )
            .ToArray();
        return changed.Length == 0
            ? null
            : new(
                string.Join("; ", changed.Select(text => text.Vi)),
                string.Join("; ", changed.Select(text => text.En))
            );
    }

    private static Text DescribeDateChange(DateOnly before, DateOnly now) =>
        DescribeChange(MeetingFields.ConveningFields[0].Label, Value.Of(before), Value.Of(now));

    /// <summary>"ngày họp 03/01/2027 → 05/01/2027".</summary>
    private static Text DescribeChange(Text label, Value before, Value now) =>
        DayNames.InSentence(label) is var name && before.IsEmpty
            ? new($"{name.Vi} {now.Print()}", $"{name.En} {now.Print()}")
            : new($"{name.Vi} {before.Print()} → {now.Print()}", $"{name.En} {before.Print()} → {now.Print()}");

    private static string? TextOf(JsonElement invitation, string field) =>
        Value.GetValue(invitation, field) is { IsEmpty: false } text ? text.Print() : null;
}
