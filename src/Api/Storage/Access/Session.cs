namespace Procedures.Api.Storage.Access;

/// <summary>How a session began. The numbers are stored.</summary>
public enum SessionKind
{
    /// <summary>A browser signed in with a password.</summary>
    Password = 0,

    /// <summary>A browser signed in at the identity provider.</summary>
    Provider = 1,

    /// <summary>A program got a bearer token.</summary>
    Token = 2,

    /// <summary>A browser signed in with a passkey.</summary>
    Passkey = 3,

    /// <summary>A browser signed in with the QR code on a slip, or with a recovery code that was sent to its owner.</summary>
    WithoutPassword = 4,
}

/// <summary>Where a sign-in comes from.</summary>
/// <param name="Device">browser and system, such as "Chrome, Windows"; empty when they are unknown</param>
/// <param name="Address">the IP address</param>
public sealed record SignInOrigin(string Device, string Address);

/// <summary>One sign-in, as the server keeps it. A cookie or token works only while its session exists. All times are real times.</summary>
public sealed record Session
{
    /// <summary>No account has this user name, so a session with it gives no access.</summary>
    public const string Nobody = "";

    public required string Id { get; init; }
    public required string UserName { get; init; }

    /// <summary>The session has ended when its account has another stamp.</summary>
    public required string Stamp { get; init; }
    public required SessionKind Kind { get; init; }
    public required Instant BeganAt { get; init; }

    /// <summary>The last request of a browser, to the minute.</summary>
    public required Instant SeenAt { get; init; }

    /// <summary>When the session ends. Activity extends it only on the owner's own device.</summary>
    public required Instant EndsAt { get; init; }
    public required SignInOrigin Origin { get; init; }

    /// <summary>The number of its sign-in in the audit log.</summary>
    public int AuditEntry { get; init; }

    /// <summary>The owner has marked the device as their own. The session then outlasts the idle time, but only for ordinary work.</summary>
    public bool IsOwnDevice { get; init; }

    /// <summary>The user has verified a second factor, at the sign-in or later.</summary>
    public bool HasSecondFactor { get; init; }

    /// <summary>The id of the passkey that was first used or added in this session.</summary>
    public string? Passkey { get; init; }

    /// <summary>A session that began with a passkey and names none may have begun with any of them.</summary>
    public bool MayHaveUsed(Passkey key) => Passkey is null ? Kind == SessionKind.Passkey : Passkey == key.Id;
}
