using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.OfficeFiles.Word;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Rules.Regulations;

/// <summary>A short fictional regulation on admissions.</summary>
internal static class SampleRegulation
{
    public const string Replaced = "294-QĐ/TW, 26-5-2025";

    /// <param name="section">the number of the section on admissions</param>
    public static string[] Lines(int daysToDecide = 45, int age = 18, int section = 2) =>
        [
            "QUY ĐỊNH MẪU, CHỈ DÙNG ĐỂ THỬ",
            "1. Những việc chung",
            "1.1. Văn phòng gửi tài liệu cho đại biểu chậm nhất mười hai ngày trước hội nghị.",
            $"{section}. Về việc vào Đảng",
            $"{section}.1. Vào ngày chi bộ họp xét, người xin vào phải đủ {age} tuổi, tính theo tháng tròn.",
            $"{section}.2. Cấp có thẩm quyền quyết định kết nạp trong {daysToDecide} ngày làm việc kể từ nghị quyết của chi bộ; "
                + "quyết định công nhận trong ba mươi ngày làm việc kể từ nghị quyết của chi bộ.",
            $"{section}.3. Về kết nạp lại:",
            "a) Chỉ xét kết nạp lại người đã ra khỏi Đảng ít nhất ba năm.",
            "b) Mỗi người được kết nạp lại chỉ một lần.",
        ];

    public static byte[] Pdf(IEnumerable<string> lines)
    {
        using var file = new MemoryStream();
        PdfFile.Write(file, [new WordPaper(Html(lines))], "Quy định mẫu");
        return file.ToArray();
    }

    public static byte[] Word(IEnumerable<string> lines)
    {
        using var file = new MemoryStream();
        WordFile.Write(file, Html(lines), "Quy định mẫu");
        return file.ToArray();
    }

    public static string UploadAddress(string number, string day, string replaces = Replaced) =>
        $"/api/regulations?number={Uri.EscapeDataString(number)}&date={day}&firstDay={day}&replaces={Uri.EscapeDataString(replaces)}";

    public static async Task<HttpResponseMessage> PostAsync(HttpClient client, string address, byte[] file)
    {
        using var content = new ByteArrayContent(file) { Headers = { ContentType = new("application/octet-stream") } };
        return await client.PostAsync(address, content);
    }

    /// <returns>its id</returns>
    public static async Task<string> UploadAsync(HttpClient client, string address, byte[] file) =>
        (await PostAsync(client, address, file).JsonAsync()).Text("id");

    private static string Html(IEnumerable<string> lines) => string.Concat(lines.Select(line => $"<p>{line}</p>"));
}
