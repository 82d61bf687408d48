using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Designing;

/// <summary>The procedures of this installation, all versions.</summary>
[Singleton]
public sealed class DefinitionStore(IDatabase database, ReferenceDataCache referenceData, TimeProvider time)
{
    // a version is not put in force if a later one exists, or if the office has stopped using the procedure
    private static readonly Statement Insert = new(
        """
        insert into definitions (version_id, procedure, version, published, name, json, created_at, revision, saved_at, author_name, published_at)
        select $1:text, $2:text, $3:int, $4:flag and not exists (select 1 from definitions where procedure = $2 and version > $3)
          and (exists (select 1 from definitions where procedure = $2 and published) or not exists (select 1 from definitions where procedure = $2 and published_at is not null)), $5:text, $6:text, $7:long,
        (select coalesce(max(revision), 0) + 1 from definitions where procedure = $2), $7, '', $8:long on conflict do nothing
        """
    );
    internal static readonly Statement Supersede = new(
        "update definitions set published = $3:flag where procedure = $2:text and version_id <> $1:text and published and exists (select 1 from definitions where version_id = $1 and published)"
    );
    private static readonly Statement ReadJson = new("select json from definitions where version_id = $1:text");

    /// <summary>The latest published version of each procedure that can be started.</summary>
    public IReadOnlyList<Definition> Published => [.. referenceData.Current.Definitions.Published];

    public Definition? Latest(string procedure) => referenceData.Current.Definitions.Latest(procedure);

    /// <summary>A version that was published once; null when there is none.</summary>
    public Definition? Find(string versionId) => referenceData.Current.Definitions.Find(versionId);

    /// <summary>Returns a case's version. Throws if it does not exist.</summary>
    public Definition Get(string procedure, string versionId) =>
        referenceData.Current.Definitions.Find(versionId)
        ?? throw new KeyNotFoundException($"There is no version {versionId} of {procedure}.");

    /// <summary>The file as it was imported.</summary>
    public async Task<string?> JsonAsync(string versionId, CancellationToken cancel = default) =>
        await database.OneAsync(ReadJson.With(versionId), row => row.Text(0), cancel);

    /// <summary>Adds a version. An existing one is left unchanged, because published versions never change.</summary>
    /// <returns>false if it already existed</returns>
    /// <exception cref="DefinitionRefusedException">The version is to be published but has an error, so no case could run it to its
    /// end.</exception>
    public async Task<bool> ImportAsync(string json, bool publish, CancellationToken cancel = default)
    {
        var document = WorkflowDocument.Parse(json);
        if (publish && DefinitionChecks.Errors(document, referenceData.CheckFacts()) is { IsEmpty: false } errors)
            throw new DefinitionRefusedException(errors);
        var touched = await database.WriteAsync(
            [.. BuildAddCalls(document.ToDefinition(), json, publish), ReferenceDataCache.BuildInvalidateCall()],
            cancel
        );
        if (touched[0] == 0)
            return false;
        await referenceData.RefreshAsync(cancel);
        return true;
    }

    /// <summary>Returns the calls that add a version. The first inserts it, and touches no row if it already exists.</summary>
    private Call[] BuildAddCalls(Definition definition, string json, bool publish)
    {
        var now = Instant.From(time.GetUtcNow());
        return
        [
            Insert.With(
                definition.VersionId,
                definition.Id,
                definition.Version,
                publish,
                definition.Name.Vi,
                json,
                now,
                publish ? now : null
            ),
            Supersede.With(definition.VersionId, definition.Id, false),
            .. publish ? SwitchStore.BuildFirstPublicationCalls(definition) : [],
        ];
    }
}

/// <summary>A workflow that may not be published; says why, problem by problem.</summary>
public sealed class DefinitionRefusedException(ImmutableArray<DefinitionProblem> problems)
    : Exception(
        "Không công bố được quy trình. / The procedure cannot be published.\n"
            + string.Join(
                '\n',
                problems.Select(problem => $"{problem.Path}: {problem.Sentence.Vi} / {problem.Sentence.En}")
            )
    )
{
    public ImmutableArray<DefinitionProblem> Problems { get; } = problems;
}
