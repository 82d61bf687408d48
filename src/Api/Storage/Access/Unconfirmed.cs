using Procedures.Running;

namespace Procedures.Api.Storage.Access;

/// <summary>
/// Somebody other than the owner may control the account: they have seen its password, could read the code that replaced it,
/// or have added its first factor with a stolen password. It is stored as JSON, so its names never change.
/// </summary>
/// <param name="SeenBy">who was shown the password; null if nobody with an account was</param>
public sealed record Unconfirmed(PersonId? SeenBy)
{
    /// <summary>When the present password was chosen, in real time.</summary>
    public Instant? ChosenAt { get; init; }

    /// <summary>
    /// When the first factor was added with only the password, in real time. That factor gives no access yet.
    /// </summary>
    public Instant? FactorAddedAt { get; init; }

    internal string ToJson() => JsonSerializer.Serialize(this, CaseJson.Options);

    internal static Unconfirmed? FromJson(string? json) =>
        json is null ? null : JsonSerializer.Deserialize<Unconfirmed>(json, CaseJson.Options);
}
