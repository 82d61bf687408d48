using Procedures.Organisations;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Reads the rows of a unit and of all units below it. For the whole province it leaves the paths out, because SQLite would
/// read their index from end to end, and look up every row.
/// </summary>
/// <param name="column">holds the path of a row</param>
/// <param name="select">makes the statement from the condition on the path</param>
/// <param name="otherParameters">how many parameters the statement has without that condition</param>
internal sealed class UnitStatement(string column, Func<string, string> select, int otherParameters = 0)
{
    private readonly Statement ofProvince = new(select("true"));
    private readonly Statement ofUnit = new(
        select($"{column} >= ${otherParameters + 1}:text and {column} < ${otherParameters + 2}:text")
    );

    public Call With(string path, params object?[] others) =>
        path == OrganisationDirectory.Everywhere
            ? ofProvince.With(others)
            : ofUnit.With([.. others, path, UnitPaths.EndOf(path)]);
}
