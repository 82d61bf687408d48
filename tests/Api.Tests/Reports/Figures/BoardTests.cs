using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>The board of an office whose register began with two files on 17-12-2026: forty members, four of them admitted that year.</summary>
public sealed class BoardTests(Installations installations) : IClassFixture<Installations>
{
    private static async Task<FigureBoardView> BoardAsync(
        Installation office,
        string? period = null,
        string? by = null,
        Viewer? viewer = null
    ) =>
        (
            await office
                .Get<FigureQueries>()
                .BoardAsync(viewer ?? office.Administrator, new FigureQuery(null, period, by), Language.Vietnamese)
        ).ShouldNotBeNull();

    private static FigureLineView Line(FigureBoardView board, string figure) =>
        board.Lines.Concat(board.Kinds).Single(line => line.Id == figure);

    [Fact]
    public async Task The_board_counts_members_and_organisations_and_each_number_opens_as_many_lines()
    {
        await using var office = await installations.WithMembersAsync();
        var board = await BoardAsync(office);
        (Line(board, Figure.Members).N, Line(board, Figure.Admitted).N).ShouldBe((40, 4));
        Line(board, Figure.Admitted).Before.ShouldBeNull("the register knows nothing of 2025");
        board.Kinds.Sum(kind => kind.N).ShouldBe(Line(board, Figure.Cells).N, "the kinds add up");
        foreach (
            var figure in new[]
            {
                Figure.Admitted,
                Figure.AdmittedDecided,
                Figure.Committees,
                Figure.Grassroots,
                Figure.Cells,
                Figure.SmallCells,
            }
        )
        {
            var list = (
                await office
                    .Get<FigureLists>()
                    .FindAsync(office.Administrator, figure, null, null, false, null, Language.Vietnamese)
            ).ShouldNotBeNull();
            (list.Count, list.Items.Count).ShouldBe(((int)Line(board, figure).N!, list.Count), figure);
        }
    }

    [Fact]
    public async Task The_member_count_is_unknown_for_a_period_before_the_register_began()
    {
        await using var office = await installations.WithMembersAsync();
        var board = await BoardAsync(office, "2025");
        (Line(board, Figure.Members).Number, Line(board, Figure.Members).N).ShouldBe(("chưa có", null));
        board.Months.ShouldBeEmpty();
    }

    [Fact]
    public async Task The_members_of_the_parts_add_up_whatever_they_are_split_by()
    {
        await using var office = await installations.WithMembersAsync();
        foreach (var split in FigureSplit.Dimensions)
        {
            var parts = (await BoardAsync(office, by: split)).Parts;
            (parts.Sum(part => part.Members), parts.Sum(part => part.Admitted)).ShouldBe((40, 4), split);
        }
    }

    [Fact]
    public async Task A_half_year_is_measured_against_the_target_of_the_year()
    {
        await using var office = await installations.WithMembersAsync();
        var entries = office.Get<FigureEntries>();
        (
            await entries.AddAsync(
                office.Administrator,
                office.Directory.Root,
                FigureEntry.Target,
                Figure.Admitted,
                FigurePeriod.Year(2026),
                9,
                "Nghị quyết 05"
            )
        ).ShouldBeNull();
        (
            await entries.AddAsync(
                office.Administrator,
                office.Directory.Root,
                FigureEntry.Target,
                Figure.Admitted,
                FigurePeriod.Year(2026),
                8,
                "Nghị quyết 07"
            )
        ).ShouldBeNull();
        var line = Line(await BoardAsync(office), Figure.Admitted);
        (line.Number, line.Percent, line.Source).ShouldBe(("4/8", "50,00 %", "Nghị quyết 07"));
        Line(await BoardAsync(office, "2026-H1"), Figure.Admitted).Of.ShouldBe(8);
        (
            await entries.AddAsync(
                office.Administrator,
                office.Directory.Root,
                FigureEntry.Target,
                Figure.Admitted,
                FigurePeriod.Year(2026),
                null,
                ""
            )
        ).ShouldBeNull();
        Line(await BoardAsync(office), Figure.Admitted).Of.ShouldBeNull("it was taken back");
    }

    [Fact]
    public async Task A_figure_from_another_office_is_entered_with_its_source()
    {
        await using var office = await installations.WithMembersAsync();
        var entries = office.Get<FigureEntries>();
        var year = FigurePeriod.Year(2026);
        (
            await entries.AddAsync(
                office.Administrator,
                office.Directory.Root,
                FigureEntry.Typed,
                Figure.VillageHeads,
                year,
                1_233,
                " "
            )
        )
            .ShouldNotBeNull()
            .Errors.Keys.ShouldBe(["source"]);
        (
            await entries.AddAsync(
                office.Administrator,
                office.Directory.Root,
                [
                    new(FigureEntry.Typed, Figure.VillageHeads, year, 1_233, "Mặt trận tỉnh"),
                    new(FigureEntry.Typed, Figure.Villages, year, 1_576, "Mặt trận tỉnh"),
                ]
            )
        ).ShouldBeNull();
        var line = Line(await BoardAsync(office), Figure.VillageHeads);
        (line.Number, line.Percent, line.Source, line.List).ShouldBe(("1.233/1.576", "78,23 %", "Mặt trận tỉnh", null));
    }

    [Fact]
    public async Task A_small_count_of_disciplined_members_is_masked_for_readers_without_access_to_sanctions()
    {
        await using var office = await installations.WithMembersAsync();
        foreach (var (count, expectedText) in new[] { (3, "dưới 5"), (129, "129") })
        {
            (
                await office
                    .Get<FigureEntries>()
                    .AddAsync(
                        office.Administrator,
                        office.Directory.Root,
                        FigureEntry.Typed,
                        Figure.Disciplined,
                        FigurePeriod.Year(2026),
                        count,
                        "Ủy ban Kiểm tra Tỉnh ủy"
                    )
            ).ShouldBeNull();
            var line = Line(await BoardAsync(office), Figure.Disciplined);
            (line.Number, line.N).ShouldBe((expectedText, count < 5 ? null : count));
        }
    }

    [Fact]
    public async Task Imported_members_are_counted_from_the_date_they_joined()
    {
        await using var office = await installations.WithMembersAsync();
        (await BoardAsync(office)).ShouldNotBeNull();
        await office.MoveToAsync(new(2027, 6, 30));
        await office.ImportAsync(ListKind.Members, "members-next-half-year.xlsx");
        var record = (await office.MembersAsync()).Values.First(member => member.State == MemberStates.Official);
        (
            await office
                .Get<RegisterCommands>()
                .DoAsync(
                    office.Administrator,
                    new EditMember(
                        record,
                        record with
                        {
                            Sex = record.Sex == "male" ? "female" : "male",
                        },
                        null,
                        Reason: "Gõ nhầm"
                    )
                )
        ).Refusal.ShouldBeNull();
        (
            Line(await BoardAsync(office, "2026"), Figure.Members).N,
            Line(await BoardAsync(office, "2026"), Figure.Admitted).N
        ).ShouldBe((42, 6), "both new ones joined on 19-11-2026");
        Line(await BoardAsync(office, "2027-H1"), Figure.Members).N.ShouldBe((await office.MembersAsync()).Count);
    }

    [Fact]
    public async Task A_user_cannot_see_the_figures_of_another_organisation()
    {
        await using var office = await installations.WithMembersAsync();
        var cell = office.Directory.All.First(organisation =>
            OrganisationTypes.IsCell(office.Directory.TypeAt(organisation.Id, new(2026, 12, 17)))
        );
        var secretary = office.Administrator with
        {
            Administrator = false,
            Posts = [new(Roles.CellSecretary, cell.Id, office.Directory.PathAt(cell.Id, new(2026, 12, 17)))],
        };
        var figures = office.Get<FigureQueries>();
        (await BoardAsync(office, viewer: secretary)).Unit.Id.ShouldBe(cell.Id.Value);
        (
            await figures.BoardAsync(secretary, new FigureQuery(office.Directory.Root.Value), Language.Vietnamese)
        ).ShouldBeNull();
        (await figures.BoardAsync(secretary, new FigureQuery(999_999), Language.Vietnamese)).ShouldBeNull();
        (
            await office
                .Get<FigureLists>()
                .FindAsync(
                    secretary,
                    Figure.Admitted,
                    office.Directory.Root.Value,
                    null,
                    false,
                    null,
                    Language.Vietnamese
                )
        ).ShouldBeNull();
        (
            await office
                .Get<FigureEntries>()
                .AddAsync(
                    secretary,
                    office.Directory.Root,
                    FigureEntry.Target,
                    Figure.Admitted,
                    FigurePeriod.Year(2026),
                    1,
                    "x"
                )
        )
            .ShouldNotBeNull()
            .Code.ShouldBe("not-found");
    }
}
