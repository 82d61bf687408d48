using System.Diagnostics;
using Procedures.Benchmarks.Approval;
using Procedures.Benchmarks.Steps;

namespace Procedures.Benchmarks.Running;

/// <summary>Officials who work while something else goes on, one after the other and without a pause.</summary>
internal static class Officials
{
    /// <returns>how long each of their steps took</returns>
    public static async Task<Sample> WorkAsync(Host host, ApprovalWork work, Func<Task> until)
    {
        // SQLite is synchronous, so without its own thread this would end before the officials begin
        var background = Task.Run(until);
        var sample = new Sample();
        await Task.Run(async () =>
        {
            while (!background.IsCompleted)
            {
                var started = Stopwatch.GetTimestamp();
                await ApprovalCase.RunAsync(host.Runner, work.Open(), _ =>
                {
                    sample.Add(started);
                    started = Stopwatch.GetTimestamp();
                });
            }
        });
        await background;
        return sample;
    }
}
