using Procedures.Rules;

namespace Procedures.Overrides;

/// <summary>The content of an item over a range of days, either shipped or entered by the office.</summary>
/// <param name="From">first day; null: no known start</param>
/// <param name="To">last day; null: until something else begins</param>
public sealed record ContentPeriod(DateOnly? From, DateOnly? To, JsonElement Content)
{
    public LegalBasis? Basis { get; init; }
    public Confidence State { get; init; } = Confidence.Confirmed;

    /// <summary>What is not certain about it.</summary>
    public string? Note { get; init; }

    /// <summary>The override that it comes from; null if it is shipped.</summary>
    public OverrideEntry? Entry { get; init; }

    public bool Covers(DateOnly day) => !(day < From) && !(day > To);

    /// <summary>
    /// Applies the overrides to the shipped content and returns the periods, oldest first. Days without content are
    /// left out.
    /// </summary>
    /// <param name="shipped">ordered by first day; a period without a last day ends when the next begins</param>
    /// <param name="entries">the current overrides, ordered by first day</param>
    public static ImmutableArray<ContentPeriod> ApplyOverrides(
        ImmutableArray<ContentPeriod> shipped,
        ImmutableArray<OverrideEntry> entries
    )
    {
        // the days on which something begins and the days after something ends; nothing changes between two of them
        var days = shipped
            .SelectMany(period => new[] { period.From ?? DateOnly.MinValue, DayAfter(period.To) })
            .Concat(entries.SelectMany(entry => new[] { entry.From, DayAfter(entry.To) }))
            .Where(day => day != DateOnly.MaxValue)
            .Distinct()
            .Order()
            .ToArray();
        var result = new List<(ContentPeriod Source, ContentPeriod Shown)>();
        var periodsByEntryNumber = entries
            .Where(entry => entry.Content is not null)
            .ToDictionary(
                entry => entry.Number,
                entry => new ContentPeriod(entry.From, entry.To, entry.Content!.Value)
                {
                    Basis = entry.Basis,
                    State = entry.State,
                    Entry = entry,
                }
            );
        for (var i = 0; i < days.Length; i++)
        {
            if (FindPeriodOn(days[i]) is not { } source)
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
        return [.. result.Select(period => period.Shown)];

        ContentPeriod? FindPeriodOn(DateOnly day) =>
            entries.LastOrDefault(entry => entry.Covers(day)) is { Content: not null } entry
                ? periodsByEntryNumber[entry.Number]
            : shipped.LastOrDefault(candidate => !(day < candidate.From)) is { } period && period.Covers(day) ? period
            : null;
    }

    private static DateOnly DayAfter(DateOnly? day) =>
        day is { } last && last < DateOnly.MaxValue ? last.AddDays(1) : DateOnly.MaxValue;
}
