using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;

namespace Procedures.Api.Application.Designing;

/// <summary>The cases that an administrator watches in Elsa Studio.</summary>
[Singleton]
public sealed class InstanceQueries(InstanceStore instances, CaseStore cases, DefinitionVersionStore versions)
{
    public Task<(ImmutableArray<InstanceRow> Items, int Total)> ListAsync(ReadScope scope, InstanceFilter filter) =>
        instances.ListAsync(scope, filter);

    /// <summary>Returns a case with the JSON of its workflow; null if the scope does not include it.</summary>
    public async Task<(FoundCase Case, string? Drawing)?> FindAsync(ReadScope scope, CaseId id) =>
        await cases.FindAsync(scope, id) is { } found
            ? (found, await versions.JsonAsync(found.State.DefinitionVersion))
            : null;

    /// <summary>Returns a number for each case that grows with each of its commits.</summary>
    public Task<IReadOnlyDictionary<CaseId, int>> VersionsAsync(IEnumerable<CaseId> ids, CancellationToken cancel) =>
        instances.VersionsAsync(ids, cancel);
}
