using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Procedures.Tests;

/// <summary>Waits for a state that something beside the test brings about.</summary>
public static class Eventually
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    public static async Task TrueAsync(
        Func<Task<bool>> holds,
        [CallerArgumentExpression(nameof(holds))] string what = ""
    )
    {
        var waited = Stopwatch.StartNew();
        while (!await holds())
        {
            if (waited.Elapsed > Patience)
                throw new TimeoutException($"This never came true: {what}");
            await Task.Delay(100);
        }
    }
}
