using System.Text.Json.Serialization;
using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>The occasion for which a case is opened only once: its period, and the values that its opening names.</summary>
public sealed record Occasion(Period? Period)
{
    public DateOnly? Planned { get; init; }

    /// <summary>The last day on which the case may be entered.</summary>
    public DateOnly? Closes { get; init; }
    public ImmutableArray<string> Once { get; init; }

    /// <summary>The record for which the case was opened, as it was then.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public JsonElement? Record { get; init; }

    /// <summary>Returns an error if the occasion has a planned date and the given day is outside its period.</summary>
    /// <param name="name">the label of the date: "Ngày họp"</param>
    internal Text? DateError(Text name, DateOnly on) =>
        Planned is null || Period is not { } period || period.Contains(on)
            ? null
            : new(
                $"{name.Vi} {on.Print()} không thuộc kỳ {period.Name.Vi}.",
                $"{name.En} {on.Print()} is not in {period.Name.En}."
            );

    /// <summary>The key that distinguishes this occasion from all others of the same subject.</summary>
    [JsonIgnore]
    public string Key => string.Join('|', Once.IsDefault ? [Period?.Id ?? ""] : Once.Insert(0, Period?.Id ?? ""));
}

/// <summary>The outcomes with which a case of a period may end automatically. A workflow may give them other labels.</summary>
public static class PeriodEnds
{
    /// <summary>Nothing was entered in time. Whoever enters it later opens the case again.</summary>
    public const string NoEntry = "no-entry";

    /// <summary>The subject turned out not to be concerned. The case is counted nowhere.</summary>
    public const string OutOfScope = "out-of-scope";

    /// <summary>A person has stated, with a reason, that it was not held.</summary>
    public const string NotHeld = "not-held";

    public static Text? NameOf(string? outcome) =>
        outcome switch
        {
            NoEntry => new("Chưa có thông tin", "No entry"),
            OutOfScope => new("Không thuộc diện", "Not applicable"),
            CaseEnds.Discarded => new("Đã hủy", "Discarded"),
            CaseEnds.SubjectDied => new("Kết thúc vì từ trần", "Closed (deceased)"),
            _ => ClosingReasons.NameOf(outcome),
        };
}

/// <summary>The kinds of notice about periods, used in place of a step id. The stored names never change.</summary>
public static class PeriodNews
{
    /// <summary>Several periods in a row have no entry.</summary>
    public const string Missed = Deadline.Closing;

    /// <summary>One of those periods was entered later.</summary>
    public const string Entered = "entered-later";

    public static Text? NameOf(string of) =>
        of switch
        {
            Missed => new("Nhiều kỳ liền chưa có thông tin", "Consecutive periods without an entry"),
            Entered => new("Đã nhập sau", "Entered late"),
            _ => null,
        };
}
