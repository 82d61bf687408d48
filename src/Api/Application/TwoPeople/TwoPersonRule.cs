using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.TwoPeople;

/// <summary>
/// An act that can widen who reads restricted content waits for a second person. The rule never reads a case, so having to wait reveals
/// nothing about cases.
/// </summary>
public sealed class TwoPersonRule(
    IDatabase database,
    AccessRequestStore requests,
    AccountStore accounts,
    Outbox outbox,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    public static readonly Refusal Waits = new(
        "awaits-approval",
        "Việc này chưa có hiệu lực: đã gửi bí thư hoặc chủ nhiệm ủy ban kiểm tra duyệt. Đồng chí theo dõi ở mục Duyệt quyền.",
        "This is not in force yet: the secretary or the inspection head was asked to approve it. Follow it under Approvals."
    );

    internal static readonly Refusal OutOfDate = new(
        "changed-meanwhile",
        "Nội dung đã thay đổi sau khi có đề nghị này. Đồng chí chọn Không đồng ý; người đề nghị gửi lại nếu còn cần.",
        "Things have changed since this request. Decline it; it can be asked for again."
    );

    /// <summary>
    /// Whether the rule applies. Until it does, one administrator sets the installation up alone. Once it applies, it never ends.
    /// </summary>
    public async Task<bool> IsInForceAsync()
    {
        var definitions = referenceData.Current.Definitions;
        var switchedOn = definitions.Switches.Keys.Where(procedure => !definitions.IsOff(procedure));
        return await requests.HasBegunAsync()
            || switchedOn.SelectMany(definitions.AllOf).Any(version => version.Class.IsNeedToKnow());
    }

    /// <summary>Runs an act. If its guard holds it back, a second person is asked.</summary>
    internal async Task<T> GuardAsync<T>(ActingUser by, Func<AccessGuard, Task<T>> act)
    {
        // The rule does not apply to the server's command line, which has direct access to the database anyway.
        var applies = by.Person is not null && await IsInForceAsync();
        var guard = new AccessGuard(by, applies, referenceData.Current, clock.Today);
        var result = await act(guard);
        if (guard.Held is var (held, change))
            await AskAsync(new(0, clock.Now, by.Person!.Value, by.Name, change), held.ToJson());
        return result;
    }

    /// <summary>The posts whose holders may answer, the nearest first.</summary>
    internal IEnumerable<Position> Approvers(AccessRequest request)
    {
        var directory = referenceData.Current.Directory;
        var place = directory.Find(request.Change.Place)?.Id ?? directory.Root;
        return directory
            .AncestorsAt(place, clock.Today)
            .Prepend(place)
            .SelectMany(directory.AllPostsAt)
            .Where(post => GuardedPosts.Approves(post.Role) && post.Covers(clock.Today))
            .Where(post => post.Person != request.By && !request.Change.Concerned.Contains(post.Person));
    }

    /// <summary>The approvers who are asked: those of the nearest level who are present and can sign in.</summary>
    internal async Task<Position[]> AskedAsync(AccessRequest request)
    {
        var able = new List<Position>();
        foreach (var post in Approvers(request).DistinctBy(post => post.Person))
            if (
                await accounts.OfAsync(post.Person) is { Enabled: true, OneTime: false }
                && !referenceData.Current.Directory.IsAbsent(post.Person, clock.Today)
            )
                able.Add(post);
        return [.. able.Where(post => post.Organisation == able[0].Organisation)];
    }

    /// <summary>Who gets a mail about a request: these people, and those whom it concerns.</summary>
    internal async Task<List<Account>> ReceiversAsync(AccessRequest request, IEnumerable<PersonId> people)
    {
        var receivers = new List<Account>();
        foreach (var person in people.Union(request.Change.Concerned))
            if (await accounts.OfAsync(person) is { } account)
                receivers.Add(account);
        return receivers;
    }

    internal IEnumerable<Call> Mails(AccessRequest request, List<Account> receivers)
    {
        var says = new AccessRequestMail(request.Number, RequestWords.News(request), request.Change.Title);
        var key = $"{MailKinds.AccessRequest}/{request.Number}/{request.State}";
        return receivers.Select(to =>
            outbox.Queuing($"{key}/{to.Person}", MailKinds.AccessRequest, to.Person, to.Name, says, clock.Now)
        );
    }

    private async Task AskAsync(AccessRequest request, string act)
    {
        var receivers = await ReceiversAsync(request, (await AskedAsync(request)).Select(post => post.Person));
        await database.RunAsync(
            async session =>
            {
                var numbered = request with { Number = await AuditLog.NextAsync(session) };
                if (await AccessRequestStore.FindSameAsync(session, numbered, act) is not null)
                    return false;
                await session.CommitAsync([
                    AccessRequestStore.Adding(numbered, act),
                    AuditLog.Adding(
                        numbered.Number,
                        numbered.At,
                        numbered.By,
                        numbered.ByName,
                        RequestWords.ActOf(numbered),
                        RequestWords.EntryOf(numbered)
                    ),
                    .. Mails(numbered, receivers),
                ]);
                return true;
            },
            alone: true
        );
    }
}
