using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Finds the account behind a sign-in, and the viewer behind a session.</summary>
public sealed class Logins(AccountStore accounts, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>A user name as it is stored, however it was typed.</summary>
    public static string KeyOf(string userName) => AccountStore.Key(userName);

    public Task<Account?> FindAsync(string userName, CancellationToken cancel) => accounts.FindAsync(userName, cancel);

    public Task RenewHashAsync(Account account, string password) =>
        accounts.RenewHashAsync(account, PasswordHashes.Hash(password));

    /// <summary>Null when the account was closed, or its password changed, after the session began.</summary>
    /// <param name="stamp">the account's stamp when the session began</param>
    public async Task<Viewer?> ViewerAsync(string userName, string stamp)
    {
        // another host may have ended a post, or the account, a moment ago
        var (current, account) = await referenceData.RefreshWithAccountAsync(userName);
        if (account is not { Enabled: true } || account.Stamp != stamp)
            return null;
        var viewer = Viewer.Of(
            account.UserName,
            account.Person,
            account.UserName,
            account.Name,
            current.Directory,
            clock.Today
        );
        return viewer with { Now = clock.Now };
    }
}
