using Procedures.Api.Storage.Database;

namespace Procedures.Api.Tests.Database;

public sealed class JoinedCallsTests
{
    private static readonly Statement Put = new(
        "insert into t (a, b) values ($1, $2) on conflict (a) do update set b = excluded.b",
        Column.Int,
        Column.Str
    )
    {
        PutsRow = true,
    };
    private static readonly Statement Delete = new("delete from t where a = $1", Column.Int);

    [Fact]
    public void Consecutive_inserts_into_one_table_are_joined()
    {
        Call[] calls =
        [
            Put.With(1, "a"),
            Delete.With(9),
            .. Enumerable.Range(2, 11).Select(number => Put.With(number, "b")),
        ];

        var joined = JoinedCalls.Join(calls).ToArray();

        joined.Select(call => call.Values.Length).ShouldBe([2, 1, 16, 4, 2]);
        joined[3]
            .Statement.Sql.ShouldBe(
                "insert into t (a, b) values ($1, $2), ($3, $4) on conflict (a) do update set b = excluded.b"
            );
        joined
            .Where(call => call.Statement != Delete)
            .SelectMany(call => call.Values.OfType<int>())
            .ShouldBe([1, .. Enumerable.Range(2, 11)]);
        JoinedCalls.Join(calls)[3].Statement.ShouldBeSameAs(joined[3].Statement);
    }

    [Fact]
    public void Many_inserts_are_sent_as_one_array_per_column()
    {
        var joined = JoinedCalls
            .Join([.. Enumerable.Range(1, 100).Select(number => Put.With(number, "a"))])
            .ShouldHaveSingleItem();

        joined.Statement.Sql.ShouldBe(
            "insert into t (a, b) select * from unnest($1, $2) on conflict (a) do update set b = excluded.b"
        );
        joined.Values.Cast<ValueList>().Select(list => list.Count).ShouldBe([100, 100]);
    }

    [Fact]
    public void Interleaved_inserts_are_grouped_by_table()
    {
        var second = new Statement("insert into u (a) values ($1)", Column.Int) { PutsRow = true };
        Call[] calls =
        [
            .. Enumerable.Range(1, 4).SelectMany(number => new[] { Put.With(number, "a"), second.With(number) }),
            Delete.With(9),
            second.With(5),
        ];

        var joined = JoinedCalls.Join(calls).ToArray();

        joined.Select(call => call.Statement.Sql.Split(' ')[2]).ShouldBe(["t", "u", "t", "u"]);
        joined.Select(call => call.Values.Length).ShouldBe([8, 4, 1, 1]);
        joined[2].Statement.ShouldBeSameAs(Delete);
    }
}
