namespace Procedures.Api.Storage.Database;

/// <summary>
/// A statement about many rows at once, named by their keys: a list of fifty costs as many commands as one of a single row. There are few sizes, for each is a statement that
/// every connection prepares; in places that are left over the last key stands once more.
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

    /// <summary>So many keys go in one query; of more there are several.</summary>
    public const int Most = 500;

    /// <summary>Without a key there is nothing to ask.</summary>
    /// <param name="values">of the other parameters</param>
    public IEnumerable<Query> Of<T>(IEnumerable<T> keys, Action<Row> each, params object?[] values) =>
        Calls(keys, values).Select(call => new Query(call, each));

    /// <summary>The same for a statement that writes.</summary>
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
