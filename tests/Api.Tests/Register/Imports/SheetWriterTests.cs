using System.IO.Compression;
using System.Xml.Linq;
using ClosedXML.Excel;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using FsCheck;
using FsCheck.Fluent;
using Microsoft.FSharp.Core;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

public sealed class SheetWriterTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private string Path => folder.File("list.xlsx");

    public void Dispose() => folder.Dispose();

    private void Write(Action<Stream> write)
    {
        using var to = File.Create(Path);
        write(to);
    }

    [Fact]
    public void The_sample_files_are_understood_and_their_rows_never_imported()
    {
        Write(to => SampleFiles.Write(to, ListKind.Members));
        var members = ListFiles.Open(Path, "", ListKind.Members, Samples.Context());
        members.Members().Select(line => line.Skipped).ShouldBe(["example", "example", "example"]);
        members.Head.Unused.ShouldBeEmpty();

        Write(to => SampleFiles.Write(to, ListKind.Organisations));
        var organisations = ListFiles.Open(Path, "", ListKind.Organisations, Samples.Context());
        organisations.Organisations().Select(line => line.Skipped).ShouldBe(["example", "example", "example"]);
        organisations.Head.Unused.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("=1+1")]
    [InlineData("+84 905")]
    [InlineData("-Mẫu")]
    [InlineData("@Mẫu")]
    [InlineData("\tMẫu")]
    [InlineData("a_x0041_b <&> \"Mẫu\"")]
    public void Text_stays_text_also_when_it_is_edited(string text)
    {
        Write(to =>
        {
            using var writer = new SheetWriter(to, "A/B: [Mẫu]", [new("Tên")]);
            writer.WriteRow(text);
        });
        new XlsxFile(Path).Rows(0).Select(row => row[0].Text).Last().ShouldBe(text);
        using var zip = ZipFile.OpenRead(Path);
        using var sheet = zip.GetEntry("xl/worksheets/sheet1.xml")!.Open();
        var cell = XDocument.Load(sheet).Descendants().Last(element => element.Name.LocalName == "c");
        cell.Attribute("t")!.Value.ShouldBe("inlineStr");
        using var styles = zip.GetEntry("xl/styles.xml")!.Open();
        var style = XDocument
            .Load(styles)
            .Descendants()
            .Single(element => element.Name.LocalName == "cellXfs")
            .Elements()
            .ElementAt((int)cell.Attribute("s")!);
        ((string?)style.Attribute("quotePrefix") == "1").ShouldBe("=+-@\t".Contains(text[0]));
    }

    [Theory]
    [InlineData("'Chi bộ làng Kon H'", "Chi bộ làng Kon H")]
    [InlineData("Danh sách đảng viên làng Kon H'ra", "Danh sách đảng viên làng Kon H")]
    [InlineData("Ea H'leo", "Ea H'leo")]
    [InlineData("'?'", "Danh sách")]
    public void A_sheet_gets_a_name_that_Excel_accepts(string wanted, string expected)
    {
        Write(to => new SheetWriter(to, wanted, [new("Tên")]).Dispose());

        using var book = new XLWorkbook(Path);
        book.Worksheets.Single().Name.ShouldBe(expected);
    }

    [Fact]
    public void A_workbook_of_a_list_and_a_form_is_valid_and_keeps_formulas_styles_and_merged_cells()
    {
        using var file = new MemoryStream();
        using (var book = new Workbook(file))
        {
            var share = book.StyleIndexOf(
                new()
                {
                    Format = "#,##0.00",
                    Bold = true,
                    Fill = "FFF299",
                    HasBorder = true,
                }
            );
            var list = book.Add("Danh sách", new([18], HeaderRow: 1) { IsList = true });
            list.BeginRow();
            list.Cell(0, "=1+1", share);
            var form = book.Add("Biểu 1", new([18, 18, 18], HeaderRow: 1));
            form.BeginRow(height: 30);
            form.Cell(0, default, share);
            form.Merge(0, 1);
            form.WriteFormula(2, "IF(1<2,1/4,\"\")", (decimal?)0.25m, share);
        }

        using var package = SpreadsheetDocument.Open(new MemoryStream(file.ToArray()), isEditable: false);
        new OpenXmlValidator().Validate(package).Select(fault => fault.Description).ShouldBeEmpty();
        using var read = new XLWorkbook(file);
        var computed = read.Worksheet("Biểu 1").Cell("C1");
        computed.FormulaA1.ShouldBe("IF(1<2,1/4,\"\")");
        computed.CachedValue.ShouldBe(0.25);
        computed.Style.NumberFormat.Format.ShouldBe("#,##0.00");
        read.Worksheet("Biểu 1").Cell("B1").IsMerged().ShouldBeTrue();
        read.Worksheet("Danh sách").Cell("A1").Style.IncludeQuotePrefix.ShouldBeTrue();
    }

    [Fact]
    public void Each_row_has_its_row_number_in_the_XML()
    {
        Write(to =>
        {
            using var writer = new SheetWriter(to, "Mẫu", [new("Tên")], "Tiêu đề", "");
            writer.WriteRow("An");
        });

        using var zip = ZipFile.OpenRead(Path);
        using var sheet = zip.GetEntry("xl/worksheets/sheet1.xml")!.Open();
        var rows = XDocument.Load(sheet).Descendants().Where(element => element.Name.LocalName == "row");
        rows.Select(row => (int?)row.Attribute("r")).ShouldBe([1, 2, 3, 4]);
    }

    [Fact]
    public void A_name_with_an_emoji_is_the_same_in_Excel()
    {
        const string Name = "Nguyễn Văn 🌸 An";
        Write(to =>
        {
            using var writer = new SheetWriter(to, "Danh sách 🌸", [new("Họ và tên")]);
            writer.WriteRow(Name);
        });
        new XlsxFile(Path).Rows(0).Last()[0].Text.ShouldBe(Name);
    }

    [Fact]
    public void Whatever_is_written_is_read_again()
    {
        string[] letters = [.. "aẫĐ =+-@'\"<&>_x0041;\n\t".Select(letter => $"{letter}"), "🙂", "_x000D_"];
        var words = Gen.Choose(0, letters.Length - 1)
            .ArrayOf()
            .Select(at => string.Concat(at.Select(i => letters[i])).Trim());
        Check.One(
            Config
                .QuickThrowOnFailure.WithReplay(FSharpOption<Replay>.Some(new Replay(new Rnd(20, 12_2026_1), null)))
                .WithMaxTest(200),
            Prop.ForAll(words.Where(text => text.Length > 0).NonEmptyListOf().ToArbitrary(), texts =>
            {
                Write(to =>
                {
                    using var writer = new SheetWriter(to, "Mẫu", [.. texts.Select(_ => new SheetColumn("Tên"))]);
                    writer.WriteRow([.. texts.Select(text => (SheetValue)text)]);
                });
                var row = new XlsxFile(Path).Rows(0).Last();
                return texts.Index().All(text => row[text.Index].Text.Trim() == text.Item);
            })
        );
    }

    [Fact]
    public void Faulty_rows_come_back_as_they_came_with_their_reason()
    {
        var read = Samples.Open("members-next-half-year.xlsx", context: Samples.Context(new DateOnly(2027, 6, 30)));
        var reasons = read.Members()
            .Where(line => line.Faults.Any(fault => fault.Field is "name" or "birthDate" or "cell"))
            .ToDictionary(line => line.At, line => line.Faults[0].Words.Vi);
        Write(to => FaultyRows.Write(to, read, reasons));

        var again = ListFiles.Open(Path, "", ListKind.Members, Samples.Context(new DateOnly(2027, 6, 30)));
        again.Head.Unused.ShouldBe(["Lý do"]);
        again.Members().Select(line => line.Faults[0].Words.Vi).ShouldBe(reasons.Values);
        var rows = new XlsxFile(Path).Rows(0).Select(row => row.Copy()).ToList();
        rows[1][3].Text.ShouldBe("31/02/1972");
        (rows[1][10].Kind, rows[1][15].Text).ShouldBe((CellKind.Day, "31/02/1972 không phải là ngày."));
    }

    [Fact]
    public void A_partial_date_is_read_back_as_partial()
    {
        KnownDay? year = new KnownDay(new DateOnly(1961, 1, 1), KnownPart.Year),
            month = new KnownDay(new DateOnly(1988, 4, 1), KnownPart.Month),
            day = new KnownDay(new DateOnly(1988, 4, 12));
        Write(to =>
        {
            using var writer = new SheetWriter(
                to,
                "Mẫu",
                [new("Mã chi bộ"), new("Họ và tên"), new("Ngày sinh")],
                "Danh sách đảng viên",
                "Tính đến ngày 17/12/2026"
            );
            foreach (var known in new[] { year, month, day })
                writer.WriteRow("52.202.001", "Mẫu", known);
        });
        var read = ListFiles.Open(Path, "", ListKind.Members, Samples.Context());
        read.Head.AsOf.ShouldBe(new DateOnly(2026, 12, 17));
        read.Members().Select(line => line.BirthDate).ShouldBe([year, month, day]);
    }

    [Fact]
    public void A_timestamp_is_written_in_Vietnam_time_and_a_percentage_is_truncated()
    {
        DateTimeOffset? at = new DateTimeOffset(2026, 12, 17, 1, 15, 59, TimeSpan.Zero);
        Write(to =>
        {
            using var writer = new SheetWriter(
                to,
                "Mẫu",
                [new("Lúc"), new("Tỷ lệ (%)"), new("Không có ai"), new("Ngày")]
            );
            writer.WriteRow(
                at,
                SheetValue.Share(1465, 1576),
                SheetValue.Share(0, 0),
                (DateOnly?)new DateOnly(2026, 12, 17)
            );
        });
        var row = new XlsxFile(Path).Rows(0).Last();
        (row[0].Kind, row[0].Number).ShouldBe((CellKind.Day, 46_373.34375));
        (row[1].Kind, row[1].Text).ShouldBe((CellKind.Number, "92.95"));
        row[2].IsEmpty.ShouldBeTrue();
        (row[3].Kind, row[3].Number).ShouldBe((CellKind.Day, 46_373));
    }
}
