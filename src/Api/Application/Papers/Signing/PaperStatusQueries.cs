using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>The result of checking an uploaded signed file. It is stored as JSON, so its property names must never change.</summary>
internal sealed record SignedFileReport(
    string Id,
    Instant CheckedAt,
    string UploadedBy,
    IReadOnlyList<CertificateHolder> Holders
)
{
    /// <summary>Null if the file is our own PDF.</summary>
    public TextComparisonResult? Comparison { get; init; }

    public static SignedFileReport Read(string json) =>
        JsonSerializer.Deserialize<SignedFileReport>(json, CaseJson.Options)!;
}

/// <summary>Shows the status of an issued paper to those who may read it.</summary>
[Singleton]
public sealed class PaperStatusQueries(
    NumberedPapers papers,
    SigningStore signing,
    SignedFileStore files,
    SigningRoots roots,
    ViewContexts views
)
{
    private static readonly Text InForce = new("Văn bản còn hiệu lực.", "This paper is in force.");

    /// <summary>Null: the case has no such numbered paper for the viewer.</summary>
    public async Task<PaperStatusView?> FindAsync(Viewer viewer, CaseId id, string paperId, Language language)
    {
        if (await papers.FindAsync(viewer, id, paperId) is not { } found)
            return null;
        var signed = found.FilesKey is { } key ? await SignedFilesAsync(found, key, language) : [];
        var paper = CaseViews.Paper(found.Paper, views.Context(viewer, language));
        return new(
            id.ToString(),
            found.Case.Number,
            paper,
            found.WhyNotInForce is null,
            (found.WhyNotInForce ?? InForce).In(language)
        )
        {
            Corrections = [.. found.Printed.Corrections.Select(correction => correction.Paper)],
            Notices = [.. found.Printed.Notices.Select(notice => notice.GetText(language))],
            SignedFiles = signed,
            MayUpload = found.MayUpload,
            MayAccept = found.MayAccept,
        };
    }

    /// <summary>Whether this is a numbered paper whose issuer has signing on, or had it on when the paper was signed.</summary>
    public async Task<bool> UsesDigitalSigningAsync(Viewer viewer, CaseId id, string paperId)
    {
        var issuers = await signing.IssuersAsync();
        var isInUse = issuers.Count > 0 || roots.AreConfigured;
        if (!isInUse || await papers.FindAsync(viewer, id, paperId) is not { } found)
            return false;
        return issuers.Contains(found.Paper.Issuer)
            || (found.FilesKey is { } key && (await files.ReportsAsync(key)).Count > 0);
    }

    private async Task<List<SignedFileView>> SignedFilesAsync(NumberedPaper paper, string key, Language language)
    {
        var signed = new List<SignedFileView>();
        var reports = (await files.ReportsAsync(key)).Select(SignedFileReport.Read);
        foreach (var report in reports.OrderByDescending(report => report.CheckedAt.Milliseconds))
        {
            var acceptance = await files.ContentAsync(SignedFileStore.AcceptedKey(key), report.Id) is { } json
                ? JsonSerializer.Deserialize<SignatureAcceptance>(json, CaseJson.Options)
                : null;
            signed.Add(SignatureWords.ViewOf(report, paper, language) with { Acceptance = acceptance });
        }
        return signed;
    }
}
