using System.Buffers.Binary;
using System.Buffers.Text;
using Procedures.Api.Storage.WorkItems;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Ticked work items as an address carries them, so that reloading, Back and a second tab find them again: 24 letters for each.</summary>
public static class PickedItems
{
    /// <summary>What fits into an address, and into one sitting.</summary>
    public const int Most = 200;

    private const int Size = 18;

    public static string Write(IEnumerable<WorkItemKey> items)
    {
        var bytes = new List<byte>();
        Span<byte> buffer = stackalloc byte[Size];
        foreach (var item in items.Distinct().Take(Most))
        {
            item.Case.Value.TryWriteBytes(buffer, bigEndian: true, out _);
            BinaryPrimitives.WriteUInt16BigEndian(buffer[16..], (ushort)item.Item);
            bytes.AddRange(buffer);
        }
        return Base64Url.EncodeToString(bytes.ToArray());
    }

    /// <summary>Empty for what is none of ours.</summary>
    public static IReadOnlyList<WorkItemKey> Read(string? text)
    {
        if (string.IsNullOrEmpty(text) || !Base64Url.IsValid(text))
            return [];
        var bytes = Base64Url.DecodeFromChars(text);
        return bytes.Length % Size != 0
            ? []
            :
            [
                .. bytes
                    .Chunk(Size)
                    .Take(Most)
                    .Select(chunk => new WorkItemKey(
                        new CaseId(new Guid(chunk.AsSpan(0, 16), bigEndian: true)),
                        BinaryPrimitives.ReadUInt16BigEndian(chunk.AsSpan(16))
                    ))
                    .Distinct(),
            ];
    }
}
