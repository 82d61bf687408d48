using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>A change of the records of a person or an organisation. Nothing is deleted: a newer row replaces an older one.</summary>
public abstract record RecordEffect : RegisterEffect
{
    private protected RecordEffect() { }

    /// <summary>The organisation that the record is about; null if it is about a person.</summary>
    public OrganisationId? Organisation { get; init; }

    /// <summary>The row that this one replaces.</summary>
    public long? Replaced { get; init; }

    [JsonIgnore]
    public abstract RegisterRecord Row { get; }

    private protected static readonly JsonElement EmptyValues = JsonSerializer.SerializeToElement(new { });
}

/// <summary>Adds a record, such as a congress, a rating or an absence.</summary>
/// <param name="Record">the kind of record, from <see cref="RecordKinds"/></param>
/// <param name="Until">the last day on which it counts</param>
/// <param name="Replaces">it replaces the latest record of its kind</param>
/// <param name="Which">the number of the row that it replaces</param>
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
    public override RegisterRecord Row => new(0, Record, From, Until, Values ?? EmptyValues);
}

/// <summary>Changes the latest record of a kind, or the given record. The record gets new values or stops counting.</summary>
/// <param name="Values">the values that change; all others are kept</param>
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
    public override RegisterRecord Row => new(0, Record, From, Until, Values ?? EmptyValues, State);
}
