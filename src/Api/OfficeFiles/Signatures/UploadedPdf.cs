using System.IO.Compression;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Opens a PDF that somebody has uploaded. A small file must not unpack into all of the host's memory.</summary>
internal static class UploadedPdf
{
    private const int MaxUnpackedBytes = 32 * 1024 * 1024;

    /// <param name="allowsRepair">the parser may guess what a damaged file means</param>
    /// <param name="maxInAll">the limit for all unpacked streams together; a caller that keeps only one page at a time
    /// may raise it</param>
    public static PdfDocument Open(byte[] file, bool allowsRepair, long maxInAll = MaxUnpackedBytes) =>
        PdfDocument.Open(
            file,
            new ParsingOptions
            {
                UseLenientParsing = allowsRepair,
                SkipMissingFonts = true,
                FilterProvider = new LimitedFilters(maxInAll),
            }
        );

    private sealed class LimitedFilters(long maxTotalBytes) : IFilterProvider, IFilter
    {
        private const int ZlibHeaderLength = 2;

        private readonly IFilterProvider filters = DefaultFilterProvider.Instance;
        private readonly FlateFilter flate = new();
        private long unpackedBytes;

        public bool IsSupported => true;

        public IReadOnlyList<IFilter> GetFilters(DictionaryToken dictionary) => Limited(filters.GetFilters(dictionary));

        public IReadOnlyList<IFilter> GetNamedFilters(IReadOnlyList<NameToken> names) =>
            Limited(filters.GetNamedFilters(names));

        public IReadOnlyList<IFilter> GetAllFilters() => Limited(filters.GetAllFilters());

        public Memory<byte> Decode(
            Memory<byte> input,
            DictionaryToken streamDictionary,
            IFilterProvider filterProvider,
            int filterIndex
        )
        {
            Count(input[Math.Min(ZlibHeaderLength, input.Length)..].ToArray());
            return flate.Decode(input, streamDictionary, filterProvider, filterIndex);
        }

        private void Count(byte[] packed)
        {
            using var stream = new DeflateStream(new MemoryStream(packed), CompressionMode.Decompress);
            var buffer = new byte[16 * 1024];
            var limit = Math.Min(maxTotalBytes, unpackedBytes + MaxUnpackedBytes);
            for (var read = stream.Read(buffer); read > 0; read = stream.Read(buffer))
            {
                unpackedBytes += read;
                if (unpackedBytes > limit)
                    throw new InvalidDataException("The file is too large when uncompressed.");
            }
        }

        private IFilter[] Limited(IEnumerable<IFilter> found) =>
            [
                .. found.Select(filter =>
                    filter switch
                    {
                        FlateFilter => this,
                        Ascii85Filter or AsciiHexDecodeFilter => filter,
                        _ => new RefusedFilter(),
                    }
                ),
            ];
    }

    /// <summary>The other compression methods cannot be measured first. Today only pictures use them, and we unpack no picture.</summary>
    private sealed class RefusedFilter : IFilter
    {
        public bool IsSupported => false;

        public Memory<byte> Decode(
            Memory<byte> input,
            DictionaryToken streamDictionary,
            IFilterProvider filterProvider,
            int filterIndex
        ) => throw new InvalidDataException("The file uses an unsupported compression method.");
    }
}
