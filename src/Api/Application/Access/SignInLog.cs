using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Writes the entries of the audit log about signing in. Only a few failures are recorded between two successful sign-ins, so a stranger cannot fill the log.
/// A name that belongs to no account is never recorded: it may be a password in the wrong field.
/// </summary>
public sealed class SignInLog(IDatabase database, CaseClock clock)
{
    /// <summary>The limit for each kind of failure, until the account signs in again.</summary>
    public const int MostFailuresOfAccount = 10;

    /// <summary>The limit for each kind of failure, until anybody signs in again.</summary>
    public const int MostFailuresOfUnknownNames = 1;

    /// <param name="account">null when no account has the name that was typed</param>
    public Task RecordFailureAsync(string act, Account? account, SignInOrigin origin) =>
        database.RunAsync(
            async transaction =>
            {
                // Every failure takes the lock and commits, so that unknown names are not answered faster.
                await AuditLog.NextAsync(transaction, 0);
                var recorded = await SignInLogStore.CountSinceSignInAsync(transaction, account?.Person, act);
                var most = account is null ? MostFailuresOfUnknownNames : MostFailuresOfAccount;
                List<Call> entries = [];
                if (recorded < most)
                {
                    var number = await AuditLog.NextAsync(transaction);
                    entries.Add(
                        AuditLog.Adding(number, clock.Now, by: null, byName: "", act, EntryOf(account, origin))
                    );
                }
                await transaction.CommitAsync(entries);
                return entries.Count;
            },
            alone: true
        );

    /// <summary>The entry about something that the owner of an account did.</summary>
    internal Call Adding(int number, string act, Account owner, SignInOrigin origin) =>
        AuditLog.Adding(number, clock.Now, owner.Person, owner.Name, act, EntryOf(owner, origin));

    private static AuditLogEntry EntryOf(Account? account, SignInOrigin origin) =>
        new(
            account?.Person ?? default,
            account?.Name ?? "",
            account?.UserName,
            Other: origin.Device,
            Detail: origin.Address
        );
}
