using Procedures.Organisations;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Chooses the statement that reads a unit's rows with a rare condition, such as being overdue. The database can start with
/// the matching rows of the whole province, or with all cases of the unit. PostgreSQL estimates which are fewer. SQLite cannot,
/// so it gets a hint to start with the matching rows, unless they are too many.
/// </summary>
/// <param name="condition">one comparison, which an index of the table serves</param>
/// <param name="select">makes the whole statement from the condition</param>
internal sealed class RareRows(string table, string condition, Func<string, string> select)
{
    /// <summary>More matching rows than this are not rare. A commune has about this many cases in two years.</summary>
    public const int MaxCount = 4_000;

    private readonly Statement withoutHint = new(select(condition));
    private readonly Statement withHint = new(select(Unlikely(condition)));
    private readonly Statement findRowOverLimit = new(
        $"select 1 from {table} where {Unlikely(condition)} limit 1 offset {MaxCount}"
    );

    /// <param name="parameters">the values of the condition's parameters</param>
    public async Task<Statement> StatementAsync(IDatabase database, string path, params object[] parameters)
    {
        if (database is not SqliteStore)
            return withoutHint;
        var needsHint =
            path == OrganisationDirectory.Everywhere || !await database.AnyAsync(findRowOverLimit.With(parameters));
        return needsHint ? withHint : withoutHint;
    }

    private static string Unlikely(string condition) => $"likelihood({condition}, 0.0001)";
}
