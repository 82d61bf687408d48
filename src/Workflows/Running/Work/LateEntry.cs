using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A case that began on paper is entered after the fact. Its forms then ask for their dates, and do not suggest today.</summary>
internal sealed class LateEntry(Run run) : RunPart(run)
{
    private const string DaysRule = "date.entered-late";

    /// <summary>Whether the last step with a date was entered well after that date.</summary>
    internal bool IsInProgress
    {
        get
        {
            var visits = DatedVisits().Select(dated => dated.Visit).Where(visit => !visit.Lapsed);
            var last = visits.MaxBy(visit => visit.Number);
            return last is not null && IsLate(last.EventDate, enteredOn: last.At.Day);
        }
    }

    private bool IsLate(DateOnly day, DateOnly enteredOn) =>
        Facts.Rules.TryAt(DaysRule, Today, out var days, Facts.Province) && day.AddDays(days.Count) < enteredOn;

    /// <summary>Whether the field would suggest today, or today's next number, for something that probably happened earlier.</summary>
    internal bool WouldGuess(Field field) =>
        field
            is { Type: FieldType.Date, ReadOnly: false, Future: false, Prefill: PathTerm { Path: "today" } }
                or { ReadOnly: false, Prefill: PathTerm { Path: "register.nextNumber" } }
        && IsInProgress;

    /// <summary>
    /// In a late case, a paper that was signed well before its task opened has a number already, so the book's next one would be a
    /// guess. Today does not count: a paper that could be submitted to its signer can still be issued, however long it waits.
    /// </summary>
    internal ImmutableArray<(string Path, Text Sentence)> PapersWithoutNumber(WorkItem item, StepContext context)
    {
        if (context is not { Chosen.Id: DocumentStep.Issued, Given: null, Step.Issues: { } issued } || !IsInProgress)
            return [];
        return
        [
            .. from paper in issued.ListUnnumbered(context.Typed)
            where IsLate(paper.Date, enteredOn: item.OpenedOn)
            select (
                paper.Path,
                new Text(
                    $"Văn bản này đã ký ngày {paper.Date.Print()}. Đề nghị ghi số có trên bản giấy.",
                    $"This paper was signed on {paper.Date.Print()}. Enter the number that it has."
                )
            ),
        ];
    }

    /// <summary>Returns the step with its event date as a required field, if the case is being entered late.</summary>
    internal HumanStep WithDayRequired(HumanStep step)
    {
        if (step.EventDate is not { } id || step.Field(id) is not { Required: false, ReadOnly: false } day)
            return step;
        return IsInProgress ? step with { Fields = step.Fields.Replace(day, day with { Required = true }) } : step;
    }

    /// <summary>Warns if the form's day is before that of the step from which the case came, or after that of a step that followed.</summary>
    internal IEnumerable<Text> OrderWarnings(HumanStep step, WorkItem item, JsonElement form)
    {
        if (step.EventDate is not { } field || TypedDay.Read(Value.TextAt(form, field)) is not { } day)
            yield break;
        if (step is Meeting && InvitedFor(step, item) is { } invited && day < invited)
            yield return new(
                $"Giấy mời ghi họp ngày {invited.Print()}, nhưng ở đây ghi ngày {day.Print()}. Đề nghị kiểm tra lại ngày họp.",
                $"The invitation is for {invited.Print()}, but this form says {day.Print()}. Check the meeting date."
            );
        var others = DatedVisits().Where(other => MayBeNamed(other.Step, step)).ToArray();
        var dated = others.Where(other => !other.Visit.Lapsed).ToDictionary(other => other.Step.Id);
        var previous = StepsBefore(item).FirstOrDefault(dated.ContainsKey);
        if (OrderFault(step, item, form) is { } fault)
            yield return fault;
        else if (previous is not null && dated[previous].Visit.EventDate > day)
            yield return OrderWarning(day, new("ở trước", "is before"), dated[previous]);
        // a form that the return has reopened keeps its day, but a meeting is held anew
        var following = others
            .Where(other => !other.Visit.Lapsed || !other.Step.StandsAlone)
            .Where(other => StepsBefore(other.Visit.From).Contains(step.Id));
        // a new round follows all earlier ones, unless it only corrects its form
        var isCorrected = item.Returned is not null && !step.StandsAlone;
        if (isCorrected && following.Where(other => other.Visit.EventDate < day).MinBy(DayOf) is { } later)
            yield return OrderWarning(day, new("ở sau", "is after"), later);

        static DateOnly DayOf(DatedVisit other) => other.Visit.EventDate;
    }

    /// <summary>A vote, a meeting, a paper or an approval cannot be older than the vote, meeting or paper that led to it.</summary>
    internal Text? OrderFault(HumanStep step, WorkItem item, JsonElement form)
    {
        if (step is not ({ StandsAlone: true } or Approval) || step.EventDate is not { } field)
            return null;
        if (TypedDay.Read(Value.TextAt(form, field)) is not { } day)
            return null;
        var dated = DatedVisits()
            .Where(other => other is { Step.StandsAlone: true, Visit.Lapsed: false } && MayBeNamed(other.Step, step))
            .ToDictionary(other => other.Step.Id);
        if (StepsBefore(item).FirstOrDefault(dated.ContainsKey) is not { } previous)
            return null;
        // a new committee first meets during its congress, whose resolution may be signed days later
        return step is Meeting && dated[previous].Step is DocumentStep ? null : FaultIfBefore(dated[previous], day);
    }

    /// <summary>Returns a fault if the day is before the date that somebody entered for an unrestricted step.</summary>
    internal Text? FaultIfBefore(string step, DateOnly day) =>
        DatedVisits().FirstOrDefault(dated => dated.Step.Id == step && !dated.Step.Class.IsNeedToKnow()) is { } earlier
            ? FaultIfBefore(earlier, day)
            : null;

    private static Text? FaultIfBefore(DatedVisit earlier, DateOnly day)
    {
        if (earlier.Visit.EventDate <= day)
            return null;
        var label = earlier.Step.Label;
        var otherDay = earlier.Visit.EventDate.Print();
        return new(
            $"Ngày {day.Print()} ở trước ngày của bước “{label.Vi}” ({otherDay}). "
                + "Đề nghị sửa ngày này, hoặc sửa ngày của bước đó trước.",
            $"{day.Print()} is before the date of “{label.En}” ({otherDay}). "
                + "Change this date, or correct that one first."
        );
    }

    private DateOnly? InvitedFor(HumanStep meeting, WorkItem item)
    {
        var invitation = new StepContext(Run, meeting, item).Finished.LastOrDefault(part =>
            part.Part == Meeting.Convene
        );
        return invitation is null ? null : Value.GetValue(invitation.Data, MeetingFields.PlannedOn).Day;
    }

    private static Text OrderWarning(DateOnly day, Text relation, DatedVisit other)
    {
        var otherDay = other.Visit.EventDate.Print();
        return new(
            $"Ngày {day.Print()} {relation.Vi} ngày của bước “{other.Step.Label.Vi}” ({otherDay}). Đề nghị kiểm tra lại.",
            $"{day.Print()} {relation.En} the date of “{other.Step.Label.En}” ({otherDay}). Check the date."
        );
    }

    /// <summary>A warning must not reveal a restricted step to somebody who works on an unrestricted one.</summary>
    private static bool MayBeNamed(HumanStep other, HumanStep current) =>
        other.Id != current.Id && !other.Class.IsNeedToKnow();

    /// <summary>
    /// A returned task has no steps before it: the step that returned the case was entered earlier, but its date may be
    /// later.
    /// </summary>
    private IEnumerable<string> StepsBefore(WorkItem item) =>
        item.Returned is null ? StepsBefore(State.Tokens.GetValueOrDefault(item.Token)?.From) : [];

    /// <summary>The path by which the case came, from the given step backwards.</summary>
    private IEnumerable<string> StepsBefore(string? from)
    {
        var seen = new HashSet<string>();
        for (var step = from; step is not null && seen.Add(step); step = State.Visits.GetValueOrDefault(step)?.From)
            yield return step;
    }

    /// <summary>The steps whose day somebody has entered.</summary>
    private IEnumerable<DatedVisit> DatedVisits()
    {
        foreach (var (id, visit) in State.Visits)
        {
            var step = Definition.Nodes.GetValueOrDefault(id) as HumanStep;
            if (step is not null && StepDay.Find(visit.Data, step) is not null)
                yield return new(step, visit);
        }
    }

    private sealed record DatedVisit(HumanStep Step, Visit Visit);
}
