using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>Every row of every table, as a thief without the key reads it.</summary>
internal sealed class StolenRows
{
    /// <param name="People">the values of its columns that hold a person</param>
    /// <param name="Text">all its other values that are not encrypted, folded</param>
    private sealed record StolenRow(string Table, int[] People, string Text);

    private readonly List<StolenRow> rows = [];

    public static async Task<StolenRows> OfAsync(IDatabase database)
    {
        var stolen = new StolenRows();
        await using var db = database.Open();
        foreach (var entity in db.Model.GetEntityTypes())
        {
            var table = BackupTable.From(entity);
            var ofPeople = entity
                .GetProperties()
                .Where(column => (Nullable.GetUnderlyingType(column.ClrType) ?? column.ClrType) == typeof(PersonId))
                .Select(column => $"\"{column.GetColumnName()}\"")
                .ToHashSet();
            var read = new Statement($"select {string.Join(", ", table.Columns)} from {table.Name}");
            stolen.rows.AddRange(await database.ListAsync(read.With(), row => Read(row, table, ofPeople)));
        }
        return stolen;
    }

    /// <summary>The tables with a row that names the person, by number or by name, beside one of the words.</summary>
    public IEnumerable<string> Tying(MemberRecord person, params IEnumerable<string> words)
    {
        var name = TextFolding.Fold(person.Name);
        var inJson = new Regex($@"[:,\[]{person.Id}[,}}\]]");
        var folded = words.Select(TextFolding.Fold).ToArray();
        return rows.Where(row => row.People.Contains(person.Id.Value) || Has(row, name) || inJson.IsMatch(row.Text))
            .Where(row => folded.Any(word => Has(row, word)))
            .Select(row => row.Table)
            .Distinct();
    }

    private static bool Has(StolenRow row, string word) => row.Text.Contains(word, StringComparison.Ordinal);

    private static StolenRow Read(Row row, BackupTable table, HashSet<string> ofPeople)
    {
        var people = new List<int>();
        var texts = new List<string>();
        foreach (var (column, type) in table.Types.Index().Where(column => !row.IsNull(column.Index)))
        {
            if (ofPeople.Contains(table.Columns[column]))
                people.Add(row.Int(column));
            else if (type == Column.Bytes)
                texts.Add(StoredWords.Unpacked(row.Bytes(column)));
            else
                texts.Add(Convert.ToString(row.Value(column, type), CultureInfo.InvariantCulture)!);
        }
        var readable = texts.Where(text => !text.Contains(DataCipher.TextMark, StringComparison.Ordinal));
        return new(table.Name, [.. people], TextFolding.Fold(string.Join(' ', readable)));
    }
}
