using System.Text;

namespace Procedures.Api.Application.Shared;

public static class UnicodeText
{
    private static readonly UTF8Encoding Strict = new(
        encoderShouldEmitUTF8Identifier: false,
        throwOnInvalidBytes: true
    );

    /// <summary>Reads UTF-8, or what the byte order mark names. Returns null for text in an old code page. It closes the stream.</summary>
    public static string? Read(Stream content)
    {
        using var reader = new StreamReader(content, Strict);
        try
        {
            return reader.ReadToEnd();
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
