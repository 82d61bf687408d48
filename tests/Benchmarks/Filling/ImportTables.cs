using System.Text.RegularExpressions;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;

namespace Procedures.Benchmarks.Filling;

/// <summary>Turns the rows of steps into tables to import. If a row is written twice, the last write wins.</summary>
internal static partial class ImportTables
{
    public static IEnumerable<ImportTable> Of(IEnumerable<Call> calls)
    {
        var tables = new Dictionary<Statement, Dictionary<(object?, object?, object?), object?[]>>();
        var keyLengths = new Dictionary<Statement, int>
        {
            [StepStatements.InsertCase] = 1,
            [StepStatements.InsertEvent] = 2,
            [StepStatements.PutWorkItem] = 2,
            [StepStatements.PutAssignee] = 3,
            [StepStatements.PutDeadline] = 2,
            [StepStatements.OpenSubject] = 3,
        };
        foreach (var call in calls)
        {
            if (call.Statement == StepStatements.DropDrafts)
                continue;
            var (statement, keyLength) = keyLengths.FirstOrDefault(entry =>
                entry.Key == call.Statement || entry.Key.ForNew() == call.Statement
            );
            if (statement is null)
                throw new InvalidOperationException($"No open case writes this: {call.Statement.Sql}");
            if (!tables.TryGetValue(statement, out var rows))
                tables.Add(statement, rows = []);
            rows[(call.Values[0], keyLength > 1 ? call.Values[1] : null, keyLength > 2 ? call.Values[2] : null)] =
                call.Values;
        }
        return tables.Select(table => TableOf(table.Key, table.Value.Values));
    }

    private static ImportTable TableOf(Statement statement, IEnumerable<object?[]> rows)
    {
        var insert = Insert().Match(statement.Sql);
        return new ImportTable(
            insert.Groups[1].Value,
            insert.Groups[2].Value.Split(',', StringSplitOptions.TrimEntries),
            statement.Columns,
            rows
        );
    }

    [GeneratedRegex(@"^\s*insert into (\w+) \(([^)]+)\)")]
    private static partial Regex Insert();
}
