using Procedures.Api.Application.Register;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>An exported workbook of members can be imported again.</summary>
public sealed class MemberListTests(Installations installations) : IClassFixture<Installations>, IDisposable
{
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Exported_members_import_unchanged_and_text_that_looks_like_a_formula_stays_text()
    {
        await using var office = await installations.WithMembersAsync();
        var written = await WriteAsync(office, office.Administrator, []);
        written.Name.ShouldBe("dang-vien_dang-bo-tinh-mau_2026-12-17.xlsx");
        ListFiles.Open(written.Path, "", ListKind.Members, Samples.Context()).Members().Count().ShouldBe(40);
        await ShouldImportUnchangedAsync(office, written.Path, 40);

        // somebody whose name, as a file brought it, is a formula or HTML
        var names = new[] { "=1+1", "<b>Mẫu</b> & \"con\"", "@Mẫu", new string('Đ', 1) + new string('ă', 199) };
        var copy = folder.File("copy.xlsx");
        await using (var to = File.Create(copy))
        using (
            var sheet = new SheetWriter(
                to,
                "Mẫu",
                [new("Mã chi bộ"), new("Họ và tên"), new("Ngày sinh"), new("Ngày vào Đảng"), new("Ngày chính thức")]
            )
        )
            foreach (var (at, name) in names.Index())
                sheet.WriteRow(
                    Samples.Directory.All.First(organisation => organisation.Name == "Chi bộ thôn 2").Code,
                    name,
                    new DateOnly(1980, 1, 20 + at),
                    new DateOnly(2010, 5, 19),
                    new DateOnly(2011, 5, 19)
                );
        await using (var content = File.OpenRead(copy))
            await office.ConfirmAsync(await office.ReadAsync(ListKind.Members, content, "copy.xlsx"));
        var again = await WriteAsync(office, office.Administrator, []);
        names.Except(Texts(again.Path)).ShouldBeEmpty();
        await ShouldImportUnchangedAsync(office, again.Path, 44);
    }

    [Fact]
    public async Task An_export_follows_a_search_in_the_offices_own_columns_and_has_them()
    {
        await using var office = await installations.WithMembersAsync();
        var member = (await office.MembersAsync()).Values.First();
        var wanted = member with { Details = DetailValues.From([new("own:Tổ đảng", "Tổ Hai"), new("phone", "0900")]) };
        await office
            .Get<RegisterCommands>()
            .DoAsync(office.Administrator, new EditMember(member, wanted, null, Reason: "Bổ sung"));
        var written = await WriteAsync(office, office.Administrator, [new("detail", "own"), new("q", "to hai")]);
        new[] { "Tổ đảng", "Tổ Hai", "0900" }.Except(Texts(written.Path)).ShouldBeEmpty();
        await ShouldImportUnchangedAsync(office, written.Path, 1);
    }

    [Fact]
    public async Task A_secretary_exports_their_cell_without_card_numbers_and_the_export_is_audited()
    {
        await using var office = await installations.WithMembersAsync();
        var ownCell = Cell(office, "Chi bộ thôn 2");
        var otherCell = Cell(office, "Chi bộ thôn 3");
        var secretary = new Viewer(
            "binh",
            new PersonId(9),
            "binh",
            "Trần Thị Bình",
            [new(Roles.CellSecretary, ownCell, office.Directory.PathAt(ownCell, Samples.Today))],
            false,
            Samples.Today
        );
        var (name, path) = await WriteAsync(office, secretary, []);
        name.ShouldBe("dang-vien_chi-bo-thon-2_2026-12-17.xlsx");
        ListFiles.Open(path, "", ListKind.Members, Samples.Context()).Members().Count().ShouldBe(6);
        Texts(path).ShouldNotContain("Số thẻ đảng viên");

        (
            await office
                .Get<ListExporter>()
                .WriteAsync(
                    secretary,
                    MemberExport.Members,
                    new([new("organisation", $"{otherCell}")]),
                    null,
                    Language.Vietnamese,
                    Stream.Null
                )
        ).Refusal!.Code.ShouldBe("not-found");
        var auditEntry = (
            await new UserStore(office.Store, office.Get<ReferenceDataCache>(), office.Get<CaseClock>()).AuditLogAsync()
        ).Items[0];
        (auditEntry.Act, auditEntry.OtherName, auditEntry.ByName, auditEntry.Detail).ShouldBe(
            ("list-exported", "danh sách đảng viên", "Trần Thị Bình", "Chi bộ thôn 2; 6 đảng viên")
        );
    }

    [Fact]
    public void State_and_marks_are_read_as_they_are_written()
    {
        for (var marks = 0; marks < 32; marks++)
            foreach (var state in new[] { MemberStates.Official, MemberStates.Probationary })
            {
                bool Has(int mark) => (marks & mark) != 0;
                if (Has(1) && Has(2))
                    continue; // here for a time and elsewhere for a time: nobody is both
                var member = new MemberRecord(
                    new(1),
                    "Mẫu",
                    null,
                    "",
                    "",
                    state,
                    new(1),
                    TemporaryHere: Has(1),
                    TemporaryElsewhere: Has(2),
                    Exempt: Has(4),
                    Suspended: Has(8),
                    TransferPending: Has(16)
                );
                var (parsedState, parsedMarks, hasLeft) = MemberWords.ParseStatus(MemberExport.DescribeState(member))!;
                var listed = new ListedMember("Mẫu", null, [], State: parsedState, Marks: parsedMarks);
                hasLeft.ShouldBeFalse();
                listed
                    .ApplyTo(
                        member with
                        {
                            TemporaryHere = false,
                            TemporaryElsewhere = false,
                            Exempt = false,
                            Suspended = false,
                            TransferPending = false,
                        },
                        member.Cell,
                        12
                    )
                    .ShouldBe(member, MemberExport.DescribeState(member));
            }
    }

    [Fact]
    public async Task A_list_that_is_imported_and_exported_again_has_lost_no_value()
    {
        await using var office = await installations.WithOrganisationsAsync();
        string[] values =
        [
            "Hà Văn Thử",
            "0912 345 678",
            "Xã Mẫu",
            "Nông dân",
            "12/12",
            "Sơ cấp",
            "Không",
            "Tổ 2",
            "=1+1",
            "Thương binh",
        ];
        var list = $"""
            Mã chi bộ,Ngày sinh,Ngày vào Đảng,Ngày chính thức,Họ tên đang dùng,SĐT,Quê quán,Nghề nghiệp,Học vấn,LLCT,Tôn giáo,Tổ đảng,Ghi chú
            52.202.001,12/03/1970,03/02/2005,03/02/2006,{string.Join(',', values)}
            """;
        using var content = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(list));
        await office.ConfirmAsync(await office.ReadAsync(ListKind.Members, content, "ds.csv"));

        var written = await WriteAsync(office, office.Administrator, []);

        values.Except(Texts(written.Path)).ShouldBeEmpty();
        await ShouldImportUnchangedAsync(office, written.Path, 1);
    }

    private static OrganisationId Cell(Installation office, string name) =>
        office.Directory.All.First(organisation => organisation.Name == name).Id;

    private static IEnumerable<string> Texts(string path) =>
        new XlsxFile(path)
            .Rows(0)
            .SelectMany(row => Enumerable.Range(0, row.Width).Select(column => row[column].Text).ToArray());

    private async Task<(string? Name, string Path)> WriteAsync(
        Installation office,
        Viewer viewer,
        IEnumerable<KeyValuePair<string, string?>> filter,
        string? purpose = null
    )
    {
        var path = folder.File($"{Guid.NewGuid():N}.xlsx");
        await using var to = File.Create(path);
        var (name, refusal) = await office
            .Get<ListExporter>()
            .WriteAsync(viewer, MemberExport.Members, new(filter), purpose, Language.Vietnamese, to);
        refusal.ShouldBeNull(refusal?.Sentence.Vi);
        return (name, path);
    }

    private static async Task ShouldImportUnchangedAsync(Installation office, string path, int members)
    {
        await using var content = File.OpenRead(path);
        var import = await office.ReadAsync(ListKind.Members, content, "dang-vien.xlsx");
        var different = new List<string>();
        foreach (var state in RowStates.All.Where(state => state != RowState.Same))
            different.AddRange(
                (await office.RowsAsync(import, state)).Select(row =>
                    $"{state}: {System.Text.Json.JsonSerializer.Serialize(row)}"
                )
            );
        different.ShouldBeEmpty();
        (await office.RowsAsync(import, RowState.Same)).Length.ShouldBe(members);
    }
}
