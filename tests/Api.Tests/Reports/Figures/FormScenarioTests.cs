using System.IO.Compression;
using ClosedXML.Excel;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Figures.Locks;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>The statistical forms for the level above, from the imported file to the form.</summary>
public sealed class FormScenarioTests(Installations installations) : IClassFixture<Installations>
{
    private static readonly FigurePeriod Year = FigurePeriod.Year(2026);
    private static readonly DateOnly Reporting = new(2027, 1, 5),
        NextHalfYear = new(2027, 6, 30);

    [Fact]
    public async Task Form_3_counts_members_by_sex_state_ethnicity_and_age()
    {
        await using var office = await installations.WithMembersAsync();
        await office.MoveToAsync(new(2026, 12, 31));
        var lines = (await FormsAsync(office)).Forms[2].Lines;
        decimal? At(string figure) => lines.First(line => line.Figure == figure).Now;
        (
            At("members"),
            At("members.women"),
            At("members.probationary"),
            At("members.minority"),
            At("members.ages")
        ).ShouldBe((40, 20, 4, 2, 49.3m));
        lines
            .Where(line => line.Figure?.StartsWith("members.age-", StringComparison.Ordinal) == true)
            .Select(line => line.Now)
            .ShouldBe([4, 2, 5, 5, 4, 5, 5, 10]);
        At("members.work-farmer").ShouldBeNull("nobody keeps it, so it is empty and not 0");
    }

    [Fact]
    public async Task Members_imported_later_are_shown_beside_the_locked_numbers()
    {
        await using var office = await LockedAsync();
        await office.MoveToAsync(NextHalfYear);
        await office.ImportAsync(ListKind.Members, "members-next-half-year.xlsx");
        var forms = await FormsAsync(office);
        forms.LockedAt.ShouldNotBeNull();
        foreach (var (figure, locked) in new[] { (Figure.Admitted, 4), (Figure.Members, 40) })
        {
            var line = forms.Forms[0].Lines.Single(line => line.Figure == figure);
            (line.Now, line.Later).ShouldBe((locked, 2), figure);
            var list = (
                await office
                    .Get<FigureLists>()
                    .FindAsync(office.Administrator, figure, null, "2026", false, null, Language.Vietnamese)
            ).ShouldNotBeNull();
            (list.Count, list.Locked).ShouldBe((locked + 2, locked), "the list says why it is longer");
        }

        // the next half-year begins with what was reported, and says what came in late
        var next = (await FormsAsync(office, FigurePeriod.HalfYear(2027, 1))).Forms[0].Lines;
        next.Single(line => line.Figure == MovementForm.Opening).Now.ShouldBe(40);
        next.Single(line => line.Figure == MovementForm.Adjusted).Now.ShouldBe(2);
    }

    [Fact]
    public async Task A_correction_after_the_lock_changes_no_locked_number()
    {
        await using var office = await LockedAsync();
        var record = (await office.MembersAsync()).Values.First(member => member.Sex == "male");
        (
            await office
                .Get<RegisterCommands>()
                .DoAsync(
                    office.Administrator,
                    new EditMember(record, record with { Sex = "female" }, null, Reason: "Gõ nhầm")
                )
        ).Refusal.ShouldBeNull();
        var women = (await FormsAsync(office)).Forms[2].Lines.Single(line => line.Figure == "members.women");
        (women.Now, women.Later).ShouldBe((20, 1));
    }

    [Fact]
    public async Task The_workbook_has_a_sheet_for_each_form_and_unknown_values_are_empty_and_yellow()
    {
        await using var office = await LockedAsync();
        using var file = new MemoryStream();
        var (name, refusal) = await office
            .Get<FormFiles>()
            .WriteAsync(office.Administrator, office.Directory.Root, Year, file);
        refusal.ShouldBeNull();
        name.ShouldBe("bieu-thong-ke_dang-bo-tinh-mau_2026.xlsx");

        using var parts = new ZipArchive(new MemoryStream(file.ToArray()));
        using var firstSheet = new StreamReader(parts.GetEntry("xl/worksheets/sheet1.xml")!.Open());
        (await firstSheet.ReadToEndAsync()).ShouldContain("<row r=");

        using var book = new XLWorkbook(file);
        book.Worksheets.Select(sheet => sheet.Name)
            .ShouldBe(["Biểu 1", "Biểu 2", "Biểu 3", "Biểu 4", "Biểu 5", "Biểu 6", "Biểu 7"]);
        var movement = book.Worksheet(1);
        IXLRow Row(IXLWorksheet sheet, string words) => sheet.RowsUsed().First(row => row.Cell(2).GetString() == words);
        Row(movement, "Đảng viên cuối kỳ").Cell(3).GetValue<int>().ShouldBe(40);
        Row(movement, "Kết nạp").Cell(3).GetValue<int>().ShouldBe(4);
        var farmers = Row(book.Worksheet(3), "Nông dân").Cell(3);
        farmers.IsEmpty().ShouldBeTrue();
        farmers.Style.Fill.BackgroundColor.Color.ToArgb().ShouldBe(unchecked((int)0xFFFFF299));
        book.Properties.Author.ShouldBeNullOrEmpty();
    }

    [Fact]
    public async Task A_period_locks_once_and_can_be_reopened_unless_the_level_above_has_locked_it()
    {
        await using var office = await LockedAsync();
        var commands = office.Get<LockCommands>();
        var root = office.Directory.Root;
        (await commands.LockAsync(office.Administrator, root, Year, false)).Refusal!.Code.ShouldBe("locked");
        var commune = office.Directory.ChildrenAt(root, Year.Last).First();
        (await commands.ReopenAsync(office.Administrator, commune, Year, "Thiếu một người"))
            .ShouldNotBeNull()
            .Code.ShouldBe("built-on");
        (await commands.ReopenAsync(office.Administrator, root, Year, "")).ShouldNotBeNull().Code.ShouldBe("required");
        (await commands.ReopenAsync(office.Administrator, root, Year, "Thiếu một người")).ShouldBeNull();
        (await commands.ReopenAsync(office.Administrator, commune, Year, "Thiếu một người")).ShouldBeNull();
        (await office.Get<FigureLockStore>().CountLockedBelowAsync(root, Year)).ShouldBe((1, 2));
    }

    [Fact]
    public async Task Of_two_concurrent_locks_only_one_succeeds()
    {
        await using var office = await ReadyAsync();
        var results = await Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ =>
                    Task.Run(() =>
                        office.Get<LockCommands>().LockAsync(office.Administrator, office.Directory.Root, Year, true)
                    )
                )
        );
        results
            .Select(result => (result.Value, result.Refusal?.Code))
            .ShouldBe([(3, null), (0, "locked")], ignoreOrder: true);
    }

    private static async Task<FormsView> FormsAsync(Installation office, FigurePeriod? period = null) =>
        (
            await office
                .Get<FormQueries>()
                .FindAsync(office.Administrator, office.Directory.Root, period ?? Year, Language.Vietnamese)
        ).ShouldNotBeNull();

    /// <summary>The members of December are in, the year is over, and each commune has said with how many it began.</summary>
    private async Task<Installation> ReadyAsync()
    {
        var office = await installations.WithMembersAsync();
        await office.MoveToAsync(Reporting);
        var forms = await FormsAsync(office);
        foreach (var below in forms.Below)
        {
            var unit = new OrganisationId(below.Unit.Id);
            var lines = (
                await office.Get<FormQueries>().FindAsync(office.Administrator, unit, Year, Language.Vietnamese)
            )!
                .Forms[0]
                .Lines;
            decimal Of(string figure) => lines.Single(line => line.Figure == figure).Now ?? 0;
            (
                await office
                    .Get<FigureEntries>()
                    .AddAsync(
                        office.Administrator,
                        unit,
                        [
                            new(
                                FigureEntry.Typed,
                                MovementForm.Opening,
                                Year,
                                (long)(Of(Figure.Members) - Of(Figure.Admitted)),
                                "Biểu 1 năm 2025"
                            ),
                        ]
                    )
            ).ShouldBeNull();
        }
        return office;
    }

    private async Task<Installation> LockedAsync()
    {
        var office = await ReadyAsync();
        (await office.Get<LockCommands>().LockAsync(office.Administrator, office.Directory.Root, Year, true)).ShouldBe(
            3
        );
        return office;
    }
}
