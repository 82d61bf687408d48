using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Encodings.Web;

namespace Procedures.Api.OfficeFiles.Isolation;

/// <summary>
/// Runs each <see cref="ParserJob"/> in a new process of this program. A damaged file can overflow a parser's stack, fill the memory or
/// keep it busy for ever, and .NET cannot recover from any of these within a process. <see cref="ParserCommand"/> is the other side.
/// </summary>
public static class ParserProcess
{
    private const string ProgramName = "Procedures.Api";
    private const int MaxConcurrent = 2;
    private const long MaxAnswerBytes = 64 * 1024 * 1024;
    private const int EndedBySigterm = 143;

    internal static readonly JsonSerializerOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>
    /// What the runtime needs to find its libraries. Other variables are removed, because they may hold a secret key.
    /// </summary>
    private static readonly string[] InheritedVariables = ["HOME", "LD_LIBRARY_PATH", "SystemRoot"];

    private static readonly SemaphoreSlim Slots = new(MaxConcurrent);

    /// <exception cref="InvalidOperationException">The process could not start or was shut down, which says nothing about the file.</exception>
    public static Task<ParserResult<TAnswer>> RunAsync<TAnswer>(
        ParserJob<TAnswer> job,
        CancellationToken cancel = default
    )
        where TAnswer : class => RunAsync(job, ParserLimits.Default, cancel);

    internal static async Task<ParserResult<TAnswer>> RunAsync<TAnswer>(
        ParserJob<TAnswer> job,
        ParserLimits limits,
        CancellationToken cancel
    )
        where TAnswer : class
    {
        await Slots.WaitAsync(cancel);
        try
        {
            using var answer = new MemoryStream();
            return await RunInChildProcessAsync(job, limits, answer, cancel) is { } failure
                ? new(Answer: null, failure)
                : new(Read<TAnswer>(answer), Failure: null);
        }
        finally
        {
            Slots.Release();
        }
    }

    internal static ProcessStartInfo StartInfo(ParserLimits limits)
    {
        var start = ThisProgram();
        start.ArgumentList.Add(ParserCommand.Name);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        foreach (var name in start.Environment.Keys.Except(InheritedVariables).ToArray())
            start.Environment.Remove(name);
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{limits.HeapBytes:X}";
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        // the process is too short-lived to gain from profile-guided optimisation
        start.Environment["DOTNET_TieredPGO"] = "0";
        return start;
    }

    private static T? Read<T>(MemoryStream output) =>
        JsonSerializer.Deserialize<T>(output.GetBuffer().AsSpan(0, (int)output.Length), Json);

    /// <returns>null if the process has written its whole answer</returns>
    private static async Task<ParserFailure?> RunInChildProcessAsync(
        ParserJob job,
        ParserLimits limits,
        MemoryStream answer,
        CancellationToken cancel
    )
    {
        using var process = Process.Start(StartInfo(limits))!;
        try
        {
            // what a crash prints may quote the file, so it is read and dropped
            process.BeginErrorReadLine();
            await WaitUntilReadyAsync(process, cancel);
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            timeout.CancelAfter(limits.Time);
            await using var killOnTimeout = timeout.Token.Register(process.Kill);
            await ExchangeAsync(process, job, answer);
            await process.WaitForExitAsync(CancellationToken.None);
            cancel.ThrowIfCancellationRequested();
            return process.ExitCode switch
            {
                EndedBySigterm => throw new InvalidOperationException(
                    "The process that reads uploaded files was shut down."
                ),
                _ when answer.Length > MaxAnswerBytes => new("The answer is too long.", IsOverLimit: true),
                0 => null,
                ParserCommand.ExceptionExitCode => Read<ParserFailure>(answer),
                _ when timeout.IsCancellationRequested => new("The time ran out.", IsOverLimit: true),
                var code => new($"The process crashed with the exit code {code}."),
            };
        }
        finally
        {
            process.Kill();
        }
    }

    private static async Task WaitUntilReadyAsync(Process process, CancellationToken cancel)
    {
        var greeting = new byte[1];
        var count = await process.StandardOutput.BaseStream.ReadAsync(greeting, cancel);
        if (count == 0 || greeting[0] != ParserCommand.ReadySignal)
            throw new InvalidOperationException(
                $"{process.StartInfo.FileName} did not start to read an uploaded file."
            );
    }

    /// <summary>Standard input stays open, because the process ends when it closes.</summary>
    private static async Task ExchangeAsync(Process process, ParserJob job, MemoryStream answer)
    {
        try
        {
            await process.StandardInput.BaseStream.WriteAsync(ParserCommand.SerializeJob(job));
            await process.StandardInput.BaseStream.FlushAsync();
        }
        catch (IOException)
        {
            // the process has ended, and its exit code says why
        }

        var buffer = new byte[64 * 1024];
        for (int read; (read = await process.StandardOutput.BaseStream.ReadAsync(buffer)) > 0; )
        {
            await answer.WriteAsync(buffer.AsMemory(0, read));
            if (answer.Length <= MaxAnswerBytes)
                continue;
            process.Kill();
            return;
        }
    }

    /// <summary>The package has its own runtime and an executable. Everywhere else, the "dotnet" of this runtime runs the program.</summary>
    private static ProcessStartInfo ThisProgram()
    {
        var ending = OperatingSystem.IsWindows() ? ".exe" : "";
        var program = Path.Combine(AppContext.BaseDirectory, ProgramName);
        var dotnet = Path.GetFullPath($"../../../dotnet{ending}", RuntimeEnvironment.GetRuntimeDirectory());
        var hasOwnRuntime = File.Exists(Path.Combine(AppContext.BaseDirectory, "System.Private.CoreLib.dll"));
        return hasOwnRuntime ? new(program + ending) : new(dotnet, [$"{program}.dll"]);
    }
}

/// <param name="Time">from the moment at which the process is ready</param>
internal sealed record ParserLimits(TimeSpan Time, long HeapBytes)
{
    public static readonly ParserLimits Default = new(TimeSpan.FromMinutes(2), HeapBytes: 512L * 1024 * 1024);
}
