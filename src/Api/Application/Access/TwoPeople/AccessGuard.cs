using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access.TwoPeople;

/// <summary>Applies the two-person rule during one act. <see cref="TwoPersonRule.GuardAsync"/> creates it.</summary>
/// <param name="activeApprovers">the approvers who can sign in and approve</param>
internal sealed class AccessGuard(
    ActingUser by,
    bool isInForce,
    HashSet<PersonId> activeApprovers,
    ReferenceData referenceData,
    DateOnly today,
    VoteBaseNotices notices
)
{
    /// <summary>The rule does not apply to the server's command line, which has direct access to the database anyway.</summary>
    private bool Applies => isInForce && by.Person is not null;

    public ActingUser By => by;
    public DateOnly Today => today;
    public OrganisationDirectory Directory => referenceData.Directory;
    public GuardedPosts Posts => field ??= new(Directory.Roles, referenceData.Definitions.All, referenceData.Rules);
    public IEnumerable<Position> OwnPosts => by.Person is { } person ? Directory.PostsOf(person, today) : [];

    /// <summary>The act that must wait for approval. It becomes a request after its transaction has ended.</summary>
    public (GuardedAct Act, AccessChange Change)? PendingRequest { get; private set; }

    /// <summary>Every guarded transaction begins with this.</summary>
    public Task BeginAsync(ITransaction transaction) => by.Approval?.RecordAsync(transaction) ?? Task.CompletedTask;

    /// <summary>Null when the act may commit.</summary>
    /// <param name="change">null: the act widens nobody's access</param>
    public Refusal? Check(GuardedAct act, AccessChange? change)
    {
        if (by.Approval is { } approval)
            return approval.Change.ToJson() == change?.ToJson() ? null : TwoPersonRule.OutOfDate;
        if (change is null || !Applies)
            return null;
        if (by.IsUnconfirmed)
            return Refusals.Unconfirmed;
        PendingRequest = (act, change);
        var approvers = new Approvers(Directory, today);
        var nearest = approvers.Nearest(approvers.ListFor(by.Person!.Value, change), activeApprovers);
        return nearest.Length > 0 ? TwoPersonRule.AwaitsApproval : TwoPersonRule.AwaitsOperator;
    }

    /// <summary>
    /// Checks an act that may change the bases of votes. If it may commit, the emails to the heads of the bodies are
    /// queued in its transaction.
    /// </summary>
    public async Task<Refusal?> CheckAsync(
        ITransaction transaction,
        GuardedAct act,
        AccessChange? change,
        VoteImpact impact
    )
    {
        if (impact.Changes.Count == 0)
            return Check(act, change);
        if (by.IsUnconfirmed)
            return Refusals.Unconfirmed;

        // An approved act is always compared with its request, even if the vote that made the request necessary is now
        // over.
        var needsRequest =
            change is not null || by.Approval is not null || await NeedsApprovalAsync(transaction, impact);
        if (Check(act, needsRequest ? impact.RequestWith(change, this) : null) is { } refusal)
            return refusal;
        await AnnounceAsync(transaction, impact);
        return null;
    }

    /// <summary>
    /// Records an allowed change for the pages of waiting votes, and notifies the heads of the bodies.
    /// </summary>
    public async Task AnnounceAsync(ITransaction transaction, VoteImpact impact)
    {
        await notices.RecordAsync(transaction, impact);
        if (Applies)
            await notices.NotifyAsync(transaction, impact, by);
    }

    /// <summary>Returns the warning that a preview shows for a change of voters that would need approval.</summary>
    public async Task<Text[]> WarningsAsync(ITransaction transaction, VoteImpact impact) =>
        Warnings(await NeedsApprovalAsync(transaction, impact) ? impact.RequestWith(null, this) : null);

    /// <summary>
    /// A change needs approval if it is backdated or affects a waiting vote. Any committee may have a restricted vote
    /// waiting, and the response must not reveal that. So a change to a committee always needs approval.
    /// </summary>
    private async Task<bool> NeedsApprovalAsync(ITransaction transaction, VoteImpact impact)
    {
        if (!Applies || impact.Changes.Count == 0)
            return false;
        if (impact.Changes.Any(change => change.From < today || change.Body != Bodies.CellMeeting))
            return true;

        var cells = impact.Changes.Select(change => change.Organisation);
        return await VoteBaseStore.HasWaitingVoteAsync(transaction.ReadAsync, cells, referenceData.Definitions);
    }

    /// <summary>Refuses a request for several people that nobody could answer, because its approvers are among them.</summary>
    public Refusal? CheckApproverIsLeft(AccessChange? change)
    {
        if (!Applies || change is not { Concerned.Length: > 1 })
            return null;
        var approvers = new Approvers(Directory, today)
            .ListNearest(change.Place)
            .Where(post => post.Person != by.Person && activeApprovers.Contains(post.Person))
            .ToArray();
        if (approvers.Length == 0 || approvers.Any(post => !change.Concerned.Contains(post.Person)))
            return null;
        var name = approvers[0].Name;
        return new(
            "concerns-all-approvers",
            $"Người duyệt không tự duyệt cho mình được. Đề nghị bỏ phần của đồng chí {name} ra, rồi gửi riêng sau.",
            $"Approvers cannot approve changes that affect themselves. Remove {name} and submit that change "
                + "separately."
        );
    }

    /// <summary>
    /// Gives an account a one-time password. Once the rule is in force, a password for somebody else locks restricted content.
    /// </summary>
    /// <param name="isShown">false if the password goes by email</param>
    public Account WithOneTimePassword(Account account, string? hash, Instant until, bool isShown = true)
    {
        var passwordSeenBy = by.Approval is { } approval ? approval.By : by.Person;
        var locksRestrictedContent = isInForce && passwordSeenBy != account.Person;
        var updated = account.WithOneTime(hash, until);
        return locksRestrictedContent ? updated with { Unconfirmed = new(isShown ? passwordSeenBy : null) } : updated;
    }

    /// <summary>Returns the warning that a preview shows for an act that would need approval.</summary>
    public Text[] Warnings(AccessChange? change) =>
        change is not null && Applies
            ?
            [
                new(
                    "Việc này chỉ có hiệu lực sau khi bí thư hoặc chủ nhiệm ủy ban kiểm tra duyệt.",
                    "This will take effect once the secretary or the head of inspection approves it."
                ),
            ]
            : [];

    /// <summary>Nobody may appoint themselves to a post that oversees restricted cases, even with a second person's approval.</summary>
    public bool IsOwnGrant(PersonId person, string role) => person == by.Person && Posts.Oversees(role);

    /// <summary>The lowest organisation that has all these places at or below it.</summary>
    public OrganisationId CommonAncestor(IEnumerable<OrganisationId> places)
    {
        OrganisationId[] known = [.. places.Distinct().Where(place => Directory.Find(place) is not null)];
        if (known.Length == 0)
            return Directory.Root;
        var upwards = Directory.AncestorsAt(known[0], today).Prepend(known[0]);
        return upwards.FirstOrDefault(top => known.All(place => Directory.IsWithin(place, top, today)), Directory.Root);
    }

    /// <summary>Where somebody holds a post, today or later.</summary>
    public IEnumerable<OrganisationId> PlacesOf(PersonId person) =>
        Directory.AllPostsOf(person).Where(post => !(post.To < today)).Select(post => post.Organisation);

    /// <summary>"Bí thư chi bộ, Chi bộ thôn 1"</summary>
    public Text NameOfPost(string role, OrganisationId place) =>
        new(
            $"{Directory.LabelOfPost(role, place, today).Vi}, {Directory.NameOf(place)}",
            $"{Directory.Roles.LabelOf(role).En}, {Directory.LabelOf(place).En}"
        );
}
