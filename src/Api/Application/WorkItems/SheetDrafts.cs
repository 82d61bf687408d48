using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Keeps what a viewer has typed into a shared sheet and has not sent yet.</summary>
public sealed class SheetDrafts(SheetDraftStore drafts, InboxStore inbox)
{
    /// <summary>Whether the viewer has work on the sheet.</summary>
    public Task<bool> MayTypeAsync(Viewer viewer, SheetKey sheet) => inbox.HasAsync(viewer.ForReads(), sheet);

    public Task<Draft?> FindAsync(Viewer viewer, SheetKey sheet, CancellationToken cancel = default) =>
        drafts.FindAsync(viewer.Person, sheet, cancel);

    /// <inheritdoc cref="SheetDraftStore.SaveAsync"/>
    public Task<Draft?> SaveAsync(Viewer viewer, SheetKey sheet, JsonElement typed, int? seen) =>
        drafts.SaveAsync(viewer.Person, sheet, typed, seen);

    public Task DropAsync(Viewer viewer, SheetKey sheet) => drafts.DropAsync(viewer.Person, sheet);
}
