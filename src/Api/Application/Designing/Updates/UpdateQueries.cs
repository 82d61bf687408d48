using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Publishing;
using Procedures.Rules;

namespace Procedures.Api.Application.Designing.Updates;

/// <summary>Shows what releases have changed, and what waits for the administrator.</summary>
[Singleton]
public sealed class UpdateQueries(
    WaitingUpdates updates,
    CorrectedVersions corrected,
    VersionComparison comparison,
    ShippedFiles files,
    PaperEditionStore editions,
    PublicationStore publications,
    AccessRequestStore requests,
    ReferenceDataCache referenceData
)
{
    public async Task<UpdatesView> OverviewAsync(Viewer viewer, Language language, CancellationToken cancel = default)
    {
        var lineages = await updates.LineagesAsync(cancel);
        var waiting = await updates.ListAsync(lineages, cancel);
        var approvals = await WaitingApprovals.ReadAsync(requests);
        var lastUpgrade = lineages.Max(lineage => lineage.Newest?.ArrivedAt.Day);
        var arrived = lineages
            .Where(lineage =>
                lineage is { InForce: not null, Shipped.Length: > 1 } && lineage.Newest!.ArrivedAt.Day == lastUpgrade
            )
            .Except(waiting.Select(update => update.Lineage))
            .Select(lineage => RowOf(lineage, update: null, language));
        var cases = (await corrected.UnsettledAsync(lineages, cancel)).Select(found => new CorrectedCasesView(
            found.InForce.Id,
            found.InForce.Name.In(language),
            found.Count,
            found.IsRestricted,
            [.. found.Corrections.Select(note => ViewOf(note, [], language))]
        )
        {
            AwaitsApproval = approvals.HasMoveIn(found.InForce.Id),
        });
        var toMerge = waiting.Select(update =>
            RowOf(update.Lineage, update, language) with
            {
                AwaitsApproval = approvals.HasPublicationOf(update.Lineage.Draft),
            }
        );
        return new(
            [.. toMerge],
            [.. cases],
            [.. arrived.OrderByDescending(row => row.Corrections).ThenBy(row => row.Procedure, StringComparer.Ordinal)],
            await ChangedRulesAsync(viewer.Today, language)
        )
        {
            Moved =
            [
                .. (await corrected.UndoableMovesAsync(cancel)).Select(found => new MovedProcedureView(
                    found.Move.Procedure,
                    found.InForce.Name.In(language),
                    found.Move.Reason,
                    found.InForce.Class.IsNeedToKnow()
                )),
            ],
        };
    }

    /// <returns>null unless a release has shipped the procedure</returns>
    public async Task<UpdateView?> FindAsync(
        string procedure,
        Viewer viewer,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (await updates.LineageAsync(procedure, cancel) is not { Versions: [var latest, ..] } lineage)
            return null;
        var update = await updates.FindAsync(lineage, cancel);
        var origin = OriginOf(lineage, update);
        var notes = NotesSince(origin, lineage);
        var counts = await publications.CountAsync(procedure, viewer.ForReads(), cancel);
        var view = new UpdateView(
            procedure,
            NameOf(lineage, language),
            update?.Cause,
            update?.IsMerged == true,
            latest.Revision,
            [],
            [],
            []
        )
        {
            CanUnmerge = lineage.Draft?.MergedFrom is not null,
            AwaitsApproval = (await WaitingApprovals.ReadAsync(requests)).HasPublicationOf(lineage.Draft),
            Running = counts.Values.Sum(count => count.Open),
        };
        if (update is not { IsMerged: false })
            return view with
            {
                FromUpdate = GroupByNote(await ShippedChangesAsync(origin, lineage, cancel), notes, language),
            };

        var merge = await updates.MergeOfAsync(update, cancel);
        var unpublished = await UnpublishedPathsAsync(update, cancel);
        return view with
        {
            Conflicts = [.. merge.Conflicts.Select(conflict => ViewOf(conflict, notes, update.Office, language))],
            FromUpdate = GroupByNote(merge.ChangesOf(MergeSide.Update), notes, language),
            Kept =
            [
                .. merge
                    .ChangesOf(MergeSide.Office)
                    .Select(change => new UpdateChangeView(change.Sentence.In(language), null, [])
                    {
                        IsUnpublished = unpublished.Contains(change.Path),
                    }),
            ],
        };
    }

    /// <summary>The shipped version with which the newest is compared: the office's origin, or else the one before the newest.</summary>
    private static ShippedVersion? OriginOf(Lineage lineage, WaitingUpdate? update) =>
        update is null ? lineage.ShippedNewestFirst.ElementAtOrDefault(1) : lineage.OriginOf(update.Office);

    private ReleaseNote[] NotesSince(ShippedVersion? origin, Lineage lineage) =>
        [
            .. files
                .Notes[lineage.Procedure]
                .Where(note => note.Version > origin?.Version && note.Version <= lineage.Newest!.Version),
        ];

    private async Task<ImmutableArray<DefinitionChange>> ShippedChangesAsync(
        ShippedVersion? origin,
        Lineage lineage,
        CancellationToken cancel
    )
    {
        if (origin is null)
            return [];
        var before = await updates.ReadShippedAsync(origin.Id, cancel);
        return DefinitionChanges.Between(
            before,
            await updates.ReadShippedAsync(lineage.Newest!.Id, cancel),
            comparison.Context
        );
    }

    /// <summary>The paths at which the draft differs from the office's version in force.</summary>
    private async Task<HashSet<string>> UnpublishedPathsAsync(WaitingUpdate update, CancellationToken cancel)
    {
        if (update is not { Cause: UpdateCause.OwnVersion, Office.IsDraft: true })
            return [];
        var inForce = await updates.ReadVersionAsync(update.Lineage.InForce!, cancel);
        return [.. DefinitionChanges.PathsBetween(inForce, await updates.ReadVersionAsync(update.Office, cancel))];
    }

    /// <summary>Lists the corrections of the law first, then the other notes, then changes without a note, and wording last.</summary>
    private static List<UpdateChangeView> GroupByNote(
        IEnumerable<DefinitionChange> changes,
        ReleaseNote[] notes,
        Language language
    )
    {
        var byNote = changes.ToLookup(change => notes.FirstOrDefault(note => note.Explains(change.Path)));
        List<UpdateChangeView> groups =
        [
            .. notes
                .Where(byNote.Contains)
                .OrderBy(note => note.Clause is null)
                .Select(note => ViewOf(note, byNote[note], language)),
            .. byNote[null]
                .Where(change => !change.IsWording)
                .Select(change => new UpdateChangeView(change.Sentence.In(language), null, [])),
        ];
        string[] wording =
        [
            .. byNote[null].Where(change => change.IsWording).Select(change => change.Sentence.In(language)),
        ];
        if (wording.Length > 0)
            groups.Add(
                new(
                    language.Say(
                        $"Sửa câu chữ ở {wording.Length} chỗ.",
                        $"Wording in {Plural.Format(wording.Length, "place")}."
                    ),
                    null,
                    wording
                )
            );
        return groups;
    }

    private static UpdateChangeView ViewOf(
        ReleaseNote note,
        IEnumerable<DefinitionChange> changes,
        Language language
    ) => new(language.Say(note.Vi, note.En), note.Clause, [.. changes.Select(change => change.Sentence.In(language))]);

    private static UpdateConflictView ViewOf(
        MergeConflict conflict,
        ReleaseNote[] notes,
        DefinitionVersion office,
        Language language
    ) =>
        new(
            conflict.Path,
            conflict.Place.In(language),
            conflict.Update.In(language),
            notes.FirstOrDefault(note => note.Explains(conflict.Path)) is { } reason
                ? ViewOf(reason, [], language)
                : null,
            conflict.Office.In(language),
            conflict.Before?.In(language),
            office.SavedAt.Day
        );

    private UpdateRowView RowOf(Lineage lineage, WaitingUpdate? update, Language language) =>
        new(
            lineage.Procedure,
            NameOf(lineage, language),
            update?.Cause,
            update?.IsMerged == true,
            NotesSince(OriginOf(lineage, update), lineage).Count(note => note.Clause is not null)
        );

    private string NameOf(Lineage lineage, Language language) =>
        VersionInForce.Find(lineage.Procedure, referenceData.Current)?.Name.In(language) ?? lineage.Versions[0].Name;

    /// <summary>The stored edition of the papers holds the rules that the previous release shipped.</summary>
    private async Task<List<RuleUpdateView>> ChangedRulesAsync(DateOnly today, Language language)
    {
        if (editions.Current.Number == 0)
            return [];
        var current = referenceData.Current;
        var earlier = (await editions.FilesOfAsync(editions[editions.Current.Number - 1])).Rules;
        var changed = new List<RuleUpdateView>();
        foreach (var id in current.Shipped.Rules.All.Select(rule => rule.Id).Distinct())
        {
            if (
                !current.Rules.TryAt(id, today, out var now, current.Province)
                || !earlier.TryAt(id, today, out var before, current.Province)
            )
                continue;
            var isOverridden =
                !current.Shipped.Rules.TryAt(id, today, out var shipped, current.Province)
                || shipped.Version != now.Version;
            if (
                !isOverridden
                && before.Vi != now.Vi
                && JsonSerializer.Serialize(before.Content) != JsonSerializer.Serialize(now.Content)
            )
                changed.Add(
                    new(id, language.Say(before.Vi, before.En), language.Say(now.Vi, now.En), now.Basis?.Citation)
                );
        }
        return [.. changed.OrderBy(rule => rule.Basis is null)];
    }
}
