namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>The progress of a long command. The command records it, and whoever started the command reads it periodically.</summary>
[Singleton]
public sealed class CommandProgress
{
    /// <summary>Counts are rounded down to a multiple of this, so that they reveal nothing about restricted cases.</summary>
    private const int RoundingStep = 1_000;

    private long done;

    /// <summary>Null before the command has begun.</summary>
    public Text? Stage { get; private set; }

    /// <summary>The rows or cases of this stage so far.</summary>
    public long Done => Interlocked.Read(ref done) / RoundingStep * RoundingStep;

    public void Begin(string vi, string en)
    {
        Interlocked.Exchange(ref done, 0);
        Stage = new(vi, en);
    }

    internal void Advance(int count = 1) => Interlocked.Add(ref done, count);
}
