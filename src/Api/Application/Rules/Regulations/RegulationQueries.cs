using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>One value beside its passage, with what a person can do about it.</summary>
/// <param name="Clauses">the passage and the clauses around it</param>
/// <param name="Quantity">the position of the quantity that the value is compared with</param>
/// <param name="Others">other likely passages, or those that fit the searched words</param>
public sealed record OpenValueView(
    CheckedValueView Value,
    IReadOnlyList<ClauseView> Clauses,
    int? Quantity,
    IReadOnlyList<ClauseView> Others
)
{
    /// <summary>The passage does not contradict the value.</summary>
    public bool CanConfirm { get; init; }

    /// <summary>What taking the text's quantity would do; null if there is none to take.</summary>
    public OverridePreview? Preview { get; init; }
    public ReassessmentView? Reassessed { get; init; }

    /// <summary>How the earlier text is cited, if the passage has changed since.</summary>
    public string? Earlier { get; init; }
    public IReadOnlyList<ChangedWordsView> Changes { get; init; } = [];
}

/// <summary>Shows the check of a regulation.</summary>
[Singleton]
public sealed class RegulationQueries(
    RegulationStore regulations,
    RegulationChecks checks,
    RegulationDecisions decisions,
    OverridePreviews previews,
    Reassessments reassessments,
    ViewContexts views
)
{
    private const int SearchResults = 5;

    public async Task<RegulationCheckView?> CheckAsync(
        Viewer viewer,
        string id,
        Language language,
        CancellationToken cancel = default
    )
    {
        if ((await regulations.AllAsync(cancel)).FirstOrDefault(stored => stored.Id == id) is not { } regulation)
            return null;
        if (
            regulation.State != StoredRegulation.Ready
            || await checks.FindAsync(id, ImmutableDictionary<string, int>.Empty, cancel) is not { } check
        )
            return new(RegulationView.From(regulation), [], []);
        var context = views.Context(viewer, language);
        var values = check
            .Values.Select(value => ViewOf(value, value.Match.Stated, check, context))
            .OrderByDescending(value => value.IsInUse)
            .ThenBy(value => value.IsAssumed)
            .ThenBy(value => value.Passage ?? int.MaxValue);
        return new(RegulationView.From(regulation), [.. values], UnusedLimits.List(check, language));
    }

    /// <param name="choice">the value, with the passage and the quantity that the person has chosen, if any</param>
    /// <param name="search">words or the number of a clause</param>
    public async Task<OpenValueView?> OpenAsync(
        Viewer viewer,
        string id,
        ValueDecision choice,
        string? search,
        Language language,
        CancellationToken cancel = default
    )
    {
        var chosen = new Dictionary<string, int>();
        if (choice is { Item: { } item, Passage: { } index })
            chosen[item] = index;
        if (await checks.FindAsync(id, chosen, cancel) is not { } check || check.Find(choice.Item) is not { } value)
            return null;
        var text = check.Text;
        var stated = RegulationDecisions.QuantityOf(text, value, choice.Quantity);
        var others = string.IsNullOrWhiteSpace(search)
            ? [.. value.Match.Passages.Skip(1)]
            : PassageMatcher.Search(text, search, SearchResults);
        var view = ViewOf(value, stated, check, views.Context(viewer, language));
        // If the person chose a passage outside the cited clause, propose that passage as the citation.
        if (
            choice.Passage is not null
            && value.Passage is { } picked
            && !CitedPaths.Parse(view.ProposedClause).Any(text.Clauses[picked].IsWithin)
        )
            view = view with { ProposedClause = view.Clause };
        var openView = new OpenValueView(
            view,
            [],
            Quantity: null,
            [.. others.Select(other => ClauseViews.Build(text, other, isMain: false))]
        );
        if (value.Passage is not { } passage)
            return openView;

        var differs = stated is not null && value.Sought.Quantity?.IsEquivalentTo(stated.Quantity) == false;
        openView = openView with
        {
            Clauses = ClauseViews.Build(text, [passage], neighbours: 1),
            Quantity = stated is null ? null : text.Quantities[passage].IndexOf(stated),
            CanConfirm = !differs,
        };
        if (view.HasPassageChanged == true)
            openView = openView with
            {
                Earlier = value.Held.Basis!.Citation,
                Changes = ClauseViews.Changes(value.Sought.Earlier!, text.Clauses[passage]),
            };
        if (
            !differs
            || decisions.EntryOf(viewer, check, value, choice with { Decision = ValueDecision.Take }).Value
                is not { } entry
        )
            return openView;
        return openView with
        {
            Preview = await previews.PreviewAsync(viewer, entry, language, cancel),
            Reassessed = await reassessments.PreviewAsync(viewer, entry, language, cancel),
        };
    }

    private static CheckedValueView ViewOf(
        CheckedValue value,
        StatedQuantity? stated,
        RegulationCheck check,
        ViewContext context
    )
    {
        var clause = value.Passage is { } passage ? check.Text.Clauses[passage] : null;

        var language = context.Language;
        return new(
            value.Item,
            context.Say(value.Rule.Vi, value.Rule.En),
            value.Match.Result,
            value.Sought.Quantity?.Words.In(language),
            stated?.Quantity.Words.In(language),
            value.Passage,
            clause?.Label
        )
        {
            Basis = value.Held.Basis?.Citation,
            ProposedClause = check.ArticleOf(value) ?? clause?.Label,
            BeginsEarly = value.BeginsEarly,
            Decision = value.Decision,
            Procedures = [.. value.Procedures.Select(procedure => context.Say(procedure.Name))],
            IsInUse = context.InUse.IsAnyInUseWithin(
                used => value.Procedures.Any(procedure => procedure.Id == used.Id),
                context.Organisations.Root,
                context.Today
            ),
            IsAssumed = value.Held.Basis is null,
            HasPassageChanged = value.Sought.Earlier is { } earlier
                ? clause is null || !PassageMatcher.HaveSameWords(earlier, clause)
                : null,
        };
    }
}
