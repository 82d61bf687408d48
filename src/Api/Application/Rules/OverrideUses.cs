using System.Collections.Concurrent;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Own;

namespace Procedures.Api.Application.Rules;

/// <summary>A procedure and the places of its drawing that use a thing.</summary>
public sealed record UsingProcedure(Drawing Drawing, ImmutableArray<UsedAt> Places)
{
    public Definition Definition => Drawing.Definition;
    public IEnumerable<string> Steps => Places.Select(place => place.Node).OfType<string>().Distinct();
}

/// <summary>
/// Finds where procedures use an item that an office may override. It covers the procedures in force and those that wait for an order. The
/// result is cached until a procedure or an override changes.
/// </summary>
public sealed class OverrideUses(ReferenceDataCache referenceData, DefinitionVersionStore versions)
{
    private sealed record Known(
        string Of,
        ImmutableArray<Drawing> Drawings,
        ConcurrentDictionary<(OwnKind Kind, string Key), ImmutableArray<UsingProcedure>> Uses
    );

    private volatile Known? known;

    /// <summary>The procedures that use a thing, in the order of their names.</summary>
    public async Task<ImmutableArray<UsingProcedure>> OfAsync(
        OwnKind kind,
        string key,
        CancellationToken cancel = default
    )
    {
        var now = await KnownAsync(cancel);
        return now.Uses.GetOrAdd((kind, key), entry =>
            [
                .. now
                    .Drawings.Select(drawing => new UsingProcedure(
                        drawing,
                        [.. entry.Kind.UsedIn(drawing, entry.Key).Distinct()]
                    ))
                    .Where(use => !use.Places.IsEmpty),
            ]
        );
    }

    private async Task<Known> KnownAsync(CancellationToken cancel)
    {
        var current = referenceData.Current;
        Definition[] drawn = [.. current.Definitions.Drawn];
        var of = $"{current.Own.Last} {string.Join(' ', drawn.Select(definition => definition.VersionId))}";
        if (known is { } same && same.Of == of)
            return same;
        var texts = await versions.JsonAsync(drawn.Select(definition => definition.VersionId), cancel);
        var facts = ReferenceDataCache.CheckFacts(current, null);
        return known = new(
            of,
            [
                .. drawn
                    .Where(definition => texts.ContainsKey(definition.VersionId))
                    .OrderBy(definition => definition.Name.Vi, StringComparer.InvariantCultureIgnoreCase)
                    .Select(definition => new Drawing(WorkflowDocument.Parse(texts[definition.VersionId]), facts)),
            ],
            new()
        );
    }
}
