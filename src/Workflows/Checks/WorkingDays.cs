using Procedures.Deadlines;

namespace Procedures.Checks;

/// <summary>
/// Estimates a duration in working days: 5 a week, 21 a month, 250 a year. This is exact enough for a warning.
/// </summary>
internal static class WorkingDays
{
    public static decimal Estimate(Duration duration) =>
        duration.Unit switch
        {
            DeadlineUnit.WorkingDays => duration.Amount,
            DeadlineUnit.Days => decimal.Floor(duration.Amount * 5m / 7),
            DeadlineUnit.Months => duration.Amount * 21m,
            DeadlineUnit.Years => duration.Amount * 250m,
        };
}
