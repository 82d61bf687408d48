using Procedures.Api.OfficeFiles.Isolation;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <param name="Words">empty if the file has no text that can be read, or draws more than any paper does</param>
public sealed record ExtractedWords(IReadOnlyList<PdfWord> Words, bool IsMarkedSecret = false);

/// <summary>Reads the words of a signed PDF, for the comparison with its draft.</summary>
public sealed record WordsJob(byte[] File) : ParserJob<ExtractedWords>
{
    internal override ExtractedWords Run() => PdfWords.Read(File);
}
