using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Secrecy;

namespace Procedures.Api.Storage.Register;

/// <summary>Finds organisations by name or code; the tree itself is in memory (<see cref="ReferenceData.Directory"/>).</summary>
public sealed class OrganisationStore(IDatabase database)
{
    /// <summary>Returns the ids of the first matches, ordered by code, which lists the tree from the top.</summary>
    public async Task<ImmutableArray<OrganisationId>> SearchAsync(
        string query,
        int limit = 50,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        return
        [
            .. await db
                .Organisations.Matching(query, row => row.Search)
                .OrderBy(row => row.Code)
                .Take(Cursor.Size(limit))
                .Select(row => row.Id)
                .ToListAsync(cancel),
        ];
    }
}
