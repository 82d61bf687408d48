namespace Procedures.Overrides;

/// <summary>All overrides of the office, queried by kind, key and day. Immutable.</summary>
public sealed class OverrideSet
{
    public static readonly OverrideSet Empty = new([]);

    private readonly ImmutableDictionary<(string Kind, string Key), ImmutableArray<OverrideEntry>> currentEntriesByItem;

    private OverrideSet(ImmutableArray<OverrideEntry> entries)
    {
        Entries = entries;
        currentEntriesByItem = entries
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

    /// <summary>All entries in the order of entry, including replaced ones.</summary>
    public ImmutableArray<OverrideEntry> Entries { get; }

    /// <summary>The number of the last entry; 0: nothing was entered yet.</summary>
    public int Last => Entries.IsEmpty ? 0 : Entries[^1].Number;

    /// <summary>Returns a set with additional entries, which must have higher numbers.</summary>
    public OverrideSet With(params IEnumerable<OverrideEntry> later) =>
        later.OrderBy(entry => entry.Number).ToImmutableArray() is { IsEmpty: false } more
            ? new([.. Entries, .. more])
            : this;

    /// <summary>Returns the keys of a kind that have entries.</summary>
    public IEnumerable<string> Keys(string kind) =>
        currentEntriesByItem.Keys.Where(key => key.Kind == kind).Select(key => key.Key).Order(StringComparer.Ordinal);

    /// <summary>Returns an item's entries by first day, without those that a later entry for the same day replaced.</summary>
    public ImmutableArray<OverrideEntry> CurrentEntriesOf(string kind, string key) =>
        currentEntriesByItem.GetValueOrDefault((kind, key), []);

    /// <summary>Returns the override of an item on a day: the covering entry that began last. Null if the shipped content applies.</summary>
    public OverrideEntry? Find(string kind, string key, DateOnly on) =>
        currentEntriesByItem.TryGetValue((kind, key), out var entries)
        && entries.LastOrDefault(entry => entry.Covers(on)) is { Content: not null } entry
            ? entry
            : null;
}
