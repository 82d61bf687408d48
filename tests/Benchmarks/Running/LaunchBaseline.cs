using System.Diagnostics;
using Microsoft.Data.Sqlite;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// The lower bound for the time of a launch: SQLite copies the rows that it left, from file to file, with as many cases
/// in a commit. Nobody reads, decides or counts anything.
/// </summary>
internal static class LaunchBaseline
{
    private static readonly string[] Tables =
    [
        "case_events",
        "cases",
        "work_items",
        "work_item_assignees",
        "open_subjects",
    ];

    public static async Task<TimeSpan> CopyAsync(Database launched, Database into, int block)
    {
        // it makes the tables
        await using (await Host.StartAsync(into)) { }
        using var connection = new SqliteConnection($"Data Source={into.Connection};Pooling=false");
        connection.Open();
        Execute(
            "pragma journal_mode = wal; pragma synchronous = full; pragma wal_autocheckpoint = 4000; pragma cache_size = -16000; pragma foreign_keys = off"
        );
        Execute($"attach '{launched.Connection}' as launched");
        Execute(
            "insert into sub_cases select * from launched.sub_cases; update sub_cases set state = 'planned', case_id = null, next_due = null, due_1 = null"
        );
        var last = Number("select max(rowid) from launched.sub_cases");

        var started = Stopwatch.GetTimestamp();
        for (var first = 0L; first < last; first += block)
        {
            // rows are numbered as they came, and the campaign's own case came first
            var inBlock = $"rowid > {first} and rowid <= {first + block}";
            Execute(
                $"""
                begin immediate;
                {string.Join(
                    '\n',
                    Tables.Select(table => $"insert into {table} select * from launched.{table} where {inBlock};")
                )}
                update sub_cases set (state, case_id, next_due, due_1) = (select state, case_id, next_due, due_1 from launched.sub_cases one where one.rowid = sub_cases.rowid) where {inBlock};
                commit
                """
            );
        }
        return Stopwatch.GetElapsedTime(started);

        void Execute(string sql)
        {
            using var command = connection.CreateCommand();
            command.CommandText = sql;
            command.CommandTimeout = 0;
            command.ExecuteNonQuery();
        }

        long Number(string sql)
        {
            using var command = connection.CreateCommand();
            command.CommandText = sql;
            return (long)command.ExecuteScalar()!;
        }
    }
}
