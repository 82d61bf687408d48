namespace Procedures.Api.Storage.Database;

/// <summary>Sends the reads that the parts of one page begin together in one round trip. If one fails, they all do.</summary>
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
        // A page's renderer does one thing at a time, so this goes on when all its parts wait.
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
