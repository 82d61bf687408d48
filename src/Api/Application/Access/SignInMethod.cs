using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>How a user proved their identity to begin a session.</summary>
public sealed record SignInMethod(SessionKind Kind, bool HasSecondFactor)
{
    /// <summary>The id of the passkey that was used.</summary>
    public string? Passkey { get; init; }

    /// <summary>Set only after a sign-in at the identity provider.</summary>
    public string? IdToken { get; init; }

    public static SignInMethod PasswordAlone { get; } = new(SessionKind.Password, HasSecondFactor: false);

    public static SignInMethod WithoutPassword { get; } = new(SessionKind.WithoutPassword, HasSecondFactor: false);

    /// <summary>The caller has checked the password, and the code if the account has an authenticator app.</summary>
    public static SignInMethod PasswordAndAnyCode(Account account) =>
        new(SessionKind.Password, HasSecondFactor: account.SecondFactor is not null);

    public static SignInMethod WithPasskey(string id) =>
        new(SessionKind.Passkey, HasSecondFactor: true) { Passkey = id };
}
