using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>A case's own values, overlaid with the values that its campaign was launched with.</summary>
public sealed class GivenValues(IValues caseValues, ImmutableSortedDictionary<string, JsonElement> given) : IValues
{
    // thousands of cases are given the same instance, and each reads it a dozen times
    private static readonly Recent<ImmutableSortedDictionary<string, JsonElement>, Dictionary<string, Value>> Cache =
        new(
            16,
            all => all.ToDictionary(pair => pair.Key, pair => Value.From(pair.Value)),
            ReferenceEqualityComparer.Instance
        );

    /// <returns>null if no value was given for the path</returns>
    internal static Value? GetValue(ImmutableSortedDictionary<string, JsonElement>? given, string path) =>
        given is null or { IsEmpty: true } ? null : Cache.Get(given).GetValueOrDefault(path);

    public Value GetValue(string path) => GetValue(given, path) ?? caseValues.GetValue(path);

    public Value Rule(string id) => caseValues.Rule(id);

    public Text RuleInWords(string id) => caseValues.RuleInWords(id);

    public Text? NameOf(string path) => caseValues.NameOf(path);

    public Text Describe(string path, Value value) => caseValues.Describe(path, value);

    public DateOnly AddWorkingDays(DateOnly from, int days) => caseValues.AddWorkingDays(from, days);

    public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => caseValues.LastWorkingDayOnOrBefore(day);

    public IEnumerable<IValues> MembersOf(Value? organisations) => caseValues.MembersOf(organisations);

    public Running.CaseTally? Tally(string procedure, DateOnly since) => caseValues.Tally(procedure, since);

    public IEnumerable<ObjectValue> KeptRecords(string kind, PersonId? member, OrganisationId? keeper) =>
        caseValues.KeptRecords(kind, member, keeper);

    public bool IsWithin(int organisation, int other) => caseValues.IsWithin(organisation, other);

    public Value Latest(ImmutableArray<string> paths) =>
        paths.Any(given.ContainsKey)
            ? paths.Reverse().Select(GetValue).FirstOrDefault(value => !value.IsEmpty) ?? Value.Empty
            : caseValues.Latest(paths);

    public IValues InRow(ObjectValue row) => new GivenValues(caseValues.InRow(row), given);

    internal static bool AreSame(
        ImmutableSortedDictionary<string, JsonElement>? first,
        ImmutableSortedDictionary<string, JsonElement>? other
    ) => RawEntries(first).SequenceEqual(RawEntries(other));

    private static IEnumerable<(string, string)> RawEntries(ImmutableSortedDictionary<string, JsonElement>? given) =>
        (given ?? ImmutableSortedDictionary<string, JsonElement>.Empty).Select(pair =>
            (pair.Key, pair.Value.GetRawText())
        );

    /// <summary>
    /// Returns the current values of the referenced paths, except empty ones and excluded ones.
    /// </summary>
    internal static ImmutableSortedDictionary<string, JsonElement> Collect(
        IEnumerable<Reference> references,
        Func<string, bool> isExcluded,
        IValues values
    )
    {
        var given = ImmutableSortedDictionary.CreateBuilder<string, JsonElement>(StringComparer.Ordinal);
        foreach (
            var path in references.Where(reference => !reference.IsRule).Select(reference => reference.Name).Distinct()
        )
            if (!isExcluded(path) && values.GetValue(path).ToJson() is { } value)
                given[path] = JsonSerializer.SerializeToElement(value);
        return given.ToImmutable();
    }
}
