using Microsoft.Extensions.Options;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

public sealed record PasskeyView(string Id, string Device, DateTimeOffset AddedAt);

/// <param name="HasPassword">false for an account that signs in at the identity provider</param>
/// <param name="MayChange">false until the user has verified this session with one of the account's second
/// factors</param>
public sealed record SecondFactorView(
    bool HasApp,
    int RecoveryCodesLeft,
    IReadOnlyList<PasskeyView> Passkeys,
    bool HasPassword,
    bool MayChange
)
{
    public bool IsOn => HasApp || Passkeys.Count > 0;
}

/// <summary>What the owner gets for a new authenticator app. Only hashes of the recovery codes are stored.</summary>
public sealed record NewAuthenticator(AuthenticatorKey Key, IReadOnlyList<string> RecoveryCodes)
{
    private const int RecoveryCodeCount = 10;

    public static NewAuthenticator Create() =>
        new(AuthenticatorKey.New(), [.. Enumerable.Range(0, RecoveryCodeCount).Select(_ => OneTimePasswords.New())]);
}

/// <summary>Sets up, checks and removes the authenticator app of an account. Before a change, the caller has checked the password.</summary>
[Singleton]
public sealed class SecondFactors(
    IDatabase database,
    AccountStore accounts,
    PasskeyStore passkeys,
    SignInLog log,
    CaseClock clock,
    IOptions<AccessOptions> options
)
{
    public static readonly Refusal WrongCode = new(
        "wrong-code",
        "Mã không đúng hoặc đã dùng rồi. Đề nghị nhập mã mới.",
        "The code is incorrect or has already been used. Enter a new one."
    );
    internal static readonly Refusal ChangedMeanwhile = new(
        "changed-meanwhile",
        "Tài khoản vừa thay đổi. Đề nghị đăng nhập lại.",
        "The account has just changed. Sign in again."
    );

    public async Task<SecondFactorView> GetAsync(Viewer viewer)
    {
        var account = (await accounts.FindAsync(viewer.Account))!;
        var held = new HeldFactors(
            account,
            options.Value.Passkeys ? await passkeys.ListForAccountAsync(viewer.Account) : []
        );
        var keys = held.WorkingPasskeys.Select(key => new PasskeyView(
            key.Id,
            key.Device,
            clock.FromReal(key.AddedAt).InVietnam
        ));
        return new(
            HasApp: account.SecondFactor is not null,
            RecoveryCodesLeft: account.SecondFactor?.RecoveryHashes.Length ?? 0,
            Passkeys: [.. keys],
            HasPassword: account.PasswordHash is not null && viewer.Session?.Kind != SessionKind.Provider,
            MayChange: held.MayBeChangedIn(viewer.Session, options.Value)
        );
    }

    /// <summary>Replaces any earlier key and recovery codes, and ends all sessions. Returns the changed account.</summary>
    /// <param name="code">proves that the app has the key; null for a program, which needs no such check</param>
    public async Task<Result<Account>> SetUpAsync(
        Viewer owner,
        Account account,
        NewAuthenticator app,
        string? code,
        SignInOrigin origin
    )
    {
        if ((code is null ? 0 : app.Key.TimeStepOf(code, clock.Real)) is not { } step)
            return WrongCode;
        var secret = database.Cipher.Encrypt(app.Key.Base32);
        var factor = new SecondFactor(secret, step, [.. app.RecoveryCodes.Select(OneTimePasswords.Hash)]);
        return await ReplaceAsync(owner, account, factor, origin);
    }

    /// <summary>Also ends all sessions. Returns the changed account.</summary>
    public async Task<Result<Account>> RemoveAsync(Viewer owner, Account account, SignInOrigin origin) =>
        account.SecondFactor is null ? account : await ReplaceAsync(owner, account, factor: null, origin);

    /// <summary>Whether this is an unused code of the app, or an unused recovery code.</summary>
    public bool Accepts(SecondFactor factor, string code) => AfterUse(factor, code) is not null;

    public static bool IsRecoveryCode(SecondFactor factor, string code) => RecoveryHashOf(factor, code) is not null;

    /// <summary>Uses a code up. Of two requests with the same code, only one gets true, on whichever hosts they arrive.</summary>
    public Task<bool> TryUseCodeAsync(Account account, string code, SignInOrigin origin) =>
        database.RunAsync(
            async transaction =>
            {
                var current = (await HeldFactors.LockAsync(transaction, account))?.Account;
                if (current?.SecondFactor is not { } before || AfterUse(before, code) is not { } after)
                    return false;
                List<Call> calls = [AccountStore.BuildSaveCall(current with { SecondFactor = after })];
                if (IsRecoveryCode(before, code))
                {
                    calls.Add(
                        await log.BuildEntryCallAsync(transaction, SignInAudit.RecoveryCodeUsed, current, origin)
                    );
                }
                await transaction.CommitAsync(calls);
                return true;
            },
            alone: true
        );

    /// <summary>Returns the factor with this code marked as used. Null if the factor does not accept the code.</summary>
    private SecondFactor? AfterUse(SecondFactor factor, string code)
    {
        var key = new AuthenticatorKey(database.Cipher.Decrypt(factor.Secret));
        if (key.TimeStepOf(code, clock.Real) is { } step && step > factor.LastStep)
            return factor with { LastStep = step };
        var usedHash = RecoveryHashOf(factor, code);
        return usedHash is null ? null : factor with { RecoveryHashes = factor.RecoveryHashes.Remove(usedHash) };
    }

    private static string? RecoveryHashOf(SecondFactor factor, string code) =>
        factor.RecoveryHashes.FirstOrDefault(hash => OneTimePasswords.Matches(hash, code));

    private Task<Result<Account>> ReplaceAsync(Viewer owner, Account account, SecondFactor? factor, SignInOrigin origin)
    {
        return database.RunAsync(WriteAsync, alone: true);

        async Task<Result<Account>> WriteAsync(ITransaction transaction)
        {
            if (await HeldFactors.LockAsync(transaction, account) is not { Account: var before } held)
                return ChangedMeanwhile;
            if (held.RefusalToChangeIn(owner.Session, options.Value) is { } refusal)
                return refusal;
            var added = factor is null
                ? before
                : held.AccountAfterAddingFactor(owner.Session!, options.Value, clock.Real);
            var after = added with { SecondFactor = factor, Stamp = Credentials.NewStamp() };
            var change = factor is null ? AccountChange.AppRemoved : AccountChange.AppSet;
            await transaction.CommitAsync([
                AccountStore.BuildSaveCall(after),
                PasskeyStore.BuildDeleteLostCall(before),
                PasskeyStore.BuildKeepCall(before, after),
                CalendarFeedStore.BuildKeepFeedCall(before, after),
                SessionStore.BuildMarkSecondFactorCall(owner.Session!),
                .. await log.BuildChangeNoticeCallsAsync(transaction, owner, change, after, origin),
            ]);
            return after;
        }
    }
}
