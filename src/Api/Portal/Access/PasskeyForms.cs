using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>A challenge as a form carries it.</summary>
/// <param name="Options">the options that the page's script gives to the browser</param>
/// <param name="Sealed">the protected challenge, which the form posts back. Only this installation can write and read
/// it</param>
public sealed record PasskeyForm(string Options, string Sealed);

/// <summary>Gives pages their passkey challenges, and reads the answers that <c>PasskeyButton</c> posts.</summary>
public sealed class PasskeyForms(Passkeys passkeys, IDataProtectionProvider protection, IConfiguration configuration)
{
    public const string ChallengeField = "challenge",
        AnswerField = "passkey";

    private readonly IDataProtector protector = protection.CreateProtector("access.passkeys");

    private sealed record Content(string Options, DateTimeOffset MadeAt);

    /// <summary>Returns null if the operator has switched passkeys off.</summary>
    public PasskeyForm? CreateSignInForm(HttpContext http) =>
        passkeys.AreOn ? Seal(passkeys.CreateSignInChallenge(SiteOf(http))) : null;

    /// <summary>Returns null if the operator has switched passkeys off.</summary>
    public async Task<PasskeyForm?> CreateAddFormAsync(HttpContext http, Account account) =>
        passkeys.AreOn ? Seal(await passkeys.CreateRegistrationChallengeAsync(SiteOf(http), account)) : null;

    public async Task<UsedPasskey?> UseAsync(HttpContext http) =>
        Unseal(http) is { } challenge
            ? await passkeys.UseAsync(SiteOf(http), challenge, AnswerOf(http), http.Origin())
            : null;

    public async Task<Refusal?> AddAsync(HttpContext http, Viewer owner, Account account) =>
        Unseal(http) is { } challenge
            ? await passkeys.AddAsync(SiteOf(http), owner, account, challenge, AnswerOf(http), http.Origin())
            : Passkeys.NotAccepted;

    public static bool HasAnswer(HttpContext http) => AnswerOf(http).Length > 0;

    private static string AnswerOf(HttpContext http) => http.Request.Form[AnswerField].ToString();

    private PasskeyForm Seal(PasskeyChallenge challenge) =>
        new(
            challenge.Options,
            protector.Protect(JsonSerializer.Serialize(new Content(challenge.Options, challenge.MadeAt.InVietnam)))
        );

    private PasskeyChallenge? Unseal(HttpContext http)
    {
        if (protector.UnprotectOrNull(http.Request.Form[ChallengeField].ToString()) is not { } json)
            return null;
        var content = JsonSerializer.Deserialize<Content>(json)!;
        return new(content.Options, Instant.From(content.MadeAt));
    }

    /// <summary>
    /// The site's name never comes from the Host header, because the client controls that header. Without a public
    /// address, passkeys work only on this machine.
    /// </summary>
    private Uri SiteOf(HttpContext http) =>
        configuration["Public:Url"] is { Length: > 0 } address
            ? new(address)
            : new UriBuilder(http.Request.Scheme, "localhost", http.Request.Host.Port ?? -1).Uri;
}
