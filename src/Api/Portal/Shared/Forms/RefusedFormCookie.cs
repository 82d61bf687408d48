using System.IO.Compression;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Carries a refused form through the redirect that answers every post. The input and its errors go into a cookie for that page only, which
/// only this installation can read. So Back and Reload show the refused form and do not post it again.
/// </summary>
internal sealed class RefusedFormCookie(IDataProtectionProvider protection)
{
    /// <summary>The cookie length that every proxy accepts. A longer form is answered without a redirect.</summary>
    private const int MaxCookieLength = 5000;
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(2);

    private sealed record Refused(
        Dictionary<string, string?[]> Typed,
        string Summary,
        KeyValuePair<string, IReadOnlyList<string>>[] Errors
    );

    private readonly IDataProtector protector = protection.CreateProtector("portal.posted-back");
    private readonly ChunkingCookieManager cookies = new();

    /// <summary>Saves the form in the cookie. Returns false if the form is too long.</summary>
    public bool TrySave(HttpContext http, IFormCollection form, string account, FormErrors errors)
    {
        var typed = form.Where(pair => !pair.Key.StartsWith('_'))
            .ToDictionary(pair => pair.Key, pair => pair.Value.ToArray());
        using var packed = new MemoryStream();
        using (var pack = new DeflateStream(packed, CompressionLevel.SmallestSize))
            JsonSerializer.Serialize(pack, new Refused(typed, errors.Summary, [.. errors.ByPath]));
        var text = WebEncoders.Base64UrlEncode(ProtectorFor(http, account).Protect(packed.ToArray()));
        if (text.Length > MaxCookieLength)
            return false;
        cookies.AppendResponseCookie(http, CookieName(http), text, Options(http));
        return true;
    }

    /// <summary>Returns the form that was last refused on this page, only to the account that typed it.</summary>
    public (IFormCollection Form, FormErrors Errors)? Read(HttpContext http, string account)
    {
        if (cookies.GetRequestCookie(http, CookieName(http)) is not { Length: > 0 } text)
            return null;
        try
        {
            using var pack = new DeflateStream(
                new MemoryStream(ProtectorFor(http, account).Unprotect(WebEncoders.Base64UrlDecode(text))),
                CompressionMode.Decompress
            );
            var refused = JsonSerializer.Deserialize<Refused>(pack)!;
            return (
                new FormCollection(refused.Typed.ToDictionary(pair => pair.Key, pair => new StringValues(pair.Value))),
                new FormErrors(refused.Summary, new OrderedDictionary<string, IReadOnlyList<string>>(refused.Errors))
            );
        }
        catch (Exception exception)
            when (exception is CryptographicException or FormatException or InvalidDataException or JsonException)
        {
            return null;
        }
    }

    public void Clear(HttpContext http)
    {
        if (http.Request.Cookies.ContainsKey(CookieName(http)))
            cookies.DeleteCookie(http, CookieName(http), Options(http));
    }

    /// <summary>
    /// The cookie's name includes the depth of the path. A page also receives the cookies of its parent pages, and if
    /// two cookies have the same name, only one is read.
    /// </summary>
    private static string CookieName(HttpContext http) => $"typed{http.Request.Path.Value.AsSpan().Count('/')}";

    /// <summary>Binds the cookie to account and path, so that a cookie of a parent page or of an earlier user cannot be read.</summary>
    private IDataProtector ProtectorFor(HttpContext http, string account) =>
        protector.CreateProtector(account, http.Request.Path.ToUriComponent());

    private static CookieOptions Options(HttpContext http) =>
        new()
        {
            Path = http.Request.Path.ToUriComponent(),
            MaxAge = Lifetime,
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = http.Request.IsHttps,
            IsEssential = true,
        };
}
