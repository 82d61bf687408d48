using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>An account with its passkeys, including a lost one.</summary>
internal sealed record HeldFactors(Account Account, IReadOnlyList<Passkey> Passkeys)
{
    public IEnumerable<Passkey> WorkingPasskeys => Passkeys.Where(key => !key.IsLost);

    private static readonly Refusal SecondFactorRequired = new(
        "second-factor-required",
        "Tài khoản đã có xác thực hai bước. Đề nghị dùng khóa truy cập hoặc mã xác thực đang có, rồi mới thay đổi.",
        "This account already has two-step verification. Use its passkey or a code before you change it."
    );

    private static readonly Refusal FactorNotConfirmed = new(
        Refusals.Unconfirmed.Code,
        "Xác thực hai bước vừa thêm đang chờ một người nữa xác nhận. Xác nhận xong mới thay đổi được.",
        "The two-step verification that was added is waiting for another person to confirm it. You can change it after that."
    );

    /// <summary>
    /// A session that has passed only the password check may add a second factor only if the account has none.
    /// Otherwise a thief with the password could replace the owner's second factor.
    /// </summary>
    public bool MayBeChangedIn(Session? session, AccessOptions options)
    {
        var hasFactor = Account.SecondFactor is not null || (options.Passkeys && Passkeys.Count > 0);
        return session is not null && (session.HasSecondFactor || !hasFactor);
    }

    /// <summary>
    /// A new factor cannot be changed until another person has confirmed it. Otherwise a thief could add a factor,
    /// verify a session with it, remove it, and keep the verified session.
    /// </summary>
    public Refusal? RefusalToChangeIn(Session? session, AccessOptions options)
    {
        if (!MayBeChangedIn(session, options))
            return SecondFactorRequired;
        return session!.HasSecondFactor && Account.Unconfirmed?.FactorAddedAt is not null ? FactorNotConfirmed : null;
    }

    /// <summary>Returns the account as it is after this session has added a factor.</summary>
    public Account AccountAfterAddingFactor(Session session, AccessOptions options, Instant now) =>
        options.RequireSecondFactor && !session.HasSecondFactor ? Account.WithFirstFactor(now) : Account;

    /// <summary>Reads the account again while no other act can change it. Null if it has got a new stamp meanwhile.</summary>
    public static async Task<HeldFactors?> LockAsync(ITransaction transaction, Account account)
    {
        await AuditLog.LockAsync(transaction);
        Account? current = null;
        await transaction.ReadAsync(AccountStore.BuildReadQuery(account.UserName, found => current = found));
        return current?.Stamp == account.Stamp
            ? new(current, await PasskeyStore.ListForAccountAsync(transaction, account.UserName))
            : null;
    }
}
