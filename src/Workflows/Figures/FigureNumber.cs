using System.Text.Json.Serialization;
using Procedures.Definitions;

namespace Procedures.Figures;

/// <summary>
/// A number of a report. Nobody knows it, there is nothing to measure it by, and zero are three things: "chưa có", "–" and 0.
/// Two numbers are compared by what they count, never by what is printed of them.
/// </summary>
/// <param name="N">how many there are; null: nobody knows</param>
/// <param name="Of">of how many; null: it is no part of anything</param>
public readonly record struct FigureNumber(
    [property: JsonPropertyName("n")] long? N,
    [property: JsonPropertyName("of")] long? Of = null
)
{
    /// <summary>Nobody knows it.</summary>
    public static readonly FigureNumber Unknown;

    /// <summary>Stands beside a number of which only a part is known.</summary>
    public static readonly Text Partial = new("chưa đủ", "incomplete");

    /// <summary>How often something happened in a period. Where the register began within the period, it cannot say that nothing happened.</summary>
    /// <param name="begins">the first day that the register knows; null: it knows none</param>
    public static FigureNumber OfEvents(long count, FigurePeriod period, DateOnly? begins) =>
        begins <= period.First || (begins <= period.Last && count > 0) ? new(count) : Unknown;

    [JsonIgnore]
    public bool IsKnown => N is not null;

    /// <summary>"92,95 %", cut off and never rounded; null where there is nothing to measure by.</summary>
    [JsonIgnore]
    public string? Percent => N is { } part && Of is { } whole and > 0 ? Procedures.Percent.InFull(part, whole) : null;

    /// <summary>"1.465/1.576", "787", "chưa có", "–".</summary>
    [JsonIgnore]
    public Text Words =>
        (N, Of) switch
        {
            (null, _) => new("chưa có", "none yet"),
            (_, 0) => new("–"),
            ({ } n, null) => new(Written(n)),
            ({ } n, { } of) => new($"{Written(n)}/{Written(of)}"),
        };

    /// <summary>Several together, each a part of something; of none nothing is known.</summary>
    public static FigureNumber Sum(IEnumerable<FigureNumber> parts) =>
        parts.Aggregate(Unknown, (sum, part) => new((sum.N ?? 0) + part.N, (sum.Of ?? 0) + part.Of));

    /// <summary>Whether it is more than so many per cent: 4.103 of 4.558 is more than 90 %, 4.102 is not.</summary>
    public bool IsAbove(int percent) => N is { } part && Of is { } whole and > 0 && part * 100 > whole * (long)percent;

    /// <summary>By how much it has changed since another; null where one of them is not known.</summary>
    public long? Since(FigureNumber before) => N - before.N;

    /// <summary>"giảm 32", "tăng 739", "không đổi"; null where one of them is not known.</summary>
    public Text? ChangeSince(FigureNumber before) =>
        Since(before) switch
        {
            null => null,
            0 => new("không đổi", "the same"),
            > 0 and var more => new($"tăng {Written(more)}", $"{Written(more)} more"),
            var less => new($"giảm {Written(-less.Value)}", $"{Written(-less.Value)} fewer"),
        };

    /// <summary>"+70,01 %", "−50,00 %": how much it has grown since another, cut off; null where that one is nothing or not known.</summary>
    public string? GrowthSince(FigureNumber before) =>
        N is { } now && before.N is { } then and > 0
            ? $"{(now < then ? "−" : "+")}{Procedures.Percent.InFull(Math.Abs(now - then), then)}"
            : null;

    /// <summary>147.994</summary>
    public static string Written(long number) => number.ToString("#,0", Vietnamese.Culture);
}
