using System.Runtime.InteropServices;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Ends the process if it still runs 20 seconds after it was asked to stop. Requests, jobs and Quartz wait for an unresponsive database much
/// longer. Nothing is lost, because every write is atomic and all unfinished work is in the tables.
/// </summary>
internal sealed class ShutdownTimeout : IDisposable
{
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    private readonly PosixSignalRegistration terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Begin);
    private readonly PosixSignalRegistration interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Begin);

    public void Dispose()
    {
        terminate.Dispose();
        interrupt.Dispose();
    }

    // Uses a dedicated thread, because all threads of the pool may be blocked.
    private static void Begin(PosixSignalContext signal) => new Thread(EndLater) { IsBackground = true }.Start();

    private static void EndLater()
    {
        Thread.Sleep(Grace);
        Console.Error.WriteLine(
            "Máy chủ dừng mà không chờ thêm. Việc dở dang sẽ được làm lại. / The host is stopping without waiting any longer. Unfinished work will be retried."
        );
        Environment.Exit(0);
    }
}
