using Procedures.Api.Storage.Backup;

namespace Procedures.Api.Application.Cases;

/// <summary>The nightly seals over all entries, for administrators.</summary>
public sealed class AnchorQueries(AnchorStore anchors)
{
    public Task<AnchorListing> ListAsync(string? cursor) => anchors.ListAsync(cursor);

    /// <summary>Checks that the seals are still valid.</summary>
    public Task<AnchorReport> CheckAsync() => anchors.CheckAsync();
}
