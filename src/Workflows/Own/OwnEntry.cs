using System.Text.Json;
using Procedures.Rules;

namespace Procedures.Own;

/// <summary>
/// What an office entered over something that comes with the program, from a day. Entries are only ever added: of two that begin on one day the later one
/// counts, and the one before it stays in the history.
/// </summary>
/// <param name="Number">running, in the order in which they were entered</param>
/// <param name="Kind">the id of an <see cref="OwnKind"/></param>
/// <param name="Key">which of its kind: the id of a rule, a matter, a role, the name of a template</param>
/// <param name="From">first day it holds</param>
/// <param name="To">last day, after which the entry before it holds again; null: until the next one begins</param>
/// <param name="Content">what it says, as its kind writes it; null: from that day on what comes with the program holds again</param>
public sealed record OwnEntry(int Number, string Kind, string Key, DateOnly From, DateOnly? To, JsonElement? Content)
{
    /// <summary>The document that it stands on; null: none yet.</summary>
    public LegalBasis? Basis { get; init; }
    public Confidence State { get; init; } = Confidence.Assumed;

    /// <summary>Why it was entered, in the words of who did.</summary>
    public string Reason { get; init; } = "";

    /// <summary>What came with the program for this key when it was entered. After an upgrade that differs, somebody looks at both.</summary>
    public JsonElement? Over { get; init; }
    public string ByName { get; init; } = "";
    public Instant At { get; init; }

    /// <summary>Whether the day lies within from and to.</summary>
    public bool Covers(DateOnly day) => From <= day && !(day > To);
}
