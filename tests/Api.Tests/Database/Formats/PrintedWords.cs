using System.IO.Compression;
using System.Net;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Database.Formats;

/// <summary>The words of a fixture's papers, as the program of its day printed them. They lie beside its databases.</summary>
internal static partial class PrintedWords
{
    private const string FileName = "papers.json.gz";

    private static readonly JsonSerializerOptions Readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The words of each paper, by the number of its case and its id.</summary>
    public static Dictionary<string, string> Of(string fixture)
    {
        using var file = new GZipStream(File.OpenRead(PathOf(fixture)), CompressionMode.Decompress);
        return JsonSerializer.Deserialize<Dictionary<string, string>>(file)!;
    }

    public static void Write(string fixture, Dictionary<string, string> html)
    {
        using var file = new GZipStream(File.Create(PathOf(fixture)), CompressionLevel.SmallestSize);
        JsonSerializer.Serialize(file, html.ToDictionary(paper => paper.Key, paper => In(paper.Value)), Readable);
    }

    public static string In(string html) =>
        string.Join(' ', WebUtility.HtmlDecode(Tag().Replace(html, " ")).Split().Where(word => word.Length > 0));

    public static async Task ShouldPrintAsAsync(this AHost host, string fixture)
    {
        var then = Of(fixture);
        var now = await host.PrintAllAsync(stored: true);
        now.ToDictionary(paper => paper.Key, paper => In(paper.Value)).ShouldHaveSameTextsAs(then);
    }

    private static string PathOf(string fixture) => Path.Combine(StoredDatabases.Folder, fixture, FileName);

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();
}
