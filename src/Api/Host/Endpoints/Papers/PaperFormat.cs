using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.OfficeFiles.Word;
using Procedures.Api.Storage.Cases;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>A kind of file in which papers are downloaded. A route names it in its metadata.</summary>
internal sealed record PaperFormat(
    string ContentType,
    string Extension,
    Action<Stream, IReadOnlyList<WordPaper>, string> Write
)
{
    public static readonly PaperFormat Word = new(FileTypes.Docx, "docx", WordFile.Write);
    public static readonly PaperFormat Pdf = new(PdfFile.ContentType, "pdf", PdfFile.Write);

    /// <summary>Returns the format that the route names. The default is Word.</summary>
    public static PaperFormat Detect(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<PaperFormat>() ?? Word;
}
