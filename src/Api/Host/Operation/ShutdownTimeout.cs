using System.Runtime.InteropServices;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Ends the process if it still runs 20 seconds after it was asked to stop. Requests, jobs and Quartz wait for an unresponsive database much
/// longer. Nothing is lost, because every write is atomic and all unfinished work is in the tables.
/// </summary>
internal sealed class ShutdownTimeout : IDisposable
{
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(20);

    private readonly PosixSignalRegistration terminate = PosixSignalRegistration.Create(
        PosixSignal.SIGTERM,
        StartCountdown
    );
    private readonly PosixSignalRegistration interrupt = PosixSignalRegistration.Create(
        PosixSignal.SIGINT,
        StartCountdown
    );

    public void Dispose()
    {
        terminate.Dispose();
        interrupt.Dispose();
    }

    // Uses a dedicated thread, because all threads of the pool may be blocked.
    private static void StartCountdown(PosixSignalContext signal) =>
        new Thread(ExitAfterGracePeriod) { IsBackground = true }.Start();

    private static void ExitAfterGracePeriod()
    {
        Thread.Sleep(GracePeriod);
        Console.Error.WriteLine(
            "Máy chủ dừng mà không chờ thêm. Việc dở dang sẽ được làm lại. / The host is stopping without waiting any longer. Unfinished work will be retried."
        );
        Environment.Exit(0);
    }
}
