using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Publishing;
using Procedures.Running;

namespace Procedures.Api.Application.Designing.Updates;

/// <param name="Revision">the revision of the update that was read; any other is refused with 409 <c>stale-draft</c></param>
/// <param name="Choices">for the path of each conflict: <c>update</c> or <c>office</c></param>
/// <param name="Only"><c>update</c> or <c>office</c> takes that side's whole workflow instead of merging</param>
public sealed record MergeRequest(
    [Required] int? Revision,
    Dictionary<string, string>? Choices = null,
    string? Only = null
)
{
    public const string Update = "update",
        Office = "office";
}

/// <summary>Merges a shipped update and the office's changes into the draft. Nothing is in force until that draft is published.</summary>
[Singleton]
public sealed class UpdateCommands(WaitingUpdates updates, DefinitionVersionStore versions)
{
    private static readonly Refusal NothingToMerge = new(
        "nothing-to-merge",
        "Quy trình này không có bản cập nhật nào đang chờ ghép.",
        "No update of this procedure is waiting to be merged."
    );
    private static readonly Refusal NotMerged = new(
        "not-merged",
        "Bản nháp này chưa được ghép với bản cập nhật nào.",
        "No update has been merged into this draft."
    );
    private static readonly Refusal SavedMeanwhile = DefinitionRefusals.StaleDraft with
    {
        Sentence = new(
            "Quy trình này vừa được sửa sau khi đồng chí mở trang. Đề nghị xem lại rồi gửi lần nữa.",
            "This procedure was edited after you opened the page. Review it and try again."
        ),
    };
    private static readonly Refusal UnknownSide = Refusal.Invalid(
        "only",
        "Chỉ chọn “update” hoặc “office”.",
        "Use “update” or “office”."
    );

    public async Task<Refusal?> MergeAsync(
        string procedure,
        MergeRequest request,
        Viewer viewer,
        CancellationToken cancel = default
    )
    {
        if (await updates.LineageAsync(procedure, cancel) is not { Versions: [var latest, ..] } lineage)
            return DefinitionRefusals.NoSuchDefinition;
        if (await updates.FindAsync(lineage, cancel) is not { IsMerged: false } update)
            return NothingToMerge;
        if (request.Revision != latest.Revision)
            return SavedMeanwhile;
        if (request.Only is not (null or MergeRequest.Update or MergeRequest.Office))
            return UnknownSide;

        var merge = await updates.MergeOfAsync(update, cancel);
        var choices = request.Choices ?? [];
        if (request.Only is null && RefuseOpenConflicts(merge, choices) is { } unanswered)
            return unanswered;
        var merged = request.Only switch
        {
            MergeRequest.Update => await updates.UpdateSideAsync(update, cancel),
            MergeRequest.Office => await updates.ReadVersionAsync(update.Office, cancel),
            _ => merge.Merge(path => choices[path] == MergeRequest.Office ? MergeSide.Office : MergeSide.Update),
        };
        var replaced = lineage.Draft ?? lineage.InForce!;
        var before = new UnmergedDraft(replaced.Origin, (await versions.JsonAsync(replaced.Id, cancel))!);
        return await SaveAsync(latest, merged, new(lineage.Newest!.Id, update.Office.Id, before), viewer, cancel);
    }

    /// <summary>Gives the draft the content that it had before the merge. Later edits of the draft are lost.</summary>
    public async Task<Refusal?> UnmergeAsync(
        string procedure,
        int? revision,
        Viewer viewer,
        CancellationToken cancel = default
    )
    {
        if (await versions.ListAsync(procedure, cancel) is not [var latest, ..])
            return DefinitionRefusals.NoSuchDefinition;
        if (await versions.UnmergedAsync(latest.Id, cancel) is not { } before)
            return NotMerged;
        if (revision != latest.Revision)
            return SavedMeanwhile;
        return await SaveAsync(latest, WorkflowDocument.Parse(before.Json), new(before.Origin), viewer, cancel);
    }

    private static Refusal? RefuseOpenConflicts(WorkflowMerge merge, Dictionary<string, string> choices)
    {
        var errors = merge
            .Conflicts.Where(conflict =>
                choices.GetValueOrDefault(conflict.Path) is not (MergeRequest.Update or MergeRequest.Office)
            )
            .ToImmutableSortedDictionary(
                conflict => conflict.Path,
                conflict =>
                    ImmutableArray.Create(
                        new Text(
                            $"Đề nghị chọn một bên cho {conflict.Place.Vi}.",
                            $"Choose a side for {conflict.Place.En}."
                        )
                    ),
                StringComparer.Ordinal
            );
        var refusal = new Refusal("conflicts-open", "Còn chỗ chưa chọn.", "Some conflicts have no choice yet.");
        return errors.IsEmpty ? null : refusal with { Errors = errors };
    }

    private async Task<Refusal?> SaveAsync(
        DefinitionVersion latest,
        WorkflowDocument workflow,
        DraftOrigin origin,
        Viewer viewer,
        CancellationToken cancel
    )
    {
        if (!IncomingDefinition.TryRead(workflow.Write(), imported: false, out var incoming, out var unreadable))
            return unreadable;
        var toSave = new DefinitionToSave(
            latest.Procedure,
            latest.Id,
            latest.Revision,
            incoming.Name,
            (id, number) => incoming.Write(latest.Procedure, id, number),
            viewer.Person,
            viewer.Name
        )
        {
            Origin = origin,
        };
        return await versions.SaveAsync(toSave, cancel) is null ? SavedMeanwhile : null;
    }
}
