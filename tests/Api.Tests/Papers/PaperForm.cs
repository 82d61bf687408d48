using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace Procedures.Api.Tests.Papers;

/// <summary>
/// Checks the form of a printed paper: its styles, its addressees, and the parts that its kind demands. A part that is left for handwriting
/// counts as present.
/// </summary>
internal sealed class PaperForm
{
    /// <summary>The kinds of papers, known by their title and subject, and the words of the parts that each must have.</summary>
    private static readonly (Regex Kind, string[] Parts)[] Kinds =
    [
        (new("^Quyết định "), ["- Căn cứ (?!kết quả)", "quyết định\n", @"Điều 1\.", "thi hành"]),
        (
            new("^Quyết định kết nạp"),
            [
                "Điều lệ Đảng.*(nghị quyết số |báo cáo .* không đủ tỷ lệ).*Điều 1",
                "quần chúng",
                "sinh ngày",
                "quê quán",
                "lễ kết nạp",
                "Lưu hồ sơ đảng viên",
            ]
        ),
        (new("^Quyết định công nhận đảng viên"), ["sinh ngày", "sinh hoạt tại", "vào Đảng ngày", "kể từ ngày"]),
        (new("^Tờ trình "), ["-----\nKính trình: ", "- Căn cứ ", "Kèm theo: ", "Nơi nhận:\n- Như trên;"]),
        (
            new("^(Thông báo mời họp|Giấy mời dự hội nghị|Giấy triệu tập)"),
            ["Thời gian: ", "Địa điểm: ", "Nội dung\n", "(đọc|nghiên cứu) trước", "báo trước"]
        ),
        (
            new("^Biên bản sinh hoạt"),
            [@"tháng \d+ năm \d+\n-----", "Thời gian: ", "Địa điểm: ", "chính thức.*dự bị.*miễn", "Vắng "]
        ),
        (
            new("^Biên bản sinh hoạt(?!.*không đủ để tiến hành)", RegexOptions.Singleline),
            ["Thảo luận\n", "Kết luận của chủ trì", "kết thúc (lúc|sau)"]
        ),
        (
            new("^Biên bản (?!sinh hoạt|kiểm phiếu biểu quyết bằng văn bản).*CHỦ TRÌ", RegexOptions.Singleline),
            ["Địa điểm: "]
        ),
        (
            new("^Biên bản (họp và )?(kiểm phiếu )?biểu quyết"),
            ["Nội dung biểu quyết: ", "xác nhận kết quả: ", "Tán thành\n[^\n]* %", "Không tán thành\n[^\n]* %"]
        ),
        (new("^Biên bản (họp và )?kiểm phiếu(, hồ sơ| kỷ luật| biểu quyết)"), ["NGƯỜI KIỂM PHIẾU", @"\d %"]),
        (new("^Biên bản kiểm phiếu biểu quyết bằng văn bản"), ["Gửi phiếu ngày", "chốt phiếu ngày"]),
        (
            new("^Nghị quyết [Đđ]ại hội"),
            [
                "có mặt",
                "\nquyết nghị\n",
                "chỉ tiêu",
                "kết quả bầu",
                "tán thành",
                "T/M ĐOÀN CHỦ TỊCH",
                "khóa mới xác nhận chữ ký",
            ]
        ),
    ];

    private static readonly Regex Unnamed = new(
        "có thẩm quyền|cấp trên|Đảng ủy cơ sở[;,\n]|cấp ủy (đã|quản lý|nơi)|thường vụ( cấp ủy)?[;\n]",
        RegexOptions.IgnoreCase
    );

    private readonly IElement paper;

    public PaperForm(string html) => paper = new HtmlParser().ParseDocument(html).Body!;

    public IEnumerable<string> Faults =>
        [.. OfStyles(), .. OfGrounds(), .. OfAddressees(), .. OfSigners(), .. OfKind()];

    private IEnumerable<string> OfStyles()
    {
        foreach (var line in Lines().Where(line => Regex.IsMatch(line.TextContent, "^T/[ML] ")))
            if (line.FirstChild is not IElement { LocalName: "strong" })
                yield return $"“T/M” is not bold: {line.TextContent}";
        foreach (var line in Addresses())
            if (!Regex.IsMatch(line.InnerHtml, "^<em>Kính (gửi|trình):</em> [^<]+$"))
                yield return $"an address is not italic before an upright name: {line.TextContent}";
        if (paper.QuerySelector(".ground") is { } italic)
            yield return $"a ground is italic: {italic.TextContent}";
    }

    private IEnumerable<string> OfGrounds()
    {
        var grounds = paper.QuerySelectorAll(".basis");
        foreach (var ground in grounds)
        {
            var end = ground == grounds[^1] ? '.' : ';';
            if (!ground.TextContent.StartsWith("- ", StringComparison.Ordinal) || !ground.TextContent.EndsWith(end))
                yield return $"a ground lacks its dash or its “{end}”: {ground.TextContent}";
        }
    }

    private IEnumerable<string> OfAddressees() =>
        from line in Addresses().Concat(paper.QuerySelectorAll(".to li"))
        where Unnamed.IsMatch($"{line.TextContent}\n")
        select $"an addressee has no name: {line.TextContent}";

    private IEnumerable<string> OfSigners()
    {
        var chair = SignerAs("CHỦ TRÌ HỘI NGHỊ") ?? SignerAs("T/M ĐOÀN CHỦ TỊCH");
        // 05-HD/VPTW names the signers of minutes; a congress has a secretariat instead
        var taker = SignerAs("NGƯỜI GHI BIÊN BẢN") ?? SignerAs("THƯ KÝ");
        if (chair is not null && !chair.StartsWith('_') && chair == taker)
            yield return $"one person signs as chair and as minutes taker: {chair}";
    }

    private IEnumerable<string> OfKind()
    {
        var about = paper.QuerySelector(".about");
        var rest = Lines().SkipWhile(line => line != about).Skip(1).Select(line => line.TextContent);
        var title = $"{paper.QuerySelector("h1")?.TextContent} {about?.TextContent}";
        var text = string.Join('\n', [title, "-----", .. rest]);
        return from kind in Kinds
            where kind.Kind.IsMatch(text)
            from part in kind.Parts
            where !Regex.IsMatch(text, part, RegexOptions.Singleline)
            select $"a part is missing: “{part.ReplaceLineEndings("|")}” in {title}";
    }

    private IHtmlCollection<IElement> Lines() => paper.QuerySelectorAll("p, li, th, td");

    private IEnumerable<IElement> Addresses() =>
        Lines().Where(line => Regex.IsMatch(line.TextContent, "^Kính (gửi|trình:)"));

    private string? SignerAs(string post) =>
        paper
            .QuerySelectorAll(".sign")
            .FirstOrDefault(sign => sign.FirstElementChild?.TextContent == post)
            ?.QuerySelector(".room + p")
            ?.TextContent;
}
