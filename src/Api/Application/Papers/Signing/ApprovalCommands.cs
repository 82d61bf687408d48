using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Lets the signer approve or return drafts. Each command is one transaction and adds a remark to every case.</summary>
[Singleton]
public sealed class ApprovalCommands(
    ApprovalQueries queries,
    SigningStore signing,
    SigningRemarks remarks,
    CaseStore cases,
    CaseRunner runner
)
{
    private const int MaxReasonLength = 1_000;

    private static readonly Refusal NotWaiting = new(
        "changed-meanwhile",
        "Có văn bản vừa được sửa hoặc không còn chờ đồng chí. Đề nghị xem lại danh sách.",
        "One of the papers has just changed or no longer needs your approval. Check the list again."
    );

    private static readonly Refusal ReadFirst = new(
        "read-first",
        "Văn bản đã sửa hoặc từng bị trả lại cần được đọc và duyệt riêng.",
        "A paper that has been changed or returned must be read and approved individually."
    );

    private static readonly Refusal NeedsReason = Refusal.ForField(
        "reason",
        "invalid",
        new(
            $"Đề nghị ghi lý do trả lại, trong {MaxReasonLength} ký tự.",
            $"Enter your reason for returning it (up to {Plural.Format(MaxReasonLength, "character")})."
        )
    );

    private static readonly Refusal NeedsReasonToAccept = Refusal.ForField(
        "reason",
        "invalid",
        new(
            $"Đề nghị ghi lý do chấp nhận bản ký số này, trong {MaxReasonLength} ký tự.",
            $"Enter your reason for accepting this signed file (up to {Plural.Format(MaxReasonLength, "character")})."
        )
    );

    /// <param name="reason">needed only to accept a signed file from the national system that differs from the draft</param>
    public Task<Refusal?> ApproveAsync(Viewer viewer, IReadOnlyList<string?> ids, string? reason = null) =>
        AnswerAsync(viewer, ids, ApprovalState.Approved, reason?.Trim());

    internal static Refusal? ValidateAcceptance(string? reason) =>
        reason is { Length: > 0 and <= MaxReasonLength } ? null : NeedsReasonToAccept;

    public async Task<Refusal?> ReturnAsync(Viewer viewer, IReadOnlyList<string?> ids, string? reason) =>
        reason?.Trim() is { Length: > 0 and <= MaxReasonLength } given
            ? await AnswerAsync(viewer, ids, ApprovalState.Returned, given)
            : NeedsReason;

    private async Task<Refusal?> AnswerAsync(
        Viewer viewer,
        IReadOnlyList<string?> ids,
        ApprovalState state,
        string? reason
    )
    {
        if (ids.Count is 0 or > PickedItems.MaxCount)
            return PickedItems.CountOutOfRange;
        var requests = (await queries.RequestsAsync(viewer)).FindAll(request => ids.Contains(request.Id));
        if (requests.Count < ids.Distinct().Count())
            return NotWaiting;
        if (
            state == ApprovalState.Approved
            && requests.Count > 1
            && requests.Any(request => request.Draft.MustBeReadFirst())
        )
            return ReadFirst;
        if (
            state == ApprovalState.Approved
            && requests[0].Draft.File is not null
            && ValidateAcceptance(reason) is { } invalidReason
        )
            return invalidReason;

        var answered = requests.ConvertAll(request =>
            request with
            {
                State = state,
                Draft =
                    state == ApprovalState.Approved
                        ? AsApproved(request.Draft, viewer, reason)
                        : request.Draft with
                        {
                            Reason = reason,
                        },
            }
        );
        var batch = new ManyCommands(
            await RemarksAsync(viewer, answered),
            answered.ConvertAll(signing.BuildAnswerCall)
        );
        var areStillWaiting = false;
        var refusal = await runner.RunUnlessAnyRefusedAsync(async transaction =>
        {
            areStillWaiting = await SigningStore.AreWaitingAsync(transaction, requests);
            return areStillWaiting ? batch : new([], []);
        });
        return areStillWaiting ? refusal : NotWaiting;
    }

    private static SubmittedDraft AsApproved(SubmittedDraft draft, Viewer by, string? reason) =>
        draft.File is { } file
            ? draft with
            {
                Reason = reason,
                File = file with { AcceptedBy = by.Name },
            }
            : draft with
            {
                Reason = null,
            };

    private static string RemarkOf(SigningRequest answered)
    {
        var draft = answered.Draft;
        return (answered.State == ApprovalState.Approved, draft.File is not null) switch
        {
            (true, false) => $"Đã duyệt nội dung dự thảo “{draft.Name.Vi}”.",
            (false, false) => $"Trả lại dự thảo “{draft.Name.Vi}”: {draft.Reason}",
            (true, true) => $"Chấp nhận bản ký số “{draft.Name.Vi}”: {draft.Reason}",
            (false, true) => $"Trả lại bản ký số “{draft.Name.Vi}”: {draft.Reason}",
        };
    }

    private async Task<List<(CaseId, Command)>> RemarksAsync(Viewer viewer, List<SigningRequest> answered)
    {
        var commands = new List<(CaseId, Command)>();
        foreach (var request in answered)
        {
            var text = RemarkOf(request);
            var work = await signing.WaitingWorkAsync(request.Id);
            var states = await cases.StatesAsync(viewer.ForReads(), [.. work.Select(key => key.Case)]);
            foreach (var key in work)
                if (states.TryGetValue(key.Case, out var @case) && @case.WorkItems.TryGetValue(key.Item, out var item))
                    commands.AddRange(remarks.CreateCommands(@case, item.Step, viewer, text));
        }
        return commands;
    }
}
