using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>A challenge as a form carries it.</summary>
/// <param name="Options">for the script</param>
/// <param name="Sealed">for the form's post. Only this installation can write and read it</param>
public sealed record PasskeyForm(string Options, string Sealed);

/// <summary>Gives pages their passkey challenges, and reads the answers that <c>PasskeyButton</c> posts.</summary>
public sealed class PasskeyForms(Passkeys passkeys, IDataProtectionProvider protection)
{
    public const string ChallengeField = "challenge",
        AnswerField = "passkey";

    private readonly IDataProtector protector = protection.CreateProtector("access.passkeys");

    private sealed record Content(string Options, DateTimeOffset MadeAt);

    /// <summary>Returns null if the operator has switched passkeys off.</summary>
    public PasskeyForm? ToSignIn(HttpContext http) =>
        passkeys.AreOn ? Seal(passkeys.ChallengeToSignIn(SiteOf(http))) : null;

    public async Task<PasskeyForm> ToAddAsync(HttpContext http, Account account) =>
        Seal(await passkeys.ChallengeToAddAsync(SiteOf(http), account));

    public async Task<Account?> SignInAsync(HttpContext http) =>
        Open(http) is { } challenge ? await passkeys.SignInAsync(SiteOf(http), challenge, AnswerOf(http)) : null;

    public async Task<Refusal?> AddAsync(HttpContext http, Account account) =>
        Open(http) is { } challenge
            ? await passkeys.AddAsync(SiteOf(http), account, challenge, AnswerOf(http), http.Origin())
            : Passkeys.NotAccepted;

    public static string AnswerOf(HttpContext http) => http.Request.Form[AnswerField].ToString();

    private PasskeyForm Seal(PasskeyChallenge challenge) =>
        new(
            challenge.Options,
            protector.Protect(JsonSerializer.Serialize(new Content(challenge.Options, challenge.MadeAt.InVietnam)))
        );

    private PasskeyChallenge? Open(HttpContext http)
    {
        if (protector.UnprotectOrNull(http.Request.Form[ChallengeField].ToString()) is not { } json)
            return null;
        var content = JsonSerializer.Deserialize<Content>(json)!;
        return new(content.Options, Instant.From(content.MadeAt));
    }

    private static Uri SiteOf(HttpContext http) => new($"{http.Request.Scheme}://{http.Request.Host}");
}
