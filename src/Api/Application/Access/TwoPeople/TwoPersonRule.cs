using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access.TwoPeople;

/// <summary>
/// An act that can widen who reads restricted content, or change the base of a vote, waits for a second person. The rule never reads a
/// restricted case, so the need for approval does not reveal that one exists.
/// </summary>
[Singleton]
public sealed class TwoPersonRule(
    IDatabase database,
    AccessRequestStore requests,
    AccountStore accounts,
    Outbox outbox,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    /// <summary>With one approver at the top, nobody could answer a request about that approver.</summary>
    public const int ApproversNeeded = 2;

    public static readonly Refusal AwaitsApproval = new(
        "awaits-approval",
        "Việc này chưa có hiệu lực: đã gửi bí thư hoặc chủ nhiệm ủy ban kiểm tra duyệt. Đồng chí theo dõi ở Việc của tôi → Đang chờ.",
        "This change has not taken effect yet. It has been sent to the secretary or the head of inspection "
            + "for approval. You can track it under My tasks → Waiting."
    );

    public static readonly Refusal AwaitsOperator = new(
        AwaitsApproval.Code,
        "Việc này chưa có hiệu lực, và hiện không ai duyệt được. Đề nghị báo người vận hành máy chủ duyệt thay; số đề nghị có ở Việc của tôi → Đang chờ.",
        "This change has not taken effect yet, and no approver is available. Contact the server operator "
            + "with the request number shown under My tasks → Waiting."
    );

    internal static readonly Refusal OutOfDate = new(
        "changed-meanwhile",
        "Nội dung đã thay đổi sau khi có đề nghị này. Đồng chí chọn Không đồng ý; người đề nghị gửi lại nếu còn cần.",
        "The details have changed since this request was made. Decline it; the requester can submit it again."
    );

    /// <summary>
    /// Whether the rule applies. Until it does, one administrator sets the installation up alone. Once it applies, it never ends.
    /// </summary>
    public async Task<bool> IsInForceAsync()
    {
        var definitions = referenceData.Current.Definitions;
        var switchedOn = definitions.Switches.Keys.Where(procedure => !definitions.IsOff(procedure));
        return await requests.HasTwoPersonRuleBegunAsync()
            || switchedOn.SelectMany(definitions.AllOf).Any(version => version.Class.IsNeedToKnow());
    }

    /// <summary>Runs an act. If its guard holds it back, a second person is asked.</summary>
    internal async Task<T> GuardAsync<T>(ActingUser by, Func<AccessGuard, Task<T>> act)
    {
        var isInForce = await IsInForceAsync();
        var active = isInForce ? await ActiveApproversAsync() : [];
        var notices = new VoteBaseNotices(outbox, referenceData.Current.Directory, clock.Now);
        var guard = new AccessGuard(by, isInForce, active, referenceData.Current, clock.Today, notices);
        var result = await act(guard);
        if (guard.PendingRequest is var (pendingAct, change))
        {
            var request = new AccessRequest(0, clock.Now, by.Person!.Value, by.Name, change);
            await RequestApprovalAsync(request, pendingAct.ToJson(), Approvers.Nearest(ApproversOf(request), active));
        }
        return result;
    }

    /// <summary>The posts whose holders may answer, the nearest first.</summary>
    internal IEnumerable<Position> ApproversOf(AccessRequest request) => Approvers.ListFor(request.By, request.Change);

    /// <summary>The approvers who are asked.</summary>
    internal Task<Position[]> NearestApproversAsync(AccessRequest request) =>
        NearestActiveAsync([.. ApproversOf(request)]);

    /// <summary>The people whom the owner of an unconfirmed account should call.</summary>
    internal Task<Position[]> ConfirmersAsync(Account account, OrganisationId cell) =>
        NearestActiveAsync([.. Approvers.ConfirmersOf(account, cell)]);

    /// <summary>The secretary and inspection head of the province or the standalone committee, each with whether they can approve.</summary>
    public async Task<IReadOnlyList<(Position Post, bool IsAble)>> OfficeApproversAsync()
    {
        Position[] posts = [.. Approvers.ListNearest(referenceData.Current.Directory.Root)];
        var active = await ActiveAmongAsync(posts);
        return [.. posts.DistinctBy(post => post.Person).Select(post => (post, active.Contains(post.Person)))];
    }

    /// <summary>Who gets an email about a request: these people, and those whom it concerns.</summary>
    internal async Task<List<Account>> RecipientsAsync(AccessRequest request, IEnumerable<PersonId> people)
    {
        PersonId[] recipients = [.. people.Union(request.Change.Concerned)];
        var found = await accounts.ListByPeopleAsync(recipients);
        return [.. recipients.Select(found.GetValueOrDefault).OfType<Account>()];
    }

    internal IEnumerable<Call> BuildMailCalls(AccessRequest request, List<Account> recipients)
    {
        var content = new AccessRequestMail(request.Number, RequestWords.Headline(request), request.Change.Title);
        var key = $"{MailKinds.AccessRequest}/{request.Number}/{request.State.ToId()}";
        return recipients.Select(to =>
            outbox.BuildQueueCall($"{key}/{to.Person}", MailKinds.AccessRequest, to.Person, to.Name, content, clock.Now)
        );
    }

    private Approvers Approvers => new(referenceData.Current.Directory, clock.Today);

    private async Task<Position[]> NearestActiveAsync(Position[] posts) =>
        Approvers.Nearest(posts, await ActiveAmongAsync(posts));

    private Task<HashSet<PersonId>> ActiveApproversAsync() =>
        ActiveAmongAsync(referenceData.Current.Directory.AllPosts.Where(post => GuardedPosts.CanApprove(post.Role)));

    /// <summary>The holders who can sign in, and whose accounts nobody else may control.</summary>
    private async Task<HashSet<PersonId>> ActiveAmongAsync(IEnumerable<Position> posts)
    {
        var found = await accounts.ListByPeopleAsync([.. posts.Select(post => post.Person).Distinct()]);
        var active = found.Values.Where(account => account is { Enabled: true, OneTime: false, Unconfirmed: null });
        return [.. active.Select(account => account.Person)];
    }

    private async Task RequestApprovalAsync(AccessRequest request, string act, Position[] approvers)
    {
        var recipients = await RecipientsAsync(request, approvers.Select(post => post.Person));
        await database.RunAsync(
            async transaction =>
            {
                var numbered = request with { Number = await AuditLog.LockAsync(transaction) };
                if (await AccessRequestStore.FindSameAsync(transaction, numbered, act) is not null)
                    return false;
                await transaction.CommitAsync([
                    AccessRequestStore.BuildAddCall(numbered, act),
                    await AuditLog.BuildAddCallsAsync(
                        transaction,
                        numbered.At,
                        numbered.By,
                        numbered.ByName,
                        RequestWords.ActOf(numbered),
                        RequestWords.EntryOf(numbered)
                    ),
                    .. BuildMailCalls(numbered, recipients),
                ]);
                return true;
            },
            alone: true
        );
    }
}
