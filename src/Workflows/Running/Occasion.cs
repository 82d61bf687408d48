using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>For what a case was opened, once: its period, and the values that its opening names.</summary>
public sealed record Occasion(Period? Period)
{
    public DateOnly? Planned { get; init; }

    /// <summary>The last day on which it may be entered.</summary>
    public DateOnly? Closes { get; init; }
    public ImmutableArray<string> Once { get; init; }

    /// <summary>The record for which the case was opened, as it was then.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public JsonElement? Record { get; init; }

    /// <summary>What is planned for a day of the period happens in the period.</summary>
    /// <param name="name">what is done on the day: "Ngày họp"</param>
    internal Text? Refuses(Text name, DateOnly on) =>
        Planned is null || Period is not { } period || period.Contains(on)
            ? null
            : new(
                $"{name.Vi} {on:dd/MM/yyyy} không thuộc kỳ {period.Name.Vi}.",
                $"{name.En} {on:dd/MM/yyyy} is not in {period.Name.En}."
            );

    /// <summary>Tells this occasion from all others of the same subject.</summary>
    [JsonIgnore]
    public string Key => string.Join('|', Once.IsDefault ? [Period?.Id ?? ""] : Once.Insert(0, Period?.Id ?? ""));
}

/// <summary>How a case of a period may end by itself; a drawing may word them otherwise.</summary>
public static class PeriodEnds
{
    /// <summary>Nothing was entered in time. Whoever enters it later opens the case again.</summary>
    public const string NoEntry = "no-entry";

    /// <summary>Who it was opened for is not concerned after all; it is counted nowhere.</summary>
    public const string OutOfScope = "out-of-scope";

    /// <summary>Said by a person, with a reason.</summary>
    public const string NotHeld = "not-held";

    public static Text? NameOf(string? outcome) =>
        outcome switch
        {
            NoEntry => new("Chưa có thông tin", "No entry"),
            OutOfScope => new("Không thuộc diện", "Not concerned"),
            CaseEnds.Discarded => new("Đã hủy", "Discarded"),
            CaseEnds.SubjectDied => new("Kết thúc vì từ trần", "Ended by death"),
            _ => null,
        };
}

/// <summary>What a notice about periods is of, in the place of a step. Names on disk never change.</summary>
public static class PeriodNews
{
    /// <summary>Several in a row have no entry.</summary>
    public const string Missed = Deadline.Closing;

    /// <summary>One of those has it now.</summary>
    public const string Entered = "entered-later";

    public static Text? NameOf(string of) =>
        of switch
        {
            Missed => new("Nhiều kỳ liền chưa có thông tin", "Periods in a row without an entry"),
            Entered => new("Đã nhập sau", "Entered later"),
            _ => null,
        };
}
