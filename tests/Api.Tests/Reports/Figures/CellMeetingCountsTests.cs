using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>The database counts the meetings of cells as the page of meetings does, which looks at each of them.</summary>
[Trait("group", "slow")]
public sealed class CellMeetingCountsTests(Installations installations) : IClassFixture<Installations>
{
    private const string Held = "held";

    [Fact]
    public async Task A_cell_counts_as_meeting_regularly_if_it_held_each_monthly_and_quarterly_meeting()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var today = office.Get<CaseClock>().Today;
        var cells = office
            .Directory.All.Where(organisation =>
                OrganisationTypes.IsCell(office.Directory.TypeAt(organisation.Id, today))
            )
            .Take(4)
            .ToArray();
        string[] months = ["2026-07", "2026-08", "2026-09", "2026-10"];
        foreach (var month in months)
        {
            await MeetAsync(office, cells[0], "cell-meeting", month, Held);
            await MeetAsync(
                office,
                cells[1],
                "cell-meeting",
                month,
                month is "2026-09" or "2026-10" ? PeriodEnds.NotHeld : Held
            );
            // these two cells owed no meeting in August
            if (month != "2026-08")
                await MeetAsync(office, cells[2], "cell-meeting", month, Held);
            await MeetAsync(office, cells[3], "cell-meeting", month, month == "2026-08" ? PeriodEnds.OutOfScope : Held);
        }
        foreach (var cell in cells)
            await MeetAsync(office, cell, "thematic-meeting", "2026-Q3", Held);

        var counts = await office.Get<FigureStore>().MeetingsAsync("/", FigurePeriod.Year(2026), today, default);
        counts.Keeping.ShouldBe(new(1, 2));
        var root = office.Directory.Root;
        var inNovember = new DateOnly(2026, 11, 20);
        var year = MeetingMetrics.MonthsUntil(inNovember);
        var metrics = new MeetingMetrics(
            await office.Get<FigureStore>().OwedAsync("/", year, inNovember),
            year,
            office.Get<ReferenceDataCache>().Current,
            inNovember
        );
        var met = metrics.Met(root, metrics.LastMonth);
        (met.Period, met.Number).ShouldBe(("2026-10", new FigureNumber(3, 4)));
        metrics.Paused(root).ShouldBe([cells[1].Id]);

        var page = await new MeetingFigures(
            office.Get<MeetingStore>(),
            office.Get<ReferenceDataCache>(),
            office.Get<ViewContexts>()
        ).CountAsync(office.Administrator, 2026, Language.Vietnamese);
        (page.Keeping.Part, page.Keeping.Whole).ShouldBe((1, 2));
    }

    [Fact]
    public async Task Without_any_meeting_case_the_figure_is_unknown()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var counts = await office
            .Get<FigureStore>()
            .MeetingsAsync("/", FigurePeriod.Year(2026), office.Get<CaseClock>().Today, default);
        counts.Keeping.IsKnown.ShouldBeFalse();
        var root = office.Directory.Root;
        (await office.Get<UnitMetricsReader>().ReadAsync(root))
            .Find(root, UnitFigure.Met)
            .Number.IsKnown.ShouldBeFalse();
    }

    private static Task MeetAsync(
        Installation office,
        Organisation cell,
        string procedure,
        string period,
        string outcome
    )
    {
        var at = office.Get<CaseClock>().Now;
        var id = CaseIds.New();
        return office.Store.WriteAsync([
            StepStatements.InsertCase.With(
                id,
                $"SH-{id}",
                procedure,
                office.Get<ReferenceDataCache>().Current.Definitions.LatestEvenIfOff(procedure)!.VersionId,
                cell.Id,
                office.Directory.PathAt(cell.Id, at.Day),
                Subject.OrganisationKind,
                null,
                cell.Name,
                "",
                0,
                CaseStatus.Finished,
                outcome,
                at,
                at,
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
    }
}
