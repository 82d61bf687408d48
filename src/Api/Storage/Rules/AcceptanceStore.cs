using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Rules;

/// <summary>Who has accepted an assumed rule value for the office, and when.</summary>
public sealed record Acceptance(PersonId? Person, string Name, DateOnly On);

/// <summary>
/// The acceptances of assumed rule values, by "id@version". A new version of a value needs a new acceptance.
/// </summary>
public static class AcceptanceStore
{
    private const string Prefix = "accepted.";

    private static readonly Statement Read = new($"select name, value from settings where name like '{Prefix}%'");

    public static Query BuildReadQuery(Dictionary<string, Acceptance> found) =>
        new(Read.With(), row =>
            found[row.Text(0)[Prefix.Length..]] = JsonSerializer.Deserialize<Acceptance>(row.Text(1))!
        );

    public static Call BuildAddCall(string value, Acceptance acceptance) =>
        SettingStore.BuildSetIfMissingCall(Prefix + value, JsonSerializer.Serialize(acceptance));
}
