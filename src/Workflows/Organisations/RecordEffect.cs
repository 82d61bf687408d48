using System.Text.Json;
using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>A change of what is noted beside a person's or an organisation's own row. Nothing is deleted: a newer row stands in the place of an older one.</summary>
public abstract record RecordEffect : RegisterEffect
{
    private protected RecordEffect() { }

    /// <summary>Of which organisation; null: it is noted of a person.</summary>
    public OrganisationId? Organisation { get; init; }

    /// <summary>The row in whose place this one stands.</summary>
    public long? Replaced { get; init; }

    [JsonIgnore]
    public abstract RegisterRecord Row { get; }

    private protected static readonly JsonElement Nothing = JsonSerializer.SerializeToElement(new { });
}

/// <summary>A row more: a congress, a rating, an absence.</summary>
/// <param name="Record">its kind, of <see cref="RecordKinds"/></param>
/// <param name="Until">the last day on which it counts</param>
/// <param name="Replaces">it takes the place of the latest of its kind</param>
/// <param name="Which">the number of the row whose place it takes</param>
public sealed record Recorded(
    [property: JsonRequired] string Record,
    [property: JsonRequired] DateOnly From,
    JsonElement? Values = null,
    DateOnly? Until = null,
    bool Replaces = false,
    long? Which = null
) : RecordEffect
{
    [JsonIgnore]
    public override RegisterRecord Row => new(0, Record, From, Until, Values ?? Nothing);
}

/// <summary>The latest row of a kind, or the one that is named, says something else from now on, or counts no more.</summary>
/// <param name="Values">those that are others now; all others stay</param>
/// <param name="Which">the number of the row</param>
/// <param name="State">one of <see cref="RegisterRecord.States"/></param>
public sealed record RecordChanged(
    [property: JsonRequired] string Record,
    DateOnly From = default,
    JsonElement? Values = null,
    long? Which = null,
    DateOnly? Until = null,
    string? State = null
) : RecordEffect
{
    [JsonIgnore]
    public override RegisterRecord Row => new(0, Record, From, Until, Values ?? Nothing, State);
}
