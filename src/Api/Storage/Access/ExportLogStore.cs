using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>The entries of the audit log about exported lists of people.</summary>
[Singleton]
public sealed class ExportLogStore(IDatabase database)
{
    private static readonly Statement Since = new(
        "select acted_by, acted_by_name, at, people from administration_acts where people is not null and at >= $1:long order by at"
    );

    /// <summary>The oldest first.</summary>
    public Task<List<(PersonId By, string ByName, DateOnly Day, int People)>> SinceAsync(
        DateOnly since,
        CancellationToken cancel
    ) =>
        database.ListAsync(
            Since.With(Instant.StartOf(since)),
            row => (row.PersonOrNull(0) ?? default, row.Text(1), row.Instant(2).Day, row.Int(3)),
            cancel
        );
}
