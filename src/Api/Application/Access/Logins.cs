using Microsoft.Extensions.Options;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Finds the account behind a sign-in, and the viewer behind a session.</summary>
[Singleton]
public sealed class Logins(
    AccountStore accounts,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Sessions sessions,
    IOptions<AccessOptions> options,
    IConfiguration configuration
)
{
    public static readonly Refusal UsesProvider = new(
        "uses-provider",
        "Tài khoản này chỉ đăng nhập bằng tài khoản cơ quan. Đề nghị chọn “Đăng nhập bằng tài khoản cơ quan”.",
        "This account is linked to your office account. Choose “Sign in with your office account”."
    );

    /// <summary>A user name as it is stored, however it was typed.</summary>
    public static string KeyOf(string userName) => AccountStore.NormalizeUserName(userName);

    public Task<Account?> FindAsync(string userName, CancellationToken cancel) => accounts.FindAsync(userName, cancel);

    /// <summary>
    /// A linked account can sign in only through the identity provider, so that the provider can lock its owner out.
    /// </summary>
    public bool MustUseProvider(Account account) => account.Sub is not null && configuration.NamesIdentityProvider();

    public Task RenewHashAsync(Account account, string password) =>
        accounts.RenewHashAsync(account, PasswordHashes.Hash(password));

    /// <summary>Null when the session has ended, also because the account was closed or its password changed.</summary>
    /// <param name="stamp">the account's stamp when the session began</param>
    public async Task<Viewer?> ViewerAsync(string userName, string stamp, string sessionId)
    {
        // another host may have ended a post, or the account, a moment ago
        var (current, account, session) = await referenceData.RefreshWithAccountAsync(userName, sessionId);
        if (account is not { Enabled: true } || account.Stamp != stamp)
            return null;
        if (session is null || !sessions.IsAlive(session))
            return null;
        if (MustUseProvider(account) && session.Kind != SessionKind.Provider)
            return null;
        await sessions.TouchAsync(session);
        var viewer = Viewer.Create(
            account.UserName,
            account.Person,
            account.UserName,
            account.Name,
            current.Directory,
            clock.Today
        );
        viewer = viewer with
        {
            Now = clock.Now,
            Session = session,
            HasUnconfirmedAccount = account.Unconfirmed is not null,
            HasUnconfirmedFactor = options.Value.RequireSecondFactor && account.Unconfirmed?.FactorAddedAt is not null,
            Visit = new(),
            MustSignInAgain = sessions.MustSignInAgain(session),
            LacksSecondFactor = options.Value.RequireSecondFactor && !session.HasSecondFactor,
            HasNoPassword = account.HasNoPassword && session.Kind == SessionKind.WithoutPassword,
            HasEmail = account.Email is not null,
            HasRecoveryAddress = account.RecoveryAddress is not null,
        };
        return viewer.NeedsProof ? viewer.WithoutAdministration() : viewer;
    }
}
