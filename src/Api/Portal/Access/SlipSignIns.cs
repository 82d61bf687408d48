using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>Signs a browser in with the link on an account slip. All links that do not work get the same answer.</summary>
public sealed class SlipSignIns(
    SlipLinks links,
    SignInThrottle throttle,
    UserCommands commands,
    BrowserSessions browser,
    SignInLog log
)
{
    private static readonly Refusal NotValid = new(
        SignIns.WrongPassword.Code,
        "Phiếu này đã dùng rồi, đã hết hạn hoặc đã được thay bằng phiếu mới.",
        "This slip has been used, has expired or has been replaced by a new one."
    );

    /// <summary>Uses nothing up and stores nothing, because chats and mail scanners open links too.</summary>
    public async Task<Result<ValidSlip>> CheckAsync(HttpContext http, string slip)
    {
        // a user name cannot contain a space, so this key never equals the key of an account
        var throttleKey = $"slip {SlipLinks.PersonOf(slip)}";
        var place = new SignInPlace(ClientNetwork.GetKey(http.Connection.RemoteIpAddress), IsKnown: false);
        if (throttle.IsLockedOut(throttleKey, place))
            return SignIns.TooManyFailures;
        if (await links.FindAsync(slip) is { } valid)
            return valid;
        throttle.RecordFailure(throttleKey, place);
        return NotValid;
    }

    /// <summary>People scan their slip again to find the site.</summary>
    public async Task<bool> IsOwnerSignedInAsync(HttpContext http, string slip) =>
        await browser.OwnerOfDeviceAsync(http) is { } owner && (await links.AccountOfAsync(slip))?.UserName == owner;

    /// <summary>Returns null if the browser is signed in.</summary>
    /// <param name="check">the result of <see cref="CheckAsync"/> in this request</param>
    /// <param name="pageNonce">a random value that only the posting page has</param>
    public async Task<Refusal?> UseAsync(HttpContext http, string slip, Result<ValidSlip> check, string pageNonce)
    {
        var (valid, refusal) = check;
        if (refusal == SignIns.TooManyFailures)
            return refusal;
        if (valid is { NeedsPassword: true })
        {
            // as if the one-time password had been typed: this session can only choose a password
            await browser.SignInAsync(http, valid.Account, SignInMethod.PasswordAlone);
            return null;
        }
        var updatedAccount = valid is null ? null : await UseUpAsync(valid.Account, SlipLinks.StampOf(slip, pageNonce));
        if ((updatedAccount ?? await links.FindIfJustUsedAsync(slip, pageNonce)) is not { } account)
        {
            await log.RecordFailureAsync(SignInAudit.Failed, await links.AccountOfAsync(slip), http.Origin());
            return NotValid;
        }
        await browser.SignInAsync(http, account, SignInMethod.WithoutPassword, isOwnDevice: true);
        return null;
    }

    /// <returns>null if another request was faster</returns>
    private async Task<Account?> UseUpAsync(Account account, string newStamp)
    {
        var owner = new ActingUser(account.Person, account.Name, Administrator: false);
        return (await commands.DoAsync(owner, new UseSlip(account.Person, account.Stamp, newStamp))).Account;
    }
}
