using Procedures.Api.OfficeFiles.Isolation;

namespace Procedures.Api.Application.Shared;

/// <summary>Runs a job on an uploaded file, and logs why it failed. The fault may be ours, not the file's.</summary>
/// <remarks>It logs the type and the stack of an exception, but not its message, which may quote the file.</remarks>
[Singleton]
public sealed class UploadParser(ILogger<UploadParser> log)
{
    public async Task<ParserResult<TAnswer>> RunAsync<TAnswer>(
        ParserJob<TAnswer> job,
        CancellationToken cancel = default
    )
        where TAnswer : class
    {
        var result = await ParserProcess.RunAsync(job, cancel);
        if (result.Failure is { } failure)
            log.LogWarning("{Job} could not read an uploaded file: {Cause}", job.GetType().Name, failure.Cause);
        return result;
    }
}
