using Procedures.Api.Storage.Operation.Backup;

namespace Procedures.Api.Host.Operation;

/// <summary>Tells the operator that a long command is alive, and how far it has come.</summary>
internal static class ProgressLines
{
    /// <summary>Writes a line at every interval, until the timer is disposed of.</summary>
    public static ITimer Start(CommandProgress progress, TextWriter output, TimeProvider time, TimeSpan interval)
    {
        var startedAt = time.GetTimestamp();
        return time.CreateTimer(_ => Write(), state: null, interval, interval);

        void Write()
        {
            if (progress.Stage is not { } stage)
                return;
            var count = progress.Done > 0 ? $": {progress.Done}" : " …";
            output.WriteLine($@"[{time.GetElapsedTime(startedAt):hh\:mm\:ss}] {stage.Vi} / {stage.En}{count}");
        }
    }
}
