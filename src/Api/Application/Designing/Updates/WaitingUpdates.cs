using System.Collections.Concurrent;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Publishing;

namespace Procedures.Api.Application.Designing.Updates;

/// <param name="Office">the version that holds the office's changes</param>
/// <param name="IsMerged">the draft has both sides, and only needs to be published</param>
internal sealed record WaitingUpdate(Lineage Lineage, UpdateCause Cause, DefinitionVersion Office, bool IsMerged);

/// <summary>Finds the procedures in which a shipped version and the office's work have not been merged.</summary>
[Singleton]
public sealed class WaitingUpdates(
    ShippedVersionStore shipped,
    DefinitionVersionStore versions,
    VersionComparison comparison
)
{
    /// <summary>A cache, keyed by the id of a published version. Published versions never change.</summary>
    private readonly ConcurrentDictionary<string, bool> hasOfficeChanges = [];

    internal Task<Lineage[]> LineagesAsync(CancellationToken cancel) => shipped.LineagesAsync(cancel);

    internal async Task<Lineage?> LineageAsync(string procedure, CancellationToken cancel) =>
        (await LineagesAsync(cancel)).FirstOrDefault(lineage => lineage.Procedure == procedure);

    internal async Task<List<WaitingUpdate>> ListAsync(Lineage[] lineages, CancellationToken cancel)
    {
        var waiting = new List<WaitingUpdate>();
        foreach (var lineage in lineages.OrderBy(lineage => lineage.Procedure, StringComparer.Ordinal))
            if (await FindAsync(lineage, cancel) is { } update)
                waiting.Add(update);
        return waiting;
    }

    /// <summary>Nothing waits in a retired procedure, until it is used again.</summary>
    internal async Task<WaitingUpdate?> FindAsync(Lineage lineage, CancellationToken cancel)
    {
        if (lineage.InForce is not { } inForce)
            return null;
        var draft = lineage.Draft;
        var isDraftBehind = draft is not null && lineage.IsBehind(draft);
        if (lineage.IsBehind(inForce))
            return new(
                lineage,
                UpdateCause.OwnVersion,
                isDraftBehind ? draft! : inForce,
                IsMerged: draft is not null && !isDraftBehind
            );
        if (isDraftBehind)
            return new(lineage, UpdateCause.Draft, draft!, IsMerged: false);
        if (
            inForce.IsShipped
            && lineage.LastOwn is { } officeVersion
            && await HasOfficeChangesAsync(officeVersion, cancel)
        )
            return new(lineage, UpdateCause.Replaced, officeVersion, IsMerged: draft?.MergedFrom == officeVersion.Id);
        return null;
    }

    internal async Task<WorkflowMerge> MergeOfAsync(WaitingUpdate update, CancellationToken cancel)
    {
        var origin = update.Office.Origin is { } id ? await ReadShippedAsync(id, cancel) : null;
        return new(
            origin,
            await ReadVersionAsync(update.Office, cancel),
            await UpdateSideAsync(update, cancel),
            comparison.Context
        );
    }

    /// <summary>The changes of a replaced version go into the draft, if the office has begun one since.</summary>
    internal Task<WorkflowDocument> UpdateSideAsync(WaitingUpdate update, CancellationToken cancel) =>
        update is { Cause: UpdateCause.Replaced, Lineage.Draft: { } draft }
            ? ReadVersionAsync(draft, cancel)
            : ReadShippedAsync(update.Lineage.Newest!.Id, cancel);

    internal async Task<WorkflowDocument> ReadShippedAsync(string id, CancellationToken cancel) =>
        WorkflowDocument.Parse((await shipped.JsonAsync(id, cancel))!);

    internal async Task<WorkflowDocument> ReadVersionAsync(DefinitionVersion version, CancellationToken cancel) =>
        WorkflowDocument.Parse((await versions.JsonAsync(version.Id, cancel))!);

    private async Task<bool> HasOfficeChangesAsync(DefinitionVersion officeVersion, CancellationToken cancel)
    {
        if (officeVersion.Origin is null)
            return true;
        if (hasOfficeChanges.TryGetValue(officeVersion.Id, out var known))
            return known;
        var changes = DefinitionChanges.PathsBetween(
            await ReadShippedAsync(officeVersion.Origin, cancel),
            await ReadVersionAsync(officeVersion, cancel)
        );
        return hasOfficeChanges[officeVersion.Id] = !changes.IsEmpty;
    }
}
