using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Checks;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Api.Storage.Rules;

/// <summary>Keeps the <see cref="ReferenceData"/> up to date with its version row. On every host, the next step sees a change.</summary>
[Singleton]
public sealed class ReferenceDataCache(ShippedFiles files, IDatabase database) : IDisposable
{
    private readonly SemaphoreSlim loadLock = new(1);
    private volatile ReferenceData? current;

    /// <summary>As of the last step or refresh on this host.</summary>
    public ReferenceData Current =>
        current
        ?? throw new InvalidOperationException("The register cannot be read until the host has prepared its storage.");

    /// <inheritdoc cref="ShippedFiles.CalendarDigest"/>
    public string CalendarDigest => files.CalendarDigest;

    /// <summary>Reads the version row, and reloads the data if the version has changed. A page has already done this when it read the account.</summary>
    public Task<ReferenceData> RefreshAsync(CancellationToken cancel = default) =>
        PageReads.AreCached ? Task.FromResult(Current) : RefreshAsync([], cancel);

    /// <summary>Refreshes the data and reads an account and its session. Every request needs all three, so they share one round trip.</summary>
    public async Task<(ReferenceData Register, Account? Account, Session? Session)> RefreshWithAccountAsync(
        string userName,
        string sessionId,
        CancellationToken cancel = default
    )
    {
        Account? account = null;
        Session? session = null;
        Query[] otherQueries =
        [
            AccountStore.BuildReadQuery(userName, found => account ??= found),
            SessionStore.BuildReadQuery(sessionId, found => session = found),
        ];
        var latest = await RefreshAsync(otherQueries, cancel);
        return (latest, account, session);
    }

    /// <summary>Reads the reference data after this host has stored these definitions. They are not parsed a second time.</summary>
    internal Task ReloadAsync(DefinitionCatalogue stored, CancellationToken cancel) =>
        database.WithReaderAsync(read => ReloadAsync(stored, read, cancel), cancel);

    private async Task<ReferenceData> ReloadAsync(
        DefinitionCatalogue stored,
        Func<Query[], Task> read,
        CancellationToken cancel
    )
    {
        await loadLock.WaitAsync(cancel);
        try
        {
            return current = await ReferenceDataLoader.LoadAsync(files, Current with { Definitions = stored }, read);
        }
        finally
        {
            loadLock.Release();
        }
    }

    /// <param name="otherQueries">what else is read in the same round trip</param>
    private async Task<ReferenceData> RefreshAsync(Query[] otherQueries, CancellationToken cancel = default)
    {
        long version = 0;
        await database.ReadAsync(cancel, [BuildVersionQuery(stored => version = stored), .. otherQueries]);
        if (current is { } latest && latest.Version >= version)
            return latest;
        return await database.WithReaderAsync(read => GetAsync(version, read), cancel);
    }

    /// <summary>The reference data of a version that a step has read.</summary>
    public async Task<ReferenceData> GetAsync(long version, Func<Query[], Task> read)
    {
        if (current is { } latest && latest.Version >= version)
            return latest;
        await loadLock.WaitAsync();
        try
        {
            if (current is { } loadedMeanwhile && loadedMeanwhile.Version >= version)
                return loadedMeanwhile;
            return current = await ReferenceDataLoader.LoadAsync(files, current, read);
        }
        finally
        {
            loadLock.Release();
        }
    }

    /// <summary>Returns the facts for the checks of a workflow. Posts and their holders are included only if a day is given.</summary>
    public CheckFacts CheckFacts(DateOnly? today = null) => CheckFacts(Current, today);

    /// <summary>Returns the check facts for data that is not in force, to preview what an override would cause.</summary>
    public static CheckFacts CheckFacts(ReferenceData data, DateOnly? today) =>
        CheckFacts(data, today, TemplateTexts.On(data.Shipped, data.Overrides, today ?? DateOnly.MaxValue));

    private static CheckFacts CheckFacts(ReferenceData data, DateOnly? today, TemplateTexts templates) =>
        new(data.Rules, data.Competence, today is null ? null : data.Directory, today)
        {
            Known = data.Directory.Known,
            Templates = templates.ReadAll(),
            TemplateTexts = templates,
            TemplateName = data.TemplateName,
            Procedures = data.Definitions.LatestEvenIfOff,
            Sheets =
            [
                .. data.Definitions.PublishedOrSwitchedOff.SelectMany(definition =>
                    definition
                        .HumanSteps.Select(step => step.Together)
                        .OfType<SharedSheet>()
                        .Select(sheet => (definition.Id, sheet))
                ),
            ],
        };

    public void Dispose() => loadLock.Dispose();

    /// <summary>Part of every commit that changes reference data: all hosts then read it again.</summary>
    public static Call BuildInvalidateCall() => IncrementVersion.With();

    /// <summary>Reads the version that <see cref="GetAsync"/> takes.</summary>
    public static Query BuildVersionQuery(Action<long> found) =>
        new(StepStatements.ReadRegisterVersion.With(), row => found(row.Long(0)));

    internal static readonly Statement IncrementVersion = new(
        "update register_version set version = version + 1 where id = 1"
    );
}
