using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Procedures.Tests;

/// <summary>Polls until background work has made a condition true.</summary>
public static class Eventually
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(90);

    public static async Task TrueAsync(
        Func<Task<bool>> condition,
        [CallerArgumentExpression(nameof(condition))] string what = ""
    )
    {
        var waited = Stopwatch.StartNew();
        while (!await condition())
        {
            if (waited.Elapsed > MaxWait)
                throw new TimeoutException($"This never came true: {what}");
            await Task.Delay(100);
        }
    }
}
