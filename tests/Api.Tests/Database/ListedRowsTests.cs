using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Tests.Database;

/// <summary>Rows that go to the database column by column come back as if each had been put by itself.</summary>
public abstract class ListedRowsTests(StoreUnderTest store, string idType, string bytesType, string dayType)
{
    [Theory, InlineData(23), InlineData(24), InlineData(25), InlineData(51), InlineData(200), InlineData(2_003)]
    public async Task Every_kind_of_value_is_stored_whether_it_is_missing_new_or_as_in_the_rows_before(int count)
    {
        var random = new Random(count);
        var table = $"listed_{count}";
        await store.Store.WriteAsync([
            new Statement(
                $"create table {table} (n integer primary key, c {idType}, i integer, l bigint, s text, d {dayType}, b {bytesType}, f boolean)"
            ).With(),
        ]);
        var put = new Statement(
            $"insert into {table} (n, c, i, l, s, d, b, f) values ($1, $2, $3, $4, $5, $6, $7, $8)",
            Int,
            Column.Case,
            Int,
            Long,
            Str,
            Day,
            Bytes,
            Flag
        )
        {
            PutsRow = true,
        };
        object?[][] values =
        [
            [null, CaseIds.New(), CaseIds.New()],
            [null, new PersonId(0), new PersonId(7)],
            [null, 0L, long.MaxValue],
            [null, "", "Nguyễn Thị Mẫu", "'{\"a\"}', $1", new string('ữ', 3_000)],
            [null, new DateOnly(2026, 1, 5), new DateOnly(1930, 12, 31)],
            [null, Array.Empty<byte>(), new byte[] { 0, 255 }],
            [null, false, true],
        ];
        var rows = Enumerable
            .Range(0, count)
            .Select(n => (object?[])[n, .. values.Select(some => some[random.Next(some.Length)])])
            .ToArray();

        // write twice, because a statement keeps its last parameter values
        foreach (var given in new[] { rows.Reverse(), rows })
            await store.Store.WriteAsync([
                new Statement($"delete from {table}").With(),
                .. JoinedCalls.Join(given.Select(row => put.With(row))),
            ]);

        var read = new List<object?[]>();
        await store.Store.ReadAsync(
            default,
            new Query(new Statement($"select n, c, i, l, s, d, b, f from {table} order by n").With(), row =>
                read.Add([
                    row.Int(0),
                    row.CaseOrNull(1),
                    row.PersonOrNull(2),
                    row.IsNull(3) ? null : row.Long(3),
                    row.TextOrNull(4),
                    row.DayOrNull(5),
                    row.BytesOrNull(6),
                    row.IsNull(7) ? null : row.Flag(7),
                ])
            )
        );
        read.ShouldBe(rows);
    }
}

public sealed class ListedRowsOnSqliteTests(SqliteUnderTest store)
    : ListedRowsTests(store, "blob", "blob", "text"),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class ListedRowsOnPostgresTests(PostgresUnderTest store)
    : ListedRowsTests(store, "uuid", "bytea", "date"),
        IClassFixture<PostgresUnderTest>;
