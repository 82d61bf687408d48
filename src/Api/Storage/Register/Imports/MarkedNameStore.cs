using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;

namespace Procedures.Api.Storage.Register.Imports;

public sealed record MarkedName(PersonId Person, string Name, OrganisationId Cell);

/// <summary>Finds the members whose names have a mark that Unicode cannot join with its letter, such as the breve of "ơ̆".</summary>
[Singleton]
public sealed class MarkedNameStore(IDatabase database)
{
    /// <summary>Lists them within the reader's units, in the order of the list of members.</summary>
    public async Task<IReadOnlyList<MarkedName>> ListAsync(ReadScope scope, CancellationToken cancel = default)
    {
        await using var db = database.Open();
        return await db
            .Persons.Where(AccessFilter.WithinAny<PersonRow>(scope.UnitPaths, row => row.UnitPath))
            .Where(PersonRow.IsMember)
            // the search column has the same letters without their marks
            .Where(row => row.Name.Length > row.Search.Length)
            .OrderBy(row => row.Sorted)
            .Select(row => new MarkedName(row.Id, row.Name, row.Cell))
            .ToListAsync(cancel);
    }
}
