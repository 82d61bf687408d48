using Procedures.Api.Storage.Database;

namespace Procedures.Api.Tests.Campaigns;

/// <summary>Somebody does something right before the host says these words to the database for the n-th time.</summary>
internal sealed class ActBeforeCommand(string words) : ICommandWatch
{
    private Func<Task>? act;
    private int left;

    /// <param name="n">1: the next time</param>
    public void Arm(int n, Func<Task> what) => (left, act) = (n, what);

    public void Before(string sql)
    {
        if (
            act is not { } armed
            || !sql.Contains(words, StringComparison.Ordinal)
            || Interlocked.Decrement(ref left) != 0
        )
            return;
        act = null;
        Task.Run(armed).GetAwaiter().GetResult();
    }
}
