using System.Text.RegularExpressions;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Net.Http.Headers;

namespace Procedures.Api.Host.Elsa;

/// <summary>
/// Serves the unmodified npm package @elsa-workflows/elsa-studio-wasm.
/// It is found beside the published program, or where npm installed it in the source tree. Its files are the same for every user.
/// </summary>
internal sealed partial class StudioPackage
{
    private static readonly (string Coding, string Extension)[] Compressions =
    [
        ("br", ".br"),
        ("gzip", ".gz"),
        ("", ""),
    ];
    private static readonly FileExtensionContentTypeProvider ContentTypes = new();

    private readonly string folder;
    private readonly HashSet<string> files;
    private readonly string version;

    private StudioPackage(string folder)
    {
        this.folder = folder;
        files =
        [
            .. Directory
                .EnumerateFiles(folder, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(folder, file).Replace('\\', '/')),
        ];
        // its sample page loads from external hosts, so our own page replaces it
        files.Remove("index.html");
        using var manifest = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(folder, "package.json")));
        version = manifest.RootElement.GetProperty("version").GetString()!;
    }

    /// <summary>Returns null if the package is not installed.</summary>
    public static StudioPackage? Find(IWebHostEnvironment host)
    {
        string[] folders =
        [
            Path.Combine(AppContext.BaseDirectory, "studio"),
            Path.Combine(host.ContentRootPath, "../../Designer/studio/node_modules/@elsa-workflows/elsa-studio-wasm"),
        ];
        return
            folders
                .Select(Path.GetFullPath)
                .FirstOrDefault(candidate => File.Exists(Path.Combine(candidate, "package.json")))
                is { } found
            ? new StudioPackage(found)
            : null;
    }

    /// <summary>
    /// Sends a file in a compression that the browser accepts.
    /// Its content changes only with the package's version, and never if its name has a fingerprint.
    /// </summary>
    public IResult Send(string path, HttpContext http)
    {
        if (!files.Contains(path))
            return TypedResults.NotFound();
        var accepted = http.Request.GetTypedHeaders().AcceptEncoding;
        var (coding, extension) = Compressions.First(compression =>
            compression.Extension.Length == 0
            || (
                files.Contains(path + compression.Extension)
                && accepted.Any(encoding => encoding.Value == compression.Coding && encoding.Quality is not 0)
            )
        );
        var headers = http.Response.Headers;
        headers.CacheControl = Fingerprinted().IsMatch(path) ? "public, max-age=31536000, immutable" : "no-cache";
        headers.Vary = HeaderNames.AcceptEncoding;
        if (coding.Length > 0)
            headers.ContentEncoding = coding;
        return TypedResults.PhysicalFile(
            Path.Combine(folder, path + extension),
            ContentTypes.TryGetContentType(path, out var type) ? type : "application/octet-stream",
            entityTag: new EntityTagHeaderValue($"\"{version}{extension}\"")
        );
    }

    [GeneratedRegex(@"^_framework/.*\.[a-z0-9]{10}\.(wasm|dat|js)$", RegexOptions.CultureInvariant)]
    private static partial Regex Fingerprinted();
}
