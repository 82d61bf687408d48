using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Gives posts and accounts to many people in one transaction, then re-routes open tasks once. If it is repeated, people who have not chosen
/// a password get a new one-time password, and the old one stops working. People who have chosen a password, or whose phone is signed in
/// without one, keep their accounts.
/// </summary>
public sealed class AccountHandOuts(
    UserTransactions users,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Rerouting rerouting,
    IMailTransport transport,
    Outbox outbox,
    TwoPersonRule twoPersonRule,
    bool hasIdentityProvider
)
{
    private const int MaxRows = 20_000;

    /// <summary>The ways of handing out accounts that this installation supports.</summary>
    public IReadOnlyList<string> AvailableMethods =>
        [
            .. HandOutMethods.All.Where(method =>
                method switch
                {
                    HandOutMethods.Mail => transport.IsConfigured,
                    HandOutMethods.Provider => hasIdentityProvider,
                    _ => true,
                }
            ),
        ];

    /// <param name="requiresApproverLeft">true: if the request concerns everybody who could approve it, refuse it instead of
    /// leaving it to the server's operator</param>
    public async Task<HandingOutResult> HandOutAsync(
        ActingUser by,
        string method,
        IReadOnlyCollection<PostHolder> rows,
        Idempotency? idempotency = null,
        bool requiresApproverLeft = false
    )
    {
        if (Validate(by, method, rows) is { } invalid)
            return HandingOutResult.Refused(invalid);
        // Create the passwords before taking the lock, so that nobody has to wait for them.
        var passwords =
            method is HandOutMethods.Slip
                ? rows.Select(row => row.Person).Distinct().ToDictionary(person => person, _ => OneTimePasswords.New())
                : [];
        var hashes = passwords.ToDictionary(pair => pair.Key, pair => OneTimePasswords.Hash(pair.Value));
        var result = await twoPersonRule.GuardAsync(by, guard =>
            users.RunAsync(
                changes =>
                    WriteAsync(changes, guard, method, rows, passwords, hashes, idempotency, requiresApproverLeft),
                guard.BeginAsync
            )
        );
        if (result is not { Refusal: null, Repeated: false })
            return result;
        await referenceData.RefreshAsync();
        await rerouting.RerouteSoonAsync();
        return result;
    }

    private Refusal? Validate(ActingUser by, string method, IReadOnlyCollection<PostHolder> rows)
    {
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (!AvailableMethods.Contains(method))
            return Refusal.Invalid(
                "way",
                "Đề nghị chọn cách giao tài khoản.",
                "Choose how to deliver the sign-in details."
            );
        if (rows.Count == 0)
            return Refusal.Invalid("rows", "Đề nghị chọn ít nhất một người.", "Choose at least one person.");
        if (rows.Count > MaxRows)
            return Refusal.Invalid(
                "rows",
                $"Mỗi lần nhiều nhất {Numbers.Format(MaxRows).Vi} người.",
                $"You can select up to {Numbers.Format(MaxRows).En} people at a time."
            );
        return rows.SelectMany(row => new ContactChange(row.Person, row.Email).Faults()).ToRefusal();
    }

    private async Task<HandingOutResult> WriteAsync(
        UserChanges changes,
        AccessGuard guard,
        string method,
        IReadOnlyCollection<PostHolder> rows,
        Dictionary<PersonId, string> passwords,
        Dictionary<PersonId, string> hashes,
        Idempotency? idempotency,
        bool requiresApproverLeft
    )
    {
        var expiresAt = OneTimePasswords.ExpiresAt(referenceData, clock);
        var lastValidDate = expiresAt.Day.AddDays(-1);
        if (await changes.IsRepeatedAsync(idempotency) is { } isSameRequest)
            return isSameRequest
                ? new HandingOutResult(null, method, [], [], clock.Today, lastValidDate, Repeated: true)
                : HandingOutResult.Refused(Idempotency.KeyReused);
        var stored = await changes.FindAsync(rows.Select(row => row.Person));
        var emails = rows.Where(row => !string.IsNullOrWhiteSpace(row.Email))
            .DistinctBy(row => row.Person)
            .ToDictionary(row => row.Person, row => ContactChange.ReadEmail(row.Email!));
        var plan = new HandingOutPlan(method, stored, emails, changes, guard, hashes, expiresAt);
        var approved = guard.By.Approval?.Change;
        if (await plan.BuildAsync(approved is null ? rows : StillApprovedRows(rows, approved, plan)) is { } refusal)
            return HandingOutResult.Refused(refusal);
        if (plan.NewPosts.Any(given => guard.IsOwnGrant(given.Post.Person, given.Post.Role)))
            return HandingOutResult.Refused(Refusal.OwnGrant);
        var change = UserAccess.ChangeOf(
            method,
            new HandOuts(plan.NewPosts, plan.Accounts, plan.NewAddresses, plan.StoredEmailOf),
            guard
        );
        if (requiresApproverLeft && guard.CheckApproverIsLeft(change) is { } unanswerable)
            return HandingOutResult.Refused(unanswerable);
        if (approved is null && guard.Check(new GuardedHandOut(method, [.. rows]), change) is { } guardRefusal)
            return HandingOutResult.Refused(guardRefusal);
        foreach (var account in plan.ToMail)
            changes.Queue(PasswordMailFor(account, lastValidDate));
        await changes.CommitAsync(guard.By.Person, guard.By.Name, idempotency);
        return new HandingOutResult(
            null,
            method,
            [
                .. plan.Accounts.Select(handedOut =>
                    handedOut with
                    {
                        Password = passwords.GetValueOrDefault(handedOut.Person),
                    }
                ),
            ],
            [.. plan.UnchangedPeople],
            clock.Today,
            lastValidDate
        )
        {
            Skipped = [.. (approved?.Concerned ?? []).Except(change?.Concerned ?? []).Select(NameOf)],
        };

        string NameOf(PersonId person) => stored.People.TryGetValue(person, out var found) ? found.Name : $"#{person}";
    }

    /// <summary>One person who has changed since the request must not hold up thousands, so only that person's rows are left out.</summary>
    private static PostHolder[] StillApprovedRows(
        IEnumerable<PostHolder> rows,
        AccessChange approved,
        HandingOutPlan plan
    )
    {
        var lines = approved.Lines.ToHashSet();
        return
        [
            .. rows.GroupBy(row => row.Person)
                .Where(personRows => plan.IsStillAsApproved(personRows, lines))
                .SelectMany(personRows => personRows),
        ];
    }

    private Call PasswordMailFor(Account account, DateOnly lastDay) =>
        outbox.BuildQueueCall(
            $"{MailKinds.Password}/{account.Stamp}",
            MailKinds.Password,
            account.Person,
            account.Name,
            new PasswordMail(account.Stamp, lastDay),
            clock.Now
        );
}

internal sealed record GuardedHandOut(string Way, ImmutableArray<PostHolder> Rows) : GuardedAct(GuardedKind.HandOut);
