using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>Which officers are asked to agree to corrections. No restricted step has such a row.</summary>
[Singleton]
public sealed class WaitingCorrectionStore(IDatabase database)
{
    private static readonly Statement Add = new(
        "insert into waiting_corrections (case_id, step, person) values ($1:case, $2:text, $3:int)"
    );
    private static readonly Statement Drop = new(
        "delete from waiting_corrections where case_id = $1:case and step = $2:text"
    );
    private static readonly Statement Read = new(
        "select distinct case_id from waiting_corrections where person = $1:int order by case_id"
    );

    /// <summary>
    /// The cases in which somebody is asked. The caller reads each of them through the access filter.
    /// </summary>
    public Task<List<CaseId>> CasesOfAsync(PersonId officer) =>
        database.ListAsync(Read.With(officer), row => row.Case(0));

    /// <summary>Returns the rows to write together with the entry.</summary>
    internal static IEnumerable<Call> BuildCalls(CaseId @case, CaseEntry entry)
    {
        foreach (var @event in entry.Events)
            if (@event is CorrectionProposed { Correction.Step: var step } proposed)
            {
                yield return Drop.With(@case, step);
                foreach (var officer in proposed.To.DistinctBy(officer => officer.Person))
                    yield return Add.With(@case, step, officer.Person);
            }
            else if (CorrectionRights.AnsweredStep(@event) is { } answered)
            {
                yield return Drop.With(@case, answered);
            }
    }
}
