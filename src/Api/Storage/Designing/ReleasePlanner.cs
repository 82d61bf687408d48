using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Publishing;

namespace Procedures.Api.Storage.Designing;

/// <summary>What this program does with one procedure at start-up.</summary>
/// <param name="Lineage">the stored versions, each with its origin, even if the database does not record it yet</param>
/// <param name="File">null if this program brings no new version</param>
internal sealed record ProcedurePlan(Lineage Lineage, ShippedWorkflow? File, bool ComesIntoForce)
{
    /// <summary>Shipped versions that an earlier program stored only among the office's versions.</summary>
    public ImmutableArray<ShippedVersion> Unlisted { get; init; } = [];

    /// <summary>The versions whose origin was worked out now.</summary>
    public ImmutableArray<DefinitionVersion> Traced { get; init; } = [];
}

/// <summary>Decides what becomes of the workflows that this program ships. It writes nothing.</summary>
[Singleton]
public sealed class ReleasePlanner(
    ShippedFiles files,
    DefinitionVersionStore versions,
    ShippedVersionStore shippedVersions
)
{
    /// <summary>Returns nothing if this program has started on the database before.</summary>
    /// <param name="isMigrated">false for a database that does not record origins yet</param>
    internal async Task<List<ProcedurePlan>> PlanAsync(bool isMigrated, CancellationToken cancel)
    {
        var all = isMigrated ? await versions.AllAsync(cancel) : await versions.AllWithoutOriginsAsync(cancel);
        var stored = all.ToLookup(version => version.Procedure);
        var listed = isMigrated ? await shippedVersions.AllAsync(cancel) : [];
        var untraced = all.Where(version => version is { IsShipped: true, Origin: null });

        // a procedure that was deleted as a whole is shipped again
        var known = listed.Where(version => stored.Contains(version.Procedure)).Select(version => version.Id);
        var newFiles = await ShippedWorkflow.ReadNewAsync(
            files.Folder,
            known.Union(all.Select(version => version.Id)).ToHashSet(),
            cancel
        );

        var plans = new List<ProcedurePlan>();
        foreach (
            var procedure in newFiles
                .Select(file => file.Definition.Id)
                .Union(untraced.Select(version => version.Procedure))
        )
        {
            var lineage = new Lineage(
                procedure,
                [.. stored[procedure]],
                [.. listed.Where(version => version.Procedure == procedure)]
            );
            var plan = await TraceOriginsAsync(lineage, cancel);
            var file = newFiles.Where(file => file.Definition.Id == procedure).MaxBy(file => file.Definition.Version);
            var comesIntoForce = file is not null && await MayReplaceAsync(plan.Lineage, file.Definition, cancel);
            plans.Add(plan with { File = file, ComesIntoForce = comesIntoForce });
        }
        return plans;
    }

    /// <summary>Reads a version of the office, or a shipped one.</summary>
    public async Task<WorkflowDocument> ReadAsync(string versionId, CancellationToken cancel) =>
        WorkflowDocument.Parse(
            (await versions.JsonAsync(versionId, cancel) ?? await shippedVersions.JsonAsync(versionId, cancel))!
        );

    /// <summary>Checks whether a version differs from the shipped one from which it came.</summary>
    public async Task<bool> HasOwnChangesAsync(DefinitionVersion version, CancellationToken cancel) =>
        !version.IsShipped && (version.Origin is null || await DistanceAsync(version.Origin, version.Id, cancel) > 0);

    private async Task<bool> MayReplaceAsync(Lineage lineage, Definition arrived, CancellationToken cancel)
    {
        if (lineage.Versions.IsEmpty)
            return true;
        if (arrived.Version < lineage.Newest?.Version)
            return false;
        if (lineage.LastUsed is not { IsShipped: false } officeVersion)
            return true;
        // going back to an earlier shipped version is a change too
        return !lineage.IsBehind(officeVersion) && !await HasOwnChangesAsync(officeVersion, cancel);
    }

    /// <summary>Earlier programs recorded no origins. A version is taken to come from the earlier shipped one that is most like it.</summary>
    private async Task<ProcedurePlan> TraceOriginsAsync(Lineage lineage, CancellationToken cancel)
    {
        var shipped = lineage.Versions.Where(version => version.IsShipped).ToArray();
        var traced = new Dictionary<string, DefinitionVersion>();
        foreach (var version in lineage.Versions.Where(version => version.Origin is null))
        {
            DefinitionVersion[] candidates = version.IsShipped
                ? [version]
                : [.. shipped.Where(earlier => earlier.Version < version.Version)];
            if (await NearestAsync(version, candidates, cancel) is { } origin)
                traced[version.Id] = version with { Origin = origin };
        }
        ImmutableArray<ShippedVersion> unlisted =
        [
            .. shipped
                .Where(version => lineage.Shipped.All(listed => listed.Id != version.Id))
                .Select(version => new ShippedVersion(
                    version.Id,
                    version.Procedure,
                    version.Version,
                    version.CreatedAt
                )),
        ];
        var complete = lineage with
        {
            Versions = [.. lineage.Versions.Select(version => traced.GetValueOrDefault(version.Id, version))],
            Shipped = lineage.Shipped.AddRange(unlisted),
        };
        return new(complete, File: null, ComesIntoForce: false) { Unlisted = unlisted, Traced = [.. traced.Values] };
    }

    private async Task<string?> NearestAsync(
        DefinitionVersion version,
        DefinitionVersion[] candidates,
        CancellationToken cancel
    )
    {
        if (candidates.Length <= 1)
            return candidates.SingleOrDefault()?.Id;
        var distances = new Dictionary<string, int>();
        foreach (var candidate in candidates)
            distances[candidate.Id] = await DistanceAsync(candidate.Id, version.Id, cancel);
        return candidates.MinBy(candidate => distances[candidate.Id])!.Id;
    }

    private async Task<int> DistanceAsync(string from, string to, CancellationToken cancel) =>
        DefinitionChanges.PathsBetween(await ReadAsync(from, cancel), await ReadAsync(to, cancel)).Length;
}
