using System.Collections.Immutable;

namespace Procedures.Own;

/// <summary>Everything that the office entered over what comes with the program, to be asked by kind, key and day. Immutable; part of the register that every step reads.</summary>
public sealed class OwnLayer
{
    public static readonly OwnLayer Empty = new([]);

    private readonly ImmutableDictionary<(string Kind, string Key), ImmutableArray<OwnEntry>> standing;

    private OwnLayer(ImmutableArray<OwnEntry> entries)
    {
        Entries = entries;
        standing = entries
            .GroupBy(entry => (entry.Kind, entry.Key))
            .ToImmutableDictionary(
                group => group.Key,
                group =>
                    group
                        .GroupBy(entry => entry.From)
                        .Select(same => same.MaxBy(entry => entry.Number)!)
                        .OrderBy(entry => entry.From)
                        .ToImmutableArray()
            );
    }

    /// <summary>All that was ever entered, in that order; what was replaced, too.</summary>
    public ImmutableArray<OwnEntry> Entries { get; }

    /// <summary>The number of the last entry; 0: nothing was entered yet.</summary>
    public int Last => Entries.IsEmpty ? 0 : Entries[^1].Number;

    /// <summary>The same with more entries, whose numbers follow.</summary>
    public OwnLayer With(params IEnumerable<OwnEntry> later) =>
        later.OrderBy(entry => entry.Number).ToImmutableArray() is { IsEmpty: false } more
            ? new([.. Entries, .. more])
            : this;

    /// <summary>The things of a kind about which something was entered.</summary>
    public IEnumerable<string> Keys(string kind) =>
        standing.Keys.Where(key => key.Kind == kind).Select(key => key.Key).Order(StringComparer.Ordinal);

    /// <summary>The entries about a thing that no later one of the same day replaced, by first day.</summary>
    public ImmutableArray<OwnEntry> Standing(string kind, string key) => standing.GetValueOrDefault((kind, key), []);

    /// <summary>What the office says about a thing on a day: of those that cover it, the entry that began last. Null: what comes with the program holds.</summary>
    public OwnEntry? At(string kind, string key, DateOnly on) =>
        standing.TryGetValue((kind, key), out var entries)
        && entries.LastOrDefault(entry => entry.Covers(on)) is { Content: not null } entry
            ? entry
            : null;
}
