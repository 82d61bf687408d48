using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Steps;

namespace Procedures.Api.Storage.Rules;

/// <summary>
/// The versions of all procedures. Each is parsed once, on first use. A procedure that is switched off is visible only to those who design
/// it, simulate it or switch it on.
/// </summary>
public sealed class DefinitionCatalogue
{
    private readonly ImmutableDictionary<string, Lazy<Definition>> versions;
    private readonly ImmutableDictionary<string, string> latestVersionIds;
    private readonly ImmutableDictionary<string, (string Procedure, int Version)> versionNumbers;
    private ILookup<string, (string Procedure, FigureFeed Feed)>? feedsByFigure;

    public static readonly DefinitionCatalogue Empty = new([]);

    internal DefinitionCatalogue(
        IEnumerable<(
            string VersionId,
            string Procedure,
            int Version,
            bool Published,
            Lazy<Definition> Definition
        )> rows,
        ImmutableDictionary<string, SwitchOrder?>? switches = null
    )
    {
        Switches = switches ?? [];
        var all = rows.ToArray();
        versions = all.ToImmutableDictionary(row => row.VersionId, row => row.Definition);
        versionNumbers = all.ToImmutableDictionary(row => row.VersionId, row => (row.Procedure, row.Version));
        latestVersionIds = all.Where(row => row.Published)
            .GroupBy(row => row.Procedure)
            .ToImmutableDictionary(group => group.Key, group => group.MaxBy(row => row.Version).VersionId);
    }

    private DefinitionCatalogue(
        ImmutableDictionary<string, Lazy<Definition>> versions,
        ImmutableDictionary<string, string> latest,
        ImmutableDictionary<string, (string Procedure, int Version)> numbers,
        ImmutableDictionary<string, SwitchOrder?> switches
    ) => (this.versions, this.latestVersionIds, this.versionNumbers, Switches) = (versions, latest, numbers, switches);

    /// <summary>The catalogue as it would be if these versions were in force.</summary>
    public DefinitionCatalogue With(IEnumerable<Definition> added)
    {
        var allVersions = versions.ToBuilder();
        var allLatest = latestVersionIds.ToBuilder();
        var allNumbers = versionNumbers.ToBuilder();
        foreach (var definition in added)
        {
            allVersions[definition.VersionId] = new(definition);
            allNumbers[definition.VersionId] = (definition.Id, definition.Version);
            allLatest[definition.Id] = definition.VersionId;
        }
        return new(allVersions.ToImmutable(), allLatest.ToImmutable(), allNumbers.ToImmutable(), Switches);
    }

    /// <summary>The procedures that need an order to be switched on, by id. The value is null until the order has come.</summary>
    public ImmutableDictionary<string, SwitchOrder?> Switches { get; }

    public bool IsOff(string procedure) => Switches.TryGetValue(procedure, out var order) && order is null;

    /// <summary>The latest published version of each procedure that can be begun, by id.</summary>
    public IEnumerable<Definition> Published =>
        field ??= [.. DefinitionsOf(latestVersionIds.Where(pair => !IsOff(pair.Key)))];

    /// <summary>The ids of the spans that run out automatically. They are nobody's work, so they are never overdue.</summary>
    internal IEnumerable<string> AutomaticSpans =>
        Published.SelectMany(definition => definition.Spans).Where(span => span.ComesByItself).Select(span => span.Id);

    /// <summary>Returns the version for a new case of the procedure, or null if none can be opened.</summary>
    public Definition? Latest(string procedure) => IsOff(procedure) ? null : LatestEvenIfOff(procedure);

    /// <summary>The latest published versions, including procedures that are switched off. Checks, simulations and scenarios use these.</summary>
    public IEnumerable<Definition> PublishedOrSwitchedOff => DefinitionsOf(latestVersionIds);

    /// <summary>As <see cref="Latest"/>, also of a procedure that is switched off.</summary>
    public Definition? LatestEvenIfOff(string procedure) =>
        latestVersionIds.TryGetValue(procedure, out var version)
            ? versions[version].Value
            : FindEmbedded(procedure, LatestEvenIfOff) ?? FindEmbedded(procedure, Find);

    /// <summary>
    /// Finds the small procedure embedded in a step of another: "consultation~ask" in the latest version, "consultation-1~ask" in that
    /// version.
    /// </summary>
    private static Definition? FindEmbedded(string id, Func<string, Definition?> find) =>
        id.IndexOf(ProcedureHead.StepSeparator, StringComparison.Ordinal) is > 0 and var separatorIndex
        && find(id[..separatorIndex])?.Nodes.GetValueOrDefault(id[(separatorIndex + 1)..])?.Campaign?.Opens
            is [{ Drawn: { } embedded }]
            ? embedded
            : null;

    private IEnumerable<Definition> DefinitionsOf(IEnumerable<KeyValuePair<string, string>> versionIds) =>
        versionIds.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => versions[pair.Value].Value);

    /// <summary>Every version that was ever published: cases may still run on it.</summary>
    public IEnumerable<Definition> All => versions.Values.Select(version => version.Value);

    /// <summary>Returns every version of one procedure that was ever published.</summary>
    public Definition[] AllOf(string procedure) =>
        [
            .. versionNumbers
                .Where(version => version.Value.Procedure == procedure)
                .Select(version => versions[version.Key].Value),
        ];

    public Definition? Find(string versionId) =>
        versions.TryGetValue(versionId, out var found) ? found.Value : FindEmbedded(versionId, Find);

    /// <summary>Returns the procedure in whose step this one is embedded, or else this one.</summary>
    public Definition OuterOf(Definition definition) =>
        Find(definition.VersionId.Split(ProcedureHead.StepSeparator)[0]) ?? definition;

    /// <summary>Checks whether a version exists, without parsing it.</summary>
    public bool Has(string versionId) => versions.ContainsKey(versionId);

    internal Lazy<Definition>? FindLazy(string versionId) => versions.GetValueOrDefault(versionId);

    /// <summary>The procedures that feed a figure. One that is no longer in use is among them, because its cases still count.</summary>
    /// <param name="figure">one of <see cref="FigureFeed.All"/></param>
    public IEnumerable<(string Procedure, FigureFeed Feed)> Feeds(string figure) =>
        (feedsByFigure ??= FindFeeds().ToLookup(found => found.Feed.Figure))[figure];

    public string[] ProceduresFeeding(string figure) => [.. Feeds(figure).Select(found => found.Procedure)];

    private IEnumerable<(string Procedure, FigureFeed Feed)> FindFeeds()
    {
        foreach (
            var procedure in versionNumbers
                .GroupBy(version => version.Value.Procedure)
                .OrderBy(procedure => procedure.Key, StringComparer.Ordinal)
        )
        {
            var newestFirst = procedure
                .OrderByDescending(version => version.Value.Version)
                .Select(version => versions[version.Key].Value);
            if (FigureFeed.Find(newestFirst) is { } feed)
                yield return (procedure.Key, feed);
        }
    }
}
