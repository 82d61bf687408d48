using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Register.People;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Papers;
using Procedures.Rules;

namespace Procedures.Api.Storage.Rules;

/// <summary>The data that every step reads and few steps change. It is held in memory, immutable, and replaced as a whole.</summary>
/// <param name="Version">the value of the version row that every step reads; when it changes, this data is read again</param>
public sealed record ReferenceData(
    long Version,
    OrganisationDirectory Directory,
    Calendars Calendars,
    RuleBook Rules,
    CompetenceTable Competence,
    DefinitionCatalogue Definitions,
    string? Province
)
{
    /// <summary>The founding day of the province, and of imported organisations, until somebody enters the real one.</summary>
    public static readonly DateOnly UnknownFounding = new(2000, 1, 1);

    // caches earlier states by their number of entries, for as long as this version is in memory
    private static readonly ConditionalWeakTable<
        ReferenceData,
        ConcurrentDictionary<int, ReferenceData>
    > EarlierStates = [];

    /// <summary>The office's overrides of the shipped content. <see cref="Rules"/> and <see cref="Competence"/> combine both.</summary>
    public OverrideSet Overrides { get; init; } = OverrideSet.Empty;

    /// <summary>What comes with the program.</summary>
    public Shipped Shipped { get; init; } = Shipped.None;

    /// <summary>Which unit uses which group of procedures. To ask about a procedure, use <see cref="InUse"/>.</summary>
    public RolloutSwitches Switchboard { get; init; } = RolloutSwitches.Untouched;

    /// <summary>By procedure. To ask where one opens cases, use <see cref="InUse"/>.</summary>
    public ImmutableDictionary<string, FirstDay> FirstDays { get; init; } = [];

    /// <summary>The uploaded regulations that have been read.</summary>
    public ImmutableArray<StoredRegulation> Regulations { get; init; } = [];

    /// <summary>The people who share a name with somebody of their own cell.</summary>
    public NamesakeGroups Namesakes { get; init; } = NamesakeGroups.None;

    public ProcedureUse InUse => new(Switchboard, FirstDays, Definitions, Directory);

    /// <summary>This data as it would be with more overrides.</summary>
    public ReferenceData With(params IEnumerable<OverrideEntry> entries)
    {
        var overrides = Overrides.With(entries);
        return this with
        {
            Overrides = overrides,
            Rules = Shipped.Rules.WithOverrides(overrides),
            Competence = Shipped.Competence.ApplyOverrides(overrides),
            Directory = Directory.WithPostBook(PostBook.Shipped.ApplyOverrides(overrides)),
        };
    }

    /// <summary>Returns this data without the overrides entered after an instant, whatever day they are valid from.</summary>
    public ReferenceData AsEnteredUntil(Instant at)
    {
        var known = Overrides.Entries.Where(entry => entry.At <= at).ToArray();
        return known.Length == Overrides.Entries.Length
            ? this
            : EarlierStates
                .GetOrCreateValue(this)
                .GetOrAdd(known.Length, _ => (this with { Overrides = OverrideSet.Empty }).With(known));
    }

    /// <summary>
    /// Returns this data without the changes entered after an instant. A rule or post that the office has created since then stays.
    /// </summary>
    /// <param name="at">null: before the office changed anything</param>
    public ReferenceData WithoutChangesAfter(Instant? at)
    {
        var earlier = OverrideSet.Empty.With(Overrides.Entries.Where(entry => entry.At <= at));
        var kept = Overrides.Entries.Where(entry => entry.At <= at || IsCreatedLater(entry)).ToArray();
        return kept.Length == Overrides.Entries.Length
            ? this
            : (this with { Overrides = OverrideSet.Empty }).With(kept);

        bool IsCreatedLater(OverrideEntry entry) =>
            OverrideKinds.Find(entry.Kind) is { } kind
            && OverridableItem.Find(kind, entry.Key, Shipped, earlier) is null;
    }

    /// <summary>Returns the data that the kinds of overrides need, as of a date.</summary>
    public OverrideContext ContextOn(DateOnly today) =>
        new(Shipped, Overrides, Rules, Competence, today) { Directory = Directory, Drawn = Definitions.Published };

    /// <summary>What a template of papers is called; null: there is none.</summary>
    internal Text? TemplateName(string name) =>
        OverrideKinds.Find(TemplateKind.Kind) is { } kind
        && OverridableItem.Find(kind, name, Shipped, Overrides) is { } item
            ? kind.NameOf(name, item.Laid[^1].Content)
            : null;

    /// <summary>Returns an organisation's working calendar, for its place in the tree on a date.</summary>
    public WorkingCalendar CalendarOf(OrganisationId organisation, DateOnly on) =>
        Calendars.Get(organisation, Directory, on);

    public Procedures.Running.Facts Facts() =>
        new(Directory, Competence, Rules, Calendars, Province)
        {
            FindVersion = Definitions.Find,
            FindLatestVersion = Definitions.Latest,
        };
}
