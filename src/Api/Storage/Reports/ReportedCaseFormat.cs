using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports;

/// <summary>
/// The bytes in which a <see cref="ReportedCase"/> is stored. They are not JSON, because a province's first report
/// reads 150,000 of them.
/// </summary>
internal static class ReportedCaseFormat
{
    /// <summary>Increase it when the bytes or their meaning change. All rows are then made again.</summary>
    public const byte Version = 2;

    private const int Missing = -1;

    public static byte[] Write(ReportedCase @case)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Version);
        writer.Write(@case.Version);
        writer.Write(@case.OpenedAt.Milliseconds);
        writer.Write((byte)@case.Status);
        writer.Write(@case.Outcome ?? "");
        writer.Write(@case.Days ?? Missing);
        writer.Write(@case.Age ?? Missing);
        writer.Write(@case.Limits.HasMet);
        writer.Write(@case.Limits.HasMissed);
        Write(writer, @case.Limits.Next);
        writer.Write7BitEncodedInt(@case.Tasks.Length);
        foreach (var task in @case.Tasks)
            Write(writer, task);
        writer.Write7BitEncodedInt(@case.Values.Length);
        foreach (var value in @case.Values)
            Write(writer, value);
        return Packed.Of(bytes.ToArray());
    }

    /// <summary>Returns null for the bytes of another <see cref="Version"/>.</summary>
    public static ReportedCase? Read(CaseId id, OrganisationId organisation, byte[] packed)
    {
        using var reader = new BinaryReader(new MemoryStream(Packed.Open(packed).ToArray()));
        if (reader.ReadByte() != Version)
            return null;
        return new(id, organisation, Version: ReadId(reader), OpenedAt: new(reader.ReadInt64()))
        {
            Status = (CaseStatus)reader.ReadByte(),
            Outcome = ReadId(reader) is { Length: > 0 } outcome ? outcome : null,
            Days = ReadNumber(reader),
            Age = ReadNumber(reader),
            Limits = new(HasMet: reader.ReadBoolean(), HasMissed: reader.ReadBoolean(), Next: ReadDay(reader)),
            Tasks = ReadList(reader, ReadTask),
            Values = ReadList(reader, ReadValue),
        };
    }

    private static void Write(BinaryWriter writer, StepTime task)
    {
        writer.Write(task.Step);
        Write(writer, task.OpenedOn);
        Write(writer, task.DoneOn);
        Write(writer, task.TakenOn);
        Write(writer, task.Due);
        writer.Write(task.WasDoneLate);
        writer.Write(task.Return is not null);
        if (task.Return is null)
            return;
        writer.Write(task.Return.Outcome);
        writer.Write(task.Return.Reason);
    }

    private static StepTime ReadTask(BinaryReader reader) =>
        new(Step: ReadId(reader), OpenedOn: ReadDay(reader)!.Value, DoneOn: ReadDay(reader))
        {
            TakenOn = ReadDay(reader),
            Due = ReadDay(reader),
            WasDoneLate = reader.ReadBoolean(),
            Return = reader.ReadBoolean() ? new(Outcome: ReadId(reader), Reason: reader.ReadString()) : null,
        };

    private static void Write(BinaryWriter writer, ReportedValue value)
    {
        writer.Write(value.Path);
        writer.Write((byte)value.Type);
        if (value.Number is { } number)
            writer.Write(number);
        else
            writer.Write(value.Text!);
    }

    private static ReportedValue ReadValue(BinaryReader reader)
    {
        var path = ReadId(reader);
        var type = (ReportType)reader.ReadByte();
        return type switch
        {
            ReportType.Number or ReportType.Date => new(path, type, reader.ReadDecimal(), Text: null),
            ReportType.Choice => new(path, type, Number: null, ReadId(reader)),
            _ => new(path, type, Number: null, reader.ReadString()),
        };
    }

    private static void Write(BinaryWriter writer, DateOnly? day) => writer.Write(day?.DayNumber ?? Missing);

    private static DateOnly? ReadDay(BinaryReader reader) =>
        ReadNumber(reader) is { } number ? DateOnly.FromDayNumber(number) : null;

    private static int? ReadNumber(BinaryReader reader) => reader.ReadInt32() is not Missing and var read ? read : null;

    /// <summary>Ids are few and repeat in every case, so all cases share one copy of each.</summary>
    private static string ReadId(BinaryReader reader) => string.Intern(reader.ReadString());

    private static ImmutableArray<T> ReadList<T>(BinaryReader reader, Func<BinaryReader, T> read)
    {
        var items = ImmutableArray.CreateBuilder<T>(reader.Read7BitEncodedInt());
        while (items.Count < items.Capacity)
            items.Add(read(reader));
        return items.MoveToImmutable();
    }
}
