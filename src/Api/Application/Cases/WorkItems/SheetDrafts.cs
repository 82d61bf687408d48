using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Keeps what a viewer has typed into a shared sheet and has not sent yet.</summary>
[Singleton]
public sealed class SheetDrafts(SheetDraftStore drafts, InboxStore inbox, ReferenceDataCache referenceData)
{
    /// <summary>Whether the viewer has work on the sheet.</summary>
    public Task<bool> MayEditAsync(Viewer viewer, SheetKey sheet) =>
        inbox.HasWorkOnSheetAsync(viewer.ForReads(), sheet);

    public Task<Draft?> FindAsync(Viewer viewer, SheetKey sheet, CancellationToken cancel = default) =>
        drafts.FindAsync(viewer.Person, sheet, cancel);

    /// <summary>The name of the post's former holder who began the draft; null if it is the reader's own.</summary>
    public string? AuthorOf(Draft? draft) =>
        draft?.LeftBy is { } author ? referenceData.Current.Directory.NameOf(author) : null;

    /// <inheritdoc cref="SheetDraftStore.SaveAsync"/>
    public async Task<Draft?> SaveAsync(Viewer viewer, SheetKey sheet, JsonElement typed, int? seen)
    {
        if (await drafts.SaveAsync(viewer.Person, sheet, typed, seen) is { } saved)
            return saved;
        // the same content is no conflict: a device sends its draft again if the answer was lost
        var other = await FindAsync(viewer, sheet);
        return other is not null && JsonElement.DeepEquals(other.Data, typed) ? other : null;
    }

    public Task DropAsync(Viewer viewer, SheetKey sheet) => drafts.DropAsync(viewer.Person, sheet);
}
