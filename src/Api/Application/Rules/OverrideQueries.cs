using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Mails;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Api.Application.Rules;

/// <param name="Kind">null: every kind</param>
/// <param name="State">confirmed, reported, assumed</param>
/// <param name="Only">own: the office's overrides; changed: overrides whose shipped content a later release changed</param>
/// <param name="Procedure">only the items that this procedure uses</param>
public sealed record OverrideFilter(
    string? Kind = null,
    string? Query = null,
    string? State = null,
    string? Only = null,
    string? Procedure = null,
    string? Cursor = null
)
{
    public const string Own = "own",
        Changed = "changed";

    public bool IsActive => Query is not null || State is not null || Only is not null || Procedure is not null;
}

/// <summary>
/// Shows the items that an office may override: the content in force, since when, its legal basis, who entered it, and where it is used.
/// </summary>
[Singleton]
public sealed class OverrideQueries(ReferenceDataCache referenceData, OverrideUses uses, OverrideImpactStore impact)
{
    private const int PageSize = 50;

    public IReadOnlyList<OverrideKindView> Kinds(Language language)
    {
        var current = referenceData.Current;
        return
        [
            .. OverrideKinds.All.Select(kind => new OverrideKindView(
                kind.Id,
                kind.Name.In(language),
                OverridableItem.All(kind, current.Shipped, current.Overrides).Count(),
                kind.New?.In(language),
                [.. kind.Variants.Select(option => new OptionView(option.Id, option.Label.In(language)))]
            )),
        ];
    }

    /// <summary>Lists the procedures for the list's filter, sorted by name.</summary>
    public IReadOnlyList<(string Id, string Name)> Procedures(Language language) =>
        [
            .. referenceData
                .Current.Definitions.Published.Select(definition => (definition.Id, definition.Name.In(language)))
                .OrderBy(entry => entry.Item2, StringComparer.InvariantCultureIgnoreCase),
        ];

    /// <summary>Lists the items that match the filter, by kind and key.</summary>
    public async Task<Page<OverrideItemView>> ListAsync(
        Viewer viewer,
        OverrideFilter filter,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = referenceData.Current.ContextOn(viewer.Today);
        Check(filter);
        string[] words = TextFolding.Fold(filter.Query).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var after = filter.Cursor?.Split('/', 2) is [var lastKind, var lastKey]
            ? (Kind: lastKind, Key: lastKey)
            : default;
        var isPastCursor = after.Kind is null;
        var found = new List<OverridableItem>();
        foreach (var kind in OverrideKinds.All.Where(kind => filter.Kind is null || kind.Id == filter.Kind))
        {
            if (!isPastCursor && kind.Id != after.Kind)
                continue;
            foreach (
                var item in context
                    .All(kind)
                    .Where(item => isPastCursor || string.CompareOrdinal(item.Key, after.Key) > 0)
            )
            {
                if (
                    !MatchesFilter(item, filter, words, context, language)
                    || filter.Procedure is { } procedure
                        && !(await uses.ListAsync(kind, item.Key, cancel)).Any(use => use.Definition.Id == procedure)
                )
                    continue;
                found.Add(item);
                if (found.Count > PageSize)
                    break;
            }
            isPastCursor = true;
            if (found.Count > PageSize)
                break;
        }
        var runningCounts = await CountRunningCasesAsync(viewer, found.Take(PageSize), cancel);
        var items = new List<OverrideItemView>();
        foreach (var item in found.Take(PageSize))
            items.Add(await BuildItemViewAsync(item, viewer.Today, runningCounts, language, cancel));
        return new(items, found.Count > PageSize ? $"{found[PageSize - 1].Kind.Id}/{found[PageSize - 1].Key}" : null);
    }

    /// <summary>Returns null if there is no such item.</summary>
    public async Task<OverrideDetailView?> FindAsync(
        Viewer viewer,
        string kind,
        string key,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = referenceData.Current.ContextOn(viewer.Today);
        if (OverrideKinds.Find(kind) is not { } itemKind || context.Find(itemKind, key) is not { } item)
            return null;
        return new(
            await BuildItemViewAsync(
                item,
                viewer.Today,
                await CountRunningCasesAsync(viewer, [item], cancel),
                language,
                cancel
            ),
            [.. item.Laid.Reverse().Select(period => PeriodView(item, period, context, language))],
            [
                .. context
                    .Layer.Entries.Where(entry => entry.Kind == itemKind.Id && entry.Key == key)
                    .Reverse()
                    .Select(entry => EntryView(item, entry, context, language)),
            ],
            viewer.MayEditRules(),
            !item.Shipped.IsEmpty,
            OverrideTables.Build(itemKind, key, item.PeriodToShow(viewer.Today).Content, context, language)
        );
    }

    /// <summary>Lists the overrides whose shipped content a later release has changed, with the old and the new shipped content.</summary>
    public IReadOnlyList<OverrideChangedView> ListChangedByRelease(Viewer viewer, Language language)
    {
        var context = referenceData.Current.ContextOn(viewer.Today);
        return
        [
            .. OverrideKinds
                .All.SelectMany(context.All)
                .Where(item => item.HasShippedChangedSinceOverride(viewer.Today))
                .Select(item =>
                {
                    var activeOverride = item.FindActiveOverride(viewer.Today)!;
                    return new OverrideChangedView(
                        item.Kind.Id,
                        item.Kind.Name.In(language),
                        item.Key,
                        Name(item, viewer.Today, language),
                        PeriodView(
                            item,
                            item.Laid.First(period => period.Entry?.Number == activeOverride.Number),
                            context,
                            language
                        ),
                        [
                            .. OverridableItem
                                .ReadShippedAtEntry(activeOverride)
                                .Select(period => PeriodView(item, period, context, language)),
                        ],
                        [.. item.Shipped.Select(period => PeriodView(item, period, context, language))],
                        activeOverride.Number
                    )
                    {
                        TextBefore = OverridableItem.ReadShippedAtEntry(activeOverride) is [.., var before]
                            ? item.Kind.LongText(before.Content)
                            : null,
                        TextNow = item.Shipped is [.., var now] ? item.Kind.LongText(now.Content) : null,
                    };
                }),
        ];
    }

    private void Check(OverrideFilter filter)
    {
        QueryValues.OneOf("kind", filter.Kind, OverrideKinds.All.Select(kind => kind.Id));
        QueryValues.OneOf("state", filter.State, Enum.GetValues<Confidence>().Select(RuleInput.IdOf));
        QueryValues.OneOf("only", filter.Only, OverrideFilter.Own, OverrideFilter.Changed);
        QueryValues.Procedure(filter.Procedure, referenceData.Current.Definitions, evenIfOff: true);
        if (filter.Cursor is { Length: > 0 } cursor && OverrideKinds.Find(cursor.Split('/')[0]) is null)
            throw Cursor.Invalid();
    }

    private static bool MatchesFilter(
        OverridableItem item,
        OverrideFilter filter,
        string[] words,
        OverrideContext context,
        Language language
    )
    {
        var shown = item.PeriodToShow(context.Today);
        if (filter.State is { } state && (!item.Kind.HasBasis || RuleInput.IdOf(shown.State) != state))
            return false;
        if (
            filter.Only == OverrideFilter.Own && item.FindActiveOverride(context.Today) is null
            || filter.Only == OverrideFilter.Changed && !item.HasShippedChangedSinceOverride(context.Today)
        )
            return false;
        if (words.Length == 0)
            return true;
        var name = item.Kind.NameOf(item.Key, shown.Content).In(language);
        var wording = item.Kind.DescribeContent(item.Key, shown.Content, context).In(language);
        var summary = item.Kind.DescribeBriefly(item.Key, shown.Content)?.In(language);
        var text = TextFolding.Fold($"{item.Key} {name} {wording} {summary} {shown.Basis?.InFull}");
        return words.All(word => text.Contains(word, StringComparison.Ordinal));
    }

    /// <summary>Counts the running cases of the procedures that use these items.</summary>
    private async Task<IReadOnlyDictionary<string, int>> CountRunningCasesAsync(
        Viewer viewer,
        IEnumerable<OverridableItem> items,
        CancellationToken cancel
    )
    {
        var procedures = new HashSet<string>();
        foreach (var item in items)
            procedures.UnionWith((await uses.ListAsync(item.Kind, item.Key, cancel)).Select(use => use.Definition.Id));
        return await impact.CountRunningAsync(viewer.ForReads(), [.. procedures], cancel);
    }

    private async Task<OverrideItemView> BuildItemViewAsync(
        OverridableItem item,
        DateOnly today,
        IReadOnlyDictionary<string, int> runningCounts,
        Language language,
        CancellationToken cancel
    )
    {
        var shown = item.PeriodToShow(today);
        var replacing = referenceData.Current.Rules.Regulations.FindReplacement(item.On(today)?.Basis, today);
        return new(
            item.Kind.Id,
            item.Key,
            Name(item, today, language),
            item.Kind.DescribeBriefly(item.Key, shown.Content)?.In(language),
            shown.From,
            shown.To,
            BasisOf(shown, language),
            item.Kind.HasBasis ? RuleInput.IdOf(shown.State) : null,
            item.FindActiveOverride(today) is not null,
            item.HasShippedChangedSinceOverride(today),
            [
                .. (await uses.ListAsync(item.Kind, item.Key, cancel)).Select(use => new OverrideUseView(
                    use.Definition.Id,
                    use.Definition.Name.In(language),
                    [.. use.Steps.Select(step => use.Definition.Nodes[step].Label.In(language))],
                    [.. use.Places.Select(place => place.Paper?.In(language)).OfType<string>().Distinct()],
                    runningCounts.GetValueOrDefault(use.Definition.Id)
                )),
            ]
        )
        {
            ReplacedBy = replacing?.AsBasis(null).ToString(),
        };
    }

    private static string Name(OverridableItem item, DateOnly today, Language language) =>
        item.Kind.NameOf(item.Key, item.PeriodToShow(today).Content).In(language);

    private static OverridePeriodView PeriodView(
        OverridableItem item,
        ContentPeriod period,
        OverrideContext context,
        Language language
    ) =>
        new(
            period.From,
            period.To,
            item.Kind.DescribeContent(item.Key, period.Content, context).In(language),
            item.Kind.DescribeBriefly(item.Key, period.Content)?.In(language),
            BasisOf(period, language),
            item.Kind.HasBasis ? RuleInput.IdOf(period.State) : null,
            NoteOf(item, period, language),
            period.Covers(context.Today),
            period.Content,
            period.Entry is { } entry ? EntryView(item, entry, context, language) : null
        );

    private static OverrideEntryView EntryView(
        OverridableItem item,
        OverrideEntry entry,
        OverrideContext context,
        Language language
    ) =>
        new(
            entry.Number,
            entry.From,
            entry.To,
            entry.Content is { } content ? item.Kind.DescribeContent(item.Key, content, context).In(language) : null,
            entry.Reason,
            entry.ByName,
            entry.At.InVietnam
        )
        {
            Changes = [.. ChangesOf(item, entry, context).Select(change => change.In(language))],
        };

    private static IEnumerable<Text> ChangesOf(OverridableItem item, OverrideEntry entry, OverrideContext context)
    {
        if (entry.Content is not { } content || item.Kind.LongText(content) is null)
            return [];
        var earlier = OverrideSet.Empty.With(context.Layer.Entries.Where(other => other.Number < entry.Number));
        var replaced = OverridableItem.Find(item.Kind, item.Key, context.Shipped, earlier)?.PeriodToShow(entry.From);
        return replaced is null ? [] : item.Kind.DescribeChanges(item.Key, replaced.Content, content, context);
    }

    private static string? BasisOf(ContentPeriod period, Language language) =>
        period.Basis is { } basis
            ? $"{RuleSources.Translate(language, basis.Type)}, {RuleSources.Translate(language, basis.Issuer)}: {basis.Citation}"
            : null;

    private static string? NoteOf(OverridableItem item, ContentPeriod period, Language language)
    {
        var note = period.Note ?? period.Basis?.Note ?? item.Kind.NoteOf(period.Content);
        return note is null ? null : RuleSources.Translate(language, note);
    }

    /// <summary>Returns the shipped email template, or null if there is none with this key.</summary>
    public MailTemplate? ShippedMail(string key) => referenceData.Current.Shipped.Mails.GetValueOrDefault(key);
}

/// <summary>Something that both the office and a later release have changed.</summary>
/// <param name="Own">the office's override, which is in force</param>
/// <param name="Before">the shipped content when the override was written</param>
/// <param name="Now">the shipped content of this release</param>
public sealed record OverrideChangedView(
    string Kind,
    string KindName,
    string Key,
    string Name,
    OverridePeriodView Own,
    IReadOnlyList<OverridePeriodView> Before,
    IReadOnlyList<OverridePeriodView> Now,
    int Entry
)
{
    /// <summary>For long texts: the old and the new shipped text, for a comparison line by line.</summary>
    public string? TextBefore { get; init; }
    public string? TextNow { get; init; }
}
