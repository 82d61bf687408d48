using Procedures.Api.Storage.Database;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Rules;

/// <summary>The order that switched a procedure on.</summary>
public sealed record SwitchOrder(string Number, DateOnly Date);

/// <summary>
/// Procedures that are shipped switched off. The switch is stored when the procedure is first published here. Later workflows do not change
/// it; only an administrator's order does.
/// </summary>
public static class SwitchStore
{
    private const string Prefix = "switch.",
        Off = "off";

    private static readonly Statement Read = new($"select name, value from settings where name like '{Prefix}%'");
    private static readonly Statement SwitchOn = new(
        "update settings set value = $2:text where name = $1:text and value = $3:text"
    );

    // not switched off if the office has already published an earlier version
    private static readonly Statement SwitchOff = new(
        """
        insert into settings (name, value)
        select $1:text, $2:text where not exists (select 1 from definitions where procedure = $3:text and version_id <> $4:text and published_at is not null) on conflict (name) do nothing
        """
    );

    /// <summary>Fills in every procedure that has a switch; null: it is off.</summary>
    public static Query BuildReadAllQuery(Dictionary<string, SwitchOrder?> found) =>
        new(Read.With(), row =>
            found[row.Text(0)[Prefix.Length..]] =
                row.Text(1) == Off ? null : JsonSerializer.Deserialize<SwitchOrder>(row.Text(1))
        );

    /// <summary>Returns the call that switches off a workflow that is being published, or nothing if it needs no order.</summary>
    public static IEnumerable<Call> BuildFirstPublicationCalls(Definition definition) =>
        definition.Start.ByOrder
            ? [SwitchOff.With(Prefix + definition.Id, Off, definition.Id, definition.VersionId)]
            : [];

    /// <summary>Touches no row when it is on already.</summary>
    public static Call BuildSwitchOnCall(string procedure, SwitchOrder order) =>
        SwitchOn.With(Prefix + procedure, JsonSerializer.Serialize(order), Off);
}
