using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// The name and columns of a table that a backup copies. The source and the target can each be SQLite or PostgreSQL.
/// </summary>
internal sealed record BackupTable(string Name, string[] Columns, Column[] Types)
{
    public static BackupTable From(IEntityType type)
    {
        // computed columns are not copied, because the database computes them again
        var columns = type.GetProperties()
            .Where(column => column.ValueGenerated != ValueGenerated.OnAddOrUpdate)
            .ToArray();
        return new(
            type.GetTableName()!,
            [.. columns.Select(column => $"\"{column.GetColumnName()}\"")],
            [.. columns.Select(ColumnOf)]
        );
    }

    public IEnumerable<object?[]> ReadRows(DbConnection connection, DbTransaction snapshot)
    {
        using var command = connection.CreateCommand();
        command.Transaction = snapshot;
        command.CommandText = $"select {string.Join(", ", Columns)} from {Name}";
        command.CommandTimeout = 0;
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            var values = new object?[Types.Length];
            for (var i = 0; i < values.Length; i++)
                values[i] = reader.IsDBNull(i) ? null : new Row(reader).Value(i, Types[i]);
            yield return values;
        }
    }

    private static Column ColumnOf(IProperty column)
    {
        var declared = Nullable.GetUnderlyingType(column.ClrType) ?? column.ClrType;
        if (declared == typeof(CaseId))
            return Column.Case;
        var stored = column.GetTypeMapping().Converter?.ProviderClrType ?? declared;
        return Type.GetTypeCode(Nullable.GetUnderlyingType(stored) ?? stored) switch
        {
            TypeCode.Int32 => Column.Int,
            TypeCode.Int64 => Column.Long,
            TypeCode.String => Column.Str,
            TypeCode.Boolean => Column.Flag,
            _ when stored == typeof(DateOnly) => Column.Day,
            _ when stored == typeof(byte[]) => Column.Bytes,
            _ => throw new InvalidOperationException(
                $"Backups do not support the type of {column.DeclaringType.ShortName()}.{column.Name}."
            ),
        };
    }
}
