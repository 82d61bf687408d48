using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Own;
using Procedures.Papers;
using Procedures.Rules;

namespace Procedures.Api.Storage.Rules;

/// <summary>What every step looks at and few steps change, held in memory: immutable, replaced as a whole.</summary>
/// <param name="Version">of the row that every step reads; when it has moved, this is read again</param>
public sealed record ReferenceData(
    long Version,
    OrganisationDirectory Directory,
    Calendars Calendars,
    RuleBook Rules,
    CompetenceTable Competence,
    DefinitionBook Definitions,
    string? Province
)
{
    // by the number of entries, for as long as this version is held
    private static readonly ConditionalWeakTable<ReferenceData, ConcurrentDictionary<int, ReferenceData>> Earlier = [];

    /// <summary>What the office entered over what comes with the program; <see cref="Rules"/> and <see cref="Competence"/> are both together.</summary>
    public OwnLayer Own { get; init; } = OwnLayer.Empty;

    /// <summary>What comes with the program.</summary>
    public Shipped Shipped { get; init; } = Shipped.None;

    /// <summary>The register as it would be with more entries of the office.</summary>
    public ReferenceData With(params IEnumerable<OwnEntry> entries)
    {
        var own = Own.With(entries);
        return this with
        {
            Own = own,
            Rules = Shipped.Rules.Over(own),
            Competence = Shipped.Competence.Over(own),
            Directory = Directory.Knowing(PostBook.Shipped.Over(own)),
        };
    }

    /// <summary>The same without what the office has entered after an instant, from whatever day that holds.</summary>
    public ReferenceData AsEnteredUntil(Instant at)
    {
        var known = Own.Entries.Where(entry => entry.At <= at).ToArray();
        return known.Length == Own.Entries.Length
            ? this
            : Earlier
                .GetOrCreateValue(this)
                .GetOrAdd(known.Length, _ => (this with { Own = OwnLayer.Empty }).With(known));
    }

    /// <summary>What a kind of content looks at.</summary>
    public OwnLook ContextOn(DateOnly today) =>
        new(Shipped, Own, Rules, Competence, today) { Directory = Directory, Drawn = Definitions.Published };

    /// <summary>What a template of papers is called; null: there is none.</summary>
    internal Text? TemplateName(string name) =>
        OwnKinds.Find(TemplateKind.Kind) is { } kind && OwnThing.Find(kind, name, Shipped, Own) is { } thing
            ? kind.NameOf(name, thing.Laid[^1].Content)
            : null;

    /// <summary>The working days of an organisation as it hangs in the tree on a day.</summary>
    public WorkingCalendar CalendarOf(OrganisationId organisation, DateOnly on) =>
        Calendars.Of(organisation, Directory, on);

    public Procedures.Running.Facts Facts() =>
        new(Directory, Competence, Rules, Calendars, Province)
        {
            Drawings = Definitions.Find,
            LatestDrawing = Definitions.Latest,
        };
}
