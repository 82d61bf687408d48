using System.Xml.Linq;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.OfficeFiles.Word;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Papers;

/// <summary>Checks that sample PDF files conform to PDF/A-2b.</summary>
public sealed class ArchiveFormatTests
{
    private const string OddTitle = "Tổ chức & cán bộ <1>\u0001 🌸";

    private static byte[] FileOf(string html, string title)
    {
        using var file = new MemoryStream();
        PdfFile.Write(file, [new WordPaper(html)], title);
        return file.ToArray();
    }

    [Theory]
    [InlineData("01-QĐ/ĐU Quyết định", "01-QĐ/ĐU Quyết định")]
    [InlineData(OddTitle, "Tổ chức ＆ cán bộ ＜1＞ 🌸")]
    public async Task A_file_claims_the_format_in_metadata_that_its_title_cannot_break(
        string title,
        string expectedTitle
    )
    {
        var metadata = XDocument.Parse(await Poppler.RunAsync(FileOf("Chữ", title), "pdfinfo", "-meta", "-"));

        (ValueOf("part"), ValueOf("conformance"), ValueOf("title")).ShouldBe(("2", "B", expectedTitle));

        string ValueOf(string name) => metadata.Descendants().Single(element => element.Name.LocalName == name).Value;
    }

    [Fact, Trait("group", "procedures")]
    public async Task VeraPDF_finds_no_fault_in_a_paper_of_each_template()
    {
        var files = ShippedTemplateTests.Printed.Value.ToDictionary(
            papers => papers.Key,
            papers => FileOf(papers.MaxBy(paper => paper.Html.Length)!.Html, papers.Key)
        );
        files[UpwardReports.Template] = FileOf(
            ScenarioPapers.Templates.Print(UpwardReports.Template, new { }),
            "Số liệu"
        );

        ScenarioPapers.Files.Shipped.Templates.Keys.Where(name => name[0] != '_').ShouldBeSubsetOf(files.Keys);
        (await FaultsInAsync(files)).ShouldBeEmpty();
    }

    [Fact, Trait("group", "procedures")]
    public async Task VeraPDF_finds_no_fault_in_codes_bookmarks_notices_and_rare_letters()
    {
        const string Letters = "Ksor H'Mô\u0306m \uF0D8 ✓ ① 🌸 \uF001 \u0306";
        await using var host = new AHost();
        await host.InitializeAsync();
        var meeting = await host.MeetingAsync(21);
        await host.SendAsync(meeting, MeetingForm()).JsonAsync();
        var correction = new { data = new { conclusion = Letters }, reason = "Ghi thiếu" };
        await host.DoAsync(SecretaryOf(21), $"/api/cases/{meeting}/correct/meeting", correction);

        var files = new Dictionary<string, byte[]>
        {
            ["case-file"] = await (await host.AsAsync(Province)).GetByteArrayAsync($"/api/cases/{meeting}/pdf"),
            ["letters"] = FileOf($"{Letters} <b>{Letters}</b> <i>{Letters}</i> <b><i>{Letters}</i></b>", OddTitle),
            ["empty"] = FileOf("", ""),
        };

        (await FaultsInAsync(files)).ShouldBeEmpty();
    }

    [Fact, Trait("group", "procedures")]
    public async Task VeraPDF_finds_the_fault_of_a_file_without_its_colour_profile()
    {
        var file = FileOf("Chữ", "Văn bản");
        file[file.AsSpan().IndexOf("/OutputIntents"u8) + 1] = (byte)'X';

        (await FaultsInAsync(new() { ["spoilt"] = file })).ShouldContain(fault => fault.Contains("DeviceRGB"));
    }

    /// <summary>One run checks all files, because Java starts slowly. <c>tools/testing/install</c> names the folder.</summary>
    private static async Task<List<string>> FaultsInAsync(Dictionary<string, byte[]> files)
    {
        const string Check = """
            PATH=$PATH:$HOME/.cache/procedures/verapdf/bin
            verapdf --flavour 2b --format xml *.pdf >report.xml || [ -s report.xml ]
            """;
        using var folder = new TemporaryFolder();
        foreach (var (name, file) in files)
            await File.WriteAllBytesAsync(folder.File($"{name}.pdf"), file);

        await Bash.RunAsync(Check, folder.Path);

        var report = XDocument.Load(folder.File("report.xml"));
        report.Descendants("validationReport").Count().ShouldBe(files.Count, "veraPDF must be able to read every file");
        return
        [
            .. from job in report.Descendants("job")
            from rule in job.Descendants("rule")
            where rule.Attribute("status")!.Value == "failed"
            select $"{Path.GetFileName(job.Descendants("name").First().Value)}: {rule.Element("description")!.Value}",
        ];
    }
}
