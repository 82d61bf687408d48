using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Campaigns;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>Writes the rows that a year of meetings, proposals, circulated resolutions and tasks would leave.</summary>
internal sealed class ABusyYear(Installation office)
{
    private int number;

    private Instant Now => office.Get<CaseClock>().Now;
    private DateOnly Today => Now.Day;

    public ImmutableArray<Organisation> Cells =>
        [
            .. office.Directory.All.Where(organisation =>
                OrganisationTypes.IsCell(office.Directory.TypeAt(organisation.Id, Today))
            ),
        ];

    /// <summary>Something for every figure of the board.</summary>
    public async Task FillAsync()
    {
        var cells = Cells;
        foreach (var month in new[] { "2026-07", "2026-08", "2026-09", "2026-10" })
        {
            await OpenAsync("cell-meeting", cells[0], "held", month);
            await OpenAsync("cell-meeting", cells[1], month == "2026-08" ? PeriodEnds.NotHeld : "held", month);
        }
        foreach (var cell in cells[..2])
            await OpenAsync("thematic-meeting", cell, "held", "2026-Q3");

        foreach (var outcome in new[] { "answered", "merged", null, null, null })
            await OpenAsync("proposal", cells[0], outcome);

        var congresses = await LaunchAsync("congress-campaign", "congresses");
        foreach (var (at, cell) in cells.Index())
            await PutAsync(
                congresses,
                at,
                cell,
                at < 2 ? SubCaseRow.Done
                    : at == 2 ? SubCaseRow.Planned
                    : SubCaseRow.Open,
                doneOn: at < 2 ? Today.AddDays(-9) : null
            );

        var tasks = await LaunchAsync("work-programme", "tasks");
        foreach (var (at, result) in new[] { "in-time", "in-time", "late", null, null }.Index())
            await PutAsync(
                tasks,
                at,
                cells[at % cells.Length],
                result is null ? SubCaseRow.Open : SubCaseRow.Done,
                result,
                result is null ? null : Today.AddDays(-3),
                null,
                default,
                new(Today.AddDays(-5), result is null ? null : Today.AddDays(-6))
            );
        // due next year: no part of this one
        await PutAsync(tasks, 9, cells[0], SubCaseRow.Open, null, null, null, default, new(Today.AddDays(60), null));

        foreach (var text in Enumerable.Range(0, 3))
            await CirculateAsync(text, (cells[0], 18, 21), (cells[1], null, 12));

        foreach (var cell in cells[..2])
            await LateAsync(await OpenAsync("transfer", cell), cell);
        await NoteAsync(cells[0], RecordKinds.Congress, new { seats = 5 });
        await SeatCommitteeAsync(cells[1]);
        await NoteAsync(
            cells[1],
            RecordKinds.Profile,
            new
            {
                cellKind = "residential",
                villages = new[]
                {
                    new
                    {
                        name = "Thôn 1",
                        head = "Rơ Châm Mẫu",
                        headIsMember = true,
                        headIsSecretary = true,
                    },
                    new
                    {
                        name = "Thôn 2",
                        head = "Siu Mẫu",
                        headIsMember = true,
                        headIsSecretary = false,
                    },
                    new
                    {
                        name = "Thôn 3",
                        head = "Kpă Mẫu",
                        headIsMember = false,
                        headIsSecretary = false,
                    },
                },
            }
        );
    }

    private async Task SeatCommitteeAsync(Organisation cell)
    {
        var seatTwo = new Statement(
            """
            insert into body_members (organisation, body, person, name, valid_from)
            select cell, $2:text, id, name, $3:day from persons where cell = $1:int order by id limit 2
            """
        );
        await office.Store.WriteAsync([
            seatTwo.With(cell.Id, Bodies.CellCommittee, Today.AddDays(-30)),
            ReferenceDataCache.BuildInvalidateCall(),
        ]);
        await office.Get<ReferenceDataCache>().RefreshAsync();
    }

    /// <param name="outcome">null: it is open</param>
    public async Task<CaseId> OpenAsync(
        string procedure,
        Organisation at,
        string? outcome = null,
        string? period = null,
        CaseStatus? status = null
    )
    {
        var id = CaseIds.New();
        await office.Store.WriteAsync([
            StepStatements.InsertCase.With(
                id,
                $"{procedure}-{++number}",
                procedure,
                VersionOf(procedure),
                at.Id,
                PathOf(at),
                Subject.OrganisationKind,
                null,
                at.Name,
                "",
                0,
                status ?? (outcome is null ? CaseStatus.Running : CaseStatus.Finished),
                outcome,
                Now,
                outcome is null ? null : (Instant?)Now,
                1,
                0,
                new byte[32],
                null,
                null,
                period,
                null,
                null
            ),
        ]);
        return id;
    }

    /// <summary>A step of a case is done with an outcome.</summary>
    public Task DoneAsync(CaseId @case, string step, string outcome) =>
        office.Store.WriteAsync([
            StepStatements.PutWorkItem.With(
                @case,
                1,
                step,
                0,
                WorkItemRow.Done,
                1,
                null,
                false,
                Now,
                Now,
                null,
                outcome,
                null,
                false,
                "/",
                null,
                null
            ),
        ]);

    /// <summary>Adds a resolution that had to be circulated by today.</summary>
    /// <param name="cells">Members reached and expected in each cell. Null: the cell has not reported.</param>
    public async Task CirculateAsync(int at, params (Organisation Cell, int? Reached, int Expected)[] cells)
    {
        var text = await LaunchAsync("dissemination", "reach");
        foreach (var (row, (cell, reached, expected)) in cells.Index())
            await PutAsync(
                text,
                row,
                cell,
                reached == expected ? SubCaseRow.Done : SubCaseRow.Open,
                null,
                null,
                new { reached = reached ?? 0, expected },
                new MilestoneDay(Today.AddDays(-at), reached is null ? null : Today.AddDays(-at))
            );
    }

    public async Task<(CaseId Case, string Step)> LaunchAsync(string procedure, string step)
    {
        var root = office.Directory.Get(office.Directory.Root);
        var id = await OpenAsync(procedure, root);
        var launched = new CampaignLaunched(
            step,
            procedure,
            Today,
            ImmutableSortedDictionary<string, JsonElement>.Empty,
            [],
            []
        );
        await office.Store.WriteAsync([
            SubCaseStatements.Launch.With(
                id,
                step,
                procedure,
                VersionOf(procedure),
                root.Id,
                0,
                Now,
                CaseJson.Write([launched])
            ),
        ]);
        return (id, step);
    }

    public Task PutAsync(
        (CaseId Case, string Step) campaign,
        int at,
        Organisation cell,
        string state,
        string? result = null,
        DateOnly? doneOn = null,
        object? shown = null,
        params MilestoneDay[] milestones
    ) =>
        office.Store.WriteAsync([
            SubCaseStatements.BuildPutCall(
                new SubCaseRow
                {
                    Parent = campaign.Case,
                    Step = campaign.Step,
                    Row = new ScopeKey(0, at + 1).Row,
                    Organisation = cell.Id,
                    UnitPath = PathOf(cell),
                    Grassroots = cell.Id,
                    State = state,
                    Result = result,
                    DoneOn = doneOn,
                    Shown = shown is null ? null : JsonSerializer.Serialize(shown),
                    Milestones = [.. milestones],
                }
            ),
        ]);

    private Task LateAsync(CaseId @case, Organisation at) =>
        office.Store.WriteAsync([
            StepStatements.PutDeadline.With(
                @case,
                1,
                "reception",
                false,
                false,
                null,
                true,
                Today.AddDays(-40),
                Today.AddDays(-4),
                true,
                false,
                null,
                PathOf(at),
                0,
                false,
                null,
                0,
                null
            ),
        ]);

    private Task NoteAsync(Organisation of, string kind, object values) =>
        office.Store.WriteAsync([
            StepStatements.AddRecord.With(
                kind,
                null,
                of.Id,
                PathOf(of),
                Today.AddDays(-20),
                null,
                Now,
                "import",
                null,
                null,
                JsonSerializer.Serialize(values)
            ),
        ]);

    private string PathOf(Organisation organisation) => office.Directory.PathAt(organisation.Id, Today);

    private string VersionOf(string procedure) =>
        office.Get<ReferenceDataCache>().Current.Definitions.LatestEvenIfOff(procedure)!.VersionId;
}
