using System.Collections.Frozen;
using System.Diagnostics.CodeAnalysis;
using Procedures.Overrides;

namespace Procedures.Rules;

/// <summary>All rule values, looked up by id and date. Immutable.</summary>
public sealed class RuleBook
{
    // newest first, so that the first value that has begun by the day is the one that counts
    private readonly FrozenDictionary<(string Id, string Scope), ImmutableArray<RuleValue>> values;
    private readonly FrozenDictionary<string, RuleValue> valuesByRecordedId;
    private readonly OverrideSet overrides;

    private RuleBook(IEnumerable<RuleValue> all, Regulations? regulations = null)
    {
        Regulations = regulations ?? Regulations.None;
        All = Sort(all);
        values = All.GroupBy(value => (value.Id, value.Scope))
            .ToFrozenDictionary(
                group => group.Key,
                group => group.OrderByDescending(value => value.From).ToImmutableArray()
            );
        foreach (var group in values.Values)
            ThrowIfOverlapping(group);
        overrides = OverrideSet.Empty;
        valuesByRecordedId = All.DistinctBy(value => value.Recorded).ToFrozenDictionary(value => value.Recorded);
    }

    private RuleBook(RuleBook shipped, OverrideSet overrides)
    {
        values = shipped.values;
        Regulations = shipped.Regulations.WithOverrides(overrides);
        this.overrides = overrides;
        var overrideValues = overrides
            .Entries.Where(entry => entry is { Kind: RuleOverride.Kind, Content: not null })
            .ToDictionary(entry => entry.Number, RuleOverride.ToRuleValue);
        All = Sort([
            .. shipped.All,
            .. overrides
                .Keys(RuleOverride.Kind)
                .SelectMany(key => overrides.CurrentEntriesOf(RuleOverride.Kind, key))
                .Where(entry => entry.Content is not null)
                .Select(entry => overrideValues[entry.Number]),
        ]);
        valuesByRecordedId = shipped
            .valuesByRecordedId.Values.Concat(overrideValues.Values)
            .DistinctBy(value => value.Recorded)
            .ToFrozenDictionary(value => value.Recorded);
    }

    /// <summary>All values, by id, scope and first day. Overrides that a later one replaced are left out.</summary>
    public IReadOnlyCollection<RuleValue> All { get; }

    /// <summary>
    /// Which edition of a regulation replaced which, including the editions that the office has put in force.
    /// </summary>
    public Regulations Regulations { get; }

    private IReadOnlyDictionary<string, bool>? Flags { get; init; }

    /// <summary>For each rule id, the ids of the rules that refer to it.</summary>
    private ILookup<string, string> Dependents =>
        field ??= All.SelectMany(value => value.Content.ReferencedRuleIds, (value, used) => (Used: used, value.Id))
            .ToLookup(reference => reference.Used, reference => reference.Id);

    /// <summary>Returns a rule's id, and the ids of all rules that refer to it directly or through others.</summary>
    internal HashSet<string> WithDependents(string id)
    {
        HashSet<string> found = [id];
        var unvisited = new Queue<string>(found);
        while (unvisited.TryDequeue(out var used))
            foreach (var dependent in Dependents[used].Where(found.Add))
                unvisited.Enqueue(dependent);
        return found;
    }

    /// <summary>Returns the book with the office's overrides. Where an override applies, it replaces the shipped value.</summary>
    /// <exception cref="FormatException">An entry cannot be read.</exception>
    public RuleBook WithOverrides(OverrideSet layer) =>
        layer.Keys(RuleOverride.Kind).Any() || layer.Keys(UploadedEdition.Kind).Any() ? new(this, layer) : this;

    /// <summary>Returns the book in which these yes-or-no rules have the given values on every day.</summary>
    /// <exception cref="FormatException">An id is not that of such a rule.</exception>
    internal RuleBook WithFlags(IReadOnlyDictionary<string, bool> flags)
    {
        var known = All.Where(value => value.Content is FlagRule).Select(value => value.Id);
        return flags.Keys.Except(known).FirstOrDefault() is { } unknown
            ? throw new FormatException($"“{unknown}” is not a yes-or-no rule")
            : new(this, overrides) { Flags = flags };
    }

    /// <summary>Returns the value that a case recorded as "id@version", even if it was replaced. Null if it is unknown.</summary>
    public RuleValue? Find(string recordedId) => valuesByRecordedId.GetValueOrDefault(recordedId);

    /// <summary>
    /// Reads rule files: <c>{"rules": [{id, version, content: {kind, …}, basis, from, to, scope, state, vi, en,
    /// note?}]}</c>. The competence table, an object with "rows", is ignored.
    /// </summary>
    /// <exception cref="FormatException">
    /// A file is neither a rule file nor the competence table, a property is unknown or missing, or two values of one id and scope share a
    /// day or a version.
    /// </exception>
    public static RuleBook Load(IEnumerable<string> jsonTexts) => new(jsonTexts.SelectMany(Read));

    /// <summary>Reads rule files. A value whose source has been replaced on the day in question also names the later text.</summary>
    internal static RuleBook LoadWith(IEnumerable<string> jsonTexts, Regulations regulations) =>
        new(jsonTexts.SelectMany(Read), regulations);

    /// <summary>A book of values that were read elsewhere.</summary>
    /// <exception cref="FormatException">Two values of one id and scope overlap or have the same version.</exception>
    public static RuleBook Create(IEnumerable<RuleValue> values) => new(values);

    /// <summary>
    /// Returns the value in force on a date. A provincial value takes precedence over the national one.
    /// </summary>
    /// <exception cref="RuleNotInForce">No value holds on that day.</exception>
    public RuleValue GetValue(string id, DateOnly on, string? province = null) =>
        TryAt(id, on, out var value, province) ? value : throw new RuleNotInForce(id, on);

    public bool TryAt(string id, DateOnly on, [NotNullWhen(true)] out RuleValue? value, string? province = null)
    {
        value = (province is null ? null : FindInScope(id, province, on)) ?? FindInScope(id, RuleValue.Country, on);
        if (value is not null && Flags is not null && Flags.TryGetValue(id, out var isOn))
            value = value with { Content = new FlagRule(isOn) };
        return value is not null;
    }

    /// <summary>Whether the id is known at all, on any day. For the checks of a definition.</summary>
    public bool IsKnown(string id) =>
        values.Keys.Any(key => key.Id == id)
        || overrides.Keys(RuleOverride.Kind).Any(key => RuleOverride.ParseKey(key).Id == id);

    private RuleValue? FindInScope(string id, string scope, DateOnly on)
    {
        if (overrides.Find(RuleOverride.Kind, RuleOverride.Key(id, scope), on) is { } entry)
            return valuesByRecordedId[RuleOverride.RecordedIdOf(entry)];
        if (!values.TryGetValue((id, scope), out var group))
            return null;
        foreach (var value in group)
            if (value.From <= on)
                return value.CoversDay(on) ? WithSuccessor(value, on) : null;
        return null;
    }

    private RuleValue WithSuccessor(RuleValue value, DateOnly on) =>
        Regulations.FindReplacement(value.Basis, on) is { } later
            ? value with
            {
                Basis = value.Basis! with { ReplacedBy = later.Number },
            }
            : value;

    private static ImmutableArray<RuleValue> Sort(IEnumerable<RuleValue> all) =>
        [
            .. all.OrderBy(value => value.Id, StringComparer.Ordinal)
                .ThenBy(value => value.Scope, StringComparer.Ordinal)
                .ThenBy(value => value.From),
        ];

    private static void ThrowIfOverlapping(ImmutableArray<RuleValue> newestFirst)
    {
        for (var i = 0; i < newestFirst.Length; i++)
        {
            var value = newestFirst[i];
            if (value.To < value.From)
                throw new FormatException($"rule {value} ends before it begins");
            if (newestFirst.Take(i).Any(other => other.Version == value.Version))
                throw new FormatException($"rule {value.Id} has two values of version {value.Version}");
            // A value without a last day ends when a newer one begins. An explicit last day that overlaps the newer value is an error.
            if (i > 0 && (newestFirst[i - 1].From == value.From || value.To >= newestFirst[i - 1].From))
                throw new FormatException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"rule {value.Id}: {value.Version} and {newestFirst[i - 1].Version} are both in force on {newestFirst[i - 1].From:yyyy-MM-dd}"
                    )
                );
        }
    }

    /// <summary>The values of one rule file.</summary>
    /// <exception cref="FormatException">As for <see cref="Load"/>.</exception>
    internal static IEnumerable<RuleValue> Read(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            if (document.RootElement.ValueKind == JsonValueKind.Object)
            {
                if (document.RootElement.TryGetProperty("rules", out var rules))
                    return rules.Deserialize<ImmutableArray<RuleValue>>(RuleJson.Strict);
                if (document.RootElement.TryGetProperty("rows", out _))
                    return []; // the competence table is in the same folder as the rules
            }
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            throw new FormatException($"a rule file cannot be read: {exception.Message}", exception);
        }
        throw new FormatException("a rule file must be an object with \"rules\"");
    }
}
