using System.Collections.Concurrent;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Publishing;

namespace Procedures.Api.Application.Designing.Updates;

/// <summary>The earlier versions of a procedure that have a legal fault which the version in force corrects.</summary>
/// <param name="Count">their open cases, without restricted ones</param>
internal sealed record CorrectedProcedure(
    Lineage Lineage,
    Definition InForce,
    string[] Versions,
    ReleaseNote[] Corrections,
    int Count
)
{
    public bool IsRestricted => InForce.Class.IsNeedToKnow();
}

/// <summary>A move of cases to the version that is still in force.</summary>
internal sealed record UndoableMove(CorrectionMove Move, Definition InForce);

/// <summary>Finds the running cases that still follow a legal fault. The result never depends on restricted cases.</summary>
[Singleton]
public sealed class CorrectedVersions(
    WaitingUpdates updates,
    ShippedFiles files,
    PublicationStore publications,
    ReferenceDataCache referenceData
)
{
    /// <summary>A cache, keyed by the ids of two published versions. Published versions never change.</summary>
    private readonly ConcurrentDictionary<(string From, string To), ReleaseNote[]> corrections = [];

    /// <summary>Leaves out the procedures without such cases, and those about whose cases the administrator has decided.</summary>
    internal async Task<List<CorrectedProcedure>> UnsettledAsync(Lineage[] lineages, CancellationToken cancel)
    {
        var updated = lineages
            .Where(lineage => lineage.Shipped.Length > 1)
            .OrderBy(lineage => lineage.Procedure, StringComparer.Ordinal)
            .ToArray();
        if (updated.Length == 0)
            return [];
        var settled = await publications.SettledOriginsAsync(cancel);
        var found = new List<CorrectedProcedure>();
        foreach (
            var lineage in updated.Where(lineage =>
                settled.GetValueOrDefault(lineage.Procedure) != lineage.InForce?.Origin
            )
        )
            if (await FindAsync(lineage, cancel) is { } procedure and ({ Count: > 0 } or { IsRestricted: true }))
                found.Add(procedure);
        return [.. found.OrderBy(procedure => procedure.IsRestricted)];
    }

    internal async Task<UndoableMove[]> UndoableMovesAsync(CancellationToken cancel) =>
        [
            .. from move in await publications.CorrectionMovesAsync(cancel)
            let inForce = referenceData.Current.Definitions.Latest(move.Procedure)
            where inForce?.VersionId == move.Version
            select new UndoableMove(move, inForce),
        ];

    internal async Task<CorrectedProcedure?> FindAsync(Lineage lineage, CancellationToken cancel)
    {
        if (
            lineage.InForce is not { } inForce
            || referenceData.Current.Definitions.Latest(lineage.Procedure) is not { } definition
        )
            return null;
        var faulty = lineage
            .Versions.Where(version => !version.IsDraft && NotesBetween(lineage, version, inForce).Any())
            .ToArray();
        if (faulty.Length == 0)
            return null;
        var open = await publications.OpenByVersionAsync(lineage.Procedure, cancel);
        var notes = new Dictionary<string, ReleaseNote[]>();
        foreach (
            var version in faulty.Where(version => definition.Class.IsNeedToKnow() || open.ContainsKey(version.Id))
        )
            if (await CorrectionsAsync(lineage, version, inForce, cancel) is [_, ..] applied)
                notes[version.Id] = applied;
        ReleaseNote[] all = [.. notes.Values.SelectMany(applied => applied).Distinct()];
        return all is []
            ? null
            : new(lineage, definition, [.. notes.Keys], all, notes.Keys.Sum(open.GetValueOrDefault));
    }

    private IEnumerable<ReleaseNote> NotesBetween(Lineage lineage, DefinitionVersion from, DefinitionVersion to) =>
        files
            .Notes[lineage.Procedure]
            .Where(note =>
                note.Clause is not null
                && note.Version > lineage.OriginOf(from)?.Version
                && note.Version <= lineage.OriginOf(to)?.Version
            );

    /// <summary>A correction counts only if the version in force contains its change.</summary>
    private async Task<ReleaseNote[]> CorrectionsAsync(
        Lineage lineage,
        DefinitionVersion from,
        DefinitionVersion to,
        CancellationToken cancel
    )
    {
        if (corrections.TryGetValue((from.Id, to.Id), out var known))
            return known;
        var changed = DefinitionChanges.PathsBetween(
            await updates.ReadVersionAsync(from, cancel),
            await updates.ReadVersionAsync(to, cancel)
        );
        return corrections[(from.Id, to.Id)] = [
            .. NotesBetween(lineage, from, to).Where(note => changed.Any(note.Explains)),
        ];
    }
}
