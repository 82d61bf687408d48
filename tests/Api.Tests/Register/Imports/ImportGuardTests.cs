using System.IO.Compression;
using System.Net;
using System.Text;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Invalid files, hostile text and concurrent imports.</summary>
public sealed class ImportGuardTests(Installations installations) : IClassFixture<Installations>
{
    /// <summary>A workbook with one sheet; every cell is text.</summary>
    private static MemoryStream Sheet(params string[] lines)
    {
        const string Main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main",
            Links = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            Add(
                "xl/workbook.xml",
                $"""<workbook xmlns="{Main}" xmlns:r="{Links}"><sheets><sheet name="DS" sheetId="1" r:id="rId1"/></sheets></workbook>"""
            );
            Add(
                "xl/_rels/workbook.xml.rels",
                $"""<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="{Links}/worksheet" Target="worksheets/sheet1.xml"/></Relationships>"""
            );
            Add(
                "xl/worksheets/sheet1.xml",
                $"""<worksheet xmlns="{Main}"><sheetData>{string.Concat(lines.Select((line, row) => $"""<row r="{row + 1}">{string.Concat(line.Split(';').Select((cell, at) => $"""<c r="{(char)('A' + at)}{row + 1}" t="inlineStr"><is><t>{WebUtility.HtmlEncode(cell)}</t></is></c>"""))}</row>"""))}</sheetData></worksheet>"""
            );

            void Add(string name, string text)
            {
                using var entry = new StreamWriter(zip.CreateEntry(name).Open(), new UTF8Encoding(false));
                entry.Write(text);
            }
        }
        file.Position = 0;
        return file;
    }

    [Fact]
    public async Task A_list_of_organisations_uploaded_as_members_is_refused_with_a_pointer_to_the_right_page()
    {
        await using var office = await installations.EmptyAsync();
        var refused = await office.ReadAsync(ListKind.Members, "organisations.xlsx");
        (refused.State, refused.RefusedCode, refused.Refused).ShouldBe(
            (ImportStates.Refused, "other-list", "Tệp này là danh sách tổ chức đảng.")
        );
        (await FilesAsync(office)).ShouldBe(0);
    }

    [Fact]
    public async Task A_file_that_is_not_a_list_is_not_stored()
    {
        await using var office = await installations.EmptyAsync();
        var (_, empty) = await office
            .Get<ImportCommands>()
            .UploadAsync(office.Administrator, ListKind.Members, new MemoryStream(), "trong.xlsx");
        empty!.Sentence.Vi.ShouldBe("Tệp này không có bảng dữ liệu.");
        var picture = await office.ReadAsync(
            ListKind.Members,
            new MemoryStream([0xFF, 0xD8, 0xFF, 0xE0, 0, 16, (byte)'J', (byte)'F', (byte)'I', (byte)'F', 0]),
            "anh.xlsx"
        );
        picture.State.ShouldBe(ImportStates.Refused);
        (await FilesAsync(office)).ShouldBe(0);
    }

    [Fact]
    public async Task Formulas_and_markup_in_cells_are_imported_as_text()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var longName = new string('Ă', 300);
        var import = await office.ReadAsync(
            ListKind.Members,
            Sheet(
                "Họ và tên;Ngày sinh;Chi bộ;Ngày vào Đảng;Ngày chính thức;Dân tộc;Số lý lịch;Thư điện tử;Chức vụ trong Đảng",
                "=1+1;01/02/1980;Chi bộ thôn 2;03/02/2005;03/02/2006;=1+1;=1+1;=1+1;=1+1",
                "<script>alert(1)</script>;01/02/1981;Chi bộ thôn 2;03/02/2005;03/02/2006;<b>;<b>;<b>;<b>",
                $"{longName};01/02/1982;Chi bộ thôn 2;03/02/2005;03/02/2006;Kinh;;;"
            ),
            "la.xlsx"
        );
        (await office.RowsAsync(import, RowState.Error)).ShouldHaveSingleItem().Name.Length.ShouldBe(longName.Length);
        await office.ConfirmAsync(import);
        var names = (await office.MembersAsync()).Keys;
        names.ShouldContain("=1+1");
        names.ShouldContain(
            name => name.Equals("<script>alert(1)</script>", StringComparison.OrdinalIgnoreCase),
            "a name without a capital gets its own"
        );
    }

    [Fact]
    public async Task Concurrent_imports_of_one_file_add_each_member_once()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var first = await office.ReadAsync(ListKind.Members, "members.xlsx");
        var second = await office.ReadAsync(ListKind.Members, "members.xlsx");
        await Task.WhenAll(
            new[] { first, second, first }.Select(import => Task.Run(() => office.ConfirmAsync(import)))
        );
        (await office.MembersAsync()).Count.ShouldBe(40);
        var outcomes = new[]
        {
            (await office.ViewAsync(first.Number)).Outcome!,
            (await office.ViewAsync(second.Number)).Outcome!,
        };
        outcomes.Select(outcome => outcome.Written).Order().ShouldBe([0, 40]);
        outcomes.Select(outcome => outcome.Late).Order().ShouldBe([0, 40]);
    }

    [Fact]
    public async Task Two_rows_for_one_person_conflict_until_one_is_chosen()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var import = await office.ReadAsync(
            ListKind.Members,
            Sheet(
                "Họ và tên;Ngày sinh;Chi bộ;Ngày vào Đảng;Ngày chính thức;Số định danh cá nhân",
                "Người Mẫu Một;01/02/1980;Chi bộ thôn 2;03/02/2005;03/02/2006;099080900999",
                "Người Mẫu Một;01/02/1980;Chi bộ thôn 3;03/02/2005;03/02/2006;099080900999"
            ),
            "hai-dong.xlsx"
        );
        (import.Counts.Conflict, import.ToWrite).ShouldBe((2, 0));
        var rows = await office.RowsAsync(import, RowState.Conflict);
        await office
            .Get<ImportCommands>()
            .AnswerAsync(
                office.Administrator,
                import.Number,
                new Dictionary<string, string> { [rows[0].Place] = "keep", [rows[1].Place] = "follow" }
            );
        await office.ConfirmAsync(import);
        office.Directory.NameOf((await office.MembersAsync())["Người Mẫu Một"].Cell).ShouldBe("Chi bộ thôn 3");
    }

    [Fact]
    public async Task An_abandoned_import_leaves_no_file_and_no_rows()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var import = await office.ReadAsync(ListKind.Members, "members.xlsx");
        (await office.Get<ImportCommands>().AbandonAsync(office.Administrator, import.Number)).ShouldBeNull();
        (await FilesAsync(office)).ShouldBe(0);
        (await office.RowsAsync(import, RowState.New)).ShouldBeEmpty();
        (await office.Get<ImportCommands>().ConfirmAsync(office.Administrator, import.Number)).Refusal!.Code.ShouldBe(
            "import-over"
        );
    }

    private static async Task<int> FilesAsync(Installation office)
    {
        var count = 0;
        await office.Store.ReadAsync(
            default,
            new Query(new Statement("select count(*) from file_parts").With(), row => count = (int)row.Long(0))
        );
        return count;
    }
}
