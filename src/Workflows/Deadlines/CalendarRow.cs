using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>What a row says about its day: a weekday off, or a Saturday (or Sunday) that is worked to make up for one.</summary>
[JsonConverter(typeof(EnumNameConverter<DayKind>))]
public enum DayKind
{
    [JsonStringEnumMemberName("off")]
    Off,

    [JsonStringEnumMemberName("working")]
    Working,
}

/// <summary>One day that differs from the plain Monday-to-Friday week, with the paper that says so.</summary>
/// <param name="Source">the document, or the place where it was reported</param>
/// <param name="Provisional">true until the yearly notice is out; counts that depend on the row say "lịch tạm tính"</param>
public sealed record CalendarRow(
    DateOnly Day,
    DayKind Kind,
    string Vi,
    string En,
    string Source,
    Confidence State,
    bool Provisional
);
