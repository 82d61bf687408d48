using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>An open case's number, with its subject.</summary>
/// <param name="Person">null: it is about its organisation</param>
public readonly record struct OpenCaseNumber(PersonId? Person, OrganisationId Organisation, string Number);

/// <param name="RunningVersion">null if the case is not running</param>
public sealed record KnownCase(
    string Procedure,
    OrganisationId Organisation,
    string Name,
    CaseId Id,
    int? RunningVersion
);

/// <summary>How many cases of a procedure are open in one organisation.</summary>
public sealed record OpenCaseCount(string Procedure, OrganisationId Organisation, int Cases);

/// <summary>Small questions about open cases, which commands ask before they change something.</summary>
[Singleton]
public sealed class OpenCaseStore(IDatabase database)
{
    private static readonly Statement OfProcedure = new(
        $"select subject_kind, subject_person, organisation, number from {CaseRows.ForAnybody} c where procedure = $1:text and status in ('running', 'suspended')"
    );
    private static readonly Statement CountAt = new(
        $"select count(*), count(parent) from {CaseRows.ForAnybody} c where organisation = $1:int and status in ('running', 'suspended')"
    );
    private static readonly Statement CountByPlace = new(
        $"select procedure, organisation, count(*) from {CaseRows.ForAnybody} c where status in ('running', 'suspended') group by procedure, organisation"
    );
    private static readonly Statement SubCasesAbout = new(
        $"select id from {CaseRows.ForSystem} c where subject_person in ($1:int, $2:int) and (parent is not null or exists (select 1 from sub_cases s where s.case_id = c.id)) and status in ('running', 'suspended') order by opened_at"
    );
    private static readonly Statement CasesBelow = new(
        $"select id from {CaseRows.ForAnybody} c where unit_path >= $1:text and unit_path < $2:text and status in ('running', 'suspended')"
    );
    private static readonly Statement ReadAll = new(
        $"select procedure, organisation, subject_name, id, case when status = 'running' then version end from {CaseRows.ForSystem}"
    );
    private static readonly Statement RunningOfPeriod = new(
        $"select id from {CaseRows.ForSystem} where procedure = $1:text and period = $2:text and status = 'running' order by number"
    );
    private static readonly Statement RunningAt = new(
        $"select id from {CaseRows.ForSystem} where organisation = $1:int and procedure = $2:text and status = 'running' order by number"
    );

    /// <summary>Restricted cases are not among them.</summary>
    public Task<List<OpenCaseNumber>> ListForProcedureAsync(string procedure, CancellationToken cancel) =>
        database.ListAsync(
            OfProcedure.With(procedure),
            row => new OpenCaseNumber(
                row.Text(0) == Subject.OrganisationKind ? null : row.PersonOrNull(1),
                row.Organisation(2),
                row.Text(3)
            ),
            cancel
        );

    /// <summary>Restricted cases are not counted.</summary>
    public Task<(long Open, long OfCampaigns)> CountAtAsync(OrganisationId organisation) =>
        database.SingleAsync(CountAt.With(organisation), row => (row.Long(0), row.Long(1)));

    /// <summary>Restricted cases are not counted.</summary>
    public Task<List<OpenCaseCount>> CountByPlaceAsync() =>
        database.ListAsync(CountByPlace.With(), row => new OpenCaseCount(
            row.Text(0),
            row.Organisation(1),
            (int)row.Long(2)
        ));

    /// <summary>Returns the open cases of a unit and below, except restricted cases.</summary>
    public Task<List<CaseId>> WithinAsync(string path) =>
        database.ListAsync(CasesBelow.With(path, UnitPaths.EndOf(path)), row => row.Case(0));

    /// <summary>Returns the open sub-cases about a member, secret ones included. They are for the system and are shown to nobody.</summary>
    public Task<List<CaseId>> SubCasesAboutAsync(PersonId person, CancellationToken cancel) =>
        database.ListAsync(SubCasesAbout.With(person, Concealed.Alias(person)), row => row.Case(0), cancel);

    /// <summary>Every case, with its version while it runs. For the demo, which plays the officials.</summary>
    public Task<List<KnownCase>> AllIncludingClosedAsync(CancellationToken cancel) =>
        database.ListAsync(
            ReadAll.With(),
            row => new KnownCase(row.Text(0), row.Organisation(1), row.DecryptedText(2), row.Case(3), row.IntOrNull(4)),
            cancel
        );

    /// <summary>The running cases of a procedure in one organisation, also secret ones. For the demo's start page.</summary>
    public Task<List<CaseId>> RunningAtAsync(string procedure, OrganisationId organisation) =>
        database.ListAsync(RunningAt.With(organisation, procedure), row => row.Case(0));

    /// <summary>The running cases of a procedure for one period. For the demo, which plays the officials.</summary>
    public Task<List<CaseId>> RunningAsync(string procedure, string period) =>
        database.ListAsync(RunningOfPeriod.With(procedure, period), row => row.Case(0));

    /// <summary>The whole states of cases that were found here. For the system: nobody is shown them.</summary>
    public async Task<IReadOnlyDictionary<CaseId, CaseState>> StatesAsync(
        IEnumerable<CaseId> cases,
        CancellationToken cancel = default
    ) => await StoredCases.ReadAsync(database.Reader(cancel), cases);
}
