using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing;

/// <param name="Running">all open cases that the viewer may know of and that are on another version</param>
public sealed record PreviewView(
    IReadOnlyList<ChangeView> Changes,
    IReadOnlyList<CheckView> Problems,
    IReadOnlyList<GroupView> Cases,
    int Running
)
{
    /// <summary>The procedure's scenarios under the new workflow. Null while the workflow has errors.</summary>
    public ScenarioReport? Scenarios { get; init; }
}

/// <param name="Total">how many cases were chosen to move, counting only those that the viewer may know of</param>
/// <param name="UndoUntil">the event that ends the chance to undo: the first action in one of its cases; null if it
/// cannot be undone</param>
public sealed record PublicationView(
    string Version,
    int VersionNumber,
    string? Previous,
    int Total,
    int Moved,
    IReadOnlyList<StayedCase> Failed,
    string? UndoUntil,
    bool Undone
);

/// <summary>
/// Publishes a draft. It describes the changes and which running cases would become overdue, and moves the chosen groups in batches. All of
/// this can be undone until somebody acts. The request is stored with the version, so repeating it continues an interrupted move.
/// </summary>
[Singleton]
public sealed class PublishingCommands(
    DefinitionCommands definitions,
    DefinitionVersionStore versions,
    PublicationStore publications,
    ReferenceDataCache referenceData,
    DraftChecks checks,
    RunningCases cases,
    VersionMoves moves,
    MoveForecasts forecasts,
    VersionInForce inForce,
    ScenarioReview scenarios,
    Rehearsals rehearsals,
    VersionComparison comparison
)
{
    private const int BatchSize = RunningCases.BatchSize;
    private const string FirstAct = "first-act";

    private static readonly Refusal NothingToPublish = new(
        "nothing-to-publish",
        "Quy trình không có bản nháp để công bố.",
        "There is no draft to publish."
    );

    private static readonly Refusal NothingToUndo = new(
        "nothing-to-undo",
        "Không có lần công bố nào để thu hồi.",
        "There is no publication to undo."
    );

    /// <summary>Previews what publishing would do. If no workflow is given, uses the stored draft.</summary>
    public async Task<Result<PreviewView>> PreviewAsync(
        string procedure,
        string? draftJson,
        ImmutableSortedDictionary<string, string> mapping,
        Viewer viewer,
        Language language,
        CancellationToken cancel
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var latest = await definitions.FindAsync(procedure, VersionOptions.Latest, cancel);
        if ((draftJson ?? latest?.Json) is not { } json)
            return DefinitionRefusals.NoSuchDefinition;
        if (!IncomingDefinition.TryRead(json, imported: false, out _, out var unreadable))
            return unreadable;
        var document = WorkflowDocument.Parse(json);
        var next = document.ToDefinition();
        // A workflow from the page may still have the id of the version from which it was started.
        if (next.Id != procedure || current.Definitions.Find(next.VersionId) is not null)
            next = next with { Id = procedure, VersionId = "draft" };
        var inForceAlready = latest is { Version.IsDraft: false } && draftJson is null ? latest.Version.Id : null;
        var groups = await forecasts.ByGroupAsync(next, inForceAlready, mapping, viewer, language, cancel);
        var published = current.Definitions.LatestEvenIfOff(procedure);
        var before = published is null ? null : await versions.JsonAsync(published.VersionId, cancel);
        var problems = checks.Defects(document);
        var canRun = problems.All(problem => problem.Severity != Severity.Error);
        return new PreviewView(
            comparison.ChangesOfDraft(before is null ? null : WorkflowDocument.Parse(before), document),
            [.. problems.Select(CheckView.From)],
            groups,
            groups.Sum(group => group.Count)
        )
        {
            Scenarios = canRun ? await scenarios.ReportAsync(next, cancel) : null,
        };
    }

    /// <summary>Rehearses the stored draft with a new case in one place or, if a group is given, with the move of that group.</summary>
    public async Task<Result<RehearsalView>> RehearseAsync(
        string procedure,
        int place,
        CaseGroup? group,
        ImmutableSortedDictionary<string, string> mapping,
        Viewer viewer,
        CancellationToken cancel
    )
    {
        if (await definitions.FindAsync(procedure, VersionOptions.Latest, cancel) is not { } latest)
            return DefinitionRefusals.NoSuchDefinition;
        if (definitions.Errors(latest.Json) is { IsEmpty: false } errors)
            return DefinitionRefusals.ToRefusal(errors);
        var draft = WorkflowDocument.Parse(latest.Json).ToDefinition();
        if (group is not { } moving)
            return await rehearsals.RehearseNewCaseAsync(draft, place, cancel) is { } view ? view : Refusals.NotFound;
        return await rehearsals.RehearseMoveAsync(
            draft,
            await RehearsedMoveAsync(procedure, moving, mapping, viewer),
            cancel
        );
    }

    /// <summary>Updates the given scenarios to match the draft of this revision.</summary>
    public async Task<Refusal?> UpdateScenariosAsync(
        string procedure,
        int? revision,
        string[] files,
        Viewer viewer,
        CancellationToken cancel
    )
    {
        if (await definitions.FindAsync(procedure, VersionOptions.Latest, cancel) is not { } latest)
            return DefinitionRefusals.NoSuchDefinition;
        if (revision != latest.Version.Revision)
            return DefinitionRefusals.StaleDraft;
        if (definitions.Errors(latest.Json) is { IsEmpty: false } errors)
            return DefinitionRefusals.ToRefusal(errors);
        await scenarios.UpdateAsync(WorkflowDocument.Parse(latest.Json).ToDefinition(), files, viewer.Name, cancel);
        return null;
    }

    /// <summary>Publishes the draft of this revision and moves the groups. A repeated call continues an interrupted move.</summary>
    public async Task<Result<PublicationView>> PublishAsync(
        string procedure,
        int? revision,
        string? reason,
        ImmutableArray<CaseGroup> groupsToMove,
        ImmutableSortedDictionary<string, string> mapping,
        Viewer viewer,
        Language language
    )
    {
        if (Remarks.CheckReason(reason) is { } invalidReason)
            return invalidReason;
        if (await definitions.FindAsync(procedure, VersionOptions.Latest) is not { } latest)
            return DefinitionRefusals.NoSuchDefinition;
        if (revision != latest.Version.Revision)
            return DefinitionRefusals.StaleDraft;
        if (latest.Version.IsDraft)
        {
            if (definitions.Errors(latest.Json) is { IsEmpty: false } errors)
                return DefinitionRefusals.ToRefusal(errors);
            var document = WorkflowDocument.Parse(latest.Json);
            var total = await CountMovingAsync(procedure, groupsToMove, mapping, document.ToDefinition(), viewer);
            if (total.IsRefused)
                return total.Refusal;
            if (await rehearsals.RefuseIfDeadEndAsync(document.ToDefinition()) is { } deadEnd)
                return deadEnd;
            var previous = referenceData.Current.Definitions.LatestEvenIfOff(procedure)?.VersionId;
            var publication = new Publication(
                latest.Version.Id,
                procedure,
                previous,
                versions.Now,
                viewer.Person,
                new RequestedMigration(groupsToMove, mapping, reason!.Trim(), total.Value),
                0,
                [],
                null
            );
            var guardedPublication = new GuardedPublication(
                procedure,
                latest.Version.Revision,
                reason.Trim(),
                groupsToMove,
                mapping
            );
            if (
                await inForce.PublishAsync(
                    latest,
                    guardedPublication,
                    viewer,
                    PublicationStore.BuildInsertCall(publication)
                ) is
                { } refusal
            )
                return refusal;
        }
        else if (
            await publications.LatestAsync(procedure) is not { UndoneAt: null } lastPublication
            || lastPublication.VersionId != latest.Version.Id
        )
        {
            return NothingToPublish;
        }
        await MoveAsync(procedure, viewer, language);
        return (await LatestAsync(procedure))!;
    }

    /// <summary>The latest publication: the progress of its move, and whether it can be undone.</summary>
    public async Task<PublicationView?> LatestAsync(string procedure)
    {
        if (await publications.LatestAsync(procedure) is not { } publication)
            return null;
        var canUndo =
            publication is { UndoneAt: null, Previous: not null }
            && referenceData.Current.Definitions.LatestEvenIfOff(procedure)?.VersionId == publication.VersionId
            && await CountTouchedCasesAsync(publication.VersionId) == 0;
        return new PublicationView(
            publication.VersionId,
            referenceData.Current.Definitions.Find(publication.VersionId)?.Version ?? 0,
            publication.Previous,
            publication.Asked.Total,
            publication.Moved,
            publication.Failed,
            canUndo ? FirstAct : null,
            publication.UndoneAt is not null
        );
    }

    /// <summary>Puts the previous version back into force and moves the cases back to it. The workflow becomes a draft again.</summary>
    public async Task<Result<UndoneView>> UndoAsync(string procedure, Viewer viewer, Language language)
    {
        if (
            await publications.LatestAsync(procedure) is not { UndoneAt: null, Previous: { } previous } publication
            || referenceData.Current.Definitions.LatestEvenIfOff(procedure)?.VersionId != publication.VersionId
        )
            return NothingToUndo;
        if (await CountTouchedCasesAsync(publication.VersionId) is > 0 and var touched)
            return new Refusal(
                "acted-since",
                $"Không thu hồi được: {touched} hồ sơ đã mở hoặc đã được xử lý theo phiên bản này.",
                $"This cannot be undone: {Plural.Format(touched, "case has", "cases have")} been opened or "
                    + "worked on under this version."
            );
        if (await inForce.UndoAsync(publication, previous, viewer) is { } refusal)
            return refusal;
        var undone = referenceData.Current.Definitions.Find(publication.VersionId)!;
        var reason = $"Thu hồi công bố: {publication.Asked.Reason}";
        var (moved, stayed) = await moves.MoveBackAsync(undone, _ => true, reason, viewer, language);
        var draft = await definitions.RevertAsync(procedure, version => version.Id == publication.VersionId, viewer);
        return new UndoneView(previous, draft.Stored?.Version.Id, moved, stayed);
    }

    private async Task MoveAsync(string procedure, Viewer viewer, Language language)
    {
        var publication = (await publications.LatestAsync(procedure))!;
        var requested = publication.Asked;
        if (requested.Move.IsEmpty)
            return;
        var move = new VersionMove(procedure, publication.VersionId, requested.Reason, requested.Move.Contains)
        {
            Mapping = requested.Mapping,
            OnProgress = moved => publications.AddMovedAsync(publication.VersionId, moved),
        };
        var result = await moves.MoveAsync(move, viewer, language);
        await publications.RecordStayedAsync(publication.VersionId, result.Stayed);
    }

    /// <summary>
    /// Counts the cases that would move. Refuses if one of them is at a removed step that has no replacement.
    /// </summary>
    private async Task<Result<int>> CountMovingAsync(
        string procedure,
        ImmutableArray<CaseGroup> groupsToMove,
        ImmutableSortedDictionary<string, string> mapping,
        Definition next,
        Viewer viewer
    )
    {
        var total = 0;
        var missing = new SortedDictionary<string, Text>(StringComparer.Ordinal);
        if (!groupsToMove.IsEmpty)
            await foreach (var (state, isVisible) in cases.ListOpenAsync(procedure, null, viewer, default))
            {
                if (
                    referenceData.Current.Definitions.Find(state.DefinitionVersion) is not { } from
                    || !groupsToMove.Contains(RunningCases.GroupOf(state, from))
                )
                    continue;
                // A restricted case whose step is gone stays on its version, and the response does not reveal it.
                if (!isVisible)
                    continue;
                total++;
                // A case that may be at a removed secret step stays, so nobody is asked where it should go.
                var currentSteps = state.Tokens.Values.Select(token => token.Node).Except(from.SecretSteps());
                foreach (
                    var node in currentSteps.Where(node =>
                        !next.Nodes.ContainsKey(mapping.GetValueOrDefault(node, node))
                    )
                )
                    missing[node] = from.Nodes.GetValueOrDefault(node)?.Label ?? new Text(node);
            }
        if (missing.Count == 0)
            return total;
        return new Refusal(
            "step-vanished",
            "Có bước không còn trong phiên bản mới mà hồ sơ chuyển sang đang ở đó. Đề nghị chọn bước thay thế.",
            "Some of the cases being moved are at steps that no longer exist in the new version. Choose "
                + "replacement steps."
        ) with
        {
            Errors = missing.ToImmutableSortedDictionary(
                pair => $"mapping.{pair.Key}",
                pair =>
                    ImmutableArray.Create(
                        new Text(
                            $"Đề nghị chọn bước thay cho “{pair.Value.Vi}”.",
                            $"Choose a step to replace “{pair.Value.En}”."
                        )
                    ),
                StringComparer.Ordinal
            ),
        };
    }

    /// <summary>The first cases of a group, as far as the viewer may know of them.</summary>
    private async Task<MoveRehearsal?> RehearsedMoveAsync(
        string procedure,
        CaseGroup group,
        ImmutableSortedDictionary<string, string> mapping,
        Viewer viewer
    )
    {
        if (group.Step is null || referenceData.Current.Definitions.Find(group.Version) is not { } from)
            return null;
        var states = await cases
            .ListOpenAsync(procedure, null, viewer, default)
            .Where(found => found.IsVisible && RunningCases.GroupOf(found.State, from) == group)
            .Select(found => found.State)
            .Take(BatchSize)
            .ToArrayAsync();
        return states is [] ? null : new(from, group.Step, mapping, states);
    }

    /// <summary>
    /// Counts the cases that cannot go back: opened under the version, or worked on since they were moved to it.
    /// Restricted cases are not counted, so that the answer reveals none. They stay on the version.
    /// </summary>
    private async Task<int> CountTouchedCasesAsync(string version)
    {
        var touched = 0;
        foreach (var batch in (await publications.ListForVersionAsync(version)).Chunk(BatchSize))
        {
            var states = await publications.StatesAsync(batch);
            touched += states.Count(state => state.Migration is null && !state.Class.IsNeedToKnow());
        }
        return touched;
    }
}

/// <param name="Version">the version that is in force again</param>
/// <param name="Draft">the workflow that was published, as a draft again</param>
public sealed record UndoneView(string Version, string? Draft, int Moved, IReadOnlyList<StayedCase> Failed);
