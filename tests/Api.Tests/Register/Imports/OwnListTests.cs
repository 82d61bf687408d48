using System.Text;
using Procedures.Api.Application.Register.Imports;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>A commune's own list comes in with nothing prepared but the commune.</summary>
public sealed class OwnListTests(Installations installations) : IClassFixture<Installations>
{
    private const string Head = "Chi bộ,Họ và tên,Ngày sinh,Ngày vào Đảng,Trạng thái";
    private const string WithNewCells = $"""
        ĐẢNG BỘ PHƯỜNG MẪU 202
        {Head}
        THÔN ĐÔNG,Hà Văn Thử,12/03/1970,03/02/2005,Chính thức
        CB thôn Tây,Hà Thị Thử,13/03/1971,03/02/2005,Chính thức
        Chi bộ thôn Tây,Lê Thị Thử,14/03/1972,03/02/2005,Chính thức
        """;

    private static readonly (string, string) Create = ("new-cells", "create");

    [Fact]
    public async Task No_cell_is_created_unless_somebody_asks_for_it()
    {
        await using var office = await installations.WithOrganisationsAsync();

        var preview = await ReadAsync(office, WithNewCells);

        preview.Counts.Error.ShouldBe(3);
        preview.Questions[0].Words.ShouldContain("Chi bộ thôn Đông (1), Chi bộ thôn Tây (2)");
    }

    [Fact]
    public async Task The_cells_are_created_with_their_members_and_not_before()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await ReadAsync(office, WithNewCells, Create);
        CellsOf(office).ShouldBeEmpty();

        await office.ConfirmAsync(preview);

        var cell = (await office.MembersAsync())["Lê Thị Thử"].Cell;
        office.Directory.NameOf(cell).ShouldBe("Chi bộ thôn Tây");
        office
            .Directory.NameOf(office.Directory.ParentAt(cell, Samples.Today)!.Value)
            .ShouldBe("Đảng bộ phường Mẫu 202");
    }

    [Fact]
    public async Task An_undo_removes_the_cells_too()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var import = await office.ConfirmAsync(await ReadAsync(office, WithNewCells, Create));
        CellsOf(office).Length.ShouldBe(2);

        (await office.Get<ImportCommands>().UndoAsync(office.Administrator, import.Number)).Refusal.ShouldBeNull();

        CellsOf(office).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_preview_whose_cells_another_import_has_created_is_read_again()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var late = await ReadAsync(office, WithNewCells, Create);
        await office.ConfirmAsync(await ReadAsync(office, WithNewCells, Create));

        var (_, refusal) = await office.Get<ImportCommands>().ConfirmAsync(office.Administrator, late.Number);
        await office.Get<ImportReader>().RunAsync(default);

        refusal.ShouldNotBeNull();
        (await office.ViewAsync(late.Number)).Counts.Same.ShouldBe(3);
        CellsOf(office).Length.ShouldBe(2);
    }

    [Fact]
    public async Task The_meaning_of_a_column_is_remembered_for_the_next_file()
    {
        await using var office = await installations.WithOrganisationsAsync();
        const string Titles = "Mã chi bộ,Đồng chí,Ngày sinh,Ngày vào Đảng,Trạng thái";
        const string Rest = "12/03/1970,03/02/2005,Chính thức";
        await office.ConfirmAsync(
            await ReadAsync(office, $"{Titles}\n52.202.001,Hà Văn Thử,{Rest}", ("column/đồng chí", "name"))
        );

        var next = await ReadAsync(office, $"{Titles}\n52.202.001,Lê Văn Thử,{Rest}");

        next.Counts.New.ShouldBe(1);
    }

    [Fact]
    public async Task A_member_with_day_and_month_swapped_is_not_added_without_asking()
    {
        await using var office = await installations.WithOrganisationsAsync();
        await office.ConfirmAsync(await ReadAsync(office, $"{Head}\n{BornOn("12/03/1970")}"));

        var preview = await ReadAsync(office, $"{Head}\n{BornOn("03/12/1970")}");

        (await office.RowsAsync(preview, RowState.Conflict)).Single().Reason!.ShouldContain("12/03/1970");
    }

    [Fact]
    public async Task Two_rows_with_nearly_the_same_birth_get_a_warning()
    {
        await using var office = await installations.WithOrganisationsAsync();

        var preview = await ReadAsync(office, $"{Head}\n{BornOn("12/03/1970")}\n{BornOn("21/03/1970")}");

        preview.Notes.ShouldContain(note => note.Contains("Hà Văn Thử (3)"));
    }

    private static string BornOn(string day) => $"52.202.001,Hà Văn Thử,{day},03/02/2005,Chính thức";

    private static string[] CellsOf(Installation office) =>
        [
            .. office
                .Directory.All.Where(cell => cell.Exists(Samples.Today))
                .Select(cell => cell.Name)
                .Where(name => name is "Chi bộ thôn Đông" or "Chi bộ thôn Tây"),
        ];

    private static Task<ImportView> ReadAsync(Installation office, string text, params (string, string)[] answers) =>
        office.ReadAsync(ListKind.Members, new MemoryStream(Encoding.UTF8.GetBytes(text)), "ds.csv", answers);
}
