using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>The day that pages show for a finished step.</summary>
internal static class CaseDays
{
    /// <summary>
    /// Returns the day of a step. A step that convenes a meeting has only the meeting's planned day, so the day on
    /// which it was entered is used.
    /// </summary>
    public static DateOnly GetDay(HumanStep? step, DateOnly eventDate, Instant enteredAt) =>
        step is not null && GivesPlannedDay(step) ? enteredAt.Day : eventDate;

    /// <summary>
    /// Whether a page must say that a step's date is only its day of entry. That is so if nobody gave the step a date, and other steps of
    /// the case were entered after the fact.
    /// </summary>
    public static bool IsDayOfEntry(HumanStep step, JsonElement form, CaseState @case) =>
        LacksDay(step, form) && @case.Visits.Values.Any(visit => visit.EventDate < visit.At.Day);

    /// <summary>Whether nobody gave the step a day of its own.</summary>
    public static bool LacksDay(HumanStep step, JsonElement form) =>
        GivesPlannedDay(step) || StepDay.Find(form, step) is null;

    private static bool GivesPlannedDay(HumanStep step) =>
        step.EventDate is { } id && step.Field(id) is { Future: true };
}
