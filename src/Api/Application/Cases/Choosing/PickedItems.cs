using System.Buffers.Binary;
using System.Buffers.Text;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Choosing;

/// <summary>Encodes ticked tasks for a URL, 24 characters each. The selection then survives a reload, Back and a second tab.</summary>
public static class PickedItems
{
    /// <summary>The most items that fit into a URL and into one sitting.</summary>
    public const int MaxCount = 200;

    /// <summary>16 for the id of the case, and 2 for the number of the task.</summary>
    private const int BytesPerItem = 18;

    public static readonly Refusal CountOutOfRange = Refusal.ForField(
        "items",
        "too-many",
        new(
            $"Mỗi lần làm được từ 1 đến {MaxCount} việc. Đồng chí chọn lại.",
            $"Select between 1 and {MaxCount} tasks at a time."
        )
    );

    public static string Write(IEnumerable<WorkItemKey> items)
    {
        var bytes = new List<byte>();
        Span<byte> buffer = stackalloc byte[BytesPerItem];
        foreach (var item in items.Distinct().Take(MaxCount))
        {
            item.Case.Value.TryWriteBytes(buffer, bigEndian: true, out _);
            BinaryPrimitives.WriteUInt16BigEndian(buffer[16..], (ushort)item.Item);
            bytes.AddRange(buffer);
        }
        return Base64Url.EncodeToString(bytes.ToArray());
    }

    /// <summary>Decodes the items. Returns an empty list for invalid text.</summary>
    public static IReadOnlyList<WorkItemKey> Read(string? text)
    {
        if (string.IsNullOrEmpty(text) || !Base64Url.IsValid(text))
            return [];
        var bytes = Base64Url.DecodeFromChars(text);
        return bytes.Length % BytesPerItem != 0
            ? []
            :
            [
                .. bytes
                    .Chunk(BytesPerItem)
                    .Take(MaxCount)
                    .Select(chunk => new WorkItemKey(
                        new CaseId(new Guid(chunk.AsSpan(0, 16), bigEndian: true)),
                        BinaryPrimitives.ReadUInt16BigEndian(chunk.AsSpan(16))
                    ))
                    .Distinct(),
            ];
    }
}
