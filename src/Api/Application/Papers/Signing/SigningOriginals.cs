using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Hands out a paper's PDF for signing.</summary>
[Singleton]
public sealed class SigningOriginals(
    NumberedPapers numberedPapers,
    PaperPdfs pdfs,
    SignedFileStore files,
    SigningRoots roots
)
{
    /// <summary>
    /// Two renderings of a paper differ in their bytes, so the first one is stored and handed out from then on.
    /// Null: the paper takes no signatures.
    /// </summary>
    public async Task<PaperPdf?> OriginalAsync(Viewer viewer, CaseId id, string paper)
    {
        if (
            !roots.AreConfigured
            || await numberedPapers.FindAsync(viewer, id, paper)
                is not { TakesSignatures: true, FilesKey: { } key } found
        )
            return null;
        var content = await files.ContentAsync(key, SignedFileStore.Original)
            ?? await files.AddOriginalAsync(key, id, pdfs.Render([found.Printed], found.Printed.FileName));
        return new(found.Printed.FileName, content);
    }
}
