using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Requests;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>A unit that was asked, read from its row in the request's campaign.</summary>
/// <param name="Asking">the case that asked the unit: the request, or an answer that passed the request on</param>
/// <param name="Case">the unit's case; null: it is not opened yet</param>
/// <param name="Due">null once the unit has answered</param>
public sealed record AnswerRow(
    CaseId Asking,
    CaseId? Case,
    OrganisationId Unit,
    string UnitPath,
    bool IsDone,
    DateOnly? Due,
    RequestAnswer Answer
);

/// <summary>How many requests a unit got through one step of one version of a workflow.</summary>
public sealed record ReceivedCount(string Version, string Step, OrganisationId Unit, int InYear, int InMonth);

/// <summary>Reads the answers to requests from the rows of their campaigns, never from a case. The caller checks who may see them.</summary>
[Singleton]
public sealed class AnswerStore(IDatabase database)
{
    private const string IsAsked = "s.state in ('planned', 'open', 'done', 'ended')";

    internal const string IsCollecting = $"step in ('{RequestSteps.Collect}', '{RequestSteps.Below}')";

    private static readonly string IsValid =
        $"{ByClass.Unrestricted} and exists (select 1 from {CaseRows.ForSystem} c where c.id = p.case_id and {CaseRows.NotMistaken})";

    private static readonly ManyStatement ReadAnswers = new(
        $"""
        select s.parent, s.case_id, s.organisation, s.unit_path, s.state, s.next_due, s.shown from sub_cases s
        where s.parent in ($keys:case) and s.{IsCollecting} and {IsAsked} order by s.parent, s.step, s."row"
        """
    );

    private static readonly Statement ReadSent = new(
        $"""
        select p.case_id from campaigns p where p.organisation = $1:int and p.launched_at >= $2:long and p.launched_at < $3:long
        and p.{IsCollecting} and {IsValid} order by p.launched_at, p.case_id
        """
    );

    private static readonly Statement ReadReceived = new(
        $"""
        select p.definition_version, p.step, s.organisation, count(*), count(case when p.launched_at >= $2:long then 1 end)
        from campaigns p cross join sub_cases s where p.launched_at >= $1:long and p.{IsCollecting} and {IsValid}
        and s.parent = p.case_id and s.unit_path >= $3:text and s.unit_path < $4:text and {IsAsked}
        group by p.definition_version, p.step, s.organisation
        """
    );

    /// <summary>Returns the units that these cases have asked.</summary>
    public async Task<List<AnswerRow>> ListAsync(IEnumerable<CaseId> askingCases, CancellationToken cancel)
    {
        var rows = new List<AnswerRow>();
        await database.ReadAllAsync(ReadAnswers.BuildQueries(askingCases, row => rows.Add(Read(row))), cancel);
        return rows;
    }

    /// <summary>Returns the cases in which a committee may have asked its units between two days, both included.</summary>
    public Task<List<CaseId>> SentAsync(
        OrganisationId asker,
        DateOnly first,
        DateOnly last,
        CancellationToken cancel
    ) =>
        database.ListAsync(
            ReadSent.With(asker, Instant.StartOf(first), Instant.StartOf(last.AddDays(1))),
            row => row.Case(0),
            cancel
        );

    /// <summary>Counts what the units within a path were asked in a day's year and in its month.</summary>
    public Task<List<ReceivedCount>> ReceivedAsync(string path, DateOnly today) =>
        database.ListAsync(
            ReadReceived.With(
                Instant.StartOf(new DateOnly(today.Year, 1, 1)),
                Instant.StartOf(new DateOnly(today.Year, today.Month, 1)),
                path,
                UnitPaths.EndOf(path)
            ),
            row => new ReceivedCount(row.Text(0), row.Text(1), row.Organisation(2), (int)row.Long(3), (int)row.Long(4))
        );

    /// <summary>Returns what a row stores as "shown". An answer may list people, so it is encrypted like its case.</summary>
    internal static object? ShownOf(SubCaseRow row) =>
        row is { Step: RequestSteps.Collect or RequestSteps.Below, Shown: { } answer }
            ? Concealed.Text(answer)
            : row.Shown;

    private static AnswerRow Read(Row row) =>
        new(
            row.Case(0),
            row.CaseOrNull(1),
            row.Organisation(2),
            row.Text(3),
            row.Text(4) == SubCaseRow.Done,
            row.DayOrNull(5),
            RequestAnswer.Read(row.DecryptedTextOrNull(6))
        );
}
