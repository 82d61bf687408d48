using System.Text;
using System.Xml;
using Procedures.Api.OfficeFiles.Imports;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>
/// The shared strings of a workbook, which cells refer to by number.
/// A province has a million of them, so they are stored as consecutive bytes and decoded on demand.
/// </summary>
internal sealed class XlsxStrings
{
    private const int MaxBytes = 256_000_000;

    private readonly List<int> endOffsets = [];
    private byte[] bytes = [];
    private int usedBytes;

    public string this[int number] =>
        number < 0 || number >= endOffsets.Count
            ? ""
            : Encoding.UTF8.GetString(
                bytes,
                number == 0 ? 0 : endOffsets[number - 1],
                endOffsets[number] - (number == 0 ? 0 : endOffsets[number - 1])
            );

    public static XlsxStrings Read(XmlReader xml)
    {
        var strings = new XlsxStrings();
        var text = new XmlText();
        while (xml.Read())
            if (xml.NodeType == XmlNodeType.Element && xml.LocalName == "si")
                strings.Add(text.Read(xml));
        return strings;
    }

    private void Add(ReadOnlySpan<char> text)
    {
        var needed = usedBytes + Encoding.UTF8.GetMaxByteCount(text.Length);
        if (needed + endOffsets.Count * sizeof(int) > MaxBytes)
            throw new UnreadableException(ReadRefusals.TooMuchText);
        if (needed > bytes.Length)
            Array.Resize(ref bytes, Math.Max(needed, bytes.Length + Math.Max(bytes.Length / 2, 65_536)));
        usedBytes += Encoding.UTF8.GetBytes(text, bytes.AsSpan(usedBytes));
        endOffsets.Add(usedBytes);
    }
}

/// <summary>Reads the text of an element without ever holding more than a cell may have: 32,767 characters.</summary>
internal sealed class XmlText
{
    public const int MaxLength = 32_767;

    private readonly char[] buffer = new char[MaxLength + 1];

    /// <summary>Returns all text in the element, without Japanese phonetic readings. The reader stops at the element's end.</summary>
    public ReadOnlySpan<char> Read(XmlReader xml)
    {
        if (xml.IsEmptyElement)
            return [];
        var depth = xml.Depth;
        var length = 0;
        var phoneticDepth = int.MaxValue;
        while (xml.Read() && xml.Depth > depth)
        {
            if (xml.LocalName == "rPh")
                phoneticDepth = xml.NodeType == XmlNodeType.Element && !xml.IsEmptyElement ? xml.Depth : int.MaxValue;
            if (
                xml.Depth > phoneticDepth
                || xml.NodeType
                    is not (
                        XmlNodeType.Text
                        or XmlNodeType.CDATA
                        or XmlNodeType.SignificantWhitespace
                        or XmlNodeType.Whitespace
                    )
            )
                continue;
            for (int read; (read = xml.ReadValueChunk(buffer, length, buffer.Length - length)) > 0; )
                if ((length += read) == buffer.Length)
                    throw new UnreadableException(ReadRefusals.TextTooLong);
        }
        return buffer.AsSpan(0, length);
    }
}
