using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>
/// Finds the values that are based on a regulation, and their passages. The result is not stored. A decided value is
/// one
/// whose override cites the regulation, and the cited clause is its pinned passage.
/// </summary>
[Singleton]
public sealed class RegulationChecks(
    RegulationStore regulations,
    RegulationTexts texts,
    OverrideUses uses,
    ReferenceDataCache referenceData
)
{
    /// <summary>A value that cites no text is listed only if a clause has this share of its words.</summary>
    private const double MinCoverageOfAssumed = 0.75;

    /// <param name="chosen">passages that a person has chosen, by item</param>
    /// <returns>null if no such text is ready</returns>
    internal async Task<RegulationCheck?> FindAsync(
        string id,
        IReadOnlyDictionary<string, int> chosen,
        CancellationToken cancel
    )
    {
        var data = await referenceData.RefreshAsync(cancel);
        var regulation = data.Regulations.FirstOrDefault(uploaded => uploaded.Id == id);
        if (regulation is null || await texts.FindAsync(regulation, cancel) is not { } text)
            return null;
        var kept = await regulations.ListKeptValuesAsync(id, cancel);
        var values = new List<CheckedValue>();
        foreach (var value in ValuesOf(regulation, data))
        {
            var procedures = await uses.ListAsync(value.Thing.Kind, value.Thing.Key, cancel);
            var isDecided = value.Held.Entry is not null && regulation.Name.Is(value.Held.Basis);
            int? pinned = isDecided && text.FindCited(value.Sought.Citation) is [var cited] ? cited : null;
            int? passage =
                chosen.TryGetValue(value.Item, out var index) && index >= 0 && index < text.Clauses.Length
                    ? index
                    : pinned;
            var sought = await WithEarlierPassageAsync(value, regulation, data, cancel);
            values.Add(
                value with
                {
                    Sought = sought with { Chosen = passage },
                    Procedures = [.. procedures.Select(use => use.Definition)],
                    BeginsEarly = IsChangedBeforeFirstDay(value, regulation, data),
                    Decision =
                        isDecided ? DecisionOf(value, data)
                        : kept.Contains(value.Item) ? CheckedValue.Kept
                        : null,
                }
            );
        }
        return new(regulation, text, MatchPassages(text, values));
    }

    private static ImmutableArray<CheckedValue> MatchPassages(RegulationText text, List<CheckedValue> values)
    {
        var concerned = values
            .Where(HasBasis)
            .SelectMany(value => value.Procedures)
            .Select(procedure => procedure.Id)
            .ToHashSet();
        var likely = values.FindAll(value => HasBasis(value) || IsLikelyAssumed(value));
        var matches = PassageMatcher.Match(text, likely.ConvertAll(value => value.Sought));
        // A value that cites no text is matched only by its words, so its match is always doubtful.
        return
        [
            .. likely.Zip(matches, (value, match) =>
                value with
                {
                    Match = HasBasis(value) ? match : match with { Result = MatchResult.NotFound },
                }
            ),
        ];

        static bool HasBasis(CheckedValue value) => value.Held.Basis is not null;

        bool IsLikelyAssumed(CheckedValue value) =>
            (concerned.Count == 0 || value.Procedures.Any(procedure => concerned.Contains(procedure.Id)))
            && !IsInternalDeadline(value)
            && PassageMatcher.Match(text, [value.Sought with { Chosen = null }])
                is [{ Stated: { } stated, Coverage: >= MinCoverageOfAssumed }]
            && stated.Quantity.HasSameScale(value.Sought.Quantity!);
    }

    /// <summary>The values that cite an edition of the regulation, and the numbers that cite nothing.</summary>
    private static IEnumerable<CheckedValue> ValuesOf(StoredRegulation regulation, ReferenceData data)
    {
        var firstDay = regulation.Edition.FirstDay;
        foreach (var item in data.ContextOn(firstDay).All(OverrideKinds.Find(OverrideKinds.Rule)!))
        {
            var held = item.PeriodToShow(firstDay);
            var from = held.From > firstDay ? held.From.Value : firstDay;
            // a province's own value has the key "id@province"
            var province = item.Key.Split('@').ElementAtOrDefault(1);
            if (
                !held.Covers(from)
                || !data.Rules.TryAt(item.Kind.DeadlineRuleOf(item.Key)!, from, out var rule, province)
            )
                continue;
            var quantity = RuleQuantities.Read(rule);
            if (data.IsEditionOf(regulation, held.Basis) || (held.Basis is null && quantity is not null))
                yield return new(item, held, from, rule, new(rule.Vi, quantity, held.Basis?.Article));
        }
    }

    private async Task<SoughtValue> WithEarlierPassageAsync(
        CheckedValue value,
        StoredRegulation regulation,
        ReferenceData data,
        CancellationToken cancel
    )
    {
        if (regulation.Name.Is(value.Held.Basis))
            return value.Sought;
        var source = data.TextOf(value.Held.Basis);
        if (await texts.FindAsync(source, cancel) is not { } earlier)
            return value.Sought;
        if (
            value.Held is { Entry: not null, State: Confidence.Confirmed }
            && earlier.FindCited(value.Sought.Citation) is [var pinned]
        )
            return value.Sought with { Earlier = earlier.Clauses[pinned], IsPinned = true };
        return
            PassageMatcher.Match(earlier, [value.Sought])
                is [{ Result: not MatchResult.NotFound, Passages: [var likeliest, ..] }]
            ? value.Sought with
            {
                Earlier = earlier.Clauses[likeliest],
            }
            : value.Sought;
    }

    /// <summary>
    /// This happens if somebody changes the value, and then moves the regulation's first day to a later date.
    /// </summary>
    private static bool IsChangedBeforeFirstDay(CheckedValue value, StoredRegulation regulation, ReferenceData data)
    {
        var dayBefore = regulation.Edition.FirstDay.AddDays(-1);
        return value.Thing.On(dayBefore) is { Entry: not null, Basis: { } basis } held
            && UploadedEdition
                .List(data.Overrides)
                .Any(history =>
                    history.Key == regulation.Id && history.HasOrHadNumberAndDateOf(Generation.FromBasis(basis))
                )
            && DecisionOf(value with { Held = held, From = dayBefore }, data) == CheckedValue.Changed;
    }

    /// <summary>
    /// Compares a decided value with the value that applied on that day before the regulation was used.
    /// </summary>
    private static string DecisionOf(CheckedValue value, ReferenceData data)
    {
        var name = DocumentName.From(value.Held.Basis!);
        var others = data.Overrides.Entries.Where(entry => entry.Key == value.Thing.Key && !name.Is(entry.Basis));
        var before = OverridableItem
            .Find(value.Thing.Kind, value.Thing.Key, data.Shipped, OverrideSet.Empty.With(others))
            ?.On(value.From);
        return before is not null && JsonElement.DeepEquals(before.Content, value.Held.Content)
            ? CheckedValue.Confirmed
            : CheckedValue.Changed;
    }

    private static bool IsInternalDeadline(CheckedValue value) =>
        value.Rule.Content is DurationRule
        && !value.Procedures.Any(procedure =>
            procedure.HumanSteps.Any(step =>
                step.Deadline is { Statutory: true } deadline && deadline.Rule == value.Rule.Id
            ) || procedure.Spans.Any(span => span.Statutory && span.Rule == value.Rule.Id)
        );
}
