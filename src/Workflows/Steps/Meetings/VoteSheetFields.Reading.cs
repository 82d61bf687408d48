using Procedures.Definitions;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>Reads typed sheets, applies a scenario's short form, and builds examples.</summary>
public static partial class VoteSheetFields
{
    /// <summary>The counts as typed on the sheet.</summary>
    internal static VoteSheet Read(JsonElement data, DateOnly meetingDate) =>
        new(
            meetingDate,
            FormOf(data),
            Number(data, Present) ?? 0,
            Number(data, Issued),
            Number(data, Collected),
            Number(data, Valid),
            Number(data, For) ?? 0,
            Number(data, Against) ?? 0,
            Number(data, NoOpinion)
        );

    /// <summary>
    /// Fills in the empty counts that the other counts leave no doubt about. Present ≥ issued ≥ collected ≥ valid, and the votes must
    /// add up to the valid ballots. So an empty count either equals the count before it, or the sheet is refused for its sum. Once a
    /// later count is lower, a ballot went missing somewhere, and only the tellers know where.
    /// </summary>
    internal static void FillImpliedBallots(JsonObject sheet)
    {
        string[] chain = [Present, Issued, Collected, Valid];
        var typed = JsonSerializer.SerializeToElement(sheet);
        var counts = Array.ConvertAll(chain, count => Number(typed, count));
        for (var index = 1; index < chain.Length; index++)
        {
            var before = counts[index - 1];
            if (Value.GetValue(typed, chain[index]).IsEmpty && !counts.Skip(index).Any(later => later < before))
                sheet[chain[index]] = counts[index] = before;
        }
    }

    /// <summary>Nobody voted against if everybody present voted in favour.</summary>
    internal static void FillImpliedDissent(JsonObject sheet)
    {
        var typed = JsonSerializer.SerializeToElement(sheet);
        if (
            Value.GetValue(typed, Against).IsEmpty
            && Number(typed, For) is { } inFavour
            && inFavour == Number(typed, Present)
        )
            sheet[Against] = 0;
    }

    /// <summary>Nobody abstained if the votes for and against add up to those present. Otherwise the sheet is refused for its sum.</summary>
    internal static void FillImpliedAbstentions(JsonObject sheet)
    {
        if (sheet[For] is not null)
            sheet[NoOpinion] ??= 0;
    }

    /// <summary>Whether only the tellers can know a field's value. Such a field is never prefilled, whatever the workflow says.</summary>
    internal static bool IsTellerCount(Field field, HumanStep step) =>
        field is { Type: FieldType.Number, ReadOnly: false }
        && field.Id switch
        {
            For or Against or NoOpinion or GradedFields.ListFor or GradedFields.ListAgainst => true,
            Issued or Collected or Valid => step.IsConfirmed,
            _ => false,
        };

    private static VoteForm FormOf(JsonElement data) =>
        Value.TextAt(data, Form) switch
        {
            MemberCard => VoteForm.MemberCard,
            WrittenOpinion => VoteForm.WrittenOpinion,
            _ => VoteForm.SecretBallot,
        };

    private static int? Number(JsonElement data, string field) => Value.GetValue(data, field).Whole;

    /// <summary>Whom the chair takes out of the base, and why.</summary>
    internal static IEnumerable<(PersonId Person, string Reason)> ExcludedIn(JsonElement data) =>
        Value
            .GetValue(data, Excluded)
            .Items.OfType<ObjectValue>()
            .Select(row =>
                (Member: Value.GetValue(row.Json, "member").Whole, Reason: Value.GetValue(row.Json, "reason").Print())
            )
            .Where(row => row.Member is not null)
            .Select(row => (new PersonId(row.Member!.Value), row.Reason));

    /// <summary>
    /// Reads the attendance from a sheet without a roll. Such a sheet names only the people who count only if they
    /// came.
    /// </summary>
    internal static Attendance AttendanceIn(JsonElement data) =>
        Attendance.From(
            data.ItemsOf(AlsoPresent).Select(row => GradedFields.PersonIn(row, MeetingFields.Member)).OfType<PersonId>()
        );

    /// <summary>
    /// Returns the base of a vote that is entered separately from its meeting, using the meeting's roll. Null if the
    /// meeting has no roll.
    /// </summary>
    /// <param name="meeting">as <see cref="MeetingOf"/> returns it</param>
    internal static VoteBase? BaseByRoll(StepContext vote, JsonElement meeting)
    {
        if (vote.Step.Voters is null || !meeting.TryGetProperty(MeetingFields.Roll, out var absentees))
            return null;
        if (
            StepContext.Try(() => vote.Step.BaseOfOwnBallot(vote, Attendance.Unknown), out _)
            is not { } baseWithoutAttendance
        )
            return null;
        var absent = absentees.EnumerateArray().Select(row => GradedFields.PersonIn(row, MeetingFields.Member));
        var came = baseWithoutAttendance.Excluded.Select(member => member.Member).Except(absent.OfType<PersonId>());
        return vote.Step.BaseOfOwnBallot(vote, Attendance.From(came));
    }

    /// <summary>The rows of <see cref="AlsoPresent"/> that give this base; null: there are none.</summary>
    internal static JsonArray? AlsoPresentRows(VoteBase @base)
    {
        var rows = @base
            .Counted.Where(member => member.Reason is not null)
            .Select(member => new JsonObject { [MeetingFields.Member] = member.Member.Value })
            .ToArray();
        return rows.Length == 0 ? null : new JsonArray(rows);
    }

    /// <summary>
    /// Returns a secret ballot in which everybody present is in favour. The first members of the base, except the person concerned, are
    /// chair, minutes taker and second person.
    /// </summary>
    internal static JsonObject BuildUnanimousSheet(VoteBase @base, int present, PersonId? concerned)
    {
        var sheet = new JsonObject
        {
            [Form] = SecretBallot,
            [Excluded] = null,
            [Teller] = null,
            [AlsoPresent] = AlsoPresentRows(@base),
            [NoOpinion] = null,
            [Against] = 0,
        };
        foreach (var count in (string[])[Present, Issued, Collected, Valid, For])
            sheet[count] = present;
        var others = @base.Counted.Where(member => member.Member != concerned);
        foreach (var (duty, member) in ((string[])[Chair, MinutesTaker, SecondPerson]).Zip(others))
            sheet[duty] = member.Member.Value;
        return sheet;
    }

    /// <summary>Applies a scenario's short form of the counts: <c>for</c>, <c>of</c> and any other field that differs.</summary>
    internal static void ApplyShortForm(JsonObject example, JsonObject shortForm)
    {
        string[] ballots = [Present, Issued, Collected, Valid];
        if (shortForm[Form]?.GetValue<string>() == MemberCard)
        {
            foreach (var count in ballots)
                example.Remove(count);
            example[Present] = new[] { For, Against, NoOpinion }.Sum(name => Whole(shortForm, name) ?? 0);
        }
        else if (Whole(shortForm, "of") is { } of)
        {
            foreach (var count in ballots)
                example[count] = of;
            example[Against] = of - (Whole(shortForm, For) ?? of);
        }
        foreach (var (name, value) in shortForm)
            if (name != "of")
                example[name] = value?.DeepClone();
    }

    private static int? Whole(JsonObject shortForm, string name) =>
        shortForm[name] is { } value ? int.Parse(value.ToString(), CultureInfo.InvariantCulture) : null;
}
