using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>A value to write to a cell. Text stays text whatever it begins with. Numbers and dates can be used in formulas.</summary>
public readonly record struct SheetValue
{
    /// <summary>Day 0 in Excel's count of days.</summary>
    private static readonly DateTime Epoch = new(1899, 12, 30);

    internal string? Text { get; private init; }
    internal decimal? Number { get; private init; }
    internal SheetStyle Style { get; private init; }

    public static implicit operator SheetValue(string? text) => new() { Text = text };

    public static implicit operator SheetValue(int? number) => new() { Number = number };

    public static implicit operator SheetValue(decimal? number) => new() { Number = number };

    public static implicit operator SheetValue(DateOnly? day) =>
        new() { Number = day?.DayNumber - DateOnly.FromDateTime(Epoch).DayNumber, Style = SheetStyle.Day };

    /// <summary>With the time of day in Vietnam, to the minute.</summary>
    public static implicit operator SheetValue(DateTimeOffset? moment) =>
        new()
        {
            Number = moment is { } at
                ? Math.Round(
                    Math.Floor((decimal)(at.ToOffset(TimeSpan.FromHours(7)).DateTime - Epoch).TotalMinutes) / 1440,
                    10
                )
                : null,
            Style = SheetStyle.Moment,
        };

    /// <summary>A partial date is written as text, such as 1961.</summary>
    public static implicit operator SheetValue(KnownDay? day) =>
        day switch
        {
            null => default,
            { Part: KnownPart.Day } known => (SheetValue)(DateOnly?)known.First,
            { } known => new() { Text = known.ToString() },
        };

    /// <summary>Returns a percentage, for a column whose title says so. The cell is empty if the whole is 0.</summary>
    public static SheetValue Share(int part, int whole) =>
        whole == 0 ? default : (decimal?)Percent.Truncated(part, whole);

    internal string? NumberText => Number?.ToString(CultureInfo.InvariantCulture);
}

/// <summary>The display format of a number.</summary>
internal enum SheetStyle
{
    Plain,
    Day,
    Moment,
}

/// <param name="Width">in characters</param>
public sealed record SheetColumn(string Title, double Width = 18);
