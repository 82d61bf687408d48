using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

internal static class CaseDays
{
    /// <summary>
    /// Whether a page must say that a step's date is only its day of entry. That is so if nobody gave the step a date, and other steps of
    /// the case were entered after the fact.
    /// </summary>
    public static bool IsDayOfEntry(HumanStep step, JsonElement form, CaseState @case) =>
        StepDay.In(form, step) is null && @case.Visits.Values.Any(visit => visit.EventDate < visit.At.Day);
}
