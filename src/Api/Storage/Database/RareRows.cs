using Procedures.Organisations;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Reads those rows of a unit that meet a rare condition, such as being late. The database can start with the rare rows of the whole
/// province, or with all cases of the unit. PostgreSQL estimates which are fewer. SQLite cannot, so this class counts and tells it.
/// </summary>
/// <param name="condition">one comparison, which an index of the table serves</param>
/// <param name="select">makes the whole statement from the condition</param>
internal sealed class RareRows(string table, string condition, Func<string, string> select)
{
    /// <summary>About the cases of one commune in two years.</summary>
    public const int Many = 4_000;

    private readonly Statement plain = new(select(condition));
    private readonly Statement fromRareRows = new(select(Unlikely(condition)));
    private readonly Statement findMany = new(
        $"select 1 from {table} where {Unlikely(condition)} limit 1 offset {Many}"
    );

    /// <param name="parameters">of the condition</param>
    public async Task<Statement> StatementAsync(IDatabase database, string path, params object[] parameters)
    {
        if (database is not SqliteStore)
            return plain;
        var areFewer = path == OrganisationDirectory.Everywhere || !await database.AnyAsync(findMany.With(parameters));
        return areFewer ? fromRareRows : plain;
    }

    private static string Unlikely(string condition) => $"likelihood({condition}, 0.0001)";
}
