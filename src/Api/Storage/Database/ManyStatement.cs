namespace Procedures.Api.Storage.Database;

/// <summary>
/// A statement about many rows, given by their keys. Fifty keys need as many commands as one key. There are only a few list sizes, because
/// every connection prepares one statement for each. Unused positions repeat the last key.
/// </summary>
/// <param name="sql">with <c>$keys</c> where they belong: "where id in ($keys)"</param>
/// <param name="others">the parameters $1, $2 … beside the keys</param>
internal sealed class ManyStatement(string sql, Column key, params Column[] others)
{
    /// <summary>For more keys, PostgreSQL may scan the table. It can then hash the keys only if it plans with their values.</summary>
    private const int MaxKeysOfKeptPlan = 100;

    private static readonly int[] Sizes = [1, 10, 50, MaxKeysOfKeptPlan, 200, MaxKeys];

    private Statement[]? statementsBySize;

    /// <param name="typedSql">see <see cref="TypedSql"/>: "where id in ($keys:int)"</param>
    public ManyStatement(string typedSql)
        : this(TypedSql.WithoutTypes(typedSql), TypedSql.Keys(typedSql), TypedSql.Parameters(typedSql)) { }

    /// <summary>The most keys in one query. More keys are split over several queries.</summary>
    public const int MaxKeys = 500;

    /// <inheritdoc cref="Statement.KeepsPlan"/>
    public bool KeepsPlan { get; init; }

    /// <summary>Returns the queries for these keys, or none if there are no keys.</summary>
    /// <param name="values">the values of the other parameters</param>
    public IEnumerable<Query> BuildQueries<T>(IEnumerable<T> keys, Action<Row> onRow, params object?[] values) =>
        Calls(keys, values).Select(call => new Query(call, onRow));

    /// <summary>Returns the calls of a statement that writes.</summary>
    public IEnumerable<Call> Calls<T>(IEnumerable<T> keys, params object?[] values) =>
        keys.Distinct()
            .Chunk(MaxKeys)
            .Select(chunk =>
            {
                var at = Array.FindIndex(Sizes, size => size >= chunk.Length);
                var padded = chunk.Concat(Enumerable.Repeat(chunk[^1], Sizes[at] - chunk.Length));
                statementsBySize ??= Array.ConvertAll(Sizes, BuildForSize);
                return statementsBySize[at].With([.. values, .. padded.Cast<object?>()]);
            });

    private Statement BuildForSize(int size)
    {
        var keys = string.Join(", ", Enumerable.Range(others.Length + 1, size).Select(number => $"${number}"));
        return new(sql.Replace("$keys", keys, StringComparison.Ordinal), [.. others, .. Enumerable.Repeat(key, size)])
        {
            KeepsPlan = KeepsPlan && size <= MaxKeysOfKeptPlan,
        };
    }
}
