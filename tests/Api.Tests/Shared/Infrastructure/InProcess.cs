using System.Text;

namespace Procedures.Api.Tests.Shared.Infrastructure;

/// <summary>Runs a command of the program from its real entry point, inside this process. A process of its own would spend seconds on compiling.</summary>
internal static class InProcess
{
    private static readonly AsyncLocal<TextWriter?> Listener = new();

    static InProcess()
    {
        // the output already goes to the hosts' log file
        Console.SetOut(new Routed(Console.Out));
        Console.SetError(new Routed(WriterTo(Console.OpenStandardError())));
    }

    /// <summary>
    /// The console's earlier writer would cause a deadlock. A logger that has kept it locks it and then the new
    /// <see cref="Console.Out"/>. A write through <see cref="Routed"/> would take the two locks in the other order.
    /// </summary>
    private static StreamWriter WriterTo(Stream console) => new(console) { AutoFlush = true };

    /// <returns>the exit code, and what the command wrote on both outputs</returns>
    public static async Task<(int Code, string Said)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        Listener.Value = output;
        var code = await Task.Factory.StartNew(
            () => (int)typeof(Program).Assembly.EntryPoint!.Invoke(null, [arguments])!,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        return (code, output.ToString());
    }

    /// <summary>Gives what a command writes to the test that runs it, and everything else to the console.</summary>
    private sealed class Routed(TextWriter console) : TextWriter
    {
        public override Encoding Encoding => console.Encoding;

        public override void Write(char value) => (Listener.Value ?? console).Write(value);

        public override void Write(string? value) => (Listener.Value ?? console).Write(value);
    }
}
