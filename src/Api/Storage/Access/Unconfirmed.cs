using Procedures.Running;

namespace Procedures.Api.Storage.Access;

/// <summary>
/// Somebody other than the owner may control the account: they have seen its password, or could read the code that replaced it.
/// It is stored as JSON, so its names never change.
/// </summary>
/// <param name="SeenBy">who was shown the password; null if nobody with an account was</param>
public sealed record Unconfirmed(PersonId? SeenBy)
{
    /// <summary>When the present password was chosen, in real time.</summary>
    public Instant? ChosenAt { get; init; }

    internal string ToJson() => JsonSerializer.Serialize(this, CaseJson.Options);

    internal static Unconfirmed? FromJson(string? json) =>
        json is null ? null : JsonSerializer.Deserialize<Unconfirmed>(json, CaseJson.Options);
}
