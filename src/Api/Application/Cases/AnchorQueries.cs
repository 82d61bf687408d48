using Procedures.Api.Storage.Operation.Backup;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Reads the anchors for administrators. An anchor is a nightly hash that makes changes to the history detectable.
/// </summary>
[Singleton]
public sealed class AnchorQueries(AnchorStore anchors)
{
    public Task<AnchorListing> ListAsync(string? cursor) => anchors.ListAsync(cursor);

    /// <summary>Checks that the anchors are still valid.</summary>
    public Task<AnchorReport> CheckAsync() => anchors.CheckAsync();
}
