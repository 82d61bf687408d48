using Procedures.Api.Application.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Mails;
using Procedures.Own;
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

    public bool Filters => Query is not null || State is not null || Only is not null || Procedure is not null;
}

/// <summary>
/// Shows the items that an office may override: the content in force, since when, its legal basis, who entered it, and where it is used.
/// </summary>
public sealed class OverrideQueries(ReferenceDataCache referenceData, OverrideUses uses, OverrideImpactStore reach)
{
    private const int Size = 50;

    public IReadOnlyList<OverrideKindView> Kinds(Language language)
    {
        var current = referenceData.Current;
        return
        [
            .. OwnKinds.All.Select(kind => new OverrideKindView(
                kind.Id,
                kind.Name.In(language),
                OwnThing.All(kind, current.Shipped, current.Own).Count(),
                kind.New?.In(language),
                [.. kind.Variants.Select(option => new OptionView(option.Id, option.Label.In(language)))]
            )),
        ];
    }

    /// <summary>The procedures by which a list may be narrowed, by name.</summary>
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
        string[] words = Folded.Of(filter.Query).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var after = filter.Cursor?.Split('/', 2) is [var kindThere, var keyThere]
            ? (Kind: kindThere, Key: keyThere)
            : default;
        var past = after.Kind is null;
        var found = new List<OwnThing>();
        foreach (var kind in OwnKinds.All.Where(kind => filter.Kind is null || kind.Id == filter.Kind))
        {
            if (!past && kind.Id != after.Kind)
                continue;
            foreach (
                var thing in context.All(kind).Where(thing => past || string.CompareOrdinal(thing.Key, after.Key) > 0)
            )
            {
                if (
                    !Fits(thing, filter, words, context, language)
                    || filter.Procedure is { } asked
                        && !(await uses.OfAsync(kind, thing.Key, cancel)).Any(use => use.Definition.Id == asked)
                )
                    continue;
                found.Add(thing);
                if (found.Count > Size)
                    break;
            }
            past = true;
            if (found.Count > Size)
                break;
        }
        var running =
            found.Count == 0
                ? ImmutableDictionary<string, int>.Empty
                : await reach.RunningAsync(viewer.ForReads(), cancel);
        var items = new List<OverrideItemView>();
        foreach (var thing in found.Take(Size))
            items.Add(await ItemAsync(thing, viewer.Today, running, language, cancel));
        return new(items, found.Count > Size ? $"{found[Size - 1].Kind.Id}/{found[Size - 1].Key}" : null);
    }

    /// <summary>Null: there is no such thing.</summary>
    public async Task<OverrideDetailView?> FindAsync(
        Viewer viewer,
        string kind,
        string key,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = referenceData.Current.ContextOn(viewer.Today);
        if (OwnKinds.Find(kind) is not { } known || context.Find(known, key) is not { } thing)
            return null;
        return new(
            await ItemAsync(thing, viewer.Today, await reach.RunningAsync(viewer.ForReads(), cancel), language, cancel),
            [.. thing.Laid.Reverse().Select(stretch => StretchView(thing, stretch, context, language))],
            [
                .. context
                    .Layer.Entries.Where(entry => entry.Kind == known.Id && entry.Key == key)
                    .Reverse()
                    .Select(entry => EntryView(thing, entry, context, language)),
            ],
            viewer.KeepsRules(),
            !thing.Shipped.IsEmpty,
            OverrideTables.Of(known, key, thing.Shown(viewer.Today).Content, context, language)
        );
    }

    /// <summary>Lists the overrides whose shipped content a later release has changed, with the old and the new shipped content.</summary>
    public IReadOnlyList<OverrideChangedView> Changed(Viewer viewer, Language language)
    {
        var context = referenceData.Current.ContextOn(viewer.Today);
        return
        [
            .. OwnKinds
                .All.SelectMany(context.All)
                .Where(thing => thing.ChangedByBoth(viewer.Today))
                .Select(thing =>
                {
                    var own = thing.Own(viewer.Today)!;
                    return new OverrideChangedView(
                        thing.Kind.Id,
                        thing.Kind.Name.In(language),
                        thing.Key,
                        Name(thing, viewer.Today, language),
                        StretchView(
                            thing,
                            thing.Laid.First(stretch => stretch.Entry?.Number == own.Number),
                            context,
                            language
                        ),
                        [.. OwnThing.Remembered(own).Select(stretch => StretchView(thing, stretch, context, language))],
                        [.. thing.Shipped.Select(stretch => StretchView(thing, stretch, context, language))],
                        own.Number
                    )
                    {
                        TextBefore = OwnThing.Remembered(own) is [.., var before]
                            ? thing.Kind.LongText(before.Content)
                            : null,
                        TextNow = thing.Shipped is [.., var now] ? thing.Kind.LongText(now.Content) : null,
                    };
                }),
        ];
    }

    private static bool Fits(OwnThing thing, OverrideFilter filter, string[] words, OwnLook context, Language language)
    {
        var shown = thing.Shown(context.Today);
        if (filter.State is { } state && (!thing.Kind.HasBasis || StateOf(shown.State) != state))
            return false;
        if (
            filter.Only == OverrideFilter.Own && thing.Own(context.Today) is null
            || filter.Only == OverrideFilter.Changed && !thing.ChangedByBoth(context.Today)
        )
            return false;
        if (words.Length == 0)
            return true;
        var name = thing.Kind.NameOf(thing.Key, shown.Content).In(language);
        var wording = thing.Kind.Words(thing.Key, shown.Content, context).In(language);
        var summary = thing.Kind.Short(thing.Key, shown.Content)?.In(language);
        var text = Folded.Of($"{thing.Key} {name} {wording} {summary} {shown.Basis?.InFull}");
        return words.All(word => text.Contains(word, StringComparison.Ordinal));
    }

    private async Task<OverrideItemView> ItemAsync(
        OwnThing thing,
        DateOnly today,
        IReadOnlyDictionary<string, int> running,
        Language language,
        CancellationToken cancel
    )
    {
        var shown = thing.Shown(today);
        var replacing = referenceData.Current.Shipped.Regulations.Replacing(thing.On(today)?.Basis, today);
        return new(
            thing.Kind.Id,
            thing.Key,
            Name(thing, today, language),
            thing.Kind.Short(thing.Key, shown.Content)?.In(language),
            shown.From,
            shown.To,
            BasisOf(shown, language),
            thing.Kind.HasBasis ? StateOf(shown.State) : null,
            thing.Own(today) is not null,
            thing.ChangedByBoth(today),
            [
                .. (await uses.OfAsync(thing.Kind, thing.Key, cancel)).Select(use => new OverrideUseView(
                    use.Definition.Id,
                    use.Definition.Name.In(language),
                    [.. use.Steps.Select(step => use.Definition.Nodes[step].Label.In(language))],
                    [.. use.Places.Select(place => place.Paper?.In(language)).OfType<string>().Distinct()],
                    running.GetValueOrDefault(use.Definition.Id)
                )),
            ]
        )
        {
            ReplacedBy = replacing?.AsBasis(null).ToString(),
        };
    }

    private static string Name(OwnThing thing, DateOnly today, Language language) =>
        thing.Kind.NameOf(thing.Key, thing.Shown(today).Content).In(language);

    private static OverridePeriodView StretchView(
        OwnThing thing,
        Stretch stretch,
        OwnLook context,
        Language language
    ) =>
        new(
            stretch.From,
            stretch.To,
            thing.Kind.Words(thing.Key, stretch.Content, context).In(language),
            thing.Kind.Short(thing.Key, stretch.Content)?.In(language),
            BasisOf(stretch, language),
            thing.Kind.HasBasis ? StateOf(stretch.State) : null,
            NoteOf(thing, stretch, language),
            stretch.Covers(context.Today),
            stretch.Content,
            stretch.Entry is { } entry ? EntryView(thing, entry, context, language) : null
        );

    private static OverrideEntryView EntryView(OwnThing thing, OwnEntry entry, OwnLook context, Language language) =>
        new(
            entry.Number,
            entry.From,
            entry.To,
            entry.Content is { } content ? thing.Kind.Words(thing.Key, content, context).In(language) : null,
            entry.Reason,
            entry.ByName,
            entry.At.InVietnam
        );

    private static string? BasisOf(Stretch stretch, Language language) =>
        stretch.Basis is { } basis
            ? $"{RuleSources.In(language, basis.Type)}, {RuleSources.In(language, basis.Issuer)}: {basis.Citation}"
            : null;

    private static string? NoteOf(OwnThing thing, Stretch stretch, Language language)
    {
        var note = stretch.Note ?? stretch.Basis?.Note ?? thing.Kind.NoteOf(stretch.Content);
        return note is null ? null : RuleSources.In(language, note);
    }

    internal static string StateOf(Confidence state) =>
        state switch
        {
            Confidence.Confirmed => "confirmed",
            Confidence.Reported => "reported",
            Confidence.Assumed => "assumed",
        };

    /// <summary>A mail as it comes with the program; null when there is none of that name.</summary>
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
