namespace Procedures.Api.Storage.Designing;

/// <summary>The versions of one procedure, and the shipped versions from which they come.</summary>
/// <param name="Versions">the latest first</param>
public sealed record Lineage(
    string Procedure,
    ImmutableArray<DefinitionVersion> Versions,
    ImmutableArray<ShippedVersion> Shipped
)
{
    public IEnumerable<ShippedVersion> ShippedNewestFirst =>
        Shipped.OrderByDescending(version => (version.Version, version.ArrivedAt.Milliseconds));

    public ShippedVersion? Newest => ShippedNewestFirst.FirstOrDefault();
    public DefinitionVersion? InForce => Versions.FirstOrDefault(version => version.Published);

    /// <summary>The version in force, or the last one of a retired procedure.</summary>
    public DefinitionVersion? LastUsed =>
        InForce ?? Versions.FirstOrDefault(version => version.State == DefinitionVersion.Retired);

    /// <summary>The office's draft, unless it has published something since.</summary>
    public DefinitionVersion? Draft =>
        Versions.FirstOrDefault(version => !version.IsShipped) is { IsDraft: true } draft ? draft : null;

    /// <summary>The last version that the office published and did not undo.</summary>
    public DefinitionVersion? LastOwn =>
        Versions.FirstOrDefault(version => version is { IsShipped: false, IsDraft: false, Undone: false });

    public ShippedVersion? OriginOf(DefinitionVersion version) =>
        Shipped.FirstOrDefault(shipped => shipped.Id == version.Origin);

    /// <summary>Checks whether a version is not based on the newest shipped one.</summary>
    public bool IsBehind(DefinitionVersion version) =>
        version.Origin != Newest?.Id && version is not { IsShipped: true, Origin: null };
}
