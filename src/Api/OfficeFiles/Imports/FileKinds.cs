using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Csv;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Detects a file's format from its content. People name web pages .xls and pictures .xlsx.</summary>
internal static partial class FileKinds
{
    private const int HeadLength = 8;

    /// <exception cref="DecoderFallbackException">the text is not in the given encoding; reading the rows may throw it
    /// too</exception>
    public static TableFile Open(string path, string fileName, TextReading reading)
    {
        if (new FileInfo(path).Length > ListFiles.MaxBytes)
            throw new UnreadableException(ReadRefusals.TooLarge);
        var head = ReadFirstBytes(path);
        if (head.AsSpan().StartsWith("PK"u8))
            return OpenZip(path);
        // the container of Office before 2007; a workbook with a password is put into one as well
        if (head.AsSpan().StartsWith((ReadOnlySpan<byte>)[0xD0, 0xCF, 0x11, 0xE0]))
            return OpenContainer(path);
        // Excel 4 and earlier wrote their records without a container
        if (head is [0x09, 0x00 or 0x02 or 0x04 or 0x08, ..])
            return new XlsFile(path);
        var start = reading.ReadStart(path).TrimStart();
        if (
            start.Length == 0
            || start.Contains('\0', StringComparison.Ordinal)
            || start.StartsWith("%PDF", StringComparison.Ordinal)
            || start.StartsWith("{\\rtf", StringComparison.Ordinal)
        )
            throw new UnreadableException(ReadRefusals.NoTable);
        if (HasLostLetters(start))
            throw new UnreadableException(ReadRefusals.LostLetters);
        return start[0] == '<'
            ? new HtmlTableFile(path, fileName, reading)
            : new DelimitedFile(path, fileName, reading);
    }

    /// <summary>A Western code page turns "ễ" into "?" and "ă" into "a", so even the names without a "?" may be wrong.</summary>
    private static bool HasLostLetters(string text) =>
        WordWithLostLetter().Count(text) > 1 && !text.Normalize().AsSpan().ContainsAnyInRange('Ạ', 'ỹ');

    [GeneratedRegex(@"(?<![\w./])\p{L}{1,5}\?{1,2}(\p{L}{1,2}\b| \p{L})")]
    private static partial Regex WordWithLostLetter();

    private static byte[] ReadFirstBytes(string path)
    {
        using var file = File.OpenRead(path);
        var head = new byte[HeadLength];
        return head[..file.ReadAtLeast(head, HeadLength, throwOnEndOfStream: false)];
    }

    /// <summary>
    /// ExcelDataReader gives one error for a locked .xlsx and for a Word file, so we tell them apart by the names of
    /// their parts.
    /// </summary>
    private static XlsFile OpenContainer(string path)
    {
        var content = File.ReadAllBytes(path);
        if (HasPart("EncryptedPackage"))
            throw new UnreadableException(ReadRefusals.PasswordProtected);
        return HasPart("Workbook") || HasPart("Book")
            ? new XlsFile(path)
            : throw new UnreadableException(ReadRefusals.NoTable);

        bool HasPart(string name) => content.AsSpan().IndexOf(Encoding.Unicode.GetBytes(name)) >= 0;
    }

    private static XlsxFile OpenZip(string path)
    {
        using (var zip = ZipFile.OpenRead(path))
        {
            if (zip.Entries.Any(entry => entry.IsEncrypted))
                throw new UnreadableException(ReadRefusals.PasswordProtected);
            if (XlsxParts.Workbook(zip) is null)
                throw new UnreadableException(
                    zip.GetEntry("xl/workbook.bin") is not null
                    || zip.GetEntry("mimetype") is not null
                    || zip.GetEntry("Index/Document.iwa") is not null
                        ? ReadRefusals.OtherSpreadsheetFormat
                        : ReadRefusals.NoTable
                );
        }
        return new XlsxFile(path);
    }
}
