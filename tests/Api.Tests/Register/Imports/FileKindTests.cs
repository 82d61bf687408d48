using System.IO.Compression;
using System.Text;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Uploads that are not clean Excel files.</summary>
public sealed class FileKindTests : IDisposable
{
    private const string Header = "Mã chi bộ;Họ và tên;Ngày sinh;Ngày vào Đảng\r\n";
    private const string Person = "52.202.001;Đặng Thị Mẫu 0028;1/9/1959;1/5/1982\r\n";
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    private IListFile Read(byte[] content, string name = "danh sach.xls", ListKind kind = ListKind.Members)
    {
        File.WriteAllBytes(folder.File("file"), content);
        return ListFiles.Open(folder.File("file"), name, kind, Samples.Context());
    }

    [Theory]
    [InlineData("Họ và đệm", "Tên")]
    [InlineData("Họ đệm", "Tên")]
    [InlineData("Họ, chữ đệm", "Tên")]
    [InlineData("HỌ", "TÊN")]
    public void A_name_in_two_columns_is_one(string family, string given) =>
        Read(
                Encoding.UTF8.GetBytes(
                    $"Mã chi bộ;{family};{given};Ngày sinh;Ngày vào Đảng\r\n52.201.001.000.002;Nguyễn  Thị;Mai;1/9/1959;1/5/1982\r\n52.201.001.000.002;;Siu;2/9/1959;1/5/1982\r\n"
                )
            )
            .Members()
            .Select(line => line.Name)
            .ShouldBe(["Nguyễn Thị Mai", "Siu"]);

    private static byte[] Zip(params (string Entry, string Text)[] parts)
    {
        using var to = new MemoryStream();
        using (var zip = new ZipArchive(to, ZipArchiveMode.Create))
            foreach (var (entry, text) in parts)
                using (var part = new StreamWriter(zip.CreateEntry(entry).Open()))
                    part.Write(text);
        return to.ToArray();
    }

    public static TheoryData<string, byte[], string> Refused =>
        new()
        {
            { "an empty file", [], "no-table" },
            { "a picture named .xlsx", [0xFF, 0xD8, 0xFF, 0xE0, 0, 16, 0x4A, 0x46, 0x49, 0x46, 0, 1], "no-table" },
            { "a PDF", "%PDF-1.7\n1 0 obj"u8.ToArray(), "no-table" },
            {
                "a damaged file of Excel 2003",
                [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1, .. Encoding.Unicode.GetBytes("  Workbook ")],
                "old-excel"
            },
            {
                "a workbook with a password",
                [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1, .. Encoding.Unicode.GetBytes("  EncryptedPackage ")],
                "locked"
            },
            { "an .ods", Zip(("mimetype", "application/vnd.oasis.opendocument.spreadsheet")), "other-office" },
            { "half a workbook", Zip(("xl/workbook.xml", "<workbook><sheets>")), "damaged" },
            { "text without a header", Encoding.UTF8.GetBytes("Kính gửi đồng chí,\nmời họp.\n"), "no-header" },
            {
                "a broken letter",
                [.. Encoding.UTF8.GetBytes(Header + Person), .. "x;y"u8, 0xE1, (byte)'\n'],
                "not-unicode"
            },
            { "UTF-16 without its mark", Encoding.Unicode.GetBytes(Header + Person), "no-table" },
            { "lost letters", Encoding.Latin1.GetBytes("H? và tên,Ngày sinh\nNguy?n Van An,1980"), "lost-letters" },
            { "lost letters below plain titles", "Ho va ten,Ngay sinh\nTr?n Th? Lan,1980"u8.ToArray(), "lost-letters" },
            { "a secret list", Encoding.UTF8.GetBytes($"TỐI MẬT\r\n{Header}{Person}"), "secret" },
            {
                "a secret list in an old font",
                Encoding
                    .GetEncoding("latin1")
                    .GetBytes(
                        "(MËT)\r\nM· chi bé;Hä vµ tªn;Ngµy sinh;Ngµy vµo §¶ng\r\n52.202.001;Mai;1/9/1959;1/5/1982\r\n"
                    ),
                "secret"
            },
            {
                "organisations",
                Encoding.UTF8.GetBytes(
                    "Mã tổ chức đảng;Tên tổ chức đảng;Loại hình\r\n52;Đảng bộ tỉnh Mẫu;Đảng bộ tỉnh\r\n"
                ),
                "other-list"
            },
        };

    [Theory]
    [MemberData(nameof(Refused))]
    public void A_file_that_is_not_a_usable_list_is_refused_with_the_reason(string what, byte[] content, string code)
    {
        var read = Read(content);
        read.Head.Refusal.ShouldNotBeNull().Code.ShouldBe(code, what);
        read.Members().ShouldBeEmpty();
        if (code == "no-header")
            read.Head.FirstRows.Length.ShouldBe(2);
        if (code == "secret")
            (read.Head.FirstRows.Length + read.Head.Sheets.Length + read.Head.Notes.Length).ShouldBe(
                0,
                "nothing is kept"
            );
    }

    [Fact]
    public void A_zip_that_unpacks_without_end_is_refused_before_it_is_unpacked()
    {
        using var to = new MemoryStream();
        using (var zip = new ZipArchive(to, ZipArchiveMode.Create, leaveOpen: true))
        using (var part = zip.CreateEntry("xl/workbook.xml", CompressionLevel.Fastest).Open())
            part.Write("<workbook/>"u8);
        // the directory at the end tells the length: 4 GB less one byte
        var content = to.ToArray();
        var directory = content.AsSpan().LastIndexOf("PK\u0001\u0002"u8);
        BitConverter.TryWriteBytes(content.AsSpan(directory + 24), 0xFFFF_FFFE);
        Read(content).Head.Refusal.ShouldNotBeNull().Code.ShouldBe("too-large");
    }

    [Fact]
    public void A_file_with_the_month_first_is_read_that_way_and_raises_a_question()
    {
        var read = Read(
            Encoding.UTF8.GetBytes(
                Header
                    + string.Concat(
                        new[] { "6/14/1966", "7/20/1970", "8/25/1980", "2/10/1972" }.Select(
                            (born, i) => $"52.202.001;Đặng Thị Mẫu 000{i};{born};1/5/1995\r\n"
                        )
                    )
            )
        );
        read.Members()
            .Select(line => line.BirthDate.ToString())
            .ShouldBe(["14/06/1966", "20/07/1970", "25/08/1980", "10/02/1972"]);
        read.Members().ShouldAllBe(line => line.JoinDate!.Value.First == new DateOnly(1995, 1, 5));
        read.Head.Questions.ShouldContain(question =>
            question.Id == Questions.DayMonth && question.Words.Vi.Contains("02/10/1972 hay 10/02/1972")
        );
    }

    public static TheoryData<string, byte[]> Accepted
    {
        get
        {
            var text = Header + Person;
            var table =
                $"<html><head><style>td {{}}</style></head><body><table><tr><td>x</td></tr></table><table border=1>{string.Concat(text.Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Select(line => $"<tr><td>{line.Replace(";", "</td><td>")}</td></tr>"))}</table>";
            return new TheoryData<string, byte[]>
            {
                { "UTF-8", Encoding.UTF8.GetBytes(text) },
                { "UTF-8 with its mark", [0xEF, 0xBB, 0xBF, .. Encoding.UTF8.GetBytes(text)] },
                {
                    "a column put in after the columns were numbered",
                    Encoding.UTF8.GetBytes(text.Replace(Person, "(1);(2);(5);(3)\r\n" + Person))
                },
                { "UTF-16 with its mark", [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(text)] },
                { "commas", Encoding.UTF8.GetBytes(text.Replace(';', ',')) },
                { "tabs", Encoding.UTF8.GetBytes(text.Replace(';', '\t')) },
                { "what Excel says of the separator", Encoding.UTF8.GetBytes("sep=;\r\n" + text) },
                {
                    "quotes and a line break in a title",
                    Encoding.UTF8.GetBytes(text.Replace("Ngày vào Đảng", "\"Ngày vào\nĐảng\""))
                },
                { "decomposed letters", Encoding.UTF8.GetBytes(text.Normalize(NormalizationForm.FormD)) },
                { "a web page named .xls", Encoding.UTF8.GetBytes(table) },
                {
                    "XML of Excel 2003",
                    Encoding.UTF8.GetBytes(
                        "<?xml version=\"1.0\"?><Workbook xmlns:ss=\"urn:schemas-microsoft-com:office:spreadsheet\"><Worksheet><Table>"
                            + string.Concat(
                                text.Split("\r\n", StringSplitOptions.RemoveEmptyEntries)
                                    .Select(line =>
                                        $"<Row><Cell><Data ss:Type=\"String\">{line.Replace(";", "</Data></Cell><Cell><Data>")}</Data></Cell></Row>"
                                    )
                            )
                            + "</Table></Worksheet></Workbook>"
                    )
                },
            };
        }
    }

    [Theory]
    [MemberData(nameof(Accepted))]
    public void The_same_list_is_the_same_however_it_was_saved(string how, byte[] content)
    {
        var read = Read(content);
        read.Head.Refusal.ShouldBeNull(how);
        var line = read.Members().ShouldHaveSingleItem();
        $"{line.Name}, {line.BirthDate}, {line.JoinDate}, {string.Join('+', line.Cells.Select(c => Samples.Directory.Get(c).Code))}".ShouldBe(
            "Đặng Thị Mẫu 0028, 01/09/1959, 01/05/1982, 52.202.001",
            how
        );
    }
}
