using System.Text.Json.Serialization;

namespace Procedures.Figures;

/// <summary>
/// The days over which something is counted, both included. Events are counted by their day. States are counted at the end of the last day.
/// </summary>
public readonly record struct FigurePeriod(DateOnly First, DateOnly Last)
{
    public static FigurePeriod Year(int year) => new(new(year, 1, 1), new(year, 12, 31));

    /// <param name="half">1 or 2</param>
    public static FigurePeriod HalfYear(int year, int half) =>
        half == 1 ? new(new(year, 1, 1), new(year, 6, 30)) : new(new(year, 7, 1), new(year, 12, 31));

    /// <summary>From the first of January to a day.</summary>
    public static FigurePeriod YearTo(DateOnly day) => new(new(day.Year, 1, 1), day);

    /// <summary>Creates a period. Returns null if it would end before it begins, or if its years are out of range.</summary>
    public static FigurePeriod? Create(DateOnly first, DateOnly last) =>
        first <= last && first.Year > 1900 && last.Year < 9999 ? new(first, last) : null;

    /// <summary>The same days a year earlier. A whole month stays whole, whatever the length of February.</summary>
    [JsonIgnore]
    public FigurePeriod YearBefore => new(First.AddYears(-1), Last.AddDays(1).AddYears(-1).AddDays(-1));

    /// <summary>The year whose target applies. A half-year uses the target of its year.</summary>
    [JsonIgnore]
    public FigurePeriod TargetYear => Year(Last.Year);

    public bool Covers(DateOnly day) => First <= day && day <= Last;

    /// <summary>Returns the part of the period that has passed.</summary>
    public FigurePeriod Until(DateOnly today) => today < Last && today >= First ? this with { Last = today } : this;

    [JsonIgnore]
    public bool IsYear => this == Year(First.Year);

    /// <summary>
    /// The name as it is written in a sentence: "6 tháng đầu năm 2027", "năm 2027", "từ 01/01/2027 đến 20/11/2027".
    /// </summary>
    [JsonIgnore]
    public Text Name =>
        this == Year(First.Year) ? new($"năm {First.Year}", $"{First.Year}")
        : this == HalfYear(First.Year, 1) ? new($"6 tháng đầu năm {First.Year}", $"the first half of {First.Year}")
        : this == HalfYear(First.Year, 2) ? new($"6 tháng cuối năm {First.Year}", $"the second half of {First.Year}")
        : First == Last ? new(First.Print())
        : new($"từ {First.Print()} đến {Last.Print()}", $"{First.Print()} to {Last.Print()}");
}
