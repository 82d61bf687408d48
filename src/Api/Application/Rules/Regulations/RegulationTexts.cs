using System.Collections.Concurrent;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>The passage that a value cites, in the office's copy of the text.</summary>
/// <param name="Clauses">empty if the text has no such clause</param>
public sealed record CitedPassageView(string Rule, string Words, string Citation, IReadOnlyList<ClauseView> Clauses);

/// <summary>Loads the clauses of uploaded regulations. Clauses never change, so the texts in use are cached.</summary>
[Singleton]
public sealed class RegulationTexts(RegulationStore regulations, ReferenceDataCache referenceData, CaseClock clock)
{
    private const int MaxCached = 8;

    private readonly ConcurrentDictionary<string, RegulationText> cached = [];

    /// <summary>Whether officials can open the passage of a value.</summary>
    /// <param name="rule">its id, or "id@version" as a case has recorded it</param>
    public bool HasPassage(string? rule) => ValueWithText(rule) is not null;

    /// <inheritdoc cref="HasPassage"/>
    public async Task<CitedPassageView?> PassageAsync(
        string? rule,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (
            ValueWithText(rule) is not { } value
            || await FindAsync(referenceData.Current.TextOf(value.Basis), cancel) is not { } text
        )
            return null;
        var cited = text.FindCited(value.Basis!.Article);
        var withParts = Enumerable
            .Range(0, text.Clauses.Length)
            .Where(index => cited.Contains(index) || text.Above(index).Any(cited.Contains));
        var citation = (value.Basis with { Note = null }).InFull;
        return new(
            value.Id,
            language.Say(value.Vi, value.En),
            citation,
            ClauseViews.Build(text, [.. withParts], neighbours: 0)
        );
    }

    internal async Task<RegulationText?> FindAsync(StoredRegulation? regulation, CancellationToken cancel)
    {
        if (regulation is null)
            return null;
        if (cached.TryGetValue(regulation.Id, out var text))
            return text;
        if (await regulations.ClausesAsync(regulation.Id, cancel) is not { } json)
            return null;
        if (cached.Count >= MaxCached)
            cached.Clear();
        return cached[regulation.Id] = new(JsonSerializer.Deserialize<ImmutableArray<Clause>>(json));
    }

    /// <summary>
    /// Finds the version of a value that cites an uploaded text. It tries the version that the case recorded, then the
    /// current version if that has the same content.
    /// </summary>
    private RuleValue? ValueWithText(string? rule)
    {
        var data = referenceData.Current;
        if (rule is null || data.Regulations.IsEmpty)
            return null;
        var recorded = data.Rules.Find(rule);
        data.Rules.TryAt(recorded?.Id ?? rule, clock.Today, out var current, data.Province);
        RuleValue?[] values = [recorded, recorded is null || recorded.Content == current?.Content ? current : null];
        return Array.Find(values, value => value?.Basis?.Article is not null && data.TextOf(value.Basis) is not null);
    }
}
