namespace Procedures.Api.OfficeFiles.Isolation;

/// <summary>Why a <see cref="ParserJob"/> has no answer.</summary>
/// <param name="Cause">for the log. It leaves out the exception's message, because that may quote the file</param>
/// <param name="IsOverLimit">the job needed too much time or memory, so the file itself may be valid</param>
public sealed record ParserFailure(string Cause, bool IsOverLimit = false)
{
    internal static ParserFailure From(Exception thrown)
    {
        var first = thrown.GetBaseException();
        return new($"{first.GetType()}{Environment.NewLine}{first.StackTrace}", first is OutOfMemoryException);
    }
}

/// <summary>It has either an answer or a failure.</summary>
public sealed record ParserResult<TAnswer>(TAnswer? Answer, ParserFailure? Failure)
    where TAnswer : class;
