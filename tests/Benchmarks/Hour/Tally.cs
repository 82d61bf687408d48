using System.Collections.Concurrent;

namespace Procedures.Benchmarks.Hour;

/// <summary>What became of the requests of one trial.</summary>
internal sealed class Tally
{
    private readonly Lock gate = new();

    public Sample Answered { get; } = new();

    /// <summary>With the status 503 and Retry-After.</summary>
    public Sample Refused { get; } = new();

    public SortedDictionary<string, Sample> ByName { get; } = new(StringComparer.Ordinal);

    public ConcurrentQueue<string> Errors { get; } = [];

    /// <summary>The tasks that the host has acknowledged.</summary>
    public ConcurrentQueue<string> Completed { get; } = [];

    public bool IsWithinLimits => Errors.IsEmpty && Refused.Count == 0 && Answered.Percentile(0.99) < 1_000;

    public void NoteAnswer(string name, long started)
    {
        lock (gate)
        {
            Answered.Add(started);
            ByName.TryAdd(name, new());
            ByName[name].Add(started);
        }
    }

    public void NoteRefusal(long started)
    {
        lock (gate)
            Refused.Add(started);
    }
}
