using System.Buffers.Text;
using System.IO.Compression;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// The rows of a long list travel through its form in one hidden input. A post therefore always holds the whole
/// list as its page had it, whatever another window has saved since.
/// </summary>
internal static class PackedRows
{
    private const int MaxUnpackedBytes = 16 * 1024 * 1024;

    public static string Name(string path) => "packed." + path;

    /// <summary>The name of the hidden input that lists the rows which have their own inputs.</summary>
    public static string ShownRowsName(string path) => "shown." + path;

    public static string Pack(JsonElement rows)
    {
        using var packed = new MemoryStream();
        using (var deflate = new DeflateStream(packed, CompressionLevel.Optimal))
            JsonSerializer.Serialize(deflate, rows);
        return Base64Url.EncodeToString(packed.ToArray());
    }

    public static JsonArray Unpack(string text)
    {
        try
        {
            using var deflate = new DeflateStream(
                new MemoryStream(Base64Url.DecodeFromChars(text)),
                CompressionMode.Decompress
            );
            using var json = new MemoryStream();
            var buffer = new byte[16_384];
            for (int read; json.Length < MaxUnpackedBytes && (read = deflate.Read(buffer)) > 0; )
                json.Write(buffer, 0, read);
            using var document = JsonDocument.Parse(json.ToArray(), new() { AllowDuplicateProperties = false });
            var rows = document.RootElement.EnumerateArray().Take(FormReader.MaxRows + 1);
            return new([.. rows.Select(row => JsonObject.Create(row.Clone()) ?? [])]);
        }
        catch (Exception damaged)
            when (damaged is FormatException or InvalidDataException or JsonException or InvalidOperationException)
        {
            throw new BadHttpRequestException("The rows of a list cannot be read.", damaged);
        }
    }
}
