using Procedures.Rules;

namespace Procedures.Overrides;

/// <summary>
/// An override: what an office entered in place of shipped content, from a given day. Entries are only added. If two begin on the same day,
/// the later one applies and the earlier one stays in the history.
/// </summary>
/// <param name="Number">the sequence number, in the order of entry</param>
/// <param name="Kind">the id of an <see cref="OverrideKind"/>, or <see cref="UploadedEdition.Kind"/></param>
/// <param name="Key">the item within its kind: the id of a rule, a matter, a role, the name of a template</param>
/// <param name="From">the first day on which it applies</param>
/// <param name="To">last day, after which the entry before it applies again; null: until the next one begins</param>
/// <param name="Content">the content in the format of its kind; null: the shipped content applies again from that day</param>
public sealed record OverrideEntry(
    int Number,
    string Kind,
    string Key,
    DateOnly From,
    DateOnly? To,
    JsonElement? Content
)
{
    /// <summary>Its legal basis; null if there is none yet.</summary>
    public LegalBasis? Basis { get; init; }
    public Confidence State { get; init; } = Confidence.Assumed;

    /// <summary>The reason that the user gave for the entry.</summary>
    public string Reason { get; init; } = "";

    /// <summary>The shipped content for this key at the time of entry. If an upgrade changes that content, somebody reviews both.</summary>
    public JsonElement? Over { get; init; }
    public string ByName { get; init; } = "";
    public Instant At { get; init; }

    /// <summary>Whether the day is within from and to.</summary>
    public bool Covers(DateOnly day) => From <= day && !(day > To);
}
