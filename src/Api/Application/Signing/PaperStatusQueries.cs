using System.Text.Json;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Secrecy;
using Procedures.Api.Storage.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Signing;

/// <summary>An issued paper as one viewer finds it.</summary>
internal sealed record NumberedPaper(CaseState Case, CasePaper Paper, PrintedPaperView Printed)
{
    /// <summary>The key of its PDF files. Null: the viewer reads only an extract, and the files hold the whole text.</summary>
    public string? FilesKey { get; init; }

    /// <summary>Why it is not in force. Null: it is.</summary>
    public Text? Ended { get; init; }

    /// <summary>It is in force, its issuer has switched signing on, and there are roots to check against.</summary>
    public bool TakesSignatures { get; init; }

    public bool MayUpload { get; init; }
}

/// <summary>What was found when a signed file was uploaded. It is stored as JSON: its names never change.</summary>
internal sealed record SignedFileReport(
    string Id,
    Instant CheckedAt,
    string UploadedBy,
    IReadOnlyList<CertificateHolder> Holders
);

/// <summary>Says how an issued paper stands, to those who may read it.</summary>
public sealed class PaperStatusQueries(
    CaseStore cases,
    PaperQueries papers,
    FrozenPapers frozen,
    SigningStore signing,
    SignedFileStore files,
    SigningRoots roots,
    TextDigests digests,
    IDatabase database,
    Views views
)
{
    private static readonly Text InForce = new("Văn bản còn hiệu lực.", "The paper is in force.");

    /// <summary>Null: the case has no such numbered paper for the viewer.</summary>
    public async Task<PaperStatusView?> OfAsync(Viewer viewer, CaseId id, string paperId, Language language)
    {
        if (await FindAsync(viewer, id, paperId) is not { } found)
            return null;
        var stored = found.FilesKey is null ? [] : await files.ReportsAsync(found.FilesKey);
        var signed =
            from json in stored
            let report = JsonSerializer.Deserialize<SignedFileReport>(json, CaseJson.Options)!
            orderby report.CheckedAt.Milliseconds descending
            let signatures = report.Holders.Select(holder => SignatureWords.ViewOf(holder, found, language))
            select new SignedFileView(report.Id, report.CheckedAt.InVietnam, report.UploadedBy, [.. signatures]);
        var paper = CaseViews.Paper(found.Paper, views.Context(viewer, language));
        return new(id.ToString(), found.Case.Number, paper, found.Ended is null, (found.Ended ?? InForce).In(language))
        {
            Corrections = found.Printed.Corrections,
            SignedFiles = [.. signed],
            MayUpload = found.MayUpload,
        };
    }

    /// <summary>Whether this is a numbered paper whose issuer has signing on, or had it on when the paper was signed.</summary>
    public async Task<bool> IsUnderSigningAsync(Viewer viewer, CaseId id, string paperId)
    {
        var issuers = await signing.IssuersAsync();
        var isInUse = issuers.Count > 0 || roots.AreConfigured;
        if (!isInUse || await FindAsync(viewer, id, paperId) is not { } found)
            return false;
        return issuers.Contains(found.Paper.Issuer)
            || (found.FilesKey is { } key && (await files.ReportsAsync(key)).Count > 0);
    }

    internal async Task<NumberedPaper?> FindAsync(Viewer viewer, CaseId id, string paperId)
    {
        if (
            await cases.FindAsync(viewer.ForReads(), id) is not { } seen
            || NumberedIn(seen, paperId, viewer) is not { } paper
            || await papers.OneAsync(viewer, id, paperId, Language.Vietnamese) is not { } printed
        )
            return null;

        var wholeCase = (await cases.FindAsync(ReadScope.ForSystem, id))!;
        var readsAll = printed.Html == (await frozen.ReadAsync(paper, wholeCase, views.ProvinceReader())).Html;
        var ended = await EndedAsync(paper);
        var takesSignatures =
            readsAll && ended is null && roots.AreConfigured && (await signing.IssuersAsync()).Contains(paper.Issuer);
        var organisations = views.Context(viewer, Language.Vietnamese).Organisations;
        var signer = new PaperSigner(paper, PaperPrinter.AsOf(seen.Entries, paper.Entry), organisations).Holder;
        return new(seen.State, paper, printed)
        {
            FilesKey = readsAll ? digests.Of(paper.Issuer.ToString(), paper.Number!, printed.Html) : null,
            Ended = ended,
            TakesSignatures = takesSignatures,
            MayUpload =
                takesSignatures
                && (signer?.Person == viewer.Person || viewer.KeepsPapersOf(paper.Issuer, organisations)),
        };
    }

    private CasePaper? NumberedIn(FoundCase seen, string paperId, Viewer viewer) =>
        CasePapers
            .Of(seen.Entries, seen.Drawing, views.Context(viewer, Language.Vietnamese))
            .Find(paper => paper.Number is not null && (paper.Id == paperId || paper.Earlier == paperId));

    private async Task<Text?> EndedAsync(CasePaper paper)
    {
        if (paper.LapsedOn is { } day)
            return new(
                $"Văn bản hết hiệu lực từ ngày {Written.Date(day)}.",
                $"The paper has not been in force since {Written.Date(day)}."
            );
        if (
            await PaperLedgerStore.RevokedByAsync(
                database,
                paper.Issuer,
                paper.Drawn.Code,
                paper.Number!,
                paper.Date
            ) is
            { } other
        )
            return new(
                $"Văn bản hết hiệu lực: đã bị văn bản số {other} bãi bỏ.",
                $"The paper is not in force: no. {other} has revoked it."
            );
        return null;
    }
}
