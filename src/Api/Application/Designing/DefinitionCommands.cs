using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <summary>A version with its workflow.</summary>
public sealed record StoredDefinition(DefinitionVersion Version, string Json);

/// <summary>The result of an operation on a definition: the resulting version, or a refusal.</summary>
public sealed record DefinitionResult(StoredDefinition? Stored, Refusal? Refusal, bool WasAlreadyDone = false)
{
    public static implicit operator DefinitionResult(Refusal refusal) => new(null, refusal);
}

/// <summary>
/// Saves, publishes, retracts and deletes workflows. Studio repeats a write when the response was lost, so every
/// operation checks whether it has been done already. Nobody can overwrite a change that they have not seen.
/// </summary>
[Singleton]
public sealed class DefinitionCommands(
    DefinitionVersionStore versions,
    ReferenceDataCache referenceData,
    DraftChecks checks,
    Rehearsals rehearsals,
    RetirementCommands retirements,
    VersionInForce inForce
)
{
    /// <summary>
    /// Finds the version that an editor asks for with Elsa's options: Latest, Published, Draft, LatestOrPublished or a
    /// number.
    /// </summary>
    public async Task<StoredDefinition?> FindAsync(
        string procedure,
        VersionOptions options,
        CancellationToken cancel = default
    ) => await WithJsonAsync(options.List(await versions.ListAsync(procedure, cancel)).FirstOrDefault(), cancel);

    public async Task<StoredDefinition?> ByIdAsync(string versionId, CancellationToken cancel = default) =>
        await WithJsonAsync(
            (await versions.AllAsync(cancel)).FirstOrDefault(version => version.Id == versionId),
            cancel
        );

    /// <summary>Saves the workflow as the procedure's draft.</summary>
    /// <param name="revision">the revision that the editor has seen; null: use the version id inside the workflow</param>
    /// <param name="overwrite">overwrite whatever is stored, as a confirmed import does</param>
    /// <param name="restored">the earlier version that is being restored. It always becomes a draft with the same
    /// origin</param>
    public async Task<DefinitionResult> SaveAsync(
        IncomingDefinition incoming,
        int? revision,
        Viewer viewer,
        bool overwrite = false,
        DefinitionVersion? restored = null,
        CancellationToken cancel = default
    )
    {
        var procedure = incoming.DefinitionId is { Length: > 0 } given ? given : await FreeIdAsync(incoming, cancel);
        if (!ForeignIds.HasOurFormat(procedure))
            return DefinitionRefusals.BadId(procedure);
        // A caller that gives the revision has seen the stored workflow, regardless of the version with which its page was opened.
        var baseVersionId = revision is null ? incoming.VersionId : null;
        if (
            await versions.ListAsync(procedure, cancel) is [var latest, ..]
            && await versions.JsonAsync(latest.Id, cancel) is { } stored
        )
        {
            if (overwrite)
                (baseVersionId, revision) = (latest.Id, latest.Revision);
            else
                incoming.BaseOn(stored);
            // The same workflow again: it was saved before, and only the answer was lost.
            if (
                (restored is null || latest.IsDraft && latest.Origin == restored.Origin)
                && IncomingDefinition.AreSame(stored, incoming.Write(procedure, latest.Id, latest.Version))
            )
                return new(new(latest, stored), null, WasAlreadyDone: true);
        }
        var toSave = new DefinitionToSave(
            procedure,
            baseVersionId,
            revision,
            incoming.Name,
            (id, version) => incoming.Write(procedure, id, version),
            viewer.Person,
            viewer.Name
        )
        {
            Origin = restored is null ? null : new(restored.Origin),
        };
        return await versions.SaveAsync(toSave, cancel) is { } saved
            ? new DefinitionResult(await WithJsonAsync(saved, cancel), null)
            : DefinitionRefusals.StaleDraft;
    }

    /// <summary>Imports a file as the draft. An existing draft is kept unless the user has confirmed overwriting it.</summary>
    public async Task<DefinitionResult> ImportAsync(
        IncomingDefinition incoming,
        int? revision,
        bool overwrite,
        Viewer viewer,
        CancellationToken cancel = default
    )
    {
        if (incoming.DefinitionId is { Length: > 0 } elsaId && !ForeignIds.HasOurFormat(elsaId))
            incoming.ReplaceId(await IdForImportAsync(incoming.Name, elsaId, cancel));
        var latest = incoming.DefinitionId is { Length: > 0 } procedure
            ? (await versions.ListAsync(procedure, cancel)).FirstOrDefault()
            : null;
        if (revision is not null && latest?.Revision != revision)
            return DefinitionRefusals.StaleDraft;
        if (
            latest is { IsDraft: true }
            && !overwrite
            && revision is null
            && await versions.JsonAsync(latest.Id, cancel) is { } json
            && !IncomingDefinition.AreSame(json, incoming.Write(latest.Procedure, latest.Id, latest.Version))
        )
            return DefinitionRefusals.DraftExists;
        return await SaveAsync(incoming, null, viewer, overwrite: true, cancel: cancel);
    }

    /// <summary>Publishes a procedure's draft. If the latest version is in force already, nothing changes.</summary>
    public async Task<DefinitionResult> PublishAsync(
        string procedure,
        string reason,
        Viewer viewer,
        CancellationToken cancel = default
    )
    {
        if (await FindAsync(procedure, VersionOptions.Latest, cancel) is not { } latest)
            return DefinitionRefusals.NoSuchDefinition;
        if (!latest.Version.IsDraft)
        {
            if (
                !latest.Version.Published
                && await retirements.ReinstateAsync(procedure, ActingUser.From(viewer), reason) is { } refusal
            )
                return refusal;
            return new(await ByIdAsync(latest.Version.Id, cancel), null, WasAlreadyDone: latest.Version.Published);
        }
        if (Errors(latest.Json) is { IsEmpty: false } errors)
            return DefinitionRefusals.ToRefusal(errors);
        if (await rehearsals.RefuseIfDeadEndAsync(WorkflowDocument.Parse(latest.Json).ToDefinition()) is { } deadEnd)
            return deadEnd;
        var publication = new GuardedPublication(
            procedure,
            latest.Version.Revision,
            reason,
            [],
            ImmutableSortedDictionary<string, string>.Empty
        );
        if (await inForce.PublishAsync(latest, publication, viewer) is { } notPublished)
            return notPublished;
        return new(await ByIdAsync(latest.Version.Id, cancel), null);
    }

    /// <summary>The errors that keep a workflow from being published.</summary>
    public ImmutableArray<DefinitionProblem> Errors(string json) => checks.Errors(WorkflowDocument.Parse(json));

    /// <summary>Retires the procedure, so that it starts no new cases. If it is retired already, nothing changes.</summary>
    /// <param name="reason">Studio asks for no reason, so this says where the procedure was retired</param>
    public async Task<DefinitionResult> RetractAsync(
        string procedure,
        string reason,
        Viewer viewer,
        CancellationToken cancel = default
    )
    {
        var refusal = await retirements.RetireAsync(procedure, reason, ActingUser.From(viewer));
        return refusal is null || refusal == RetirementCommands.NotInUse
            ? new DefinitionResult(
                await FindAsync(procedure, VersionOptions.Latest, cancel),
                null,
                WasAlreadyDone: refusal is not null
            )
            : refusal;
    }

    /// <summary>Makes the workflow of an earlier version the draft.</summary>
    public async Task<DefinitionResult> RevertAsync(
        string procedure,
        Func<DefinitionVersion, bool> predicate,
        Viewer viewer,
        CancellationToken cancel = default
    )
    {
        var all = await versions.ListAsync(procedure, cancel);
        if (
            all.FirstOrDefault(predicate) is not { } earlier
            || await versions.JsonAsync(earlier.Id, cancel) is not { } json
        )
            return DefinitionRefusals.NoSuchDefinition;
        if (!IncomingDefinition.TryRead(json, imported: false, out var incoming, out var refusal))
            return refusal;
        return await SaveAsync(incoming, null, viewer, overwrite: true, restored: earlier, cancel);
    }

    /// <summary>Deletes one version; refused while it is in force or cases use it.</summary>
    public async Task<Refusal?> DeleteVersionAsync(string versionId, CancellationToken cancel = default)
    {
        if ((await versions.AllAsync(cancel)).All(version => version.Id != versionId))
            return null;
        if (HasRestrictedContent(versionId))
            return DefinitionRefusals.HasRestrictedContent;
        return await versions.DeleteAsync(versionId, cancel) ? null : DefinitionRefusals.InUse;
    }

    /// <summary>Deletes a procedure with all its versions; refused while any of them is used.</summary>
    public async Task<Refusal?> DeleteAsync(string procedure, Viewer viewer, CancellationToken cancel = default)
    {
        var all = await versions.ListAsync(procedure, cancel);
        if (all.Any(version => HasRestrictedContent(version.Id)))
            return DefinitionRefusals.HasRestrictedContent;
        foreach (var version in all)
            if (await versions.HasCasesAsync(version.Id, cancel))
                return DefinitionRefusals.InUse;
        if (all.Any(version => version.Published))
            await retirements.RetireAsync(procedure, "Xóa quy trình", ActingUser.From(viewer));
        var isAnyLeft = false;
        foreach (var version in all)
            isAnyLeft |= !await versions.DeleteAsync(version.Id, cancel);
        return isAnyLeft ? DefinitionRefusals.InUse : null;
    }

    /// <summary>
    /// A version with restricted content is never deleted. Otherwise the response would reveal whether it has cases, and the procedure
    /// could be recreated without its restrictions and without a second person.
    /// </summary>
    private bool HasRestrictedContent(string versionId) =>
        referenceData.Current.Definitions.Find(versionId) is { } published
        && (published.Class.IsNeedToKnow() || !published.SecretSteps().IsEmpty);

    /// <summary>
    /// Makes an id for a new procedure from its name without diacritics. If a workflow that was just created is sent again, it gets the same
    /// id.
    /// </summary>
    private async Task<string> FreeIdAsync(IncomingDefinition incoming, CancellationToken cancel)
    {
        var all = await versions.AllAsync(cancel);
        var id = IncomingDefinition.IdOf(incoming.Name);
        for (var i = 1; ; i++)
        {
            var candidate = i == 1 ? id : $"{id}-{i}";
            if (all.FirstOrDefault(version => version.Procedure == candidate) is not { } existing)
                return candidate;
            if (
                existing is { IsDraft: true, Version: 1 }
                && await versions.JsonAsync(existing.Id, cancel) is { } json
                && IncomingDefinition.AreSame(json, incoming.Write(candidate, existing.Id, 1))
            )
                return candidate;
        }
    }

    /// <summary>Returns our id for a procedure that has an Elsa id: the id of its earlier import, or else one made from its name.</summary>
    private async Task<string> IdForImportAsync(string name, string elsaId, CancellationToken cancel)
    {
        var baseId = IncomingDefinition.IdOf(name);
        for (var i = 1; ; i++)
        {
            var candidate = i == 1 ? baseId : $"{baseId}-{i}";
            if (await versions.ListAsync(candidate, cancel) is not [var latest, ..])
                return candidate;
            if (
                await versions.JsonAsync(latest.Id, cancel) is { } json
                && ForeignIds.HasElsaId(WorkflowDocument.Parse(json).Json, elsaId)
            )
                return candidate;
        }
    }

    /// <summary>Returns the first 1,000 matching versions, with their workflows.</summary>
    public async Task<IReadOnlyList<StoredDefinition>> ListWhereAsync(
        Func<DefinitionVersion, bool> predicate,
        CancellationToken cancel = default
    ) => await WithJsonAsync([.. (await versions.AllAsync(cancel)).Where(predicate).Take(1000)], cancel);

    public async Task<IReadOnlyList<StoredDefinition>> WithJsonAsync(
        IReadOnlyList<DefinitionVersion> selected,
        CancellationToken cancel = default
    )
    {
        var jsonById = await versions.JsonAsync(selected.Select(version => version.Id), cancel);
        return
        [
            .. selected
                .Where(version => jsonById.ContainsKey(version.Id))
                .Select(version => new StoredDefinition(version, jsonById[version.Id])),
        ];
    }

    private async Task<StoredDefinition?> WithJsonAsync(DefinitionVersion? version, CancellationToken cancel) =>
        version is not null && await versions.JsonAsync(version.Id, cancel) is { } json ? new(version, json) : null;
}

/// <summary>Which versions a request of Elsa's API means.</summary>
public readonly record struct VersionOptions(string Word)
{
    public static readonly VersionOptions Latest = new("Latest");

    public static VersionOptions Parse(string? word) => new(string.IsNullOrWhiteSpace(word) ? "" : word.Trim());

    /// <param name="all">all versions of one procedure, the latest first</param>
    public IEnumerable<DefinitionVersion> List(ImmutableArray<DefinitionVersion> all) =>
        Word.ToUpperInvariant() switch
        {
            "LATEST" => all.Take(1),
            "PUBLISHED" => all.Where(version => version.Published),
            "DRAFT" => all.Where(version => version.IsDraft),
            "LATESTORPUBLISHED" => all.Where(version => version.Published || version.IsLatest),
            "LATESTANDPUBLISHED" => all.Where(version => version.Published && version.IsLatest),
            _ when int.TryParse(Word, out var number) => all.Where(version => version.Version == number),
            _ => all,
        };
}
