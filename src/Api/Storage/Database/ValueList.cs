using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The values of one column in many rows, as one run of bytes. Separate objects would be copied by the garbage collector while a block
/// waits for its commit. The format is PostgreSQL's binary array: a header, then each value after its length. Numbers are big-endian, and a
/// missing value has the length -1.
/// </summary>
internal sealed class ValueList(Column column)
{
    /// <summary>The offset of the first value.</summary>
    public const int FirstValueOffset = 20;

    private const int Missing = -1;
    private static readonly int DayZero = new DateOnly(2000, 1, 1).DayNumber;

    private byte[] bytes = ArrayPool<byte>.Shared.Rent(4_096);
    private int start,
        length = FirstValueOffset;
    private bool hasNulls;

    public int Count { get; private set; }

    /// <summary>Complete after <see cref="Finish"/>.</summary>
    public ReadOnlyMemory<byte> Bytes => bytes.AsMemory(start, length);

    /// <param name="value">one of our own types or a plain one</param>
    public void Add(object? value)
    {
        Count++;
        if (value is null)
        {
            hasNulls = true;
            BinaryPrimitives.WriteInt32BigEndian(Reserve(sizeof(int)), Missing);
            return;
        }
        switch (column)
        {
            case Column.Case:
                ((CaseId)value).Value.TryWriteBytes(ReserveValue(16), bigEndian: true, out _);
                break;
            case Column.Int:
                BinaryPrimitives.WriteInt32BigEndian(ReserveValue(sizeof(int)), checked((int)Call.Number(value)));
                break;
            case Column.Long:
                BinaryPrimitives.WriteInt64BigEndian(ReserveValue(sizeof(long)), Call.Number(value));
                break;
            case Column.Str:
                Add((string)Call.Plain(value)!);
                break;
            case Column.Day:
                BinaryPrimitives.WriteInt32BigEndian(ReserveValue(sizeof(int)), ((DateOnly)value).DayNumber - DayZero);
                break;
            case Column.Bytes:
                ((byte[])value).CopyTo(ReserveValue(((byte[])value).Length));
                break;
            case Column.Flag:
                ReserveValue(1)[0] = (bool)value ? (byte)1 : (byte)0;
                break;
        }
    }

    /// <summary>Copies the lists of one statement into one rented array. Nothing can be added afterwards.</summary>
    public static ValueList[] Finish(ValueList[] lists)
    {
        var all = ArrayPool<byte>.Shared.Rent(lists.Sum(list => list.length));
        var at = 0;
        foreach (var list in lists)
        {
            list.WriteHeader();
            list.Bytes.CopyTo(all.AsMemory(at));
            ArrayPool<byte>.Shared.Return(list.bytes);
            list.bytes = all;
            list.start = at;
            at = at + list.length;
        }
        return lists;
    }

    /// <summary>
    /// Returns the arrays of written calls to the pool. Their lists must not be read again. If this is not called, the garbage collector
    /// frees them.
    /// </summary>
    public static void ReturnToPool(IEnumerable<Call> calls)
    {
        foreach (var call in calls.Where(call => call.Statement.ListsOf is not null))
        {
            var rented = ((ValueList)call.Values[0]!).bytes;
            foreach (var list in call.Values.Cast<ValueList>())
                list.bytes = [];
            ArrayPool<byte>.Shared.Return(rented);
        }
    }

    /// <summary>Returns the value at this offset, with its length in front. The next value follows directly.</summary>
    public ReadOnlySpan<byte> GetValue(int at) =>
        bytes.AsSpan(
            start + at,
            sizeof(int) + Math.Max(BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(start + at)), 0)
        );

    /// <param name="entry">what <see cref="GetValue"/> gives</param>
    /// <returns>false: it is missing</returns>
    public static bool TryGetValue(ReadOnlySpan<byte> entry, out ReadOnlySpan<byte> value)
    {
        value = entry[sizeof(int)..];
        return BinaryPrimitives.ReadInt32BigEndian(entry) != Missing;
    }

    public static DateOnly DayOf(ReadOnlySpan<byte> value) =>
        DateOnly.FromDayNumber(BinaryPrimitives.ReadInt32BigEndian(value) + DayZero);

    private void WriteHeader()
    {
        // the header: one dimension, whether any value is missing, PostgreSQL's type id, the count, the lower bound 1
        ReadOnlySpan<int> head = [1, hasNulls ? 1 : 0, PostgresTypeIdOf(column), Count, 1];
        for (var i = 0; i < head.Length; i++)
            BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(i * sizeof(int)), head[i]);
    }

    private void Add(string text) => Encoding.UTF8.GetBytes(text, ReserveValue(Encoding.UTF8.GetByteCount(text)));

    /// <summary>Room for a value of that size.</summary>
    private Span<byte> ReserveValue(int size)
    {
        var room = Reserve(sizeof(int) + size);
        BinaryPrimitives.WriteInt32BigEndian(room, size);
        return room[sizeof(int)..];
    }

    private Span<byte> Reserve(int size)
    {
        if (length + size > bytes.Length)
        {
            var larger = ArrayPool<byte>.Shared.Rent(2 * (length + size));
            bytes.AsSpan(0, length).CopyTo(larger);
            ArrayPool<byte>.Shared.Return(bytes);
            bytes = larger;
        }
        length += size;
        return bytes.AsSpan(length - size, size);
    }

    private static int PostgresTypeIdOf(Column column) =>
        column switch
        {
            Column.Case => 2950,
            Column.Int => 23,
            Column.Long => 20,
            Column.Str => 25,
            Column.Day => 1082,
            Column.Bytes => 17,
            Column.Flag => 16,
        };
}
