using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Papers;

/// <summary>Finds the cases in which a paper may have been corrected. The caller checks access.</summary>
[Singleton]
public sealed class LaterPaperStore(IDatabase database)
{
    private static readonly Statement ReadCases = new(
        """
        select distinct case_id from papers
        where issuer = $1:int and code = $2:text and number <> $3:text and paper_date >= $4:day and case_id is not null
        """
    );

    /// <summary>Returns the cases that have issued another paper of this kind and issuer, on its day or later.</summary>
    public Task<List<CaseId>> CasesAsync(OrganisationId issuer, string code, string number, DateOnly date) =>
        database.ListAsync(ReadCases.With(issuer, code, number, date), row => row.Case(0));
}
