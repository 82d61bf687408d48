using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Access.Approvals;

/// <summary>Answers requests. An approval and the act that it allows are one commit.</summary>
[Singleton]
public sealed class RequestCommands(
    IDatabase database,
    AccessRequestStore requests,
    AccountStore accounts,
    TwoPersonRule twoPersonRule,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ApprovedActs acts
)
{
    private const int MaxReasonLength = 500;

    private static readonly Refusal AlreadyAnswered = new(
        "already-done",
        "Đề nghị này đã được trả lời hoặc đã rút lại.",
        "This request has already been answered or withdrawn."
    );
    private static readonly Refusal HasApprover = new(
        "has-approver",
        "Vẫn có người duyệt được đề nghị này trong Việc của tôi.",
        "An approver can still answer this request in My tasks."
    );
    private static readonly Refusal RequesterLostPermission = new(
        "changed-meanwhile",
        "Người đề nghị không còn quyền làm việc này. Đồng chí chọn Không đồng ý.",
        "The requester no longer has permission to do this. Decline the request."
    );

    public async Task<ApprovalResult> ApproveAsync(Viewer viewer, int number)
    {
        if (await requests.FindAsync(number) is not { } request || !MayAnswer(viewer, request))
            return new(Refusal.NotAllowed);
        if (viewer.IsUnconfirmed)
            return new(Refusals.Unconfirmed);
        return await ApproveAsync(request, ActingUser.From(viewer), reason: null);
    }

    /// <summary>The operator of the server is the second person when no approver is left.</summary>
    public async Task<ApprovalResult> ApproveAtServerAsync(int number, string reason)
    {
        if (await requests.FindAsync(number) is not { } request)
            return new(Refusals.NotFound);
        if (await twoPersonRule.NearestApproversAsync(request) is not [])
            return new(HasApprover);
        return await ApproveAsync(request, new ActingUser(null, "", Administrator: true), reason);
    }

    public async Task<Refusal?> DeclineAsync(Viewer viewer, int number, string? reason)
    {
        if (await requests.FindAsync(number) is not { } request || !MayAnswer(viewer, request))
            return Refusal.NotAllowed;
        if (string.IsNullOrWhiteSpace(reason))
            return Remarks.NoReason;
        if (reason.Length > MaxReasonLength)
            return Refusal.ForField(
                "reason",
                "too-long",
                new(
                    $"Lý do dài tối đa {MaxReasonLength} ký tự.",
                    $"The reason cannot be longer than {MaxReasonLength} characters."
                )
            );
        return await CloseAsync(request with { State = AccessRequestState.Declined, Reason = reason.Trim() }, viewer);
    }

    public async Task<Refusal?> WithdrawAsync(Viewer viewer, int number)
    {
        if (await requests.FindAsync(number) is not { } request || request.By != viewer.Person)
            return Refusal.NotAllowed;
        return await CloseAsync(request with { State = AccessRequestState.Withdrawn }, viewer);
    }

    private bool MayAnswer(Viewer viewer, AccessRequest request) =>
        twoPersonRule.ApproversOf(request).Any(post => post.Person == viewer.Person);

    private async Task<ApprovalResult> ApproveAsync(AccessRequest request, ActingUser by, string? reason)
    {
        if (request.State != AccessRequestState.Waiting)
            return new(AlreadyAnswered);
        var storedAct = await requests.ActAsync(request.Number);
        if (await RequesterAsync(request) is not { } requester)
            return new(RequesterLostPermission);

        var writeAnswer = await CreateAnswerWriterAsync(
            request with
            {
                State = AccessRequestState.Approved,
                Reason = reason,
            },
            by
        );
        try
        {
            var approved = requester with { Approval = new(request.Change, by.Person, writeAnswer) };
            var result = await acts.RunAsync(storedAct, approved);
            if (result.Refusal is { } refusal)
                return new(refusal == Refusal.NotAllowed ? RequesterLostPermission : WithoutFields(refusal));
            // If the change has already been made, the act commits nothing, so the request is still not approved.
            return await requests.FindAsync(request.Number) is { State: AccessRequestState.Approved }
                ? result
                : new(TwoPersonRule.OutOfDate);
        }
        catch (LostRaceException)
        {
            return new(AlreadyAnswered);
        }
    }

    /// <summary>The approver sees no form, so the first field's error becomes the refusal's message.</summary>
    private static Refusal WithoutFields(Refusal refusal)
    {
        var sentence = refusal.Errors.Values.SelectMany(errors => errors).FirstOrDefault() ?? refusal.Sentence;
        return new(refusal.Code, sentence.Vi, sentence.En);
    }

    /// <summary>The person who asked, with today's posts.</summary>
    private async Task<Viewer?> RequesterAsync(AccessRequest request)
    {
        if (await accounts.FindByPersonAsync(request.By) is not { Enabled: true } account)
            return null;
        var requester = Viewer.Create(
            account.UserName,
            account.Person,
            account.UserName,
            account.Name,
            referenceData.Current.Directory,
            clock.Today
        );
        return requester with { Now = clock.Now };
    }

    private async Task<Refusal?> CloseAsync(AccessRequest answered, Viewer by)
    {
        var writeAnswer = await CreateAnswerWriterAsync(answered, ActingUser.From(by));
        try
        {
            return await database.RunAsync<Refusal?>(
                async transaction =>
                {
                    await writeAnswer(transaction);
                    await transaction.CommitAsync([]);
                    return null;
                },
                alone: true
            );
        }
        catch (LostRaceException)
        {
            return AlreadyAnswered;
        }
    }

    /// <summary>Returns a function that writes an answer, its audit log entry and its emails into a transaction.</summary>
    private async Task<Func<ITransaction, Task>> CreateAnswerWriterAsync(AccessRequest request, ActingUser by)
    {
        var answered = request with { AnsweredAt = clock.Now, AnsweredByName = by.Name };
        // The approvers get an email when the server's operator has answered in their place.
        var bypassed = by.Person is null ? twoPersonRule.ApproversOf(request).Select(post => post.Person) : [];
        var recipients = await twoPersonRule.RecipientsAsync(
            answered,
            bypassed.Append(request.By).Where(person => person != by.Person)
        );
        return async transaction =>
        {
            await AuditLog.WriteAsync(
                transaction,
                clock.Now,
                by.Person,
                by.Name,
                RequestWords.ActOf(answered),
                RequestWords.EntryOf(answered)
            );
            if (await transaction.WriteAsync([AccessRequestStore.BuildAnswerCall(answered)]) is [0])
                throw new LostRaceException();
            if (recipients.Count > 0)
                await transaction.WriteAsync([.. twoPersonRule.BuildMailCalls(answered, recipients)]);
        };
    }
}
