using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Api.Application.Cases.Occasions;

/// <summary>The values for a daily opening's condition and day. They describe a member of the register before there is a case.</summary>
internal sealed class SubjectValues(Subject subject, ReferenceData referenceData, DateOnly today) : IValues
{
    public static Subject ToSubject(MemberRecord record) =>
        new(Subject.Member, record.Id, null, record.Name) { Facts = SubjectFacts.From(record) };

    /// <summary>The member's whole record. Callers that need only dates leave this out.</summary>
    public MemberRecord? Record { get; init; }

    public Value GetValue(string path) =>
        path switch
        {
            "subject.marks" => Value.Of([.. (Record?.Marks ?? []).Select(Value.Of)]),
            "subject.notRated" when Record is not null => Value.Of(
                Eligibility.WhyNotRated(Record, today, Rule(Eligibility.MonthsBeforeRating).Whole ?? 0)
            ),
            "today" => Value.Of(today),
            "subject.name" => Value.Of(subject.Name),
            "subject.person" => subject.Person is { } person ? Value.Of(person.Value) : Value.Empty,
            "subject.state" => Value.Of(subject.Facts.State),
            "subject.birthDate" => Value.Of(subject.Facts.Born),
            "subject.joinDate" => Value.Of(subject.Facts.Joined),
            "subject.probationEnd" => Value.Of(subject.Facts.ProbationEnd),
            "subject.officialDate" => Value.Of(subject.Facts.OfficialDate),
            "subject.decisionDate" => Value.Of(subject.Facts.DecisionDate),
            "subject.helper" => subject.Facts.Helper is { } helper ? Value.Of(helper.Value) : Value.Empty,
            "subject.cell" => subject.Facts.Cell is { } cell ? Value.Of(cell.Value) : Value.Empty,
            _ => Value.Empty,
        };

    private WorkingCalendar Calendar =>
        subject.Facts.Cell is { } cell ? referenceData.CalendarOf(cell, today) : referenceData.Calendars.Province;

    public Value Rule(string id) =>
        referenceData.Rules.GetValue(id, today, referenceData.Province) switch
        {
            { Content: CountRule count } => Value.Of(count.Count),
            { Content: DurationRule duration } => Value.Of(duration.Duration.Amount),
            { Content: FlagRule flag } => Value.Of(flag.On),
            { Content: ListRule list } => Value.Of([.. list.Items.Select(Value.Of)]),
            var other => Value.Of(other.Vi),
        };

    public DateOnly AddWorkingDays(DateOnly from, int days) => Calendar.AddWorkingDays(from, days);

    public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => Calendar.LastWorkingDayOnOrBefore(day);

    // there are no rows before there is a form
    public IValues InRow(ObjectValue row) => this;
}
