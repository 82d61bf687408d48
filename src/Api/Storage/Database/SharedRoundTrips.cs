namespace Procedures.Api.Storage.Database;

/// <summary>
/// Sends in one round trip the reads that the components of one page start at the same time. If one fails, they all do.
/// </summary>
internal sealed class SharedRoundTrips
{
    private readonly Lock gate = new();
    private readonly List<Query> waiting = [];
    private Task? next;

    /// <param name="send">sends all queries of the round trip, if these are its first</param>
    public Task ReadAsync(Query[] queries, Func<Query[], Task> send)
    {
        lock (gate)
        {
            waiting.AddRange(queries);
            return next ??= SendSoonAsync(send);
        }
    }

    private async Task SendSoonAsync(Func<Query[], Task> send)
    {
        // A page's renderer does one thing at a time, so this continues only when all its components are waiting.
        await Task.Yield();
        Query[] queries;
        lock (gate)
        {
            queries = [.. waiting];
            waiting.Clear();
            next = null;
        }
        await send(queries);
    }
}
