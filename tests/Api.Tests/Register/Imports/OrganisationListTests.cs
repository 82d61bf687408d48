using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>An exported workbook of organisations can be imported again.</summary>
public sealed class OrganisationListTests(Installations installations) : IClassFixture<Installations>, IDisposable
{
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Exported_organisations_have_member_counts_and_import_unchanged()
    {
        await using var office = await installations.WithMembersAsync();
        var path = folder.File("organisations.xlsx");
        await using (var to = File.Create(path))
            (
                await office
                    .Get<ListExporter>()
                    .WriteAsync(office.Administrator, "organisations", new([]), null, Language.English, to)
            ).Value.ShouldBe("to-chuc-dang_dang-bo-tinh-mau_2026-12-17.xlsx");
        string[][] rows =
        [
            .. new XlsxFile(path)
                .Rows(0)
                .Select(row => Enumerable.Range(0, row.Width).Select(column => row[column].Text).ToArray()),
        ];
        var header = rows.First(row => row.Length > 1);
        header[^3..].ShouldBe(["Chính thức", "Dự bị", "Bí thư"]);
        rows.First(row => row.Length > 1 && row[1] == "Đảng bộ tỉnh Mẫu")[(header.Length - 3)..(header.Length - 1)]
            .ShouldBe(["36", "4"]);

        await using var content = File.OpenRead(path);
        var import = await office.ReadAsync(ListKind.Organisations, content, "to-chuc-dang.xlsx");
        foreach (var state in RowStates.All.Where(state => state != RowState.Same))
            (await office.RowsAsync(import, state)).ShouldBeEmpty($"{state}");
        (await office.RowsAsync(import, RowState.Same)).Length.ShouldBe(12);
    }
}
