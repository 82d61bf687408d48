namespace Procedures.Api.Storage.Operation.Systems;

/// <summary>Names a message to another system. It is the same on every try.</summary>
public readonly record struct WebhookId(CaseId Case, int Number)
{
    public override string ToString() => $"msg_{Case}_{Number}";

    public static WebhookId? Parse(string? text) =>
        text?.Split('_') is ["msg", var @case, var number]
        && Guid.TryParse(@case, out var id)
        && int.TryParse(number, out var serial)
            ? new WebhookId(new CaseId(id), serial)
            : null;
}

/// <summary>The delivery status of a message.</summary>
/// <param name="LastAnswer">an HTTP status, or one of our status codes; never text from the other system</param>
public sealed record Webhook(
    WebhookId Id,
    string Connection,
    string State,
    int Attempts,
    string? LastAnswer,
    Instant QueuedAt
)
{
    /// <summary>When its first claim ends.</summary>
    internal Instant ClaimedUntil { get; init; }

    public const string Queued = "queued",
        Delivered = "delivered",
        Failed = "failed";

    /// <summary>The case no longer needs the message, or an administrator has given it up.</summary>
    public const string Dropped = "dropped";

    /// <summary>The receiver answered with Retry-After. Its other messages wait until this one is due again.</summary>
    public const string Busy = "busy";

    /// <summary>The receiver answered 410. Its other messages wait until this one is sent again or given up.</summary>
    public const string Gone = "gone";

    public bool IsInTrouble => State == Failed || (State == Queued && LastAnswer is not null);
}
