using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Text;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports;

/// <summary>
/// The bytes in which a <see cref="ReportedCase"/> is stored. They are not JSON, because a province's first report
/// reads 150,000 of them. Only the values of forms are compressed.
/// </summary>
internal static class ReportedCaseFormat
{
    /// <summary>Increase it when the bytes or their meaning change. All rows are then made again.</summary>
    public const byte Version = 3;

    /// <summary>Ids are few and repeat in every case, so all cases share one copy of each.</summary>
    private static readonly ConcurrentDictionary<string, string>.AlternateLookup<ReadOnlySpan<char>> Ids =
        new ConcurrentDictionary<string, string>().GetAlternateLookup<ReadOnlySpan<char>>();

    public static byte[] Write(ReportedCase @case) =>
        WriteToBytes(writer =>
        {
            writer.Write(Version);
            writer.Write(@case.Version);
            writer.Write(@case.OpenedAt.Milliseconds);
            writer.Write((byte)@case.Status);
            writer.Write(@case.Outcome ?? "");
            Write(writer, @case.Days);
            Write(writer, @case.Age);
            writer.Write(@case.Limits.HasMet);
            writer.Write(@case.Limits.HasMissed);
            Write(writer, @case.Limits.Next?.DayNumber);
            writer.Write7BitEncodedInt(@case.Tasks.Length);
            foreach (var task in @case.Tasks)
                Write(writer, task);
            if (!@case.Values.IsEmpty)
                writer.Write(Packed.Pack(WriteToBytes(values => Write(values, @case.Values))));
        });

    /// <summary>
    /// Returns null for the bytes of another <see cref="Version"/>. Earlier versions begin with the byte that names the
    /// compression method.
    /// </summary>
    public static ReportedCase? Read(CaseId id, OrganisationId organisation, byte[] bytes)
    {
        var reader = new Reader(bytes);
        if (reader.Byte() != Version)
            return null;
        return new(id, organisation, Version: reader.Id(), OpenedAt: new(reader.Long()))
        {
            Status = (CaseStatus)reader.Byte(),
            Outcome = reader.Id() is { Length: > 0 } outcome ? outcome : null,
            Days = reader.Number(),
            Age = reader.Number(),
            Limits = new(HasMet: reader.Flag(), HasMissed: reader.Flag(), Next: reader.Day()),
            Tasks = ReadTasks(ref reader),
            PackedValues = reader.Rest.IsEmpty ? null : reader.Rest.ToArray(),
        };
    }

    public static ImmutableArray<ReportedValue> ReadValues(byte[]? packed)
    {
        if (packed is null)
            return [];
        var reader = new Reader(Packed.Open(packed));
        var values = new ReportedValue[reader.VarInt()];
        foreach (ref var value in values.AsSpan())
        {
            var path = reader.Id();
            var type = (ReportType)reader.Byte();
            value = type switch
            {
                ReportType.Number or ReportType.Date => new(path, type, reader.Decimal(), Text: null),
                ReportType.Choice => new(path, type, Number: null, reader.Id()),
                _ => new(path, type, Number: null, reader.Text()),
            };
        }
        return ImmutableCollectionsMarshal.AsImmutableArray(values);
    }

    private static ImmutableArray<StepTime> ReadTasks(ref Reader reader)
    {
        var tasks = new StepTime[reader.VarInt()];
        foreach (ref var task in tasks.AsSpan())
            task = new(Step: reader.Id(), OpenedOn: reader.Day()!.Value, DoneOn: reader.Day())
            {
                TakenOn = reader.Day(),
                Due = reader.Day(),
                WasDoneLate = reader.Flag(),
                Return = reader.Flag() ? new(Outcome: reader.Id(), Reason: reader.Text()) : null,
            };
        return ImmutableCollectionsMarshal.AsImmutableArray(tasks);
    }

    private static void Write(BinaryWriter writer, StepTime task)
    {
        writer.Write(task.Step);
        foreach (var day in new[] { task.OpenedOn, task.DoneOn, task.TakenOn, task.Due })
            Write(writer, day?.DayNumber);
        writer.Write(task.WasDoneLate);
        writer.Write(task.Return is not null);
        if (task.Return is null)
            return;
        writer.Write(task.Return.Outcome);
        writer.Write(task.Return.Reason);
    }

    private static void Write(BinaryWriter writer, ImmutableArray<ReportedValue> values)
    {
        writer.Write7BitEncodedInt(values.Length);
        foreach (var value in values)
        {
            writer.Write(value.Path);
            writer.Write((byte)value.Type);
            writer.Write(value.Number?.ToString(CultureInfo.InvariantCulture) ?? value.Text!);
        }
    }

    /// <summary>Zero stands for a missing number.</summary>
    private static void Write(BinaryWriter writer, int? number) => writer.Write7BitEncodedInt(number + 1 ?? 0);

    private static byte[] WriteToBytes(Action<BinaryWriter> write)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        write(writer);
        return bytes.ToArray();
    }

    /// <summary>
    /// Reads what a <see cref="BinaryWriter"/> wrote. A <see cref="BinaryReader"/> would allocate a new string for
    /// every id.
    /// </summary>
    private ref struct Reader(ReadOnlySpan<byte> bytes)
    {
        private const int LongestUsualId = 64;

        public ReadOnlySpan<byte> Rest { get; private set; } = bytes;

        public byte Byte() => Take(1)[0];

        public bool Flag() => Byte() != 0;

        public long Long() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

        /// <summary>Seven bits of each byte belong to the number, and the eighth says that another byte follows.</summary>
        public int VarInt()
        {
            var number = 0;
            for (var shift = 0; ; shift += 7)
            {
                var next = Byte();
                number |= (next & 0x7F) << shift;
                if (next < 0x80)
                    return number;
            }
        }

        public int? Number() => VarInt() is not 0 and var stored ? stored - 1 : null;

        public DateOnly? Day() => Number() is { } number ? DateOnly.FromDayNumber(number) : null;

        public decimal Decimal() => decimal.Parse(Take(VarInt()), CultureInfo.InvariantCulture);

        public string Text() => Encoding.UTF8.GetString(Take(VarInt()));

        public string Id()
        {
            var stored = Take(VarInt());
            var buffer = stored.Length <= LongestUsualId ? stackalloc char[LongestUsualId] : new char[stored.Length];
            var id = buffer[..Encoding.UTF8.GetChars(stored, buffer)];
            return Ids.TryGetValue(id, out var shared) ? shared : Ids[id] = string.Intern(id.ToString());
        }

        private ReadOnlySpan<byte> Take(int length)
        {
            var taken = Rest[..length];
            Rest = Rest[length..];
            return taken;
        }
    }
}
