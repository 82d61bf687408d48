namespace Procedures.Figures;

/// <summary>How a year's count compares with its target on a day. Results are whole numbers, rounded down.</summary>
/// <param name="Done">from 1 January until today</param>
/// <param name="Target">for the whole year; null: none was set</param>
public sealed record TargetPace(long Done, long? Target, DateOnly Today)
{
    /// <summary>The target, spread evenly over the days of the year. Null without a target, and for a target of zero.</summary>
    public long? Planned => Target > 0 ? Target * Today.DayOfYear / DaysOfYear : null;

    /// <summary>How far the count is behind the plan today. It is negative if the count is ahead.</summary>
    public long? Behind => Planned - Done;

    private int DaysOfYear => DateTime.IsLeapYear(Today.Year) ? 366 : 365;

    /// <summary>
    /// Returns the days over which the pace is measured: the year so far. Early in the year, the window extends into
    /// the previous year.
    /// </summary>
    public static FigurePeriod Window(DateOnly today, int minDays) =>
        new(today.AddDays(1 - Math.Max(today.DayOfYear, minDays)), today);

    /// <summary>The count on 31 December, if each remaining day brings as many as an average day of the window.</summary>
    public long Forecast(FigurePeriod window, long doneInWindow)
    {
        var days = window.Last.DayNumber - window.First.DayNumber + 1;
        return Done + doneInWindow * (DaysOfYear - Today.DayOfYear) / days;
    }
}
