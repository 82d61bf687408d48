using System.Security.Cryptography;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>A PDF from the national system whose signatures have passed every check.</summary>
internal sealed record CheckedFile(byte[] Content, SignedFileReport Report);

/// <summary>Checks and keeps the signed files that come back from the national system.</summary>
[Singleton]
public sealed class NationalFiles(
    SignedFileStore files,
    SigningRoots roots,
    UploadAllowances allowances,
    UploadParser parser,
    TextDigests digests,
    CaseClock clock
)
{
    /// <summary>The key of an issued paper's original in <see cref="SignedFileStore"/>. All cases of a list share it.</summary>
    internal static string KeyOf(
        TextDigests digests,
        OrganisationId issuer,
        string code,
        string number,
        DateOnly date
    ) => digests.Compute("national", issuer.ToString(), code, number, date.ToString("O", CultureInfo.InvariantCulture));

    /// <param name="upload">read into memory before its exact size is checked, so limit the request too</param>
    internal async Task<Result<CheckedFile>> CheckAsync(Viewer viewer, Stream upload)
    {
        var contentResult = await SignedUpload.ReadAsync(upload, viewer, allowances);
        if (contentResult.IsRefused)
            return contentResult.Refusal;
        var content = contentResult.Value;
        var holders = await SignedUpload.CheckAsync(roots.JobFor(content, clock.Real.InVietnam), parser);
        if (holders.IsRefused)
            return holders.Refusal;
        var id = Convert.ToHexStringLower(SHA256.HashData(content));
        return new CheckedFile(content, new(id, clock.Real, viewer.Name, holders.Value));
    }

    /// <summary>The file about which the signer was asked. Null: there is none.</summary>
    internal async Task<CheckedFile?> FindWaitingAsync(SigningRequest request)
    {
        var key = SignedFileStore.WaitingKey(request.Work);
        if (request.Draft.File is not { } waiting || await files.ContentAsync(key, waiting.Id) is not { } content)
            return null;
        var reports = (await files.ReportsAsync(key)).Select(SignedFileReport.Read);
        return reports.FirstOrDefault(report => report.Id == waiting.Id) is { } found ? new(content, found) : null;
    }

    /// <summary>Whether the file is the original of the paper that the step issued last, before it became due again.</summary>
    internal async Task<bool> IsOfLapsedPaperAsync(NationalDraft draft, CheckedFile file)
    {
        var next = draft.First.Paper;
        var last = draft.First.Case.State.Papers.LastOrDefault(paper =>
            paper.Code == next.Code && paper.Step == next.Step
        );
        if (last is not { Lapsed: true })
            return false;
        var key = KeyOf(digests, last.Issuer, last.Code, last.Number, last.Date);
        return await files.ContentAsync(key, file.Report.Id) is not null;
    }

    internal Call BuildStoreForSignerCall(NationalDraft draft, CheckedFile file) =>
        BuildAddCall(SignedFileStore.WaitingKey(draft.First.Work), draft, file.Report, file.Content);

    internal Call BuildStoreAsOriginalCall(NationalDraft draft, CheckedFile file, TextComparisonResult comparison)
    {
        var paper = draft.First.Paper;
        var key = KeyOf(digests, paper.Issuer, paper.Code, paper.Number, paper.Date);
        return BuildAddCall(key, draft, file.Report with { Comparison = comparison }, file.Content);
    }

    private Call BuildAddCall(string key, NationalDraft draft, SignedFileReport report, byte[] content) =>
        files.BuildAddCall(
            key,
            report.Id,
            draft.First.Work.Case,
            JsonSerializer.Serialize(report, CaseJson.Options),
            content
        );
}
