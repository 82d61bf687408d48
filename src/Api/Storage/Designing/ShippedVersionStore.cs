using System.Text;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Designing;

/// <summary>A workflow as a release shipped it.</summary>
/// <param name="Version">the release's own number. The office's list of versions may give it a higher one</param>
public sealed record ShippedVersion(string Id, string Procedure, int Version, Instant ArrivedAt);

/// <summary>Every version that a release has brought to this installation, also those that never came into force.</summary>
[Singleton]
public sealed class ShippedVersionStore(IDatabase database, DefinitionVersionStore versions)
{
    private static readonly Statement ReadAll = new(
        "select version_id, procedure, version, arrived_at from shipped_versions"
    );
    private static readonly Statement ReadJson = new(
        "select packed_json from shipped_versions where version_id = $1:text"
    );
    private static readonly Statement Insert = new(
        """
        insert into shipped_versions (version_id, procedure, version, arrived_at, packed_json)
        values ($1:text, $2:text, $3:int, $4:long, $5:bytes) on conflict do nothing
        """
    );

    public Task<List<ShippedVersion>> AllAsync(CancellationToken cancel = default) =>
        database.ListAsync(
            ReadAll.With(),
            row => new ShippedVersion(row.Text(0), row.Text(1), row.Int(2), row.Instant(3)),
            cancel
        );

    /// <summary>The lineage of every procedure that a release has shipped.</summary>
    public async Task<Lineage[]> LineagesAsync(CancellationToken cancel = default)
    {
        var stored = (await versions.AllAsync(cancel)).ToLookup(version => version.Procedure);
        var shipped = (await AllAsync(cancel)).GroupBy(version => version.Procedure);
        return [.. shipped.Select(group => new Lineage(group.Key, [.. stored[group.Key]], [.. group]))];
    }

    public async Task<string?> JsonAsync(string versionId, CancellationToken cancel = default) =>
        await database.OneAsync(
            ReadJson.With(versionId),
            row => Encoding.UTF8.GetString(Packed.Open(row.Bytes(0))),
            cancel
        );

    internal static Call BuildInsertCall(ShippedVersion version, string json) =>
        Insert.With(version.Id, version.Procedure, version.Version, version.ArrivedAt, Packed.Pack(json));
}
