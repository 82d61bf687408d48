using System.Text;
using System.Text.RegularExpressions;

namespace Procedures.Api.OfficeFiles.Csv;

/// <summary>
/// Detects the encoding of a text file.
/// It tries the byte order mark, then UTF-8, then the Vietnamese code page of Windows, and last the code page that the old fonts use.
/// </summary>
internal static partial class TextEncodings
{
    /// <returns>null if it is not a text file</returns>
    public static Encoding? Of(string path, byte[] head)
    {
        if (head is [0xFF, 0xFE, ..])
            return Encoding.Unicode;
        if (head is [0xFE, 0xFF, ..])
            return Encoding.BigEndianUnicode;
        var even = head.Where((b, i) => i % 2 == 0).Count(b => b == 0);
        var odd = head.Where((b, i) => i % 2 == 1).Count(b => b == 0);
        if (odd > head.Length / 5 && even < odd / 10)
            return Encoding.Unicode;
        if (even > head.Length / 5 && odd < even / 10)
            return Encoding.BigEndianUnicode;
        if (head.Count(b => b is < 0x09 or (> 0x0D and < 0x20 and not 0x1A and not 0x1B)) * 50 > head.Length)
            return null;
        if (head is [0xEF, 0xBB, 0xBF, ..] || IsUtf8(path))
            return Encoding.UTF8;
        if (
            Declared().Match(Encoding.Latin1.GetString(head)) is { Success: true } declared
            && CodePagesEncodingProvider.Instance.GetEncoding(declared.Groups[1].Value) is { } named
        )
            return named;
        return CodePagesEncodingProvider.Instance.GetEncoding(IsWindowsVietnamese(head) ? 1258 : 1252);
    }

    /// <summary>
    /// Detects code page 1258, which writes a tone as a separate byte after the vowel.
    /// The old fonts use the same bytes for whole letters, so in their texts these bytes follow consonants and spaces.
    /// </summary>
    private static bool IsWindowsVietnamese(byte[] head)
    {
        const string Vowels = "aăâeêioôơuưy",
            Tones = "\u0300\u0301\u0303\u0309\u0323";
        var text = CodePagesEncodingProvider.Instance.GetEncoding(1258)!.GetString(head);
        var beforeTones = text.Zip(text.Skip(1))
            .Where(pair => Tones.Contains(pair.Second, StringComparison.Ordinal))
            .Select(pair => char.ToLowerInvariant(pair.First))
            .ToArray();
        var afterVowels = beforeTones.Count(letter => Vowels.Contains(letter, StringComparison.Ordinal));
        return afterVowels >= 3 && afterVowels * 10 >= beforeTones.Length * 9;
    }

    /// <summary>Checks for UTF-8, and tolerates a few broken characters. Text in another encoding is almost never valid UTF-8 by chance.</summary>
    private static bool IsUtf8(string path)
    {
        var valid = 0L;
        var invalid = 0L;
        using var file = File.OpenRead(path);
        var buffer = new byte[65_536];
        for (int carriedOver = 0, read; (read = file.Read(buffer, carriedOver, buffer.Length - carriedOver)) > 0; )
        {
            ReadOnlySpan<byte> rest = buffer.AsSpan(0, carriedOver + read);
            while (rest.IndexOfAnyInRange((byte)0x80, (byte)0xFF) is >= 0 and var at)
            {
                rest = rest[at..];
                if (
                    rest.Length < 4
                    && Rune.DecodeFromUtf8(rest, out _, out _) == System.Buffers.OperationStatus.NeedMoreData
                )
                    break;
                if (Rune.DecodeFromUtf8(rest, out _, out var used) == System.Buffers.OperationStatus.Done)
                    valid++;
                else
                    invalid++;
                rest = rest[used..];
            }
            carriedOver = rest.Length < 4 && rest.ContainsAnyInRange((byte)0x80, (byte)0xFF) ? rest.Length : 0;
            rest[..carriedOver].CopyTo(buffer);
        }
        return invalid * 4 <= valid;
    }

    [GeneratedRegex("""charset\s*=\s*["']?([\w-]+)""", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Declared();
}
