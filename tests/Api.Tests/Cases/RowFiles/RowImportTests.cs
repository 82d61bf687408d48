using System.IO.Compression;
using System.Security;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems.RowFiles;
using Procedures.Steps;

namespace Procedures.Api.Tests.Cases.RowFiles;

public sealed class RowImportTests
{
    private static readonly FieldView List = Column("rows", FieldType.Repeat, "Danh sách") with
    {
        Fields =
        [
            Column("code", FieldType.Text, "Mã"),
            Column("born", FieldType.Date, "Ngày sinh"),
            Column("points", FieldType.Number, "Điểm"),
            Column("absent", FieldType.YesNo, "Vắng"),
            Column("priority", FieldType.MultiChoice, "Ưu tiên") with
            {
                Options = [new("7,5", "7,5"), new("5", "5")],
            },
            Column("member", FieldType.Member, "Người chấm") with
            {
                Options = [new("1", "Lê Hà"), new("2", "Lê Hạ"), new("3", "Đỗ An")],
            },
        ],
    };

    private static readonly FieldView Carried = List with
    {
        Fields = [List.Fields[0] with { ReadOnly = true, Unique = true }, .. List.Fields.Skip(1)],
    };

    private static FieldView Column(string id, FieldType type, string label) =>
        new()
        {
            Id = id,
            Type = type,
            Label = label,
            Required = false,
            Shown = true,
            Conditional = false,
        };

    private static Task<Result<ImportedRows>> ReadAsync(string csv, FieldView? list = null, string present = "[]") =>
        RowImport.ReadAsync(
            list ?? List,
            JsonNode.Parse(present)!.AsArray(),
            new MemoryStream(Encoding.UTF8.GetBytes(csv)),
            new(2027, 3, 1)
        );

    [Fact]
    public async Task The_values_that_a_file_replaces_are_remembered_with_the_old_ones()
    {
        const string Present = """[{ "code": "A1", "points": 5 }, { "code": "A2", "points": 6 }, { "code": "A3" }]""";
        var (imported, _) = await ReadAsync("Mã,Điểm\nA1,\nA2,7\nA3,8", Carried, Present);

        LastRowFile.Remember(imported!, JsonNode.Parse(Present)!.AsArray());

        var filled = Carried with { Value = JsonSerializer.SerializeToElement(imported!.Rows) };
        LastRowFile
            .Find(filled)!
            .ReplacedIn(filled)
            .Select(cell => $"{cell.Row}: {cell.Before} → {cell.After}")
            .ShouldBe(["2: 6 → 7"]);
    }

    [Theory]
    [InlineData("Ngày, tháng, năm sinh", "5.3.98", "born", "1998-03-05")]
    [InlineData("NGAY SINH", "5.3.98", "born", "1998-03-05")]
    [InlineData("Ngày sinh (dd/mm/yyyy)", "ngày 5 tháng 3 năm 1998", "born", "1998-03-05")]
    [InlineData("Ngày sinh", "1998", "born", "1998")]
    [InlineData("Điểm *", " 72,5 ", "points", "72,5")]
    [InlineData("Vắng", "X", "absent", "true")]
    [InlineData("Vắng", "có lẽ", "absent", "có lẽ")]
    [InlineData("Ưu tiên", "7.50, 5", "priority", "7,5|5")]
    [InlineData("Ưu tiên", "0", "priority", null)]
    [InlineData("Người chấm", "do an", "member", "3")]
    [InlineData("Người chấm", "lê hạ", "member", "2")]
    [InlineData("Người chấm", "le ha", "member", "le ha")]
    [InlineData("Người chấm", "2", "member", "2?")]
    public async Task Common_spellings_in_a_cell_are_read_and_ambiguous_values_stay_unresolved(
        string title,
        string cell,
        string column,
        string? read
    )
    {
        var (imported, _) = await ReadAsync($"DANH SÁCH\n\nTT;{title};Mã\n1;{cell};A\n");

        var value = imported!.Rows.ShouldHaveSingleItem()![column];
        (value is JsonArray several ? string.Join('|', several) : value?.ToString()).ShouldBe(read);
    }

    [Theory]
    [InlineData("", "no table")]
    [InlineData("PK damaged", "damaged")]
    [InlineData("Tên;Tuổi\nA;3", "No header row was found with these columns: Mã; Ngày sinh")]
    [InlineData("Mã;Điểm", "no rows below")]
    [InlineData("Mã;Điểm;Điểm\nA;1;2", "two “Điểm” columns")]
    [InlineData("Mã,Điểm\nA,70\nB,72,5", "Row 3 has more columns")]
    [InlineData("Mã;Ngày sinh\nA;3/5/1998\nB;3/25/1998", "Row 3 of the file has the month first")]
    [InlineData("Mã;Điểm\n#N/A;1", "Row 2 of the file, column “Mã”")]
    [InlineData("MẬT\nMã;Điểm\nA;1", "classified")]
    public async Task A_file_that_could_be_misread_is_refused(string csv, string reason) =>
        (await ReadAsync(csv)).Refusal!.Sentence.En.ShouldContain(reason);

    [Fact]
    public async Task A_list_has_5000_rows_at_most()
    {
        var csv = "Mã;Điểm" + string.Concat(Enumerable.Repeat("\nA;1", 5000));

        (await ReadAsync(csv)).Value!.Read.ShouldBe(5000);
        (await ReadAsync(csv + "\nA;1")).Refusal!.Sentence.En.ShouldContain("more than 5,000");
        (await ReadAsync(csv, present: """[{ "code": "B" }]""")).Refusal!.Sentence.En.ShouldContain("more than 5000");
    }

    [Fact]
    public async Task Fixed_rows_are_matched_by_their_key_and_keep_what_the_file_leaves_empty()
    {
        const string Present = """[{ "code": "001", "points": "60" }, { "code": "002" }]""";

        var (imported, _) = await ReadAsync("Mã;Điểm\n2;70\n1;", Carried, Present);

        imported!.Rows.Select(row => $"{row!["code"]} {row["points"]}").ShouldBe(["001 60", "002 70"]);
        (await ReadAsync("Mã;Điểm\n1;7\n3;7", Carried, Present)).Refusal!.Sentence.En.ShouldStartWith("Row 3 of");
        (await ReadAsync("Mã;Điểm\n1;7\n01;8", Carried, Present)).Refusal!.Sentence.En.ShouldStartWith("Rows 2, 3 of");
    }

    [Theory]
    [InlineData(
        "A;Siu Thị Bình;91\nB;Lý Văn An;40",
        "Rows 2, 3 of the file: “Họ và tên” does not match “Mã”. On the list, A is Lý Văn An; the file says Siu Thị Bình."
    )]
    [InlineData("B;SIU THI BINH;40\nA;;91\n;Người lập;", null)]
    public async Task A_mark_is_not_filed_under_another_name(string rows, string? refusal)
    {
        const string Present = """[{ "code": "A", "name": "Lý Văn An" }, { "code": "B", "name": "Siu Thị Bình" }]""";
        var name = Column("name", FieldType.Text, "Họ và tên") with { ReadOnly = true };
        var named = Carried with { Fields = [.. Carried.Fields!, name] };

        var read = await ReadAsync("Mã;Họ và tên;Điểm\n" + rows, named, Present);

        (read.Refusal?.Sentence.En).ShouldBe(refusal);
        read.Value?.Rows.Select(row => $"{row!["name"]} {row["points"]}").ShouldBe(["Lý Văn An 91", "Siu Thị Bình 40"]);
    }

    [Theory]
    [InlineData("000", "7", "007", "7")]
    [InlineData("000000000000", "1098000001", "001098000001", "1098000001")]
    [InlineData("\"TS\"000", "7", "TS007", "7")]
    [InlineData("0.0\" điểm\"", "72.3333", "72,3 điểm", "72,3")]
    [InlineData("#,##0_);[Red](#,##0)", "1950.4", "1.950", "1950")]
    [InlineData("0%", "0.75", "75%", "75")]
    [InlineData("General", "7.125", "7,125", "7.125")]
    [InlineData("0.00E+00", "1098000001", "1098000001", "1098000001")]
    public async Task A_number_is_read_as_its_format_shows_it(string format, string stored, string text, string number)
    {
        var cell = $"<c s='1'><v>{stored}</v></c>";

        var row = (await ReadWorkbookAsync($"<row>{cell}{cell}</row>", format)).Value!.Rows.ShouldHaveSingleItem()!;

        ($"{row["code"]}", $"{row["points"]}").ShouldBe((text, number));
    }

    [Fact]
    public async Task Hidden_rows_are_left_out_and_named()
    {
        var (imported, _) = await ReadWorkbookAsync(Row("A1") + Row("A2", "hidden='1'") + Row("A3"));

        imported!.Rows.Select(row => $"{row!["code"]}").ShouldBe(["A1", "A3"]);
        imported.Hidden.ShouldBe([3]);
        (await ReadWorkbookAsync(Row("A1", "hidden='1'"))).Refusal!.Sentence.En.ShouldStartWith(
            "All rows in the file are hidden"
        );

        static string Row(string code, string attributes = "") =>
            $"<row {attributes}><c t='str'><v>{code}</v></c></row>";
    }

    [Theory]
    [InlineData("1;2;3\nA;7;0", "A", "2")]
    [InlineData("(1);(2);\nA;7;0", "A", "2")]
    [InlineData("A;7;0\nTổng cộng;7;", "A", "3")]
    [InlineData("1;2;\n2;7;", "1 2", "")]
    [InlineData("1;7;0\n3;2;1", "1 3", "")]
    [InlineData("Tổng hợp;7;không", "Tổng hợp", "")]
    public async Task Rows_of_column_numbers_and_totals_are_skipped_but_rows_of_low_marks_are_kept(
        string rows,
        string codes,
        string skipped
    )
    {
        var (imported, _) = await ReadAsync("Mã;Điểm;Vắng\n" + rows);

        string.Join(' ', imported!.Rows.Select(row => $"{row!["code"]}")).ShouldBe(codes);
        string.Join(' ', imported.Skipped).ShouldBe(skipped);
    }

    [Theory]
    [InlineData('x', 500, 1, null)]
    [InlineData('x', 501, 1, "Row 2 of the file, column “Mã”: longer than 500 characters.")]
    [InlineData(
        'x',
        4000,
        1250,
        "The list has too much text to save as a draft. Shorten the long entries or remove some rows."
    )]
    [InlineData(
        'ệ',
        500,
        1000,
        "The list has too much text to save as a draft. Shorten the long entries or remove some rows."
    )]
    public async Task A_file_stays_within_the_limits_of_a_draft(char letter, int length, int rows, string? refusal)
    {
        var csv = "Mã;Điểm" + string.Concat(Enumerable.Repeat($"\n{new string(letter, length)};1", rows));

        ((await ReadAsync(csv)).Refusal?.Sentence.En).ShouldBe(refusal);
    }

    /// <summary>Reads a workbook with the columns Mã and Điểm. Its style 1 has the format.</summary>
    private static async Task<Result<ImportedRows>> ReadWorkbookAsync(string rows, string format = "0")
    {
        const string Header = "<row><c t='str'><v>Mã</v></c><c t='str'><v>Điểm</v></c></row>";
        var numberFormat = $"<numFmt numFmtId='164' formatCode='{SecurityElement.Escape(format)}'/>";
        var parts = new Dictionary<string, string>
        {
            ["xl/workbook.xml"] = "<workbook><sheet name='DS' id='1'/></workbook>",
            ["xl/_rels/workbook.xml.rels"] = "<all><Relationship Id='1' Type='/worksheet' Target='sheet.xml'/></all>",
            ["xl/styles.xml"] = $"<all>{numberFormat}<cellXfs><xf/><xf numFmtId='164'/></cellXfs></all>",
            ["xl/sheet.xml"] = $"<all>{Header}{rows}</all>",
        };
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, xml) in parts)
            {
                using var entry = new StreamWriter(zip.CreateEntry(name).Open());
                await entry.WriteAsync(xml);
            }
        }
        file.Position = 0;
        return await RowImport.ReadAsync(List, [], file, new(2027, 3, 1));
    }

    [Theory]
    [InlineData("1.250", 1250)]
    [InlineData("2,000,000", 2_000_000)]
    [InlineData("1,250", null)]
    [InlineData("1500.000", null)]
    public async Task A_text_cell_with_a_number_is_read_as_it_was_meant_or_left_for_the_form_to_refuse(
        string cell,
        int? read
    )
    {
        var (imported, _) = await ReadAsync($"Mã;Điểm\n1;{cell}");

        var points = JsonSerializer.SerializeToElement(imported!.Rows[0]!["points"]);
        FormReader.NumberOf(points).ShouldBe(read);
    }
}
