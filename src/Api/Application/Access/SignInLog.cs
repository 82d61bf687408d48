using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Writes the entries of the audit log about signing in. Only a few failures are recorded between two successful sign-ins, so a stranger cannot fill the log.
/// A name that belongs to no account is never recorded: it may be a password in the wrong field.
/// </summary>
[Singleton]
public sealed class SignInLog(IDatabase database, SignInLogStore store, Outbox outbox, CaseClock clock)
{
    /// <summary>The limit for each kind of failure, until the account signs in again.</summary>
    public const int MaxFailuresOfAccount = 10;

    /// <summary>The limit for each kind of failure, until anybody signs in again.</summary>
    public const int MaxFailuresOfUnknownNames = 1;

    /// <param name="account">null when no account has the name that was typed</param>
    public Task RecordFailureAsync(AuditAct act, Account? account, SignInOrigin origin) =>
        database.RunAsync(
            async transaction =>
            {
                // Every failure takes the lock and commits, so that unknown names are not answered faster.
                await AuditLog.LockAsync(transaction);
                var recorded = await SignInLogStore.CountSinceSignInAsync(transaction, account?.Person, act.Code);
                var limit = account is null ? MaxFailuresOfUnknownNames : MaxFailuresOfAccount;
                List<Call> entries = [];
                var entry = EntryOf(account, origin);
                if (recorded < limit)
                    entries.Add(
                        await AuditLog.BuildAddCallsAsync(transaction, clock.Now, by: null, byName: "", act, entry)
                    );
                await transaction.CommitAsync(entries);
                return entries.Count;
            },
            alone: true
        );

    /// <summary>Returns the call that logs something that the owner of an account did.</summary>
    internal Task<Call> BuildEntryCallAsync(
        ITransaction transaction,
        AuditAct act,
        Account owner,
        SignInOrigin origin
    ) => AuditLog.BuildAddCallsAsync(transaction, clock.Now, owner.Person, owner.Name, act, EntryOf(owner, origin));

    /// <summary>
    /// Returns the calls that log a change to an account's sign-in methods and email the owner about it.
    /// </summary>
    internal async Task<Call[]> BuildChangeNoticeCallsAsync(
        ITransaction transaction,
        Viewer by,
        AccountChange change,
        Account owner,
        SignInOrigin origin
    )
    {
        var number = await AuditLog.LockAsync(transaction);
        var entry = await AuditLog.BuildAddCallsAsync(
            transaction,
            clock.Now,
            by.Person,
            by.Name,
            change.Act,
            EntryOf(owner, origin)
        );
        if (owner.Email is null)
            return [entry];
        var key = $"{MailKinds.Account}/{number}/{owner.Person}";
        var mail = new AccountMail(change.News);
        return [entry, outbox.BuildQueueCall(key, MailKinds.Account, owner.Person, owner.Name, mail, clock.Now)];
    }

    public Task<long> CountLostDevicesAsync(Account account) => store.CountAsync(account.Person, SignInActs.DeviceLost);

    private static AuditLogEntry EntryOf(Account? account, SignInOrigin origin) =>
        new(
            account?.Person ?? default,
            account?.Name ?? "",
            account?.UserName,
            Other: origin.Device,
            Detail: origin.Address
        );
}
