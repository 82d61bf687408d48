using System.Text.Json.Serialization;

namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>The status of a unit. A later member is worse, so a unit takes the highest of its signals.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Signal>))]
public enum Signal
{
    /// <summary>The procedure is off, or has not begun in the unit.</summary>
    [JsonStringEnumMemberName("not-in-use")]
    NotInUse,

    /// <summary>There is no number yet, or nothing to compare it with.</summary>
    [JsonStringEnumMemberName("unknown")]
    Unknown,

    [JsonStringEnumMemberName("fine")]
    Fine,

    [JsonStringEnumMemberName("watch")]
    Watch,

    [JsonStringEnumMemberName("poor")]
    Poor,
}

/// <summary>One problem, with the action that the reader should take.</summary>
/// <param name="Lead">the beginning of the sentence, such as "Kết nạp năm 2026 chậm 5 người so với kế hoạch"</param>
/// <param name="Detail">the rest of the sentence, with how long it has lasted; it may be empty</param>
public sealed record NewsLine(Signal Signal, string Lead, string Detail, string Button, string Address)
{
    /// <summary>The icon of what the line is about. A stored line has none.</summary>
    [JsonIgnore]
    public string? Icon { get; init; }
}

/// <summary>The results of the follow-ups in a unit. It counts people.</summary>
/// <param name="Answered">includes those who then missed their promise</param>
/// <param name="Words">"Đã đôn đốc 11 người, 7 đã trả lời, 1 lỡ hẹn"</param>
public sealed record FollowUpTally(int Urged, int Answered, int Missed, string Words, string Address)
{
    /// <summary>The answers to the latest follow-ups that are still open, one on each line. Null if there is none.</summary>
    public string? LatestAnswers { get; init; }
}
