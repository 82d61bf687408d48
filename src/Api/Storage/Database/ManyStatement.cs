namespace Procedures.Api.Storage.Database;

/// <summary>
/// A statement about many rows, given by their keys. Fifty keys need as many commands as one key. There are only a few list sizes, because
/// every connection prepares one statement for each. Unused positions repeat the last key.
/// </summary>
/// <param name="sql">with <c>$keys</c> where they belong: "where id in ($keys)"</param>
/// <param name="others">the parameters $1, $2 … beside the keys</param>
internal sealed class ManyStatement(string sql, Column key, params Column[] others)
{
    private static readonly int[] Sizes = [1, 10, 50, 200, Most];

    private readonly Statement[] ofSize =
    [
        .. Sizes.Select(size => new Statement(
            sql.Replace(
                "$keys",
                string.Join(", ", Enumerable.Range(others.Length + 1, size).Select(number => $"${number}")),
                StringComparison.Ordinal
            ),
            [.. others, .. Enumerable.Repeat(key, size)]
        )),
    ];

    /// <param name="typedSql">see <see cref="TypedSql"/>: "where id in ($keys:int)"</param>
    public ManyStatement(string typedSql)
        : this(TypedSql.WithoutTypes(typedSql), TypedSql.Keys(typedSql), TypedSql.Parameters(typedSql)) { }

    /// <summary>The most keys in one query. More keys are split over several queries.</summary>
    public const int Most = 500;

    /// <summary>Returns the queries for these keys, or none if there are no keys.</summary>
    /// <param name="values">of the other parameters</param>
    public IEnumerable<Query> Of<T>(IEnumerable<T> keys, Action<Row> each, params object?[] values) =>
        Calls(keys, values).Select(call => new Query(call, each));

    /// <summary>Returns the calls of a statement that writes.</summary>
    public IEnumerable<Call> Calls<T>(IEnumerable<T> keys, params object?[] values) =>
        keys.Distinct()
            .Chunk(Most)
            .Select(some =>
            {
                var at = Array.FindIndex(Sizes, size => size >= some.Length);
                var filled = some.Concat(Enumerable.Repeat(some[^1], Sizes[at] - some.Length));
                return ofSize[at].With([.. values, .. filled.Cast<object?>()]);
            });
}
