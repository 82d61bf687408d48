using System.Text;
using System.Text.Json.Nodes;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Application.WorkItems.RowFiles;

namespace Procedures.Api.Tests.RowFiles;

public sealed class RowImportTests
{
    private static readonly FieldView List = Column("rows", "repeat", "Danh sách") with
    {
        Fields =
        [
            Column("code", "text", "Mã"),
            Column("born", "date", "Ngày sinh"),
            Column("points", "number", "Điểm"),
            Column("absent", "yesNo", "Vắng"),
            Column("priority", "multiChoice", "Ưu tiên") with
            {
                Options = [new("7,5", "7,5"), new("5", "5")],
            },
            Column("member", "member", "Người chấm") with
            {
                Options = [new("1", "Lê Hà"), new("2", "Lê Hạ"), new("3", "Đỗ An")],
            },
        ],
    };

    private static readonly FieldView Carried = List with
    {
        Fields = [List.Fields[0] with { ReadOnly = true, Unique = true }, .. List.Fields.Skip(1)],
    };

    private static FieldView Column(string id, string type, string label) =>
        new()
        {
            Id = id,
            Type = type,
            Label = label,
            Required = false,
            Shown = true,
            Conditional = false,
        };

    private static Task<(ImportedRows? Rows, Text? Refusal)> ReadAsync(
        string csv,
        FieldView? list = null,
        string present = "[]"
    ) =>
        RowImport.ReadAsync(
            list ?? List,
            JsonNode.Parse(present)!.AsArray(),
            new MemoryStream(Encoding.UTF8.GetBytes(csv)),
            new(2027, 3, 1)
        );

    [Theory]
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
    public async Task A_cell_is_read_as_people_type_it_and_is_never_guessed(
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
    [InlineData("Tên;Tuổi\nA;3", "No header row has the columns: Mã; Ngày sinh")]
    [InlineData("Mã;Điểm", "no row below")]
    [InlineData("Mã;Điểm;Điểm\nA;1;2", "two columns “Điểm”")]
    [InlineData("Mã,Điểm\nA,70\nB,72,5", "Row 3 of the file has more cells")]
    [InlineData("Mã;Ngày sinh\nA;3/5/1998\nB;3/25/1998", "Row 3 of the file has the month first")]
    [InlineData("Mã;Điểm\n#N/A;1", "Row 2 of the file, column “Mã”")]
    [InlineData("MẬT\nMã;Điểm\nA;1", "secrecy")]
    public async Task A_file_that_could_be_misread_is_refused(string csv, string reason) =>
        (await ReadAsync(csv)).Refusal!.En.ShouldContain(reason);

    [Fact]
    public async Task A_list_has_5000_rows_at_most()
    {
        var csv = "Mã;Điểm" + string.Concat(Enumerable.Repeat("\nA;1", 5000));

        (await ReadAsync(csv)).Rows!.Read.ShouldBe(5000);
        (await ReadAsync(csv + "\nA;1")).Refusal!.En.ShouldContain("more than 5000");
        (await ReadAsync(csv, present: """[{ "code": "B" }]""")).Refusal!.En.ShouldContain("more than 5000");
    }

    [Fact]
    public async Task Fixed_rows_are_matched_by_their_key_and_keep_what_the_file_leaves_empty()
    {
        const string Present = """[{ "code": "001", "points": "60" }, { "code": "002" }]""";

        var (imported, _) = await ReadAsync("Mã;Điểm\n2;70\n1;", Carried, Present);

        imported!.Rows.Select(row => $"{row!["code"]} {row["points"]}").ShouldBe(["001 60", "002 70"]);
        (await ReadAsync("Mã;Điểm\n1;7\n3;7", Carried, Present)).Refusal!.En.ShouldStartWith("Row 3 of");
        (await ReadAsync("Mã;Điểm\n1;7\n01;8", Carried, Present)).Refusal!.En.ShouldStartWith("Rows 2, 3 of");
    }
}
