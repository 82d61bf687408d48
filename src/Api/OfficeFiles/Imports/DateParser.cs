using System.Text.RegularExpressions;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Parses dates as people write them. The day comes first, unless the whole file has the month first.</summary>
internal static partial class DateParser
{
    private const int FirstYear = 1900,
        LastYear = 2100;
    private static readonly string[] EnglishMonths =
    [
        "jan",
        "feb",
        "mar",
        "apr",
        "may",
        "jun",
        "jul",
        "aug",
        "sep",
        "oct",
        "nov",
        "dec",
    ];

    /// <summary>Returns the dates in a cell, in their order. Null if the text is not a date.</summary>
    /// <param name="text">the cleaned text of the cell</param>
    /// <param name="today">a two-digit year that would be after this day means 19xx</param>
    public static ImmutableArray<KnownDay>? Parse(string text, DateOnly today)
    {
        if (text.Length > 100)
            return null;
        if (ParseDate(text, today) is { } day)
            return [day];
        foreach (var separator in new[] { ";", " - ", " – ", "–", ",", "và", "đến", " " })
        {
            var parts = text.Split(separator, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            if (parts.Length is < 2 or > 4)
                continue;
            var days = parts.Select(part => ParseDate(part, today)).ToArray();
            if (days.All(date => date is not null))
                return [.. days.Select(date => date!.Value)];
        }
        return null;
    }

    /// <summary>
    /// Converts Excel's count of days since 1900. A year typed into a date cell looks like a day in 1905, and is read as that year.
    /// </summary>
    public static KnownDay? ParseNumber(double number, KnownPart shown = KnownPart.Day)
    {
        if (number is >= FirstYear and <= LastYear && number == Math.Floor(number))
            return new KnownDay(new DateOnly((int)number, 1, 1), KnownPart.Year);
        if (number is < 1 or >= 73_051) // the first day of 2100
            return null;
        var day = DateOnly.FromDateTime(DateTime.FromOADate(number));
        return shown == KnownPart.Month && day.Day == 1 ? new KnownDay(day, KnownPart.Month)
            : shown == KnownPart.Year && day is { Day: 1, Month: 1 } ? new KnownDay(day, KnownPart.Year)
            : new KnownDay(day);
    }

    /// <summary>Swaps day and month. Null if the result is not a valid date.</summary>
    public static KnownDay? SwapDayAndMonth(KnownDay day) =>
        day is { Part: KnownPart.Day, First.Day: <= 12 }
            ? new KnownDay(new DateOnly(day.First.Year, day.First.Day, day.First.Month))
            : null;

    /// <summary>A date that can only have been written with the month first, as Excel does in other countries: "6/14/1966".</summary>
    public static KnownDay? ParseIfOnlyMonthFirst(string text, DateOnly today)
    {
        var parts = text.Split(' ')[0].Split('/', '-', '.');
        return
            parts.Length == 3
            && parts[0].Length <= 2
            && parts[1].Length <= 2
            && ParseDate(text, today) is null
            && ParseDate($"{parts[1]}/{parts[0]}/{parts[2]}", today) is { Part: KnownPart.Day } day
            ? day
            : null;
    }

    /// <summary>
    /// Checks whether the order of day and month is the writer's choice: true for "4/3/1970", false for "1970-03-04" or "4 tháng 3".
    /// </summary>
    public static bool IsNumeric(string text) => NumericDate().IsMatch(text);

    /// <summary>Returns the dates in a cell, read with the month first. Null if they are not valid dates in that order.</summary>
    public static ImmutableArray<KnownDay>? ParseMonthFirst(string text, DateOnly today) =>
        Parse(NumericDate().Replace(text, "${second}/${first}/${year}"), today);

    [GeneratedRegex(
        "(?<![0-9])(?<first>[0-9]{1,2})[/.-](?<second>[0-9]{1,2})[/.-](?<year>[0-9]{2,4})",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex NumericDate();

    private static KnownDay? ParseDate(string text, DateOnly today)
    {
        var numbers = new List<(int Value, int Digits)>(3);
        int? monthNameIndex = null;
        var colon = text.IndexOf(':', StringComparison.Ordinal);
        // "1996-05-01T00:00:00", "01/05/1996 0:00": the time is ignored
        var end = colon < 0 ? text.Length : text.AsSpan(0, colon).LastIndexOfAny('T', ' ');
        for (var i = 0; i < end; )
        {
            var from = i;
            if (char.IsAsciiDigit(text[i]))
            {
                while (i < end && char.IsAsciiDigit(text[i]))
                    i++;
                if (i - from > 8 || numbers.Count == 3)
                    return null;
                numbers.Add(
                    (int.Parse(text.AsSpan(from, i - from), NumberStyles.None, CultureInfo.InvariantCulture), i - from)
                );
            }
            else if (char.IsLetter(text[i]))
            {
                while (i < end && char.IsLetter(text[i]))
                    i++;
                var word = text[from..i].ToLowerInvariant();
                if (
                    word
                    is "ngày"
                        or "ngay"
                        or "tháng"
                        or "thang"
                        or "năm"
                        or "nam"
                        or "sinh"
                        or "mùng"
                        or "mồng"
                        or "t"
                        or "th"
                )
                    continue;
                var found = Array.FindIndex(EnglishMonths, month => word.StartsWith(month, StringComparison.Ordinal));
                if (monthNameIndex is not null || word.Length < 3 || found < 0)
                    return null;
                monthNameIndex = numbers.Count;
                numbers.Add((found + 1, 2));
            }
            else if (text[i++] is not (' ' or '/' or '-' or '.' or ',' or '\\' or '…' or '_' or '\''))
                return null;
        }
        return numbers switch
        {
            [var number] when monthNameIndex is null => ParseDigitsOnly(number.Value, number.Digits, today),
            [var year, var month] when year.Digits == 4 && month.Digits <= 2 => CreateDate(0, month.Value, year.Value),
            [var month, var year] when year.Digits == 4 || (year.Digits == 2 && year.Value > 12) => CreateDate(
                0,
                month.Value,
                FullYear(year, today)
            ),
            [var year, var month, var day] when year.Digits == 4 => CreateDate(day.Value, month.Value, year.Value),
            [var month, var day, var year] when monthNameIndex == 0 => CreateDate(
                day.Value,
                month.Value,
                FullYear(year, today)
            ),
            [var day, var month, var year] when year.Digits is 2 or 4 => CreateDate(
                day.Value,
                month.Value,
                FullYear(year, today)
            ),
            _ => null,
        };
    }

    private static int FullYear((int Value, int Digits) year, DateOnly today) =>
        year.Digits > 2 ? year.Value : year.Value + (2000 + year.Value > today.Year ? 1900 : 2000);

    // 1961, 61, 01051996, 1051996 (its zero lost), 010596, 19960501, 041988, or a day as Excel counts it
    private static KnownDay? ParseDigitsOnly(int number, int digits, DateOnly today) =>
        digits switch
        {
            2 => CreateDate(0, 0, FullYear((number, 2), today)),
            4 when number is >= FirstYear and <= LastYear => CreateDate(0, 0, number),
            4 or 5 => ParseNumber(number),
            6 => CreateDate(
                number / 10_000,
                number / 100 % 100,
                FullYear((number % 100, 2), today),
                requiresFullDate: true
            ) ?? CreateDate(0, number / 10_000, number % 10_000, requiresMonth: true),
            7 or 8 => CreateDate(number / 1_000_000, number / 10_000 % 100, number % 10_000, requiresFullDate: true)
                ?? CreateDate(number % 100, number / 100 % 100, number / 10_000, requiresFullDate: true),
            _ => null,
        };

    /// <summary>Builds a date. Zeros mean unknown parts: 00/00/1961.</summary>
    private static KnownDay? CreateDate(
        int day,
        int month,
        int year,
        bool requiresFullDate = false,
        bool requiresMonth = false
    )
    {
        if (
            year is < FirstYear or > LastYear
            || month is < 0 or > 12
            || day < 0
            || (requiresFullDate && (day == 0 || month == 0))
            || (requiresMonth && month == 0)
        )
            return null;
        if (month == 0)
            return day == 0 ? new KnownDay(new DateOnly(year, 1, 1), KnownPart.Year) : null;
        if (day == 0)
            return new KnownDay(new DateOnly(year, month, 1), KnownPart.Month);
        return day <= DateTime.DaysInMonth(year, month) ? new KnownDay(new DateOnly(year, month, day)) : null;
    }
}
