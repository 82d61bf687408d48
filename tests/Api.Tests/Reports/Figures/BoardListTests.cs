using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Figures;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>Compares the board's figures with the totals of their lists, and checks some percentages.</summary>
public sealed class BoardListTests(Installations installations) : IClassFixture<Installations>
{
    private static async Task<FigureLineView[]> LinesAsync(Installation office, string? period = null)
    {
        var board = (
            await office
                .Get<FigureQueries>()
                .BoardAsync(office.Administrator, new FigureQuery(null, period), Language.Vietnamese)
        ).ShouldNotBeNull();
        return [.. board.Lines, .. board.Kinds];
    }

    [Theory]
    [InlineData("2026")]
    [InlineData("2026-H2")]
    [InlineData("2026-07-01..2026-12-17")]
    public async Task Each_known_figure_of_the_board_equals_the_count_behind_its_link(string period)
    {
        await using var office = await installations.WithMembersAsync();
        await new ABusyYear(office).FillAsync();
        var lines = (await LinesAsync(office, period)).Where(line => line.N is not null).ToArray();
        var unknown = Figure
            .All.Where(figure => !figure.IsTyped && !figure.IsOfKind)
            .Select(figure => figure.Id)
            .Except(lines.Select(line => line.Id))
            .ToArray();
        // the register began within the period, so it cannot say that none of these happened
        unknown.ShouldBeSubsetOf([Figure.StruckOff, Figure.AdmittedDecided], "every other figure has a number");
        foreach (var figure in unknown)
        {
            var list = await office
                .Get<FigureLists>()
                .FindAsync(office.Administrator, figure, null, period, false, null, Language.Vietnamese);
            list.ShouldNotBeNull().Items.ShouldBeEmpty(figure);
        }
        foreach (var line in lines)
        {
            var (counted, missing) = await CountAsync(office, line.List.ShouldNotBeNull(line.Id));
            counted.ShouldBe(line.N!.Value, line.Id);
            if (missing is { } missingCount)
                (counted + missingCount).ShouldBe(line.Of!.Value, line.Id);
        }
    }

    [Fact]
    public async Task Villages_are_listed_with_their_heads_whether_or_not_they_are_members()
    {
        await using var office = await installations.WithOrganisationsAsync();
        await new ABusyYear(office).FillAsync();
        async Task<FigureListView> ListAsync(bool missing) =>
            (
                await office
                    .Get<FigureLists>()
                    .FindAsync(
                        office.Administrator,
                        Figure.VillageHeads,
                        null,
                        null,
                        missing,
                        null,
                        Language.Vietnamese
                    )
            ).ShouldNotBeNull();
        (await ListAsync(false))
            .Items.Select(row => (row.Name, row.Said))
            .ShouldBe([("Thôn 1", "Rơ Châm Mẫu"), ("Thôn 2", "Siu Mẫu")]);
        (await ListAsync(true)).Items.Select(row => (row.Name, row.Said)).ShouldBe([("Thôn 3", "Kpă Mẫu")]);
        (await LinesAsync(office))
            .Single(line => line.Id == Figure.VillageHeads)
            .Before.ShouldBeNull("nobody had said it a year ago");
    }

    [Fact]
    public async Task The_board_shows_the_shares_of_tasks_finished_and_finished_on_time()
    {
        await using var office = await installations.WithOrganisationsAsync();
        await office.MoveToAsync(new(2027, 6, 30));
        var year = new ABusyYear(office);
        var due = new DateOnly(2027, 6, 30);
        var programme = await year.LaunchAsync("work-programme", "tasks");
        for (var task = 0; task < 12; task++)
        {
            var finished = task < 9 ? new DateOnly(2027, 6, 18) : (DateOnly?)null;
            await year.PutAsync(
                programme,
                task,
                year.Cells[0],
                finished is null ? SubCaseRow.Open : SubCaseRow.Done,
                finished is null ? null
                    : task < 7 ? "in-time"
                    : "late",
                finished,
                null,
                default,
                new(due, finished)
            );
        }
        var lines = (await LinesAsync(office, "2027-H1")).ToDictionary(line => line.Id);
        (lines[Figure.Tasks].Number, lines[Figure.Tasks].Percent).ShouldBe(("9/12", "75,00 %"));
        (lines[Figure.TasksInTime].Number, lines[Figure.TasksInTime].Percent).ShouldBe(("7/9", "77,77 %"));
    }

    [Theory]
    [InlineData(18, "18/21", "85,71 %")]
    [InlineData(20, "20/21", "95,23 %")]
    public async Task The_board_shows_the_share_of_members_reached_by_a_circulated_resolution(
        int reached,
        string number,
        string share
    )
    {
        await using var office = await installations.WithOrganisationsAsync();
        var year = new ABusyYear(office);
        await year.CirculateAsync(0, (year.Cells[0], reached, 21));
        var line = (await LinesAsync(office)).Single(line => line.Id == Figure.Informed);
        (line.Number, line.Percent).ShouldBe((number, share));
    }

    /// <summary>
    /// Totals a list over all its pages, and also its list of missing rows. A total counts rows, or members reached for
    /// resolutions. For a link to the members, it asks the store for a count and opens no list.
    /// </summary>
    private static async Task<(long Counted, long? Missing)> CountAsync(Installation office, string address)
    {
        var path = address.Split('?')[0];
        var query = QueryHelpers.ParseQuery(new Uri($"http://office{address}").Query);
        int Number(string name) => int.Parse(query[name].ToString(), CultureInfo.InvariantCulture);
        if (path == "/members")
            return (
                await office
                    .Get<MemberStore>()
                    .CountAsync(
                        office.Administrator.ForReads(),
                        new MemberFilter(new OrganisationId(Number("organisation")))
                    ),
                null
            );
        path.ShouldStartWith("/figures/list/");
        var (counted, view) = await ReadAsync(false);
        return (counted, view.Missing is null ? null : (await ReadAsync(true)).Lines);

        async Task<(long Lines, FigureListView View)> ReadAsync(bool missing)
        {
            var lines = 0L;
            var cursor = (string?)null;
            var first = (FigureListView?)null;
            do
            {
                var page = (
                    await office
                        .Get<FigureLists>()
                        .FindAsync(
                            office.Administrator,
                            path.Split('/')[^1],
                            Number("unit"),
                            query["period"],
                            missing,
                            cursor,
                            Language.Vietnamese,
                            size: 2
                        )
                ).ShouldNotBeNull(address);
                // the row of a resolution counts the members it has reached
                lines += page.Sum is null
                    ? page.Items.Count
                    : page.Items.Sum(row => long.Parse(row.Said!.Split('/')[0], CultureInfo.InvariantCulture));
                (cursor, first) = (page.Next, first ?? page);
            } while (cursor is not null);
            return (lines, first);
        }
    }
}
