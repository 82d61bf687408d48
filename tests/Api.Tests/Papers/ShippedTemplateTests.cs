using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.OfficeFiles.Word;
using Procedures.Papers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers;

/// <summary>Proofreads every paper of every scenario. See "The proofreader" in docs/reference/test-suites.md.</summary>
public sealed class ShippedTemplateTests
{
    private static readonly (string Fault, Regex Shows)[] Rules =
    [
        ("an empty merge field", new($@"{TemplateCatalogue.Blank}+|[:;,] *[.;,]|\(\)")),
        ("a raw code", new(@"\{|#\d|\b[a-z]{2,}(-[a-z]{2,}|[A-Z][a-z])|\b(True|False|true|false|null|System)\b")),
        (
            "a date of another form",
            new(@"\b\d+-\d+-\d+\b|\b(\d/\d\d?|\d\d/\d)/\d{4}|\S, ngày \d+ tháng \d+ năm \d+[ .,;:]")
        ),
        ("words of the screen", new(@"Cần \d+/\d+|tán thành, cần \d|Trúng cử \d+/|[Gg]iả định")),
        ("a sentence that ends twice", new(@"\.\.|\.[;,]")),
        ("“Như trên” without an addressee", new(@"Như trên(?<!Kính (gửi|trình):[\s\S]*)")),
    ];

    private static readonly IReadOnlyDictionary<string, string> Texts = ScenarioPapers.Files.Shipped.Templates;

    /// <summary>The values that no case needs to have, so a check page may ask for them. A case must know every other merge field.</summary>
    private static readonly Regex MayBeAsked = new(
        @"(^|\.)(place|time|begins|ends|taker|nativePlace|birthDate|minutesKeptAt|papersTo)$"
    );

    internal static readonly Lazy<ILookup<string, ScenarioPapers.ScenarioPaper>> Printed = new(PrintAll);

    /// <summary>Parts are read within their templates. The report upwards belongs to no case.</summary>
    public static TheoryData<string> Templates =>
        [.. Texts.Keys.Where(name => !name.StartsWith('_') && name != UpwardReports.Template)];

    [
        Theory,
        InlineData("admission"),
        InlineData("branch-congress"),
        InlineData("member-rating"),
        InlineData("member-discipline")
    ]
    public void A_clerk_finds_no_fault_in_the_papers_of_a_procedures_first_scenario(string procedure)
    {
        var scenario = Directory.GetFiles(Path.Combine(ScenarioPapers.Folder, procedure, "scenarios")).Order().First();
        var papers = ScenarioPapers.ToTheEnd(scenario).ToList();
        papers.ShouldNotBeEmpty();

        var faults = papers.SelectMany(paper => FaultsIn(FilledIn(paper)));

        faults.Distinct().ShouldBeEmpty();
    }

    [Theory, MemberData(nameof(Templates)), Trait("group", "procedures")]
    public void A_clerk_finds_no_fault_in_the_papers_of_a_template(string template)
    {
        var papers = Printed.Value[template].ToList();
        papers.ShouldNotBeEmpty(
            "No scenario prints this template. Add one to its procedure, or to tests/Examples/papers."
        );

        var faults = papers.SelectMany(paper => FaultsIn(FilledIn(paper)));

        faults.Distinct().ShouldBeEmpty();
    }

    [Theory]
    [InlineData("<p>Nơi họp: ……</p>", "an empty merge field")]
    [InlineData("<p class='pen'>Ngày nhận: ……</p><p>Người giao: ……</p>", "an empty merge field")]
    [InlineData("<p>Ban kiểm phiếu: .</p>", "an empty merge field")]
    [InlineData("<table><tbody> </tbody></table>", "a table or list without rows")]
    [InlineData("<p>Mức not-completed</p>", "a raw code")]
    [InlineData("<p>ngày 26-7-2026</p>", "a date of another form")]
    [InlineData("<p>số 01, ngày 05 tháng 01 năm 2026 của chi bộ</p>", "a date of another form")]
    [InlineData("<p>9/9 tán thành, cần 5</p>", "words of the screen")]
    [InlineData("<p>T/M CHI BỘ<br>BÍ THƯ</p>", "“T/M” is not bold")]
    [InlineData("<p>Kính gửi: Chi bộ Mẫu</p>", "an address is not italic")]
    [InlineData("<p class='ground'>- Căn cứ Điều lệ Đảng.</p>", "a ground is italic")]
    [InlineData("<p class='basis'>- Căn cứ Điều lệ Đảng,</p>", "a ground lacks")]
    [InlineData("<p><em>Kính gửi:</em> Cấp ủy có thẩm quyền</p>", "an addressee has no name")]
    [InlineData(
        "<h1>Quyết định</h1><p class='about'>x</p><p>- Căn cứ đơn, quyết định</p><p>Điều 1. Mở lớp</p>",
        "a part is missing"
    )]
    [InlineData(
        "<div class='sign'><p>NGƯỜI GHI BIÊN BẢN</p><p class='room'></p><p>An</p></div><div class='sign'><p>CHỦ TRÌ HỘI NGHỊ</p><p class='room'></p><p>An</p></div>",
        "one person signs"
    )]
    public void The_proofreader_detects_each_kind_of_fault(string html, string fault) =>
        FaultsIn(html).ShouldHaveSingleItem().ShouldStartWith(fault);

    [Fact, Trait("group", "procedures")]
    public async Task No_page_begins_with_a_signature()
    {
        var longest = Printed
            .Value.OrderBy(papers => papers.Key)
            .Select(papers => papers.MaxBy(paper => paper.Html.Length)!.Html)
            .ToList();
        var beginnings = longest
            .SelectMany(html => new HtmlParser().ParseDocument(html).QuerySelectorAll(".ends"))
            .Select(signatures => Regex.Escape(LinesOf(signatures.InnerHtml).Trim().Split('\n')[0]))
            .Distinct();
        var alone = new Regex($@"^\d+ ({string.Join('|', beginnings)})");

        var file = PdfFileTests.FileOf(longest);
        SaveArtifacts(longest, file);

        var pages = await Poppler.PagesAsync(file);
        pages.Length.ShouldBeGreaterThan(longest.Count, "some papers have a second page");
        pages.Where(page => alone.IsMatch(page)).ShouldBeEmpty();
    }

    private static ILookup<string, ScenarioPapers.ScenarioPaper> PrintAll()
    {
        var papers = Directory
            .GetDirectories(ScenarioPapers.Folder, "scenarios", SearchOption.AllDirectories)
            .Append(Path.Combine(Repository.Root, "tests", "Examples", "papers"))
            .SelectMany(Directory.GetFiles)
            .Order()
            .SelectMany(ScenarioPapers.ToTheEnd)
            .DistinctBy(paper => (paper.Template, paper.Html))
            .ToList();

        // the plain template prints any paper that has none of its own
        var numberedPaper = papers.First(paper => paper.Number is not null);
        papers.Add(
            numberedPaper with
            {
                Template = TemplateTexts.DefaultTemplate,
                Html = ScenarioPapers.Templates.Print(null, numberedPaper.Writer.Build()),
            }
        );
        return papers.ToLookup(paper => paper.Template);
    }

    /// <summary>Prints a paper as it is after a clerk has filled in what its check page may ask for.</summary>
    private static string FilledIn(ScenarioPapers.ScenarioPaper paper)
    {
        var printed = ScenarioPapers.Templates.PrintMarked(paper.Template, paper.Writer.Build());
        var blanks = BlankMarks
            .List(printed)
            .Where(place => place.IsBlank && paper.HasReviewPage)
            .Where(place => place.IsLiteral || MayBeAsked.IsMatch(place.Name));
        foreach (var place in blanks.Reverse())
            printed = $"{printed[..place.Start]}lời điền thêm{printed[place.End..]}";
        return BlankMarks.RemoveFrom(printed);
    }

    private static IEnumerable<string> FaultsIn(string html)
    {
        const int Context = 30;
        if (Regex.IsMatch(html, @"<(tbody|ol|ul)>\s*</"))
            yield return "a table or list without rows";
        foreach (var fault in new PaperForm(html).Faults)
            yield return fault;
        var text = LinesOf(html);
        foreach (var (fault, pattern) in Rules)
        foreach (Match found in pattern.Matches(text))
            yield return $"{fault}: {text[Math.Max(0, found.Index - Context)..found.Index]}{found}".Replace('\n', '|');
    }

    private static string LinesOf(string html)
    {
        var lines = Regex
            .Replace(WithPenLinesUnderscored(html), "</(p|li|td|th|div|h1)>|<br>", "\n")
            .Replace("<span class=\"gap\">", "_");
        return WebUtility.HtmlDecode(Regex.Replace(lines, "<[^>]*>", ""));
    }

    /// <summary>Dots that are left in the text are a gap.</summary>
    private static string WithPenLinesUnderscored(string html)
    {
        if (!html.Contains("pen", StringComparison.Ordinal))
            return html;
        var body = new HtmlParser().ParseDocument(html).Body!;
        foreach (var text in body.QuerySelectorAll(".pen").SelectMany(forPen => forPen.Descendants<IText>()))
            text.Data = text.Data.Replace('…', '_');
        return body.InnerHtml;
    }

    private static void SaveArtifacts(List<string> papers, byte[] pdf)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "tests")).FullName;
        File.WriteAllBytes(Path.Combine(folder, "papers.pdf"), pdf);
        using var word = File.Create(Path.Combine(folder, "papers.docx"));
        WordFile.Write(word, [.. papers.Select(html => new WordPaper(html))], "Văn bản");
    }
}
