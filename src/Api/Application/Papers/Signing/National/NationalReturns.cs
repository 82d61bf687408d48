using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>
/// Receives a signed file from the national system. If its text equals ours, the paper is issued. Otherwise it waits
/// until the signer accepts it with a reason. Our text is printed again for this, so changes to the case since the
/// draft also show as differences.
/// </summary>
[Singleton]
public sealed class NationalReturns(
    WaitingDocuments waitingDocuments,
    NationalDrafts nationalDrafts,
    NationalFiles files,
    PaperDrafts drafts,
    SigningRemarks remarks,
    UploadParser parser,
    CaseRunner runner,
    IDatabase database
)
{
    private static readonly Refusal NoDraft = new(
        "no-draft",
        "Chưa có dự thảo để so. Đề nghị lập dự thảo trước.",
        "There is no draft to compare with. Prepare the draft first."
    );

    private static readonly Refusal NoFile = Refusal.Invalid(
        "file",
        "Đề nghị chọn tệp PDF đã ký số.",
        "Choose the signed PDF."
    );

    private static readonly Refusal NoDate = Refusal.Invalid(
        "date",
        "Đề nghị ghi ngày của văn bản.",
        "Enter the date of the paper."
    );

    /// <param name="upload">null: use the file that was uploaded before</param>
    /// <returns>null if the paper is issued, or waits for its signer. A refused file is not kept</returns>
    public async Task<Refusal?> ReceiveSignedAsync(
        Viewer viewer,
        string item,
        TakeBackPaperRequest typed,
        Stream? upload
    )
    {
        var (documents, pickRefusal) = await waitingDocuments.PickAsync(viewer, [item]);
        if (documents is not [var document])
            return pickRefusal;
        if (await nationalDrafts.FindAsync(document) is not { Request: var request } handedOut)
            return NoDraft;
        if (typed.Date is not { } date)
            return NoDate;

        var given = new GivenNumber(Spelling.NormalizeDigits(typed.Number), date);
        var work = handedOut.Items.ConvertAll(open => open.Work);
        var draft = await nationalDrafts.DryRunAsync(viewer, document, work, given);
        if (draft.IsRefused)
            return MoveErrorsToInputs(draft.Refusal, document);

        var file = upload is null ? await StoredFileAsync(request) : await files.CheckAsync(viewer, upload);
        if (file.IsRefused)
            return file.Refusal;
        if (await files.IsOfLapsedPaperAsync(draft.Value, file.Value))
            draft = await nationalDrafts.DryRunAsync(viewer, document, work, given with { IsOfLapsedPaper = true });
        return draft.IsRefused
            ? MoveErrorsToInputs(draft.Refusal, document)
            : await CompareAsync(viewer, request, draft.Value, file.Value, typed.Reason?.Trim());
    }

    private async Task<Result<CheckedFile>> StoredFileAsync(SigningRequest request) =>
        request.State != ApprovalState.Returned && await files.FindWaitingAsync(request) is { } file ? file : NoFile;

    private async Task<Refusal?> CompareAsync(
        Viewer viewer,
        SigningRequest request,
        NationalDraft draft,
        CheckedFile file,
        string? reason
    )
    {
        if ((await parser.RunAsync(new WordsJob(file.Content))).Answer is not var (words, isMarkedSecret))
            return SignatureWords.RefusalOf(SignatureFault.Unreadable);
        if (isMarkedSecret)
            return SecrecyMarks.RefusalAt("file");
        var paper = draft.First.Paper;
        if (new SignedHead(draft.Html, words).RefusalOf(paper.Number, paper.Date) is { } mistyped)
            return mistyped;

        var found = new DifferingFile(file.Report.Id, paper.Number, paper.Date)
        {
            IsCompared = words.Count > 0,
            Differences = words.Count > 0 ? new TextComparison(draft.Html).CompareWith(words) : [],
        };
        if (found is { IsCompared: true, Differences.Count: 0 })
            return await IssueAsync(viewer, request, draft, file, TextComparisonResult.Equal, acceptance: "");

        // an answer applies only to the file and the text that the signer saw
        var wasShown = request.Draft.File?.Id == found.Id && request.Draft.Papers[0] == draft.Html;
        var decider = await drafts.DeciderAsync(viewer, draft.First);
        if (wasShown && request.State == ApprovalState.Approved)
            return await IssueAcceptedAsync(request.Draft.File!.AcceptedBy, request.Draft.Reason);
        if (wasShown && request.State == ApprovalState.Waiting && decider == viewer.Person)
            return ApprovalCommands.ValidateAcceptance(reason) ?? await IssueAcceptedAsync(viewer.Name, reason);

        await database.WriteAsync([
            .. await nationalDrafts.BuildRequestCallsAsync(viewer, draft, ApprovalState.Waiting, decider, found),
            SignedFileStore.BuildDropWaitingCall(request.Work),
            files.BuildStoreForSignerCall(draft, file),
        ]);
        return null;

        Task<Refusal?> IssueAcceptedAsync(string? acceptedBy, string? acceptanceReason)
        {
            var comparison = found.IsCompared ? TextComparisonResult.Differs : TextComparisonResult.NotCompared;
            return IssueAsync(
                viewer,
                request,
                draft,
                file,
                comparison,
                $" {acceptedBy} chấp nhận, vì: {acceptanceReason}\n{Describe(found)}"
            );
        }
    }

    private Task<Refusal?> IssueAsync(
        Viewer viewer,
        SigningRequest request,
        NationalDraft draft,
        CheckedFile file,
        TextComparisonResult comparison,
        string acceptance
    )
    {
        var names = string.Join(", ", file.Report.Holders.Select(holder => holder.Name));
        var remark =
            $"Nhận văn bản số {draft.First.Paper.Number} từ hệ thống Điều hành tác nghiệp. Chữ ký số của: {names}.{acceptance}";
        var commands = draft.Cases.SelectMany(ready =>
            remarks
                .CreateCommands(ready.Case.State, ready.Step.Id, viewer, Spelling.Truncate(remark, Remarks.MaxLength))
                .Append((ready.Work.Case, ready.Command))
        );
        var batch = new ManyCommands(
            [.. commands],
            [
                SignedFileStore.BuildDropWaitingCall(request.Work),
                files.BuildStoreAsOriginalCall(draft, file, comparison),
            ]
        );
        return runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(batch));
    }

    private static string Describe(DifferingFile file) =>
        file.IsCompared
            ? string.Join(
                '\n',
                file.Differences.Select(words => $"Dự thảo ghi “{words.Removed}”, bản ký ghi “{words.Added}”.")
            )
            : "Tệp không có chữ để so với dự thảo.";

    /// <summary>Moves errors from the workflow's own field ids to the clerk's inputs, "number" and "date".</summary>
    private static Refusal MoveErrorsToInputs(Refusal refusal, WaitingDocument document)
    {
        var errors = refusal.Errors.GroupBy(error => TypedName(error.Key), error => error.Value);
        return refusal with
        {
            Errors = errors.ToImmutableSortedDictionary(
                field => field.Key,
                field => field.SelectMany(texts => texts).ToImmutableArray()
            ),
        };

        string TypedName(string path)
        {
            if (path == document.Paper.NumberField)
                return "number";
            return path == document.Paper.DateField ? "date" : path;
        }
    }
}
