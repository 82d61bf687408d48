namespace Procedures.Running;

/// <summary>Error messages by field path, collected while a form is read.</summary>
internal sealed class Errors(IEnumerable<KeyValuePair<string, ImmutableArray<Text>>> found)
{
    private ImmutableSortedDictionary<string, ImmutableArray<Text>> byPath = found.ToImmutableSortedDictionary(
        pair => pair.Key,
        pair => pair.Value
    );

    public bool IsEmpty => byPath.IsEmpty;

    public bool Has(string path) => byPath.ContainsKey(path);

    public void Add(string path, Text sentence) =>
        byPath = byPath.SetItem(path, [.. byPath.GetValueOrDefault(path, []), sentence]);

    public Errors Without(Func<string, bool> isIgnored) => new(byPath.Where(error => !isIgnored(error.Key)));

    public Refusal ToRefusal() => Refusal.Invalid(byPath);
}
