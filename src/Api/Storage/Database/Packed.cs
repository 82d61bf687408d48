using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using ZstdSharp;
using ZstdSharp.Unsafe;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Compresses the JSON texts of cases for storage, without loss. The texts are short and alike, so a dictionary of typical entries and
/// states is used. The first byte names the method. An opening bracket means the plain text of earlier releases.
/// </summary>
/// <remarks>
/// packed-2.zdict was trained on the scenarios and the synthetic province's ratings, with "zstd --train -1
/// --maxdict=65536". Deflate without a dictionary gives 2.5 kB instead of 1.6 kB for a case, and takes ten times as
/// long. A JSON column would reorder keys and break the hashes.
/// </remarks>
internal static class Packed
{
    // a higher level saves three per cent more and takes 50 per cent longer
    private const int Level = 1;
    private const int MaxTextLength = 64 * 1024 * 1024;

    // the first byte is the position in this list, counted from 1; new data is packed with the last one
    private static readonly Codec[] Codecs = [new("packed-1"), new("packed-2")];

    // one compressor per core, so that threads do not wait for each other; the bag keeps the spare ones of interrupted threads
    private static readonly Compressor?[] PackersByCore = new Compressor?[Environment.ProcessorCount];
    private static readonly ConcurrentBag<Compressor> SparePackers = [];

    public static byte[] Pack(string text) => Pack(Encoding.UTF8.GetBytes(text));

    public static byte[] Pack(ReadOnlySpan<byte> text)
    {
        var core = Thread.GetCurrentProcessorId() % PackersByCore.Length;
        var packer = Interlocked.Exchange(ref PackersByCore[core], null)
            ?? (SparePackers.TryTake(out var idle) ? idle : NewPacker());
        var packed = ArrayPool<byte>.Shared.Rent(1 + Compressor.GetCompressBound(text.Length));
        try
        {
            packed[0] = (byte)Codecs.Length;
            return packed.AsSpan(0, 1 + packer.Wrap(text, packed.AsSpan(1))).ToArray();
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(packed);
            if (Interlocked.CompareExchange(ref PackersByCore[core], packer, null) is not null)
                SparePackers.Add(packer);
        }
    }

    /// <summary>Unpacks the text, as UTF-8.</summary>
    public static ReadOnlySpan<byte> Open(byte[] packed)
    {
        if (packed[0] is (byte)'[' or (byte)'{')
            return packed;
        return (
            Codecs.ElementAtOrDefault(packed[0] - 1)
            ?? throw new InvalidDataException($"Unknown compression format {packed[0]}.")
        ).Unpack(packed.AsSpan(1));
    }

    private static Compressor NewPacker()
    {
        var packer = new Compressor(Level);
        packer.LoadDictionary(Codecs[^1].Dictionary);
        // our own first byte already names the dictionary
        packer.SetParameter(ZSTD_cParameter.ZSTD_c_dictIDFlag, 0);
        return packer;
    }

    private static byte[] Resource(string name)
    {
        using var stream = typeof(Packed).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"The resource {name} is missing from the program.");
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }

    private sealed class Codec(string name)
    {
        private readonly ConcurrentBag<Decompressor> unpackers = [];

        public byte[] Dictionary { get; } = Resource(name);

        public ReadOnlySpan<byte> Unpack(ReadOnlySpan<byte> packed)
        {
            if (!unpackers.TryTake(out var unpacker))
            {
                unpacker = new Decompressor();
                unpacker.LoadDictionary(Dictionary);
            }
            try
            {
                return unpacker.Unwrap(packed, MaxTextLength);
            }
            finally
            {
                unpackers.Add(unpacker);
            }
        }
    }
}
