namespace Procedures.Api.OfficeFiles.Isolation;

/// <summary>Work on an uploaded file that runs in a <see cref="ParserProcess"/>. A job and its answer travel as JSON.</summary>
public abstract record ParserJob
{
    private protected ParserJob() { }

    internal abstract byte[] Answer();
}

/// <inheritdoc/>
public abstract record ParserJob<TAnswer> : ParserJob
    where TAnswer : class
{
    private protected ParserJob() { }

    /// <summary>It may throw anything, run for ever or end its process.</summary>
    internal abstract TAnswer Run();

    internal sealed override byte[] Answer() => JsonSerializer.SerializeToUtf8Bytes(Run(), ParserProcess.Json);
}
