using System.Buffers.Text;
using System.Security.Cryptography;
using Fido2NetLib;
using Fido2NetLib.Objects;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>What a browser is asked to sign.</summary>
/// <param name="Options">the options of the browser's WebAuthn call, as JSON</param>
/// <param name="MadeAt">real time</param>
public sealed record PasskeyChallenge(string Options, Instant MadeAt);

/// <summary>A passkey that has answered its challenge.</summary>
public sealed record UsedPasskey(string Id, Account Account);

/// <summary>
/// Adds passkeys and checks their signatures. The device must verify its owner, so a passkey also counts as the second factor.
/// The <c>site</c> of a method is the public address of the installation.
/// </summary>
[Singleton]
public sealed class Passkeys(
    IDatabase database,
    PasskeyStore store,
    AccountStore accounts,
    SignInLog log,
    CaseClock clock,
    IOptions<AccessOptions> options
)
{
    public static readonly Refusal NotAccepted = new(
        "passkey-refused",
        "Khóa truy cập này không dùng được, hoặc trang đã mở quá lâu. Đề nghị thử lại, hoặc chọn cách khác.",
        "This passkey was not accepted, or the page was open too long. Try again, or choose another way."
    );

    private const int MaxPerAccount = 10;
    private const int UserHandleBytes = 32;

    private static readonly Refusal TooManyPasskeys = new(
        NotAccepted.Code,
        $"Một tài khoản có nhiều nhất {MaxPerAccount} khóa truy cập. Đề nghị bỏ bớt khóa cũ.",
        $"An account can have up to {MaxPerAccount} passkeys. Remove an old one first."
    );

    private static readonly TimeSpan ChallengeLifetime = TimeSpan.FromMinutes(20);

    public bool AreOn => options.Value.Passkeys;

    /// <summary>
    /// Whether the account has a passkey, even a lost one, and no authenticator app. Its password alone is then not
    /// enough proof of identity.
    /// </summary>
    public async Task<bool> AreOnlySecondFactorAsync(Account account) =>
        AreOn && account.SecondFactor is null && (await store.ListForAccountAsync(account.UserName)).Count > 0;

    /// <summary>The browser offers the passkeys that it has for the site, so nobody types a name.</summary>
    public PasskeyChallenge CreateSignInChallenge(Uri site)
    {
        var request = new GetAssertionOptionsParams
        {
            AllowedCredentials = [],
            UserVerification = UserVerificationRequirement.Required,
        };
        return new(CreateFido2(site).GetAssertionOptions(request).ToJson(), clock.Real);
    }

    public async Task<PasskeyChallenge> CreateRegistrationChallengeAsync(Uri site, Account account)
    {
        var known = (await store.ListForAccountAsync(account.UserName)).Where(key => !key.IsLost);
        var request = new RequestNewCredentialParams
        {
            User = new()
            {
                Id = RandomNumberGenerator.GetBytes(UserHandleBytes),
                Name = account.UserName,
                DisplayName = account.Name,
            },
            ExcludeCredentials =
            [
                .. known.Select(key => new PublicKeyCredentialDescriptor(Base64Url.DecodeFromChars(key.Id))),
            ],
            AuthenticatorSelection = new()
            {
                ResidentKey = ResidentKeyRequirement.Required,
                UserVerification = UserVerificationRequirement.Required,
            },
            AttestationPreference = AttestationConveyancePreference.None,
        };
        return new(CreateFido2(site).RequestNewCredential(request).ToJson(), clock.Real);
    }

    /// <summary>
    /// The caller has checked the password. The session then counts as having passed the second factor.
    /// </summary>
    /// <param name="answer">what the browser's call has returned, as JSON</param>
    public async Task<Refusal?> AddAsync(
        Uri site,
        Viewer owner,
        Account account,
        PasskeyChallenge challenge,
        string answer,
        SignInOrigin origin
    )
    {
        if (!IsFresh(challenge) || await NullOnFailureAsync(VerifyAsync) is not { } created)
            return NotAccepted;
        var id = Base64Url.EncodeToString(created.Id);
        if (await store.FindAsync(id) is not null)
            return NotAccepted;

        var publicKey = Base64Url.EncodeToString(created.PublicKey);
        var key = new Passkey(
            id,
            account.UserName,
            account.Stamp,
            publicKey,
            created.SignCount,
            origin.Device,
            clock.Real
        )
        {
            ChallengedAt = challenge.MadeAt,
            UserHandle = Base64Url.EncodeToString(created.User.Id),
        };
        return await ChangeAsync(owner, account, async (transaction, held) =>
        {
            if (held.WorkingPasskeys.Count() >= MaxPerAccount)
                return TooManyPasskeys;
            await transaction.CommitAsync([
                AccountStore.BuildSaveCall(held.AccountAfterAddingFactor(owner.Session!, options.Value, clock.Real)),
                PasskeyStore.BuildDeleteEndedCall(),
                PasskeyStore.BuildDeleteLostCall(account),
                PasskeyStore.BuildAddCall(key),
                SessionStore.BuildMarkSecondFactorCall(owner.Session!, key.Id),
                .. await log.BuildChangeNoticeCallsAsync(
                    transaction,
                    owner,
                    AccountChange.PasskeyAdded,
                    account,
                    origin
                ),
            ]);
            return null;
        });

        async Task<RegisteredPublicKeyCredential?> VerifyAsync()
        {
            var requestedOptions = CredentialCreateOptions.FromJson(challenge.Options);
            var response = JsonSerializer.Deserialize<AuthenticatorAttestationRawResponse>(answer);
            if (response is null || requestedOptions.User.Name != account.UserName)
                return null;
            return await CreateFido2(site)
                .MakeNewCredentialAsync(
                    new()
                    {
                        AttestationResponse = response,
                        OriginalOptions = requestedOptions,
                        IsCredentialIdUniqueToUserCallback = (_, _) => Task.FromResult(true),
                    }
                );
        }
    }

    /// <summary>Returns the passkey that has answered the challenge. Any other answer gets null and an entry in the audit log.</summary>
    public async Task<UsedPasskey?> UseAsync(Uri site, PasskeyChallenge challenge, string answer, SignInOrigin origin)
    {
        var response = await NullOnFailureAsync(() =>
            Task.FromResult(JsonSerializer.Deserialize<AuthenticatorAssertionRawResponse>(answer))
        );
        var key = response?.RawId is null ? null : await store.FindAsync(Base64Url.EncodeToString(response.RawId));
        var account = key is null ? null : await accounts.FindAsync(key.UserName);
        if (account is { Enabled: true, OneTime: false } && IsFresh(challenge) && await IsValidAsync(key!, account))
            return new(key!.Id, account);
        await log.RecordFailureAsync(SignInAudit.PasskeyRefused, account, origin);
        return null;

        async Task<bool> IsValidAsync(Passkey stored, Account owner)
        {
            var assertion = new MakeAssertionParams
            {
                AssertionResponse = response!,
                OriginalOptions = AssertionOptions.FromJson(challenge.Options),
                StoredPublicKey = Base64Url.DecodeFromChars(stored.PublicKey),
                StoredSignatureCounter = (uint)stored.SignCount,
                IsUserHandleOwnerOfCredentialIdCallback = (user, _) =>
                    Task.FromResult(user.UserHandle.SequenceEqual(HandleOf(stored, owner))),
            };
            var verified = await NullOnFailureAsync<VerifyAssertionResult>(async () =>
                await CreateFido2(site).MakeAssertionAsync(assertion)
            );
            return verified is not null && await store.TryUseAsync(stored.Id, verified.SignCount, challenge.MadeAt);
        }
    }

    /// <summary>Also ends the sessions in which the passkey was used. The owner's present session stays, unless it began with it.</summary>
    public Task<Refusal?> RemoveAsync(Viewer owner, Account account, string id, SignInOrigin origin) =>
        ChangeAsync(owner, account, async (transaction, held) =>
        {
            if (held.WorkingPasskeys.FirstOrDefault(key => key.Id == id) is not { } removed)
                return null;
            var ended = (await SessionStore.ListForAccountAsync(transaction, account.UserName))
                .Where(session => session.MayHaveUsed(removed))
                .Where(session => session.Id != owner.Session!.Id || session.Kind == SessionKind.Passkey);
            await transaction.CommitAsync([
                PasskeyStore.BuildDeleteCall(removed),
                .. ended.Select(SessionStore.BuildDeleteCall),
                .. await log.BuildChangeNoticeCallsAsync(
                    transaction,
                    owner,
                    AccountChange.PasskeyRemoved,
                    account,
                    origin
                ),
            ]);
            return null;
        });

    private bool IsFresh(PasskeyChallenge challenge) => AreOn && clock.Real < challenge.MadeAt + ChallengeLifetime;

    /// <summary>The library reports a wrong or malformed answer with whatever its parsers throw.</summary>
    private static async Task<T?> NullOnFailureAsync<T>(Func<Task<T?>> read)
        where T : class
    {
        try
        {
            return await read();
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            return null;
        }
    }

    private Task<Refusal?> ChangeAsync(
        Viewer owner,
        Account account,
        Func<ITransaction, HeldFactors, Task<Refusal?>> write
    ) =>
        database.RunAsync(
            async transaction =>
            {
                if (await HeldFactors.LockAsync(transaction, account) is not { } held)
                    return SecondFactors.ChangedMeanwhile;
                return held.RefusalToChangeIn(owner.Session, options.Value) ?? await write(transaction, held);
            },
            alone: true
        );

    private static byte[] HandleOf(Passkey key, Account account) =>
        key.UserHandle is { } handle ? Base64Url.DecodeFromChars(handle) : BitConverter.GetBytes(account.Person.Value);

    private static Fido2 CreateFido2(Uri site) =>
        new(
            new Fido2Configuration
            {
                RPID = site.Host,
                RPName = site.Host,
                Origins = new HashSet<string> { site.GetLeftPart(UriPartial.Authority) },
            }
        );
}
