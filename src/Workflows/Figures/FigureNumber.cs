using System.Text.Json.Serialization;

namespace Procedures.Figures;

/// <summary>
/// A number in a report. Unknown, a share of nothing, and zero are three different values, printed as "chưa có", "–" and 0. Numbers are
/// compared by their counts, never by their printed text.
/// </summary>
/// <param name="N">the count; null: unknown</param>
/// <param name="Of">the total of which it is a part; null: it is not a share</param>
public readonly record struct FigureNumber(
    [property: JsonPropertyName("n")] long? N,
    [property: JsonPropertyName("of")] long? Of = null
)
{
    /// <summary>An unknown number.</summary>
    public static readonly FigureNumber Unknown;

    /// <summary>The label shown beside a number that is only partly known.</summary>
    public static readonly Text Partial = new("số liệu một phần", "partial data");

    /// <summary>Returns the number of events in a period. If the register began within the period, a count of zero is unknown.</summary>
    /// <param name="registerStart">the first day for which the register has data; null if it has none</param>
    public static FigureNumber FromEvents(long count, FigurePeriod period, DateOnly? registerStart) =>
        registerStart <= period.First || (registerStart <= period.Last && count > 0) ? new(count) : Unknown;

    [JsonIgnore]
    public bool IsKnown => N is not null;

    /// <summary>"92,95 %", truncated and never rounded. Null if the number is unknown or has no total above zero.</summary>
    [JsonIgnore]
    public string? Percent => PercentIn(Language.Vietnamese);

    /// <summary>The percentage in the given language.</summary>
    public string? PercentIn(Language language) =>
        N is { } part && Of is { } whole and > 0 ? Procedures.Percent.FormatWithDecimals(part, whole, language) : null;

    /// <summary>The number as it is shown: "1,465/1,576", "787", "none yet" or "–".</summary>
    [JsonIgnore]
    public Text Words =>
        (N, Of) switch
        {
            (null, _) => new("chưa có", "none yet"),
            (_, 0) => new("–"),
            ({ } n, null) => Numbers.Format(n),
            ({ } n, { } of) => new(
                $"{FormatVietnamese(n)}/{FormatVietnamese(of)}",
                $"{Numbers.Format(n).En}/{Numbers.Format(of).En}"
            ),
        };

    /// <summary>Adds up shares. The sum of an empty list is unknown.</summary>
    public static FigureNumber Sum(IEnumerable<FigureNumber> parts) =>
        parts.Aggregate(Unknown, (sum, part) => new((sum.N ?? 0) + part.N, (sum.Of ?? 0) + part.Of));

    /// <summary>Returns this count minus an earlier one. Null if either is unknown.</summary>
    public long? DifferenceSince(FigureNumber before) => N - before.N;

    /// <summary>Describes the change: "down 32", "up 739" or "no change". Null if either number is unknown.</summary>
    public Text? ChangeSince(FigureNumber before) =>
        DifferenceSince(before) switch
        {
            null => null,
            0 => new("không đổi", "no change"),
            > 0 and var more => new($"tăng {FormatVietnamese(more)}", $"up {Numbers.Format(more).En}"),
            var less => new($"giảm {FormatVietnamese(-less.Value)}", $"down {Numbers.Format(-less.Value).En}"),
        };

    /// <summary>
    /// Returns the growth since another number, truncated: "+70,01 %", "−50,00 %". Null if the other number is zero or either is unknown.
    /// </summary>
    public string? GrowthSince(FigureNumber before, Language language) =>
        N is { } now && before.N is { } then and > 0
            ? $"{(now < then ? "−" : "+")}{Procedures.Percent.FormatWithDecimals(Math.Abs(now - then), then, language)}"
            : null;

    /// <summary>Formats a number in Vietnamese: 147.994.</summary>
    public static string FormatVietnamese(long number) => Language.Vietnamese.Number(number);
}
