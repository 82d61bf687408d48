using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Signing.National;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>An issued paper as one viewer finds it.</summary>
internal sealed record NumberedPaper(CaseState Case, CasePaper Paper, PrintedPaperView Printed)
{
    /// <summary>The key of its PDF files. Null: the viewer reads only an extract, and the files hold the whole text.</summary>
    public string? FilesKey { get; init; }

    /// <summary>Why it is not in force. Null: it is.</summary>
    public Text? WhyNotInForce { get; init; }

    /// <summary>It is in force, its issuer has switched signing on, and root certificates are configured.</summary>
    public bool TakesSignatures { get; init; }

    public bool MayUpload { get; init; }

    /// <summary>It is in force, and the viewer is its signer.</summary>
    public bool MayAccept { get; init; }
}

/// <summary>Finds an issued paper for a viewer, with its status and what the viewer may do with it.</summary>
[Singleton]
public sealed class NumberedPapers(
    CaseStore cases,
    PaperQueries papers,
    FrozenPapers frozen,
    SigningStore signing,
    SigningRoots roots,
    TextDigests digests,
    IDatabase database,
    ViewContexts views
)
{
    internal async Task<NumberedPaper?> FindAsync(Viewer viewer, CaseId id, string paperId)
    {
        if (
            await cases.FindAsync(viewer.ForReads(), id) is not { } visibleCase
            || NumberedIn(visibleCase, paperId, viewer) is not { } paper
            || await papers.FindAsync(viewer, id, paperId, Language.Vietnamese) is not { } printed
        )
            return null;

        var wholeCase = (await cases.FindAsync(ReadScope.ForSystem, id))!;
        var seesWholeText = printed.Html == (await frozen.ReadAsync(paper, wholeCase, views.ProvinceReader())).Html;
        var whyNotInForce = await WhyNotInForceAsync(paper, printed.PartlyVoid);
        // a file from the national system is the original, and gets no further signature
        var nationalKey = NationalFiles.KeyOf(digests, paper.Issuer, paper.Definition.Code, paper.Number!, paper.Date);
        var isNational = await SignedFileStore.AnyAsync(database, nationalKey);
        var filesKey = isNational ? nationalKey : digests.Compute(paper.Issuer.ToString(), paper.Number!, printed.Html);
        var takesSignatures =
            seesWholeText
            && !isNational
            && whyNotInForce is null
            && roots.AreConfigured
            && (await signing.IssuersAsync()).Contains(paper.Issuer);
        var organisations = views.Context(viewer, Language.Vietnamese).Organisations;
        var signer = new PaperSigner(
            paper,
            PaperPrinter.StateAfterEntry(visibleCase.Entries, paper.Entry),
            organisations
        ).Holder;
        return new(visibleCase.State, paper, printed)
        {
            FilesKey = seesWholeText ? filesKey : null,
            WhyNotInForce = whyNotInForce,
            TakesSignatures = takesSignatures,
            MayAccept = seesWholeText && whyNotInForce is null && signer?.Person == viewer.Person,
            MayUpload =
                takesSignatures
                && (signer?.Person == viewer.Person || viewer.ManagesPapersOf(paper.Issuer, organisations)),
        };
    }

    private CasePaper? NumberedIn(FoundCase visibleCase, string paperId, Viewer viewer) =>
        CasePapers
            .List(visibleCase.Entries, visibleCase.Definition, views.Context(viewer, Language.Vietnamese))
            .Find(paper => paper.Number is not null && paper.Id == paperId);

    private async Task<Text?> WhyNotInForceAsync(CasePaper paper, PaperNotice? partlyVoid)
    {
        if (paper.LapsedOn is { } day)
            return partlyVoid?.Detail
                ?? new(
                    $"Văn bản hết hiệu lực từ ngày {day.Print()}.",
                    $"This paper ceased to be in force on {day.Print()}."
                );
        if (await PaperUpdateQueries.RevokedByAsync(database, paper) is { } other)
            return new(
                $"Văn bản hết hiệu lực: đã bị văn bản số {other} bãi bỏ.",
                $"This paper is no longer in force. It was revoked by no. {other}."
            );
        return null;
    }
}
