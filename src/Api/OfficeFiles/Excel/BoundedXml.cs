using System.IO.Compression;
using System.Xml;
using Procedures.Api.OfficeFiles.Imports;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>
/// Feeds a part of a workbook to an <see cref="XmlReader"/>. The reader keeps a whole tag, all open elements and
/// every name in memory, and has no limit for any of them. So this stream stops feeding it when one grows too large.
/// </summary>
internal sealed class BoundedXml : Stream
{
    private const int MaxNodeBytes = 2_000_000;
    private const int MaxNameCharacters = 1_000_000;

    private readonly Stream content;
    private XmlReader? reader;
    private (int Line, int Column) node;
    private int nodeBytes;

    private BoundedXml(Stream content) => this.content = content;

    public static XmlReader Open(ZipArchiveEntry part)
    {
        var stream = new BoundedXml(part.Open());
        var settings = new XmlReaderSettings
        {
            CloseInput = true,
            IgnoreComments = true,
            IgnoreWhitespace = true,
            IgnoreProcessingInstructions = true,
            DtdProcessing = DtdProcessing.Prohibit,
            NameTable = new BoundedNames(),
        };
        return stream.reader = XmlReader.Create(stream, settings);
    }

    public override int Read(byte[] buffer, int offset, int count)
    {
        // the reader's position is the beginning of its node, until it has read all of that node
        if (reader is IXmlLineInfo position && (position.LineNumber, position.LinePosition) != node)
        {
            node = (position.LineNumber, position.LinePosition);
            nodeBytes = 0;
        }
        if (nodeBytes > MaxNodeBytes)
            throw new UnreadableException(ReadRefusals.TagTooLarge);
        if (reader?.Depth > ListFiles.MaxDepth)
            throw new UnreadableException(ReadRefusals.TooDeep);
        var read = content.Read(buffer, offset, count);
        nodeBytes += read;
        return read;
    }

    public override bool CanRead => true;
    public override bool CanSeek => false;
    public override bool CanWrite => false;
    public override long Length => throw new NotSupportedException();
    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            content.Dispose();
        base.Dispose(disposing);
    }

    private sealed class BoundedNames : NameTable
    {
        private int characters;

        public override string Add(char[] key, int start, int len) =>
            Get(key, start, len) ?? Count(base.Add(key, start, len));

        public override string Add(string key) => Get(key) ?? Count(base.Add(key));

        private string Count(string name)
        {
            characters += name.Length;
            return characters > MaxNameCharacters ? throw new UnreadableException(ReadRefusals.TooManyNames) : name;
        }
    }
}
