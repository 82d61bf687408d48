using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Running;

/// <summary>Adds to an offer what the user will probably answer, so that a page can ask for less. It never guesses a count or a check.</summary>
internal sealed class LikelyAnswers(Run run, StepContext context, Offer offer) : RunPart(run)
{
    private const int DaysInWeek = 7;

    private HumanStep Step => offer.Step!;

    public Offer Add()
    {
        var firstOutcome = offer.FindsOutcome ? null : offer.Outcomes.FirstOrDefault()?.Outcome.Id;
        var values = Values(Step, context.Typed, firstOutcome);
        var required = Step
            .Fields.Where(field => field.RequiredWhen?.Holds(values) == true || LeavesGap(field))
            .Select(field => field.Id);
        var notNeeded = Step.Dossier.Where(line => Definition.DossierLine(line.Code)?.When?.Holds(values) == false);
        var lastMeeting = JsonSerializer.SerializeToElement(StepContext.Try(AnswersOfLastMeeting, out _) ?? []);
        var keepsSecondPerson = Value.GetValue(context.Typed, SecondPerson).IsEmpty;
        var isOnPaper = keepsSecondPerson && Run.Confirmations.IsOnPaper(Step, lastMeeting);
        return offer with
        {
            Expected = offer.Late is null ? [.. required] : [.. required, FormObstacles.LateReason.Id],
            PapersNotNeeded = [.. notNeeded.Select(line => line.Code)],
            LikelyDays = StepContext.Try(() => DaysOfFields(values), out _) ?? offer.LikelyDays,
            AsLastMeeting = lastMeeting,
            NotAsked = isOnPaper ? offer.NotAsked.Remove(PaperConfirmation.Id) : offer.NotAsked,
        };
    }

    /// <summary>Checks whether a paper would have a gap if the field were folded away. The register knows none of these values.</summary>
    private bool LeavesGap(Field field) =>
        field.Id switch
        {
            PaperField.NativePlace => true,
            Place or MeetingFields.Time => Definition.Papers.Any(paper => paper.Of.Contains(Step.Id)),
            _ => Definition.Papers.Any(paper => paper.NumberField == field.Id && paper.Of.Contains(Step.Id)),
        };

    private ImmutableSortedDictionary<string, ImmutableArray<DateOnly>> DaysOfFields(IValues values)
    {
        var ofFields = Step.Fields.Where(IsNearToday).Select(field => (field.Id, Days: DaysOf(field, values)));
        // a row has room for one button
        var ofColumns =
            from list in Step.Fields
            from column in list.Fields
            where column is { Type: FieldType.Date, Required: true, ReadOnly: false, Future: false }
            where column.NotBefore.SelectMany(bound => bound.References).Any(IsOfCase)
            select (Id: $"{list.Id}.{column.Id}", Days: ImmutableArray.Create(Today));
        return ofFields.Concat(ofColumns).ToImmutableSortedDictionary(field => field.Id, field => field.Days);

        static bool IsOfCase(Reference bound) => !bound.Name.StartsWith("subject.", StringComparison.Ordinal);
    }

    /// <summary>A birthday or the date of an old paper has no likely day.</summary>
    private bool IsNearToday(Field field) =>
        field is { Type: FieldType.Date, ReadOnly: false }
        && Value.GetValue(offer.Prefill, field.Id).IsEmpty
        && (field.Id == Step.EventDate || field.Future || !field.NotBefore.IsEmpty);

    private ImmutableArray<DateOnly> DaysOf(Field field, IValues values)
    {
        var first = field.NotBefore.Max(bound => bound.Evaluate(values).Day) ?? DateOnly.MinValue;
        var last = field.NotAfter.Min(bound => bound.Evaluate(values).Day) ?? DateOnly.MaxValue;
        return [.. Candidates(field, values).Where(day => day >= first && day <= last).Distinct()];
    }

    private IEnumerable<DateOnly> Candidates(Field field, IValues values)
    {
        if (!field.Future)
            return [Today, Today.AddDays(-1), Next(DayOfWeek.Sunday, after: Today.AddDays(-2 - DaysInWeek))];
        if (field.Id is not (MeetingDate or MeetingFields.PlannedOn))
            return [Today.AddDays(DaysInWeek), Today.AddDays(2 * DaysInWeek), Today.AddMonths(1)];
        var regularDay = values.GetValue("organisation.meetingDay").Whole;
        var nextMonth = Enumerable.Range(1, 31).Select(Today.AddDays);
        var regular = nextMonth.Where(day => day.Day == regularDay).Take(1);
        var later = regular.Append(Next(DayOfWeek.Saturday, Today)).Append(Next(DayOfWeek.Sunday, Today)).Order();
        // an invitation needs notice, but a case may be put on the agenda of today's meeting
        return field.Id == MeetingDate ? later.Prepend(Today) : later;
    }

    private static DateOnly Next(DayOfWeek weekday, DateOnly after) =>
        Enumerable.Range(1, DaysInWeek).Select(after.AddDays).First(day => day.DayOfWeek == weekday);

    private JsonObject AnswersOfLastMeeting()
    {
        var answers = new JsonObject();
        // a meeting step prefills these fields itself
        if (Step.IsMeeting || Step.Field(Place) is null || SeatOfMeeting() is not { } seat)
            return answers;
        // in a case that is entered after the fact, the last meeting may be a later one
        if (Run.LateEntry.IsInProgress)
            return answers;
        if (Facts.LastMeeting(seat, Today) is not { Sheet.ValueKind: JsonValueKind.Object } meeting)
            return answers;
        foreach (var id in (string[])[Place, Chair, MinutesTaker, SecondPerson])
        {
            var before = Value.GetValue(meeting.Sheet, id);
            var isOpen = Step.Field(id) is { ReadOnly: false } && Value.GetValue(offer.Prefill, id).IsEmpty;
            if (isOpen && !before.IsEmpty && (id == Place || MayServe(id, before)))
                answers[id] = before.ToJson();
        }
        return answers;
    }

    /// <summary>The body that votes at this step, or at the next step if this one calls the meeting.</summary>
    private Seat? SeatOfMeeting()
    {
        if (Step.Seat(context) is { } seat)
            return seat;
        var next = offer.Outcomes.Take(1).SelectMany(outcome => outcome.Next).Select(id => Definition[id]);
        return next.FirstOrDefault() is HumanStep voting ? voting.Seat(new StepContext(Run, voting)) : null;
    }

    /// <summary>Checks whether a person of the last meeting can have the same duty in this case.</summary>
    private bool MayServe(string duty, Value person)
    {
        // whoever is named in a restricted case learns of it, so the user must choose
        if (State.Class.IsNeedToKnow() || Step.Class.IsNeedToKnow())
            return false;
        if (!Run.Recusal.MaySuggest(Step, duty, person))
            return false;
        var options = offer.Options.TryGetValue(duty, out var dutyOptions)
            ? dutyOptions
            : offer.Options.GetValueOrDefault(Chair, []);
        return options.Any(option => option.Id == $"{person.Whole}");
    }
}
