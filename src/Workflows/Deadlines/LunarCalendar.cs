namespace Procedures.Deadlines;

/// <summary>
/// Vietnam's lunar calendar. A month begins on the day of a new moon in UTC+7. China counts in UTC+8, so .NET's
/// <see cref="ChineseLunisolarCalendar"/> is a day or even a month off in some years.
/// </summary>
internal static class LunarCalendar
{
    /// <summary>The Julian day at which day number 0 begins in Vietnam.</summary>
    private const double FirstMidnight = 1721425.5 - 7.0 / 24;
    private const int MonthOfSolstice = 11;
    private const int DegreesOfSign = 30;
    private const int SignAfterSolstice = 270 / DegreesOfSign;

    /// <summary>Converts a lunar date. If a leap month repeats the month, it takes the first of the two.</summary>
    /// <param name="year">the year in which the lunar year begins</param>
    public static DateOnly DayOf(int year, int month, int day)
    {
        var yearOfSolstice = month >= MonthOfSolstice ? year : year - 1;
        var monthsAfterSolstice = (month - MonthOfSolstice + 12) % 12;
        var lunation = LunationOfSolstice(yearOfSolstice) + monthsAfterSolstice;
        if (LeapLunationAfter(yearOfSolstice) <= lunation)
            lunation++;
        return FirstDayOf(lunation).AddDays(day - 1);
    }

    /// <summary>The eleventh month is the one that has the winter solstice.</summary>
    private static int LunationOfSolstice(int year)
    {
        var lunation = Astronomy.LunationNear(MidnightOf(new(year, 12, 31)));
        while (SignAtStartOf(lunation) >= SignAfterSolstice)
            lunation--;
        return lunation;
    }

    /// <summary>
    /// Of thirteen months between two solstices, the first in which the sun enters no new zodiac sign is the leap
    /// month.
    /// </summary>
    private static int? LeapLunationAfter(int yearOfSolstice)
    {
        var eleventh = LunationOfSolstice(yearOfSolstice);
        if (LunationOfSolstice(yearOfSolstice + 1) - eleventh == 12)
            return null;
        return Enumerable
            .Range(eleventh + 1, 12)
            .First(lunation => SignAtStartOf(lunation) == SignAtStartOf(lunation + 1));
    }

    private static int SignAtStartOf(int lunation) =>
        (int)(Astronomy.SunLongitude(MidnightOf(FirstDayOf(lunation))) / DegreesOfSign);

    private static DateOnly FirstDayOf(int lunation) =>
        DateOnly.FromDayNumber((int)(Astronomy.NewMoon(lunation) - FirstMidnight));

    private static double MidnightOf(DateOnly day) => FirstMidnight + day.DayNumber;
}
