namespace Procedures.Api.Application.Rules.Regulations.Texts;

public enum QuantityUnit
{
    WorkingDays,
    Days,
    Months,
    Years,
    Age,
    Share,
    Times,
    People,
}

/// <summary>A number with its unit, as a regulation states it.</summary>
/// <param name="Whole">the denominator of a share</param>
/// <param name="IsStrict">for a share: "more than", and not "at least"; null if the text says neither</param>
public sealed record Quantity(QuantityUnit Unit, int Amount, int Whole = 1, bool? IsStrict = null)
{
    public const int Percent = 100;
    private const int MonthsInYear = 12;

    public bool IsTime => Unit <= QuantityUnit.Years;

    /// <summary>Null if it is not measured in months or years.</summary>
    public int? InMonths =>
        Unit switch
        {
            QuantityUnit.Months => Amount,
            QuantityUnit.Years or QuantityUnit.Age => Amount * MonthsInYear,
            _ => null,
        };

    /// <summary>The number alone: "40", "2/3", "20%".</summary>
    public string Figure =>
        Unit != QuantityUnit.Share ? $"{Amount}"
        : Whole == Percent ? $"{Amount}%"
        : $"{Amount}/{Whole}";

    public Text Words =>
        Unit switch
        {
            QuantityUnit.WorkingDays => new($"{Amount} ngày làm việc", Plural.Format(Amount, "working day")),
            QuantityUnit.Days => new($"{Amount} ngày", Plural.Format(Amount, "day")),
            QuantityUnit.Months => new($"{Amount} tháng", Plural.Format(Amount, "month")),
            QuantityUnit.Years => new($"{Amount} năm", Plural.Format(Amount, "year")),
            QuantityUnit.Age => new($"{Amount} tuổi", $"{Amount} years of age"),
            QuantityUnit.Times => new($"{Amount} lần", Plural.Format(Amount, "time")),
            QuantityUnit.People => new($"{Amount} người", Plural.Format(Amount, "person", "people")),
            QuantityUnit.Share when IsStrict is null => new(Figure, Figure),
            QuantityUnit.Share when IsStrict.Value => new($"trên {Figure}", $"more than {Figure}"),
            QuantityUnit.Share => new($"ít nhất {Figure}", $"at least {Figure}"),
        };

    /// <summary>
    /// Whether both quantities are on the same scale. Days and working days share a scale, and so do months and years.
    /// </summary>
    public bool HasSameScale(Quantity other) => ScaleOf(Unit) == ScaleOf(other.Unit);

    /// <summary>
    /// Whether both quantities are equal in meaning. Five years are 60 months, and 20% is a fifth. But 30 days are not
    /// 30 working days.
    /// </summary>
    public bool IsEquivalentTo(Quantity other)
    {
        if (InMonths is { } months)
            return months == other.InMonths;
        var differsInStrictness = IsStrict is not null && other.IsStrict is not null && IsStrict != other.IsStrict;
        return Unit == other.Unit && (long)Amount * other.Whole == (long)other.Amount * Whole && !differsInStrictness;
    }

    /// <summary>Returns this quantity in the unit of another one, if that gives a whole number. Otherwise it stays as it is.</summary>
    public Quantity ConvertToUnitOf(Quantity other)
    {
        if (InMonths is { } months && (other with { Amount = 1 }).InMonths is { } step && months % step == 0)
            return other with { Amount = months / step };
        if (Unit == QuantityUnit.Share && other.Whole == Percent && Amount * Percent % Whole == 0)
            return this with { Amount = Amount * Percent / Whole, Whole = Percent };
        return this;
    }

    private static QuantityUnit ScaleOf(QuantityUnit unit) =>
        unit switch
        {
            QuantityUnit.WorkingDays => QuantityUnit.Days,
            QuantityUnit.Years => QuantityUnit.Months,
            _ => unit,
        };
}

/// <summary>A quantity at its place in a text.</summary>
public sealed record StatedQuantity(Quantity Quantity, int Start, int Length)
{
    public int End => Start + Length;
}
