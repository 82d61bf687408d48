using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>People or organisations of a scope whose cases are opened and counted in one commit.</summary>
public sealed class PlannedBlock(
    CampaignStore campaigns,
    ReferenceDataCache referenceData,
    CaseClock clock,
    StoredCampaign campaign,
    int procedureIndex,
    List<PlannedRow> rows,
    IReadOnlyList<OpenCase> openings
) : OpeningPlan(openings)
{
    private static readonly Statement ReadNumber = new($"select number from {CaseRows.ForSystem} where id = $1:case");
    private static readonly Statement ReadName = new("select name from persons where id = $1:int");

    private readonly SubCaseCount counts = new(campaign.Id, campaign.Step);
    private readonly List<Call> moved = [],
        excluded = [];

    public long Last => rows[^1].Row;
    public override IEnumerable<Call> Before => counts.Calls.Concat(moved);
    public override IEnumerable<Call> After => excluded;

    public override async Task<bool> IsStillValidAsync(Func<Query[], Task> read) =>
        (
            await campaigns.PlannedAsync(read, campaign, procedureIndex, rows[0].Row - 1, rows.Count, lockRows: true)
        ).SequenceEqual(rows);

    public override async Task RecordResultAsync(Func<Query[], Task> read, int index, RunResult result)
    {
        var row = rows[index];
        var opening = Openings[index];
        var planned = new SubCaseRow
        {
            Parent = campaign.Id,
            Step = campaign.Step,
            Row = row.Row,
            Organisation = row.Organisation,
            Person = row.Person,
            UnitPath = row.UnitPath,
            Grassroots = row.Grassroots,
            State = SubCaseRow.Planned,
            Added = row.Added,
        };
        switch (result)
        {
            case RunResult.Done done:
                var place = PlaceOf(row, opening);
                if (place != (row.UnitPath, row.Grassroots))
                    moved.Add(
                        SubCaseStatements.MoveRow.With(
                            campaign.Id,
                            campaign.Step,
                            row.Row,
                            opening.Organisation,
                            place.UnitPath,
                            place.Grassroots
                        )
                    );
                counts.Change(
                    planned,
                    SubCaseCalls.RowOf(done.Case, done.Case.Parent!, place.UnitPath, place.Grassroots) with
                    {
                        Added = row.Added,
                    }
                );
                break;
            // a subject who could not get a case stays in the scope with the reason, and is counted separately
            default:
                var reason = result switch
                {
                    RunResult.Refused { Other: { } other } => await AlreadyOpenReasonAsync(row, other, read),
                    RunResult.Refused refused => refused.Refusal.Sentence.Vi,
                    _ => "Quy trình của hồ sơ này đã ngừng sử dụng.",
                };
                excluded.Add(SubCaseStatements.Exclude.With(campaign.Id, campaign.Step, row.Row, reason));
                counts.Change(planned, planned with { State = SubCaseRow.Excluded, Reason = reason });
                break;
        }
    }

    /// <summary>Returns the case's place in the tree, which is usually the planned one.</summary>
    private (string UnitPath, OrganisationId Grassroots) PlaceOf(PlannedRow row, OpenCase opening)
    {
        var directory = referenceData.Current.Directory;
        var today = clock.Today;
        return directory.PathAt(opening.Organisation, today) is var path && path == row.UnitPath
            ? (path, row.Grassroots)
            : (path, SubCaseCalls.GrassrootsOf(opening.Organisation, directory, today));
    }

    private async Task<string> AlreadyOpenReasonAsync(PlannedRow row, CaseId other, Func<Query[], Task> read)
    {
        var number = "";
        var name = referenceData.Current.Directory.NameOf(row.Organisation);
        await read([new Query(ReadNumber.With(other), found => number = found.Text(0))]);
        if (row.Person is { } person)
            await read([new Query(ReadName.With(person), found => name = found.Text(0))]);
        return CampaignRefusals.OpenAlready(name, number).Sentence.Vi;
    }
}
