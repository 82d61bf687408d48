using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>
/// Checks the password of a local account. The same answer for a wrong name and a wrong password, after the same work. On the real clock: a demo's clock may
/// be moved, a guesser's may not.
/// </summary>
public sealed class SignIns(Logins logins, Guesses guesses, KnownBrowsers browsers, TimeProvider clock)
{
    public static readonly Refusal WrongPassword = new(
        "wrong-password",
        "Tên đăng nhập hoặc mật khẩu không đúng.",
        "The user name or the password is wrong."
    );
    public static readonly Refusal TooManyFailures = new(
        "locked",
        "Ở đây đã nhập sai nhiều lần. Đề nghị thử lại sau 5 phút, hoặc đăng nhập ở máy đã dùng trước đây.",
        "Too many failures here. Try again in five minutes, or in a browser that you used before."
    );

    /// <summary>Said only to who has the right password.</summary>
    private static Refusal OneTimeOver(Instant until)
    {
        var last = Written.Date(until.Day.AddDays(-1));
        return new(
            "one-time-over",
            $"Mật khẩu dùng một lần này đã hết hạn ngày {last}. Đề nghị người quản trị cấp lại.",
            $"This one-time password was good until {last}. Ask the administrator for a new one."
        );
    }

    /// <summary>The account, or why not.</summary>
    public async Task<(Account? Account, Refusal? Refusal)> CheckAsync(
        HttpContext http,
        string userName,
        string password
    )
    {
        userName = Logins.KeyOf(userName);
        if (userName.Length is 0 or > 100 || password.Length is 0 or > 1000)
            return (null, WrongPassword);
        var place = browsers.PlaceOf(http, userName);
        if (guesses.AreSpent(userName, place))
            return (null, TooManyFailures);
        var account = await logins.FindAsync(userName, http.RequestAborted);
        // a quick hash must not tell that there is such an account: the slow work is done for everybody
        if (account?.PasswordHash is null || OneTimePasswords.IsHash(account.PasswordHash))
            PasswordHashes.CheckAgainstNobody(password);
        var form = account is { Enabled: true, PasswordHash: { } hash }
            ? PasswordHashes.FormThatFits(hash, password)
            : null;
        if (form is null)
            guesses.Count(userName, place);
        // looked at again: of many guesses at once no more are answered than of one after the other
        if (guesses.AreSpent(userName, place) && form is not null)
            return (null, TooManyFailures);
        if (form is null)
            return (null, WrongPassword);
        if (account is { OneTime: true, OneTimeUntil: { } until } && Instant.From(clock.GetUtcNow()) >= until)
            return (null, OneTimeOver(until));
        if (!OneTimePasswords.IsHash(account!.PasswordHash) && form != Credentials.Normalized(password))
            await logins.RenewHashAsync(account, password);
        if (!http.IsApi())
            browsers.Remember(http, userName);
        return (account, null);
    }

    /// <summary>Signs the browser in by cookie. Pages use it; the API gives a bearer token instead.</summary>
    /// <param name="provider">what is kept of a sign-in at the identity provider</param>
    public static Task SignInAsync(HttpContext http, Account account, AuthenticationProperties? provider = null)
    {
        var kept = new AuthenticationProperties();
        if (provider is not null)
            kept.StoreTokens(provider.GetTokens());
        return http.SignInAsync(CookieAuthenticationDefaults.AuthenticationScheme, Principal(account), kept);
    }

    /// <summary>Goes on with a new session after an act that has ended all of them.</summary>
    public static async Task SignInAgainAsync(HttpContext http, Account account) =>
        await SignInAsync(
            http,
            account,
            (await http.AuthenticateAsync(CookieAuthenticationDefaults.AuthenticationScheme)).Properties
        );

    public static ClaimsPrincipal Principal(Account account) =>
        new(
            new ClaimsIdentity(
                AccountClaims.Of(account.UserName, account.Name, account.Stamp, account.OneTime),
                CookieAuthenticationDefaults.AuthenticationScheme,
                AccountClaims.Name,
                null
            )
        );
}
