using System.IO.Compression;
using System.Text;

namespace Procedures.Benchmarks.Everything;

/// <summary>Fictional files to upload, in any size.</summary>
internal static class Samples
{
    private const int ArticlesOnPage = 4;

    public static readonly string[] GivenNames = ["An", "Bình", "Cường", "Dũng", "Hải", "Khang", "Lâm"];

    private static readonly string[] Clauses =
    [
        "Chi bộ họp và cho ý kiến về hồ sơ của người xin vào Đảng trong thời hạn {0} ngày làm việc, kể từ ngày chi ủy báo cáo rằng hồ sơ đã đủ.",
        "Đảng viên chuyển sinh hoạt phải nộp giấy giới thiệu cho cấp ủy nơi đến trong thời hạn {0} ngày, kể từ ngày được cấp giấy.",
        "Ban tổ chức thẩm định tờ trình của đảng ủy cơ sở và báo cáo ban thường vụ chậm nhất {0} ngày làm việc sau khi nhận được tờ trình.",
        "Nghị quyết chỉ có giá trị khi được hơn một nửa số đảng viên chính thức tán thành, và được gửi lên cấp trên trong {0} ngày.",
    ];

    /// <summary>A scan: a PDF whose content cannot be compressed.</summary>
    public static byte[] Scan(int bytes)
    {
        var file = new byte[bytes];
        new Random(bytes).NextBytes(file);
        "%PDF-1.7\n"u8.CopyTo(file);
        return file;
    }

    /// <summary>A list of probationary members of one cell, who need no second approval. The lists of different rounds share nobody.</summary>
    public static byte[] Members(int rows, string cellCode, int round)
    {
        var lines = Enumerable
            .Range(round * rows, rows)
            .Select(row =>
                $"Mẫu {GivenNames[round % GivenNames.Length]} {GivenNames[row % GivenNames.Length]},"
                + $"{new DateOnly(1930, 1, 1).AddDays(row % 18_000):dd'/'MM'/'yyyy},01/12/2025,Dự bị,{cellCode},{row:000000}-THU"
            );
        const string head = "Họ và tên,Ngày sinh,Ngày vào Đảng,Tình trạng,Mã chi bộ,Số lý lịch";
        return Encoding.UTF8.GetBytes(string.Join('\n', lines.Prepend(head)));
    }

    /// <summary>Last year's ratings of people who are not in the register, so each row is looked up and reported.</summary>
    public static byte[] Ratings(int rows)
    {
        var lines = Enumerable
            .Range(0, rows)
            .Select(row =>
                $"Mẫu {GivenNames[row % GivenNames.Length]},{new DateOnly(1930, 1, 1).AddDays(row):dd'/'MM'/'yyyy},2025,Hoàn thành tốt nhiệm vụ"
            );
        return Encoding.UTF8.GetBytes(string.Join('\n', lines.Prepend("Họ và tên,Ngày sinh,Năm,Xếp loại")));
    }

    /// <summary>A regulation as a Word file.</summary>
    public static byte[] Regulation(int pages, bool isNumbered = true)
    {
        var paragraphs = new StringBuilder();
        for (var article = 1; article <= pages * ArticlesOnPage; article++)
        {
            Add($"Điều {article}. ", "Thời hạn giải quyết");
            foreach (var (index, clause) in Clauses.Index())
                Add($"{index + 1}. ", string.Format(null, clause, 5 + (article * 7 + index) % 85));
        }

        const string schemas = "http://schemas.openxmlformats.org";
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create))
        {
            Write(
                zip,
                "[Content_Types].xml",
                $"""<Types xmlns="{schemas}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>"""
            );
            Write(
                zip,
                "_rels/.rels",
                $"""<Relationships xmlns="{schemas}/package/2006/relationships"><Relationship Id="r1" Type="{schemas}/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/></Relationships>"""
            );
            Write(
                zip,
                "word/document.xml",
                $"""<w:document xmlns:w="{schemas}/wordprocessingml/2006/main"><w:body>{paragraphs}</w:body></w:document>"""
            );
        }
        return file.ToArray();

        void Add(string number, string text) =>
            paragraphs.Append($"<w:p><w:r><w:t>{(isNumbered ? number : "")}{text}</w:t></w:r></w:p>");
    }

    private static void Write(ZipArchive zip, string name, string text)
    {
        using var writer = new StreamWriter(zip.CreateEntry(name).Open());
        writer.Write(text);
    }
}
