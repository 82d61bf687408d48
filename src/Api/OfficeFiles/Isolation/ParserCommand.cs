namespace Procedures.Api.OfficeFiles.Isolation;

/// <summary>The hidden command that a <see cref="ParserProcess"/> runs. It reads one job from standard input, and writes its answer.</summary>
public static class ParserCommand
{
    public const string Name = "parse-upload";

    /// <summary>The first byte of the output. A failure before it is not the fault of the file.</summary>
    internal const byte ReadySignal = (byte)'>';

    /// <summary>The exit code after an exception. The output then is a <see cref="ParserFailure"/>.</summary>
    internal const int ExceptionExitCode = 2;

    /// <returns>the exit code</returns>
    public static int Run()
    {
        ProtectTheHost();
        using var output = Console.OpenStandardOutput();
        output.WriteByte(ReadySignal);
        output.Flush();
        try
        {
            var input = Console.OpenStandardInput();
            var job = ReadJob(input);
            new Thread(() => ExitWhenClosed(input)) { IsBackground = true }.Start();
            output.Write(job.Answer());
            return 0;
        }
#pragma warning disable CA1031 // the parsers throw exceptions of many types for a damaged file
        catch (Exception thrown)
#pragma warning restore CA1031
        {
            output.Write(JsonSerializer.SerializeToUtf8Bytes(ParserFailure.From(thrown), ParserProcess.Json));
            return ExceptionExitCode;
        }
    }

    internal static byte[] SerializeJob(ParserJob job)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(job, job.GetType(), ParserProcess.Json);
        using var request = new MemoryStream();
        using var writer = new BinaryWriter(request);
        writer.Write(job.GetType().FullName!);
        writer.Write(json.Length);
        writer.Write(json);
        return request.ToArray();
    }

    private static ParserJob ReadJob(Stream input)
    {
        using var reader = new BinaryReader(input, System.Text.Encoding.UTF8, leaveOpen: true);
        var type = typeof(ParserJob).Assembly.GetType(reader.ReadString(), throwOnError: true)!;
        var json = reader.ReadBytes(reader.ReadInt32());
        return (ParserJob)JsonSerializer.Deserialize(json, type, ParserProcess.Json)!;
    }

    /// <summary>
    /// Exits when the host closes standard input or dies, because a dead host can no longer enforce the time limit.
    /// </summary>
    private static void ExitWhenClosed(Stream input)
    {
        input.CopyTo(Stream.Null);
        Environment.Exit(1);
    }

    /// <summary>
    /// If the machine runs out of memory, Linux ends this process first. A core dump does not contain the uploaded
    /// file.
    /// </summary>
    private static void ProtectTheHost()
    {
        try
        {
            File.WriteAllText("/proc/self/oom_score_adj", "1000");
            File.WriteAllText("/proc/self/coredump_filter", "0");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // only Linux has these files
        }
    }
}
