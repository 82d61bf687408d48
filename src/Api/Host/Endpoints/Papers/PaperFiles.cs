using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>Sends papers as HTTP responses.</summary>
internal static partial class PaperFiles
{
    public static FileContentHttpResult Download(HttpContext http, PaperPdf pdf)
    {
        http.Response.Headers.CacheControl = "private, no-store";
        return TypedResults.File(pdf.Bytes, PaperFormat.Pdf.ContentType, $"{FileNameOf(pdf.Title)}.pdf");
    }

    /// <summary>Renders a Razor component and returns the papers in it as a file.</summary>
    public static async Task<FileStreamHttpResult> DownloadAsync<T>(
        HttpContext http,
        string title,
        Dictionary<string, object?> parameters
    )
        where T : IComponent
    {
        await using var renderer = new HtmlRenderer(
            http.RequestServices,
            http.RequestServices.GetRequiredService<ILoggerFactory>()
        );
        var html = await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync<T>(ParameterView.FromDictionary(parameters))).ToHtmlString()
        );
        return Download(http, title, WordPaper.FindInPage(html));
    }

    /// <param name="title">the paper's title; without diacritics it is also the file name</param>
    public static FileStreamHttpResult Download(HttpContext http, string title, IReadOnlyList<WordPaper> papers)
    {
        var fiction = http.RequestServices.GetRequiredService<FictionNote>();
        return DownloadExact(http, title, [.. papers.Select(fiction.AddTo)]);
    }

    /// <summary>Writes the papers, without the demo's note, to a temporary file that is deleted after the response.</summary>
    public static FileStreamHttpResult DownloadExact(HttpContext http, string title, IReadOnlyList<WordPaper> papers)
    {
        http.Response.Headers.CacheControl = "private, no-store";
        var file = Responses.CreateTemporaryFile();
        try
        {
            var format = PaperFormat.Detect(http);
            format.Write(file, papers, title);
            file.Position = 0;
            return TypedResults.File(file, format.ContentType, $"{FileNameOf(title)}.{format.Extension}");
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    private static string FileNameOf(string title) =>
        DisallowedFileNameCharacters().Replace(TextFolding.Fold(title), "-").Trim('-') is { Length: > 0 } name
            ? Spelling.Truncate(name, 100)
            : "van-ban";

    [GeneratedRegex("[^a-z0-9]+", RegexOptions.CultureInvariant)]
    private static partial Regex DisallowedFileNameCharacters();
}
