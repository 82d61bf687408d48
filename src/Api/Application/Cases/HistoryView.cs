using System.Text.Json.Serialization;

namespace Procedures.Api.Application.Cases;

/// <summary>A case's history as sentences, oldest first; one entry is one accepted action.</summary>
public sealed record HistoryView(IReadOnlyList<HistoryEntryView> Entries);

/// <param name="On">the day it happened on paper; <paramref name="EnteredLater"/> is true if it was entered on a later day</param>
/// <param name="By">the person, or "Hệ thống"</param>
/// <param name="Post">the post through which the person acted; null for the clock</param>
/// <param name="Lines">what happened, the main thing first</param>
public sealed record HistoryEntryView(
    int Number,
    DateTimeOffset At,
    DateOnly On,
    bool EnteredLater,
    string By,
    string? Post,
    IReadOnlyList<HistoryLineView> Lines
)
{
    /// <summary>Nobody gave the step a day, in a case that was entered after the fact.</summary>
    [JsonIgnore]
    public bool IsDayOfEntry { get; init; }
}

/// <param name="Kind">the kind of event ("work-item-completed"), for a mark beside the sentence</param>
/// <param name="Note">a reason or remark in the person's own words</param>
/// <param name="Step">the step it is about</param>
public sealed record HistoryLineView(string Kind, string Sentence, string? Note, string? Step)
{
    /// <summary>For a reminder or notice: whether its emails wait, were sent, or have failed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DeliveryView>? Deliveries { get; init; }
}
