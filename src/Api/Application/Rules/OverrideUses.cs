using System.Collections.Concurrent;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Overrides;

namespace Procedures.Api.Application.Rules;

/// <summary>A procedure and the places of its workflow that use an item.</summary>
public sealed record UsingProcedure(WorkflowGraph Drawing, ImmutableArray<UsedAt> Places)
{
    public Definition Definition => Drawing.Definition;
    public IEnumerable<string> Steps => Places.Select(place => place.Node).OfType<string>().Distinct();
}

/// <summary>
/// Finds where procedures use an item that an office may override. It covers the procedures in force and those that are
/// switched off until an order is entered. The
/// result is cached until a procedure or an override changes.
/// </summary>
[Singleton]
public sealed class OverrideUses(ReferenceDataCache referenceData, DefinitionVersionStore versions)
{
    private sealed record Cache(
        string Version,
        ImmutableArray<WorkflowGraph> Versions,
        ConcurrentDictionary<(OverrideKind Kind, string Key), ImmutableArray<UsingProcedure>> Uses
    );

    private volatile Cache? cache;

    /// <summary>The procedures that use an item, in the order of their names.</summary>
    public async Task<ImmutableArray<UsingProcedure>> ListAsync(
        OverrideKind kind,
        string key,
        CancellationToken cancel = default
    )
    {
        var current = await CurrentCacheAsync(cancel);
        return current.Uses.GetOrAdd((kind, key), entry =>
            [
                .. current
                    .Versions.Select(workflow => new UsingProcedure(
                        workflow,
                        [.. entry.Kind.FindUsages(workflow, entry.Key).Distinct()]
                    ))
                    .Where(use => !use.Places.IsEmpty),
            ]
        );
    }

    private async Task<Cache> CurrentCacheAsync(CancellationToken cancel)
    {
        var current = referenceData.Current;
        Definition[] definitions = [.. current.Definitions.PublishedOrSwitchedOff];
        var version =
            $"{current.Overrides.Last} {string.Join(' ', definitions.Select(definition => definition.VersionId))}";
        if (cache is { } cached && cached.Version == version)
            return cached;
        var facts = ReferenceDataCache.CheckFacts(current, null);
        // a published version never changes, so only new ones are read
        var workflows = (cache?.Versions ?? []).ToDictionary(
            graph => graph.Definition.VersionId,
            graph => graph.With(facts)
        );
        var unread = definitions.Select(definition => definition.VersionId).Except(workflows.Keys);
        foreach (var (versionId, json) in await versions.JsonAsync(unread, cancel))
            workflows[versionId] = new(
                current.Definitions.Find(versionId)!,
                new(() => WorkflowDocument.Parse(json)),
                facts
            );
        return cache = new(
            version,
            [
                .. definitions
                    .OrderBy(definition => definition.Name.Vi, StringComparer.InvariantCultureIgnoreCase)
                    .Select(definition => workflows.GetValueOrDefault(definition.VersionId))
                    .OfType<WorkflowGraph>(),
            ],
            new()
        );
    }
}
