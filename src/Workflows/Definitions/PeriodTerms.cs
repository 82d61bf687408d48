using System.Text.RegularExpressions;

namespace Procedures.Definitions;

/// <summary>A given day of the first month of the case's period. If the month is too short, it is the month's last day.</summary>
public sealed record DayOfPeriod(Term Day) : ComputedTerm
{
    internal override string Name => "dayOfPeriod";
    internal override ImmutableArray<Term> Parts => [Day];

    public override Value Evaluate(IValues values) =>
        values.GetValue("period.start").Day is { } start && AsWholeNumber(Day.Evaluate(values)) is { } day && day > 0
            ? Value.Of(
                new DateOnly(start.Year, start.Month, Math.Min(day, DateTime.DaysInMonth(start.Year, start.Month)))
            )
            : Value.Empty;

    /// <summary>The 31st stays the 31st, also when the first month has only 30 days.</summary>
    internal override DateOnly? MonthsLater(IValues values, int months) =>
        base.MonthsLater(values, months) is { } later && AsWholeNumber(Day.Evaluate(values)) is { } day
            ? new(later.Year, later.Month, Math.Min(day, DateTime.DaysInMonth(later.Year, later.Month)))
            : null;

    public override JsonNode ToJson() => new JsonObject { [Name] = Day.ToJson() };
}

/// <summary>The last day of a year: 2026 is 31/12/2026.</summary>
public sealed record EndOfYear(Term Year) : ComputedTerm
{
    internal override string Name => "endOfYear";
    internal override ImmutableArray<Term> Parts => [Year];

    public override Value Evaluate(IValues values) =>
        AsWholeNumber(Year.Evaluate(values)) is { } year and > 0 and < 10_000
            ? Value.Of(new DateOnly(year, 12, 31))
            : Value.Empty;

    public override JsonNode ToJson() => new JsonObject { [Name] = Year.ToJson() };
}

/// <summary>The first day of the year of a day.</summary>
public sealed record StartOfYear(Term Day) : ComputedTerm
{
    internal override string Name => "startOfYear";
    internal override ImmutableArray<Term> Parts => [Day];

    public override Value Evaluate(IValues values) =>
        Day.Evaluate(values).Day is { } day ? Value.Of(new DateOnly(day.Year, 1, 1)) : Value.Empty;

    public override JsonNode ToJson() => new JsonObject { [Name] = Day.ToJson() };
}

/// <summary>The first day of the quarter of a day.</summary>
public sealed record StartOfQuarter(Term Day) : ComputedTerm
{
    internal override string Name => "startOfQuarter";
    internal override ImmutableArray<Term> Parts => [Day];

    public override Value Evaluate(IValues values) =>
        Day.Evaluate(values).Day is { } day
            ? Value.Of(new DateOnly(day.Year, (day.Month - 1) / 3 * 3 + 1, 1))
            : Value.Empty;

    public override JsonNode ToJson() => new JsonObject { [Name] = Day.ToJson() };
}

/// <summary>The years in dates or texts, joined by a dash as in the name of a term of office: "2027–2032". Empty if a part has no year.</summary>
public sealed partial record YearsTerm(ImmutableArray<Term> Sources) : ComputedTerm
{
    internal override string Name => "years";
    internal override ImmutableArray<Term> Parts => Sources;

    public override Value Evaluate(IValues values)
    {
        var found = Sources.Select(source => YearPattern().Matches(source.Evaluate(values).Print())).ToArray();
        if (found.Any(years => years.Count == 0))
            return Value.Empty;
        return Value.Of(string.Join('–', found.SelectMany(years => years).Select(year => year.Value)));
    }

    [GeneratedRegex("[0-9]{4}")]
    private static partial Regex YearPattern();
}

/// <summary>Values as one text, separated by spaces: "Xếp loại năm 2026". Empty values are left out.</summary>
public sealed record WordsTerm(ImmutableArray<Term> Sources) : ComputedTerm
{
    internal override string Name => "words";
    internal override ImmutableArray<Term> Parts => Sources;

    public override Value Evaluate(IValues values)
    {
        string[] words = [.. Sources.Select(source => source.Evaluate(values).Print()).Where(word => word.Length > 0)];
        return words.Length == 0 ? Value.Empty : Value.Of(string.Join(' ', words));
    }
}

/// <summary>A number as text without a thousands separator: the year 2026, not 2.026.</summary>
public sealed record PlainNumber(Term Number) : ComputedTerm
{
    internal override string Name => "plain";
    internal override ImmutableArray<Term> Parts => [Number];

    public override Value Evaluate(IValues values) =>
        Value.Of(Number.Evaluate(values).Number?.ToString("0.##", CultureInfo.InvariantCulture));

    public override JsonNode ToJson() => new JsonObject { [Name] = Number.ToJson() };
}

/// <summary>
/// The next date, from today on, with this day of the month (a cell meets on the 3rd). If the month is too short, its last day is used.
/// </summary>
public sealed record NextDay(Term Day) : ComputedTerm
{
    internal override string Name => "nextDay";
    internal override ImmutableArray<Term> Parts => [Day];

    public override Value Evaluate(IValues values)
    {
        if (
            values.GetValue("today").Day is not { } today
            || AsWholeNumber(Day.Evaluate(values)) is not { } day
            || day < 1
        )
            return Value.Empty;
        var next = DayInMonth(today);
        return Value.Of(next < today ? DayInMonth(new DateOnly(today.Year, today.Month, 1).AddMonths(1)) : next);

        DateOnly DayInMonth(DateOnly month) =>
            new(month.Year, month.Month, Math.Min(day, DateTime.DaysInMonth(month.Year, month.Month)));
    }

    public override JsonNode ToJson() => new JsonObject { [Name] = Day.ToJson() };
}

/// <summary>The day itself when it is a working day, else the first working day after it.</summary>
public sealed record FirstWorkingDayOnOrAfter(Term Day) : ComputedTerm
{
    internal override string Name => "firstWorkingDayOnOrAfter";
    internal override bool UsesWorkingDays => true;
    internal override ImmutableArray<Term> Parts => [Day];

    public override Value Evaluate(IValues values) =>
        Day.Evaluate(values).Day is { } day && day > DateOnly.MinValue
            ? Value.Of(values.AddWorkingDays(day.AddDays(-1), 1))
            : Value.Empty;

    public override JsonNode ToJson() => new JsonObject { [Name] = Day.ToJson() };
}

/// <summary>One number as an exact share of another: 2 of 3 is neither 0,66 nor 0,67. Empty when the total is 0.</summary>
public sealed record ShareOf(Term Part, Term Total) : ComputedTerm
{
    internal override string Name => "share";
    internal override ImmutableArray<Term> Parts => [Part, Total];

    public override Value Evaluate(IValues values) =>
        Part.Evaluate(values).Number is { } part && Total.Evaluate(values).Number is { } whole
            ? Value.Share(part, whole)
            : Value.Empty;
}

/// <summary>
/// The number of consecutive years (or other numbers) for which the condition holds, counted back from the latest row.
/// </summary>
public sealed record RunTerm(string Path, string By, Condition That) : Term
{
    public override Value Evaluate(IValues values)
    {
        var rows = values
            .GetValue(Path)
            .Items.Select(Condition.AsRow)
            .Select(row => (Row: row, At: Value.GetValue(row.Json, By).Number))
            .Where(row => row.At is not null)
            .ToLookup(row => row.At!.Value, row => row.Row);
        var run = 0;
        if (rows.Count > 0)
            for (
                var at = rows.Max(group => group.Key);
                rows.Contains(at) && rows[at].Any(row => That.Holds(values.InRow(row)));
                at--
            )
                run++;
        return Value.Of(run);
    }

    internal override IEnumerable<Term> Operands => That.Operands;

    public override IEnumerable<Reference> References =>
        [Reference.Path(Path), .. That.References.Select(reference => reference.Inside(Path))];

    public override JsonNode ToJson() =>
        new JsonObject
        {
            ["run"] = Path,
            ["by"] = By,
            ["that"] = That.ToJson(),
        };
}
