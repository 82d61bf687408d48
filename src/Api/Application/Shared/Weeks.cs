namespace Procedures.Api.Application.Shared;

internal static class Weeks
{
    public static DateOnly MondayOf(DateOnly day) => day.AddDays(-(((int)day.DayOfWeek + 6) % 7));

    /// <summary>The first working day from next Monday on. At Tết a whole week may have none.</summary>
    public static DateOnly FirstWorkingDayFromNextWeek(DateOnly today, Func<DateOnly, bool> isWorkingDay) =>
        Enumerable.InfiniteSequence(start: 7, step: 1).Select(MondayOf(today).AddDays).First(isWorkingDay);
}
