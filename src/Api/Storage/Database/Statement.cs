using System.Collections.Concurrent;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Database;

/// <summary>How a value goes to the database.</summary>
internal enum Column
{
    Case,
    Int,
    Long,
    Str,
    Day,
    Bytes,
    Flag,
}

/// <summary>
/// A statement in SQL that both databases read. Its numbered parameters have fixed types, so each connection prepares it once.
/// The types are written in the SQL (see <see cref="TypedSql"/>). SQL that is put together from shared parts lists them instead.
/// </summary>
internal sealed class Statement(string sql, params Column[] columns)
{
    private const string ValuesClauseStart = "values (";

    private readonly ConcurrentDictionary<int, Statement> byRowCount = new();
    private Statement? listStatement,
        plainInsert;

    public Statement(string typedSql)
        : this(TypedSql.WithoutTypes(typedSql), TypedSql.Parameters(typedSql)) { }

    public string Sql { get; } = sql;
    public Column[] Columns { get; } = columns;

    /// <summary>True for a plain insert of one row that can be extended to several rows: parameters appear only in its list of values.</summary>
    public bool PutsRow { get; init; }

    /// <summary>A job's query whose time grows with the installation. It has no time limit, or the job would fail every night.</summary>
    public bool IsLong { get; init; }

    /// <summary>
    /// PostgreSQL plans it once for each connection, without looking at its values. Left to itself, the server may plan a prepared statement
    /// again at every call. Set it only where the same indexes serve all values.
    /// </summary>
    /// <remarks>
    /// Such a plan may read a whole table, so check it first on a province's data, with plan_cache_mode =
    /// force_generic_plan. Never set it on a statement that filters "records" by a parameter for the kind, because
    /// the kinds differ greatly in size.
    /// </remarks>
    public bool KeepsPlan { get; init; }

    /// <summary>
    /// Set if this statement inserts any number of that statement's rows. Each parameter is then the <see cref="ValueList"/> of its column.
    /// The SQL is for PostgreSQL; SQLite gets the rows instead.
    /// </summary>
    public Statement? ListsOf { get; private init; }

    public Call With(params object?[] values) =>
        values.Length == Columns.Length
            ? new Call(this, values)
            : throw new ArgumentException($"{values.Length} values for {Columns.Length} parameters: {Sql}");

    /// <summary>Returns this insert for a row that cannot exist yet, without the check for an existing row.</summary>
    public Statement ForNew() =>
        plainInsert
        ?? Interlocked.CompareExchange(
            ref plainInsert,
            new Statement(Sql[..FindValuesClause().End], Columns) { PutsRow = PutsRow },
            null
        )
        ?? plainInsert;

    public Statement ForLists()
    {
        if (listStatement is not null)
            return listStatement;
        var (begin, end) = FindValuesClause();
        return listStatement = new Statement(
            $"{Sql[..begin]}select * from unnest({string.Join(", ", Columns.Select((_, at) => $"${at + 1}"))}){Sql[end..]}",
            Columns
        )
        {
            ListsOf = this,
        };
    }

    public Statement ForRows(int count) => byRowCount.GetOrAdd(count, count =>
        {
            var (begin, end) = FindValuesClause();
            var rows = Enumerable
                .Range(0, count)
                .Select(row =>
                    $"({string.Join(", ", Enumerable.Range(row * Columns.Length + 1, Columns.Length).Select(number => $"${number}"))})"
                );
            return new Statement(
                $"{Sql[..begin]}values {string.Join(", ", rows)}{Sql[end..]}",
                [.. Enumerable.Repeat(Columns, count).SelectMany(columns => columns)]
            );
        });

    /// <summary>Finds the "values (…)" clause in the SQL.</summary>
    private (int Begin, int End) FindValuesClause()
    {
        var begin = Sql.IndexOf(ValuesClauseStart, StringComparison.Ordinal);
        return (begin, Sql.IndexOf(')', begin) + 1);
    }
}

/// <summary>A statement and its values: our own types or plain ones.</summary>
public sealed class Call
{
    internal Call(Statement statement, object?[] values) => (Statement, Values) = (statement, values);

    internal Statement Statement { get; }
    internal object?[] Values { get; }

    /// <summary>Converts our own types to the values that columns hold.</summary>
    internal static object? Plain(object? value) =>
        value switch
        {
            // PostgreSQL cannot store NUL, and nobody types it on purpose
            string text => text.Contains('\0', StringComparison.Ordinal)
                ? text.Replace("\0", "", StringComparison.Ordinal)
                : text,
            PersonId or OrganisationId or Confidentiality or KnownPart => (int)Number(value),
            Instant => Number(value),
            Enum member => member.ToId(),
            _ => value,
        };

    /// <summary>Converts a value to the number that a numeric column holds.</summary>
    internal static long Number(object value) =>
        value switch
        {
            int number => number,
            PersonId person => person.Value,
            OrganisationId organisation => organisation.Value,
            Instant instant => instant.Milliseconds,
            Confidentiality confidentiality => (int)confidentiality,
            KnownPart part => (int)part,
            _ => (long)value,
        };
}

/// <summary>A statement that returns rows, with the handler for each row.</summary>
public sealed class Query
{
    internal Query(Call call, Action<Row> onRow) => (Call, OnRow) = (call, onRow);

    internal Call Call { get; }
    internal Action<Row> OnRow { get; }
}
