using Procedures.Rules;

namespace Procedures.Own;

/// <summary>The content of an item over a range of days, either shipped or entered by the office.</summary>
/// <param name="From">first day; null: no known start</param>
/// <param name="To">last day; null: until something else begins</param>
public sealed record Stretch(DateOnly? From, DateOnly? To, JsonElement Content)
{
    public LegalBasis? Basis { get; init; }
    public Confidence State { get; init; } = Confidence.Confirmed;

    /// <summary>What is not certain about it.</summary>
    public string? Note { get; init; }

    /// <summary>The override that it comes from; null if it is shipped.</summary>
    public OwnEntry? Entry { get; init; }

    public bool Covers(DateOnly day) => !(day < From) && !(day > To);

    /// <summary>Lays the overrides over the shipped content and returns the stretches, oldest first. Days without content are left out.</summary>
    /// <param name="shipped">ordered by first day; a stretch without a last day ends when the next begins</param>
    /// <param name="own">the current overrides, ordered by first day</param>
    public static ImmutableArray<Stretch> Lay(ImmutableArray<Stretch> shipped, ImmutableArray<OwnEntry> own)
    {
        // the days on which something begins and the days after something ends; nothing changes between two of them
        var days = shipped
            .SelectMany(stretch => new[] { stretch.From ?? DateOnly.MinValue, After(stretch.To) })
            .Concat(own.SelectMany(entry => new[] { entry.From, After(entry.To) }))
            .Where(day => day != DateOnly.MaxValue)
            .Distinct()
            .Order()
            .ToArray();
        var result = new List<(Stretch Source, Stretch Shown)>();
        var overrides = own.Where(entry => entry.Content is not null)
            .ToDictionary(
                entry => entry.Number,
                entry => new Stretch(entry.From, entry.To, entry.Content!.Value)
                {
                    Basis = entry.Basis,
                    State = entry.State,
                    Entry = entry,
                }
            );
        for (var i = 0; i < days.Length; i++)
        {
            if (On(days[i]) is not { } source)
                continue;
            DateOnly? until = i + 1 < days.Length ? days[i + 1].AddDays(-1) : null;
            if (
                result is [.., var last]
                && ReferenceEquals(last.Source, source)
                && last.Shown.To?.AddDays(1) == days[i]
            )
                result[^1] = (source, last.Shown with { To = until });
            else
                result.Add((source, source with { From = days[i] == DateOnly.MinValue ? null : days[i], To = until }));
        }
        return [.. result.Select(stretch => stretch.Shown)];

        Stretch? On(DateOnly day) =>
            own.LastOrDefault(entry => entry.Covers(day)) is { Content: not null } entry ? overrides[entry.Number]
            : shipped.LastOrDefault(candidate => !(day < candidate.From)) is { } stretch && stretch.Covers(day)
                ? stretch
            : null;
    }

    private static DateOnly After(DateOnly? day) =>
        day is { } last && last < DateOnly.MaxValue ? last.AddDays(1) : DateOnly.MaxValue;
}
