using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Portal.Access;

/// <summary>
/// Keeps the authenticator key and the recovery codes that a page has shown, until the page's form is submitted. They
/// travel in a hidden field that only this installation can write and read.
/// </summary>
public sealed class AuthenticatorOffers(IDataProtectionProvider protection)
{
    private readonly IDataProtector protector = protection.CreateProtector("access.authenticator-offers");

    private sealed record Content(string UserName, string Stamp, string Key, IReadOnlyList<string> RecoveryCodes);

    public string Write(Account account, NewAuthenticator app)
    {
        var content = new Content(account.UserName, account.Stamp, app.Key.Base32, app.RecoveryCodes);
        return protector.Protect(JsonSerializer.Serialize(content));
    }

    /// <summary>
    /// Returns null if the offer is forged or belongs to another account, or if the account has changed since.
    /// </summary>
    public NewAuthenticator? Read(Account account, string offer)
    {
        var content = protector.UnprotectOrNull(offer) is { } json ? JsonSerializer.Deserialize<Content>(json) : null;
        return content?.UserName == account.UserName && content.Stamp == account.Stamp
            ? new(new(content.Key), content.RecoveryCodes)
            : null;
    }
}
