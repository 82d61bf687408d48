using System.Collections.Immutable;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Setup;
using Procedures.Checks;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Own;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Api.Storage.Rules;

/// <summary>What every step looks at and few steps change, held in memory: immutable, replaced as a whole.</summary>
/// <param name="Version">of the row that every step reads; when it has moved, this is read again</param>
public sealed record ReferenceData(
    long Version, OrganisationDirectory Directory, Calendars Calendars, RuleBook Rules, CompetenceTable Competence, DefinitionBook Definitions, string? Province)
{
    /// <summary>What the office entered over what comes with the program; <see cref="Rules"/> and <see cref="Competence"/> are both together.</summary>
    public OwnLayer Own { get; init; } = OwnLayer.Empty;

    /// <summary>What comes with the program.</summary>
    public Shipped Shipped { get; init; } = Shipped.None;

    /// <summary>The register as it would be with more entries of the office.</summary>
    public ReferenceData With(params IEnumerable<OwnEntry> entries)
    {
        var own = Own.With(entries);
        return this with { Own = own, Rules = Shipped.Rules.Over(own), Competence = Shipped.Competence.Over(own), Directory = Directory.Knowing(PostBook.Shipped.Over(own)) };
    }

    /// <summary>What a kind of content looks at.</summary>
    public OwnLook Look(DateOnly today) => new(Shipped, Own, Rules, Competence, today) { Directory = Directory, Drawn = Definitions.Published };

    /// <summary>What a template of papers is called; null: there is none.</summary>
    internal Text? TemplateName(string name) => OwnKinds.Find(TemplateKind.Kind) is { } kind && OwnThing.Find(kind, name, Shipped, Own) is { } thing ? kind.NameOf(name, thing.Laid[^1].Content) : null;

    /// <summary>The working days of an organisation as it hangs in the tree on a day.</summary>
    public WorkingCalendar CalendarOf(OrganisationId organisation, DateOnly on) => Calendars.Of(organisation, Directory, on);

    public Procedures.Running.Facts Facts() => new(Directory, Competence, Rules, Calendars, Province) { Drawings = Definitions.Find, LatestDrawing = Definitions.Latest };
}

/// <summary>The versions of all procedures; each is read once, when it is first asked for. One that is switched off is known to who draws it, tries it and switches it on, and to nobody else.</summary>
public sealed class DefinitionBook
{
    private static readonly ImmutableDictionary<string, SwitchOrder?> NoSwitches = ImmutableDictionary<string, SwitchOrder?>.Empty;

    private readonly ImmutableDictionary<string, Lazy<Definition>> versions;
    private readonly ImmutableDictionary<string, string> latest;

    public static readonly DefinitionBook Empty = new([]);

    internal DefinitionBook(IEnumerable<(string VersionId, string Procedure, int Version, bool Published, Lazy<Definition> Definition)> rows, ImmutableDictionary<string, SwitchOrder?>? switches = null)
    {
        Switches = switches ?? NoSwitches;
        var all = rows.ToArray();
        versions = all.ToImmutableDictionary(row => row.VersionId, row => row.Definition);
        latest = all.Where(row => row.Published).GroupBy(row => row.Procedure).ToImmutableDictionary(group => group.Key, group => group.MaxBy(row => row.Version).VersionId);
    }

    private DefinitionBook(
        ImmutableDictionary<string, Lazy<Definition>> versions, ImmutableDictionary<string, string> latest, ImmutableDictionary<string, SwitchOrder?> switches) =>
        (this.versions, this.latest, Switches) = (versions, latest, switches);

    /// <summary>The book as it would be if these versions were published too.</summary>
    internal DefinitionBook With(IEnumerable<Definition> added)
    {
        var allVersions = versions.ToBuilder();
        var allLatest = latest.ToBuilder();
        foreach (var definition in added)
        {
            allVersions[definition.VersionId] = new(definition);
            var isNewest = !allLatest.TryGetValue(definition.Id, out var before) || allVersions[before].Value.Version < definition.Version;
            if (isNewest) allLatest[definition.Id] = definition.VersionId;
        }
        return new(allVersions.ToImmutable(), allLatest.ToImmutable(), Switches);
    }

    /// <summary>Procedures that an order switches on, by id; null: it has not come yet.</summary>
    public ImmutableDictionary<string, SwitchOrder?> Switches { get; }

    public bool IsOff(string procedure) => Switches.TryGetValue(procedure, out var order) && order is null;

    /// <summary>The latest published version of each procedure that can be begun, by id.</summary>
    public IEnumerable<Definition> Published => In(latest.Where(pair => !IsOff(pair.Key)));

    /// <summary>With which version a new case of the procedure begins; null: none can be opened.</summary>
    public Definition? Latest(string procedure) => IsOff(procedure) ? null : LatestDrawn(procedure);

    /// <summary>The same with those that are switched off: what checks, trials and stories look at.</summary>
    public IEnumerable<Definition> Drawn => In(latest);

    /// <summary>As <see cref="Latest"/>, also of a procedure that is switched off.</summary>
    public Definition? LatestDrawn(string procedure) => latest.TryGetValue(procedure, out var version) ? versions[version].Value : Within(procedure, LatestDrawn) ?? Within(procedure, Find);

    /// <summary>The small procedure that a step of another one draws: "consultation~ask" of the latest version, "consultation-1~ask" of that one.</summary>
    private static Definition? Within(string id, Func<string, Definition?> of) => id.IndexOf(ProcedureHead.Within, StringComparison.Ordinal) is > 0 and var at
        && of(id[..at])?.Nodes.GetValueOrDefault(id[(at + 1)..])?.Campaign?.Opens is [{ Drawn: { } drawn }] ? drawn : null;

    private IEnumerable<Definition> In(IEnumerable<KeyValuePair<string, string>> some) => some.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => versions[pair.Value].Value);

    /// <summary>Every version that was ever published: cases may still run on it.</summary>
    internal IEnumerable<Definition> All => versions.Values.Select(version => version.Value);

    public Definition? Find(string versionId) => versions.TryGetValue(versionId, out var found) ? found.Value : Within(versionId, Find);

    /// <summary>Whether it is here; does not read it.</summary>
    public bool Has(string versionId) => versions.ContainsKey(versionId);

    internal Lazy<Definition>? Known(string versionId) => versions.GetValueOrDefault(versionId);
}

/// <summary>Keeps the <see cref="ReferenceData"/> up to date with its version row. Steps on any host see a change from the next one on.</summary>
public sealed class ReferenceDataCache(ShippedFiles files, IDatabase database) : IDisposable
{
    private readonly SemaphoreSlim loading = new(1);
    private volatile ReferenceData? current;

    /// <summary>As of the last step or refresh on this host.</summary>
    public ReferenceData Current => current ?? throw new InvalidOperationException("The register is read when the host has prepared its storage.");

    /// <summary>Reads the version row, and the register when it has moved.</summary>
    public Task<ReferenceData> RefreshAsync(CancellationToken cancel = default) => RefreshAsync([], cancel);

    /// <summary>The same, and whose account this is: every request asks both, in one round trip.</summary>
    public async Task<(ReferenceData Register, Account? Account)> RefreshWithAccountAsync(string userName, CancellationToken cancel = default)
    {
        Account? account = null;
        var now = await RefreshAsync([AccountStore.Reading(userName, found => account ??= found)], cancel);
        return (now, account);
    }

    /// <summary>Reads the register after this host has stored these definitions. They are not parsed a second time.</summary>
    internal async Task ReloadAsync(DefinitionBook stored, CancellationToken cancel)
    {
        await loading.WaitAsync(cancel);
        try
        {
            current = await ReferenceDataLoader.LoadAsync(files, Current with { Definitions = stored }, queries => database.ReadAsync(cancel, queries));
        }
        finally
        {
            loading.Release();
        }
    }

    /// <param name="beside">what else is read in the same round trip</param>
    private async Task<ReferenceData> RefreshAsync(Query[] beside, CancellationToken cancel = default)
    {
        long version = 0;
        await database.ReadAsync(cancel, [new Query(StepStatements.ReadRegisterVersion.With(), row => version = row.Long(0)), .. beside]);
        return await AtAsync(version, queries => database.ReadAsync(cancel, queries));
    }

    /// <summary>The register of a version that a step has read.</summary>
    public async Task<ReferenceData> AtAsync(long version, Func<Query[], Task> read)
    {
        if (current is { } now && now.Version >= version) return now;
        await loading.WaitAsync();
        try
        {
            if (current is { } meanwhile && meanwhile.Version >= version) return meanwhile;
            return current = await ReferenceDataLoader.LoadAsync(files, current, read);
        }
        finally
        {
            loading.Release();
        }
    }

    /// <summary>What the checks of a drawing look at; the posts and their holders only when there is a day to look them up on.</summary>
    public CheckFacts CheckFacts(DateOnly? today = null) => CheckFacts(Current, today);

    /// <summary>The same of a register that is not in force: what would be found if something were entered.</summary>
    public static CheckFacts CheckFacts(ReferenceData of, DateOnly? today) =>
        new(of.Rules, of.Competence, today is null ? null : of.Directory, today)
        {
            Known = of.Directory.Known, Templates = TemplateTexts.On(of.Shipped, of.Own, today ?? DateOnly.MaxValue).ReadAll(), TemplateName = of.TemplateName, Procedures = of.Definitions.LatestDrawn,
            Sheets = [.. of.Definitions.Drawn.SelectMany(definition => definition.Nodes.Values.OfType<HumanStep>().Select(step => step.Together).OfType<SharedSheet>().Select(sheet => (definition.Id, sheet)))],
        };

    public void Dispose() => loading.Dispose();

    /// <summary>Part of every commit that changes reference data: all hosts then read it again.</summary>
    public static Call Invalidating() => DefinitionStore.MoveVersion.With();

    /// <summary>Reads the version that <see cref="AtAsync"/> takes.</summary>
    public static Query ReadingVersion(Action<long> found) => new(StepStatements.ReadRegisterVersion.With(), row => found(row.Long(0)));
}

/// <summary>Rules, competence, templates and calendars come with the program; what the office entered stands over them.</summary>
/// <param name="Folder">the folder "workflows" beside the program</param>
/// <param name="Province">whose rule values beat the country's</param>
public sealed record ShippedFiles(string Folder, string? Province)
{
    private static readonly string[] MayBeWrittenOver = ["rules", "templates", "posts", "mails"];

    /// <summary>What an office may write over.</summary>
    public Shipped Shipped { get; } = new(MayBeWrittenOver.Select(name => Path.Combine(Folder, name)).Where(Directory.Exists).SelectMany(Directory.EnumerateFiles)
        .ToDictionary(file => $"{Path.GetFileName(Path.GetDirectoryName(file))}/{Path.GetFileName(file)}", File.ReadAllText));

    public WorkingCalendar Calendar { get; } = WorkingCalendar.Load(Directory.EnumerateFiles(Path.Combine(Folder, "calendars"), "*.json").Order(StringComparer.Ordinal).Select(File.ReadAllText));
}
