namespace Procedures.Api.Storage.Access;

/// <summary>The acts of the audit log that are about signing in. They outnumber all others, so lists show them only on request.</summary>
public static class SignInActs
{
    /// <summary>In place of an act's name, this filter asks for all of these acts.</summary>
    public const string Filter = "sign-ins";

    public const string SignedIn = "signed-in";
    public const string Failed = "sign-in-failed";
    public const string CodeFailed = "second-factor-failed";
    public const string LockedOut = "sign-in-locked";
    public const string FactorSet = "second-factor-set";
    public const string FactorRemoved = "second-factor-removed";
    public const string RecoveryCodeUsed = "recovery-code-used";
    public const string PasskeyAdded = "passkey-added";
    public const string PasskeyRemoved = "passkey-removed";
    public const string PasskeyRefused = "passkey-refused";
    public const string DeviceLost = "device-lost";

    internal static readonly string[] All =
    [
        SignedIn,
        Failed,
        CodeFailed,
        LockedOut,
        FactorSet,
        FactorRemoved,
        RecoveryCodeUsed,
        PasskeyAdded,
        PasskeyRemoved,
        PasskeyRefused,
        DeviceLost,
    ];

    /// <summary>For <c>act not in (…)</c>.</summary>
    internal static readonly string SqlList = string.Join(", ", All.Select(act => $"'{act}'"));
}
