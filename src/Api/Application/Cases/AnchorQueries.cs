using Procedures.Api.Storage.Backup;

namespace Procedures.Api.Application.Cases;

/// <summary>The nightly seals over all entries, for administrators.</summary>
public sealed class AnchorQueries(AnchorStore anchors)
{
    public Task<AnchorListing> ListAsync(string? cursor) => anchors.ListAsync(cursor);

    /// <summary>Looks whether the seals still hold.</summary>
    public Task<AnchorReport> CheckAsync() => anchors.CheckAsync();
}
