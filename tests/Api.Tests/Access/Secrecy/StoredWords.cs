using System.Text;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>Searches a database as somebody would who has a copy of it and no key.</summary>
internal static class StoredWords
{
    private static readonly BackupTable[] OutsideTheModel =
    [
        new("search_texts", ["terms"], [Column.Str]),
        new("report_cases", ["content"], [Column.Bytes]),
    ];

    /// <summary>Every column of every table that holds the words, spelled or folded as search does, in packed texts too.</summary>
    public static async Task<HashSet<string>> ColumnsWithAsync(this IDatabase database, string words)
    {
        var folded = TextFolding.Fold(words);
        var found = new HashSet<string>();
        await using var db = database.Open();
        foreach (var table in db.Model.GetEntityTypes().Select(BackupTable.From).Concat(OutsideTheModel))
        foreach (
            var (column, type) in table
                .Columns.Zip(table.Types)
                .Where(pair => pair.Second is Column.Str or Column.Bytes)
        )
        {
            var read = new Statement($"select distinct {column} from {table.Name} where {column} is not null");
            var texts = await database.ListAsync(read.With(), row =>
                type == Column.Str ? row.Text(0) : Unpacked(row.Bytes(0))
            );
            if (texts.Any(text => TextFolding.Fold(text).Contains(folded, StringComparison.Ordinal)))
                found.Add($"{table.Name}.{column.Trim('"')}");
        }
        return found;
    }

    /// <summary>Decompresses packed text. Other bytes are read as UTF-8.</summary>
    public static string Unpacked(byte[] stored)
    {
        var text = Encoding.UTF8.GetString(stored is [_, 0x28, 0xB5, 0x2F, 0xFD, ..] ? Packed.Open(stored) : stored);
        // Random bytes may spell this code point, which cannot be normalised.
        return text.Replace('\uFFFE', ' ');
    }
}
