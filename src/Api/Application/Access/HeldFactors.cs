using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Access;

/// <summary>An account with its passkeys, including a lost one.</summary>
internal sealed record HeldFactors(Account Account, IReadOnlyList<Passkey> Passkeys)
{
    public IEnumerable<Passkey> WorkingPasskeys => Passkeys.Where(key => !key.IsLost);

    /// <summary>The password alone adds only the first factor. Otherwise whoever has stolen it could replace the owner's.</summary>
    public bool MayBeChangedIn(Session? session, AccessOptions options)
    {
        var hasFactor = Account.SecondFactor is not null || (options.Passkeys && Passkeys.Count > 0);
        return session is not null && (session.HasSecondFactor || !hasFactor);
    }

    /// <summary>Reads the account again while no other act can change it. Null if it has got a new stamp meanwhile.</summary>
    public static async Task<HeldFactors?> LockAsync(ITransaction transaction, Account account)
    {
        await AuditLog.LockAsync(transaction);
        Account? current = null;
        await transaction.ReadAsync(AccountStore.Reading(account.UserName, found => current = found));
        return current?.Stamp == account.Stamp
            ? new(current, await PasskeyStore.OfAccountAsync(transaction, account.UserName))
            : null;
    }
}
