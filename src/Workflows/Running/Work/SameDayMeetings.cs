using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Running;

/// <summary>
/// Compares a meeting or a vote with what the same body has recorded for the same day in another case. If they differ, a page asks
/// whether it was another meeting. Restricted cases are never compared.
/// </summary>
internal sealed class SameDayMeetings(Run run) : RunPart(run)
{
    private static readonly Field Question = new(
        SameMeeting.Id,
        FieldType.Choice,
        new("Đây có phải cuộc họp khác không?", "Was this another meeting?")
    )
    {
        Options =
        [
            new(SameMeeting.Another, new("Phải, đây là cuộc họp khác", "Yes, it was another meeting")),
            new(
                SameMeeting.Same,
                new(
                    "Cùng cuộc họp; có người đến, về hoặc chủ trì thay",
                    "The same meeting; someone came, left or took the chair"
                )
            ),
        ],
    };

    /// <summary>Returns the step with the question, if the typed form differs from the other record of that day.</summary>
    internal HumanStep WithQuestionIfNeeded(HumanStep step, StepContext context, OfferedSheet? sheet)
    {
        var counted = sheet is { Result: not null }
            ? sheet.Numbers.FirstOrDefault(number => number.Id == Present)
            : null;
        var record = JsonSerializer.SerializeToElement(new JsonObject { [Present] = counted?.Value });
        return Compare(context, MeetingOf(context.Typed, record)) is { } other
            ? step with
            {
                Fields = step.Fields.Add(Question with { Required = true, Help = other.Words }),
            }
            : step;
    }

    /// <summary>Returns the step with the question as an optional field, so that an answer is read with the form.</summary>
    internal static HumanStep WithAnswer(HumanStep step, JsonElement typed) =>
        Value.GetValue(typed, SameMeeting.Id).IsEmpty ? step : step with { Fields = step.Fields.Add(Question) };

    internal void RequireAnswer(StepContext context, Settled settled, Errors errors)
    {
        RequireAttendeesOfRoll(context, errors);
        if (Compare(context, MeetingOf(context.Typed, settled.Record)) is not { } other)
            return;
        var answer = Value.TextAt(context.Typed, SameMeeting.Id);
        if (answer is null)
            errors.Add(
                SameMeeting.Id,
                new(
                    $"{other.Words.Vi} Nếu gõ nhầm thì sửa lại; nếu không, đề nghị cho biết đây có phải cuộc họp khác.",
                    $"{other.Words.En} Correct a typing mistake, or say whether this was another meeting."
                )
            );
        else if (answer == SameMeeting.Same && other.Place is { } place)
            errors.Add(
                Place,
                new(
                    $"Cuộc họp này đã ghi là họp tại “{place}”. Đề nghị ghi giống vậy; nếu nơi đó sai, gửi xong thì bấm “Sửa” ở hồ sơ để sửa cho cả cuộc họp.",
                    $"This meeting is recorded at “{place}”. Enter the same venue. If it is wrong, correct it afterwards for the whole meeting."
                )
            );
    }

    /// <summary>
    /// Whoever counts only by coming, and is present on that day's roll, must be counted. If fewer voted than the roll
    /// has, that member may have left.
    /// </summary>
    private void RequireAttendeesOfRoll(StepContext context, Errors errors)
    {
        var form = context.Typed;
        if (
            context is not { Step.Voters: not null, Item.Sitting: null }
            || StepContext.Try(() => SeatOf(context), out _) is not [var seat]
            || StepContext.Try(() => context.Step.BaseOfOwnBallot(context, Votes.Attendance.Unknown), out _)
                is not { DependsOnWhoCame: true }
            || Facts.UnrestrictedMeeting(seat, context.On)?.Sheet is not { } meeting
        )
            return;
        var isSameRoom =
            SameMeeting.IsSameRoom(form, meeting)
            && Value.GetValue(form, Present).Whole >= Value.GetValue(meeting, Present).Whole;
        if (!isSameRoom || BaseByRoll(context, meeting) is not { } byRoll)
            return;
        var named = AttendanceIn(form).Came.Union(ExcludedIn(form).Select(row => row.Person));
        foreach (
            var member in byRoll.Counted.Where(member => member.Reason is not null && !named.Contains(member.Member))
        )
            errors.Add(
                AlsoPresent,
                new(
                    $"Cuộc họp ngày {context.On.Print()} đã điểm danh đồng chí {member.Name} có mặt. "
                        + "Đề nghị thêm vào đây; nếu đã về trước khi biểu quyết thì giảm số có mặt.",
                    $"{member.Name} was marked present at the meeting on {context.On.Print()}. "
                        + "Add them here, or lower the number present if they left before the vote."
                )
            );
    }

    /// <param name="Words">what the other record says instead</param>
    /// <param name="Place">the other record's place, if it differs</param>
    private sealed record Difference(Text Words, string? Place);

    private Difference? Compare(StepContext context, JsonElement thisMeeting)
    {
        var step = context.Step;
        var isCompared = context.Item is { Together: null } && !WaitingVote.IsRestricted(State, step);
        if (
            !isCompared
            || !SameMeeting.MetInPerson(thisMeeting)
            || StepContext.Try(() => SeatOf(context), out _) is not [var seat]
        )
            return null;
        if (Facts.UnrestrictedMeeting(seat, context.On)?.Sheet is not { } other || !SameMeeting.MetInPerson(other))
            return null;
        var differing = SameMeeting.Differences(thisMeeting, other);
        if (differing.Length == 0)
            return null;
        Text[] facts = [.. differing.Select(field => Describe(field, Value.GetValue(other, field)))];
        var day = context.On.Print();
        var words = new Text(
            $"Hồ sơ khác đã ghi về cuộc họp ngày {day}: {string.Join("; ", facts.Select(fact => fact.Vi))}.",
            $"Another case records this for the meeting on {day}: {string.Join("; ", facts.Select(fact => fact.En))}."
        );
        return new(words, differing.Contains(Place) ? Value.GetValue(other, Place).Print() : null);
    }

    private static Seat[] SeatOf(StepContext context) => context.Step.Seat(context) is { } seat ? [seat] : [];

    private Text Describe(string field, Value value)
    {
        if (field == Place)
            return new($"họp tại {value.Print()}", $"held at {value.Print()}");
        if (field == Present)
            return new($"{value.Print()} người biểu quyết có mặt", $"{value.Print()} voters present");
        var chair = Facts.Member(new PersonId(value.Whole ?? 0), Today)?.Name;
        return new($"đồng chí {chair} chủ trì", $"chaired by {chair}");
    }
}
