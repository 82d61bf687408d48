using System.Text.Json.Serialization;

namespace Procedures.Definitions;

/// <summary>A range of days to which a case may belong: a month, a quarter, or the days up to a round.</summary>
/// <param name="Id">2027-01, 2027-Q1, 2027-H1, 2027, or the last day of a round: 2027-05-19</param>
public sealed record Period(string Id, DateOnly Start, DateOnly End)
{
    private static readonly string[] QuarterNumerals = ["I", "II", "III", "IV"];

    public bool Contains(DateOnly day) => Start <= day && day <= End;

    /// <summary>The name as it is written in a sentence: "tháng 1/2027", "quý I/2027", "năm 2027".</summary>
    [JsonIgnore]
    public Text Name =>
        Id.Length switch
        {
            4 => new($"năm {Id}", $"{Id}"),
            > 7 => new($"đợt {End.Print()}", $"the {End.Print()} round"),
            _ when Id[5] == 'Q' => new(
                $"quý {QuarterNumerals[(End.Month - 1) / 3]}/{End.Year}",
                $"Q{(End.Month + 2) / 3} {End.Year}"
            ),
            _ when Id[5] == 'H' => new(
                End.Month == 6 ? $"6 tháng đầu năm {End.Year}" : $"6 tháng cuối năm {End.Year}",
                $"the {(End.Month == 6 ? "first" : "second")} half of {End.Year}"
            ),
            _ => new($"tháng {End.Month}/{End.Year}", string.Create(CultureInfo.InvariantCulture, $"{End:MMMM yyyy}")),
        };
}

/// <summary>How often something repeats.</summary>
/// <param name="Unit">one of <see cref="Units"/>; null: on the days of a rule</param>
/// <param name="Rounds">the rule with the days of the year, each MM-dd</param>
public sealed record Recurrence(string? Unit, string? Rounds = null)
{
    public const string Month = "month",
        Quarter = "quarter",
        HalfYear = "half-year",
        Year = "year";
    public static readonly ImmutableArray<string> Units = [Month, Quarter, HalfYear, Year];

    /// <summary>The month, quarter, half-year or year that a day is in. Null if the days come from a rule.</summary>
    public Period? CalendarPeriodOn(DateOnly day) =>
        Unit switch
        {
            Month => PeriodOfMonths(day, 1, $"{day:yyyy-MM}"),
            Quarter => PeriodOfMonths(day, 3, $"{day:yyyy}-Q{(day.Month + 2) / 3}"),
            HalfYear => PeriodOfMonths(day, 6, $"{day:yyyy}-H{(day.Month + 5) / 6}"),
            Year => PeriodOfMonths(day, 12, $"{day:yyyy}"),
            _ => null,
        };

    /// <summary>The period that a day is in; null when the rule names no days.</summary>
    internal Period? PeriodOn(DateOnly day, IValues values) =>
        CalendarPeriodOn(day) ?? FindRound(day, [.. values.Rule(Rounds!).Items.Select(item => item.Print())]);

    /// <summary>Returns the period with this id; null when this recurrence has no such period.</summary>
    internal Period? FindPeriod(string id, IValues values) =>
        ParseDayInPeriod(id) is { } day && PeriodOn(day, values) is { } period && period.Id == id ? period : null;

    private static DateOnly? ParseDayInPeriod(string id)
    {
        var month =
            id.Length >= 7 && id[5] == 'Q' ? (id[6] - '0') * 3
            : id.Length >= 7 && id[5] == 'H' ? (id[6] - '0') * 6
            : 0;
        var day =
            month > 0
                ? $"{id[..4]}-{month:00}-01"
                : id.Length switch
                {
                    4 => $"{id}-01-01",
                    7 => $"{id}-01",
                    _ => id,
                };
        return Value.Of(day).Day;
    }

    private static Period PeriodOfMonths(DateOnly day, int months, string id)
    {
        var start = new DateOnly(day.Year, (day.Month - 1) / months * months + 1, 1);
        return new(id, start, start.AddMonths(months).AddDays(-1));
    }

    private static Period? FindRound(DateOnly day, ImmutableArray<string> days)
    {
        var ends = Enumerable
            .Range(day.Year - 1, 3)
            .SelectMany(year => days.Select(monthDay => Value.Of($"{year:0000}-{monthDay}").Day))
            .OfType<DateOnly>()
            .Order()
            .ToArray();
        if (ends.Length == 0)
            return null;
        var end = ends.First(roundEnd => roundEnd >= day);
        return new(end.ToIso(), ends.Last(roundEnd => roundEnd < day).AddDays(1), end);
    }
}
