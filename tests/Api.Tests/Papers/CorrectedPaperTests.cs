using System.Net;
using System.Text.Json.Nodes;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Papers.Signing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Tests;
using static Procedures.Api.Tests.Papers.Signing.TheOffice;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Papers;

/// <summary>Pages and downloads of a corrected paper show a notice. Each test has its own case.</summary>
public sealed class CorrectedPaperTests(SignedFileTests.AHostWithRoots host)
    : IClassFixture<SignedFileTests.AHostWithRoots>
{
    private const string Notice = "Văn bản đã được đính chính";
    private const string Wrong = "Giao chi ủy sửa đường";
    private const string Right = "Giao chi ủy sửa cầu";

    /// <summary>Two papers print the first step, and one prints the second.</summary>
    private const string ThreePapers = """
        { "id": "three-papers-1", "definitionId": "three-papers", "name": "Ba văn bản", "version": 1, "isLatest": true, "isPublished": true,
          "customProperties": { "procedure": { "en": { "name": "Three papers" }, "prefix": "BA", "subject": "applicant", "class": "B",
            "start": { "who": [ { "role": "clerk", "of": "grassroots" } ] },
            "papers": [ { "code": "A", "vi": "Biên bản", "en": "Minutes", "of": [ "raise" ], "issuer": "grassroots", "template": "paper" },
              { "code": "B", "vi": "Trích biên bản", "en": "Extract", "of": [ "raise" ], "issuer": "grassroots", "template": "paper" },
              { "code": "C", "vi": "Phiếu gửi", "en": "Slip", "of": [ "second" ], "issuer": "grassroots", "template": "paper" } ] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1,
            "activities": [
              { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
              { "id": "raise", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Ghi biên bản" },
                "who": [ { "role": "clerk", "of": "grassroots" } ], "fields": [ { "id": "text", "type": "text", "vi": "Nội dung", "en": "Text" } ] },
              { "id": "second", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Gửi biên bản" },
                "who": [ { "role": "clerk", "of": "grassroots" } ], "fields": [ { "id": "reply", "type": "text", "vi": "Trả lời", "en": "Reply" } ] },
              { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "done", "metadata": { "displayText": "Xong" } } ],
            "connections": [
              { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "raise", "port": "In" } },
              { "source": { "activity": "raise", "port": "done" }, "target": { "activity": "second", "port": "In" } },
              { "source": { "activity": "second", "port": "done" }, "target": { "activity": "end", "port": "In" } } ] } }
        """;

    /// <summary>Two counts make the same kind of minutes, and a resolution states the votes for in the second.</summary>
    private const string TwoCounts = """
        { "id": "two-counts-1", "definitionId": "two-counts", "name": "Hai lần bầu", "version": 1, "isLatest": true, "isPublished": true,
          "customProperties": { "procedure": { "en": { "name": "Two counts" }, "prefix": "HAI", "subject": "applicant", "class": "B",
            "start": { "who": [ { "role": "clerk", "of": "grassroots" } ] },
            "papers": [ { "code": "A", "vi": "Biên bản kiểm phiếu", "en": "Minutes", "of": [ "first", "second" ], "series": "BB/ĐH",
              "issuer": "grassroots", "template": "paper" } ] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1,
            "activities": [
              { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
              { "id": "first", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Bầu cấp ủy" },
                "who": [ { "role": "clerk", "of": "grassroots" } ], "eventDate": "on",
                "fields": [ { "id": "on", "type": "date", "vi": "Ngày", "en": "Day" } ] },
              { "id": "second", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Bầu bí thư" },
                "who": [ { "role": "clerk", "of": "grassroots" } ], "eventDate": "on",
                "fields": [ { "id": "on", "type": "date", "vi": "Ngày", "en": "Day" },
                  { "id": "counts", "type": "repeat", "vi": "Phiếu", "en": "Votes", "fields": [
                    { "id": "member", "type": "member", "vi": "Họ và tên", "en": "Name" },
                    { "id": "for", "type": "number", "vi": "Đồng ý", "en": "For" },
                    { "id": "against", "type": "number", "vi": "Không đồng ý", "en": "Against" },
                    { "id": "blank", "type": "number", "vi": "Phiếu trắng", "en": "Blank" } ] } ] },
              { "id": "resolution", "type": "Procedures.Document", "version": 1, "metadata": { "displayText": "Nghị quyết" },
                "who": [ { "role": "clerk", "of": "grassroots" } ],
                "document": { "code": "NQ", "vi": "Nghị quyết", "en": "Resolution", "series": "NQ/ĐH", "issuer": "grassroots",
                  "numberField": "number", "dateField": "signedOn", "template": "paper",
                  "html": "{{> _head}}<h1>Nghị quyết</h1>{{#each second.counts}}<p>{{member}} được {{for}} phiếu.</p>{{/each}}" } },
              { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "done", "metadata": { "displayText": "Xong" } } ],
            "connections": [
              { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "first", "port": "In" } },
              { "source": { "activity": "first", "port": "done" }, "target": { "activity": "second", "port": "In" } },
              { "source": { "activity": "second", "port": "done" }, "target": { "activity": "resolution", "port": "In" } },
              { "source": { "activity": "resolution", "port": "issued" }, "target": { "activity": "end", "port": "In" } } ] } }
        """;

    [Fact]
    public async Task Corrections_in_a_new_year_name_the_right_paper_its_step_and_the_changed_cells()
    {
        await host.SwitchSigningAsync(on: false);
        var id = await OpenAsync("two-counts", TwoCounts);
        var member = (await host.PlainMembersAsync(host.Cell))[0];
        object[] Counts(int votes) =>
            [
                new
                {
                    member,
                    @for = votes,
                    against = 12 - votes,
                    blank = 0,
                },
            ];
        await host.SendAsync(id, new { on = "2025-12-31" }).JsonAsync();
        await host.SendAsync(id, new { on = "2025-12-31", counts = Counts(11) }).JsonAsync();
        await host.SendAsync(id, new { number = "01-NQ/ĐH", signedOn = "2025-12-31" }).JsonAsync();
        await host.DoAsync(
            Clerk,
            $"/api/cases/{id}/papers/resolution-1/correct",
            new
            {
                wrong = Wrong,
                right = Right,
                reason = "Ghi nhầm",
            }
        );

        var page = await host.ScreenAsync(Clerk, $"/cases/{id}/correct/second?field=counts");
        page.Type("f.counts[0].for", "10").ShouldBeTrue();
        page.Type("f.counts[0].against", "2").ShouldBeTrue();
        await page.PressMainAsync();
        await page.PressMainAsync();

        (await host.FrozenTextAsync(id, "resolution-2")).ShouldContain("Số 01-NQ/ĐH");
        var second = await host.FrozenTextAsync(id, "resolution-3");
        second.ShouldContain("đính chính Nghị quyết số 01-NQ/ĐH ngày 31/12/2025 như sau");
        second.ShouldMatch("<td>Bầu bí thư – Phiếu: [^<]*, cột “Đồng ý”</td><td[^>]*>11</td><td[^>]*>10</td>");
        second.ShouldNotContain("Không đồng ý");
        var sheet = await host.FrozenTextAsync(id, "second-2");
        sheet.ShouldContain("Biên bản kiểm phiếu số 03-BB/ĐH ngày 31/12/2025 (Bầu bí thư)");
        sheet.ShouldContain("cột “Không đồng ý”");
        sheet.ShouldNotContain("Phiếu trắng");
        await page.OpenAsync($"/cases/{id}/papers/resolution-1");
        Screen.Words(page.Main).ShouldNotContain("Nội dung đã được sửa trong hồ sơ");
    }

    [Fact]
    public async Task Every_page_of_the_PDF_has_the_notice_and_the_correction_follows_the_unchanged_text()
    {
        var minutes = await CorrectedMinutesAsync(21);

        var pages = await Poppler.PagesAsync(await DownloadAsync($"/api{minutes}/pdf"));

        pages.Length.ShouldBeGreaterThan(2);
        pages[0].ShouldStartWith("VĂN BẢN ĐÃ ĐƯỢC ĐÍNH CHÍNH Đọc cùng bản đính chính kèm theo (ngày 05/01/2026).");
        pages[..^1].ShouldAllBe(page => page.EndsWith(Notice, StringComparison.Ordinal));
        string.Concat(pages[..^1]).ShouldContain(Wrong);
        string.Concat(pages[..^1]).ShouldNotContain(Right);
        pages[^1].ShouldContain("Lý do: Ghi nhầm");
        pages[^1].ShouldNotContain(Notice);
    }

    [Fact]
    public async Task The_Word_file_has_the_notice_above_and_below_the_paper_and_then_the_correction()
    {
        var minutes = await CorrectedMinutesAsync(22);

        using var file = WordprocessingDocument.Open(
            new MemoryStream(await DownloadAsync($"/api{minutes}/word")),
            false
        );

        new OpenXmlValidator(FileFormatVersions.Microsoft365).Validate(file).ShouldBeEmpty();
        file.MainDocumentPart!.Document!.InnerText.ShouldMatch($"^{Notice}.*{Wrong}.*Đính chính.*{Right}");
        file.MainDocumentPart.FooterParts.Select(part => part.Footer!.InnerText).ShouldBe([Notice, ""]);
    }

    [Fact, Trait("group", "procedures")]
    public async Task LibreOffice_prints_the_notice_on_every_page_of_the_paper_and_not_on_its_correction()
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllBytesAsync(
            folder.File("in.docx"),
            await DownloadAsync($"/api{await CorrectedMinutesAsync(23)}/word")
        );

        await Bash.RunAsync("soffice -env:UserInstallation=file://$PWD/profile --convert-to pdf in.docx", folder.Path);

        var pages = await Poppler.PagesAsync(await File.ReadAllBytesAsync(folder.File("in.pdf")));
        pages.Length.ShouldBeGreaterThan(2);
        pages[..^1].ShouldAllBe(page => page.Contains(Notice, StringComparison.Ordinal));
        pages[^1].ShouldNotContain(Notice);
    }

    [Fact]
    public async Task The_code_leads_to_the_page_with_the_notice_and_the_correction()
    {
        var minutes = await CorrectedMinutesAsync(24);
        var phone = await PortalSession.SignInAsync(host, SecretaryOf(24));

        var scanned = await phone.Client.GetAsync(minutes.Replace("/cases/", "/q/").Replace("/papers/", "/"));

        scanned.Headers.Location!.OriginalString.ShouldBe(minutes);
        WebUtility
            .HtmlDecode(await phone.GetAsync(minutes))
            .ShouldMatch($"(?s)<article.*{Notice}.*{Wrong}.*<article.*{Right}");
    }

    [Fact]
    public async Task Each_paper_that_states_the_wrong_words_is_marked_and_the_case_file_has_the_correction_once()
    {
        var id = await CorrectedCaseAsync("three-papers", ThreePapers);

        var pages = await Poppler.PagesAsync(await DownloadAsync($"/api/cases/{id}/pdf"));
        pages[0].ShouldContain("(đã được đính chính)");
        pages[1..].Select(KindOf).ShouldBe(["corrected", "correction", "corrected", "other"]);

        static string KindOf(string page)
        {
            if (page.Contains(Notice, StringComparison.Ordinal))
                return "corrected";
            return page.Contains("Lý do: Ghi nhầm", StringComparison.Ordinal) ? "correction" : "other";
        }
    }

    [Fact]
    public async Task A_paper_is_marked_though_the_corrected_step_printed_nothing()
    {
        var definition = JsonNode.Parse(
            ThreePapers.Replace("three-papers", "later-papers").Replace("\"BA\"", "\"SAU\"")
        )!;
        definition["customProperties"]!["procedure"]!["papers"] = JsonNode.Parse(
            """
            [ { "code": "A", "vi": "Biên bản", "en": "Minutes", "of": [ "second" ], "issuer": "grassroots", "template": "proposal-reply" },
              { "code": "C", "vi": "Phiếu gửi", "en": "Slip", "of": [ "second" ], "issuer": "grassroots", "template": "paper" } ]
            """
        );

        var id = await CorrectedCaseAsync("later-papers", definition.ToJsonString());

        var affectedText = await Poppler.TextAsync(await DownloadAsync($"/api/cases/{id}/papers/second-1/pdf"));
        affectedText.ShouldMatch($"(?s)ĐÃ ĐƯỢC SỬA TRONG HỒ SƠ.*05/01/2026.*{Wrong}");
        var unaffectedText = await Poppler.TextAsync(await DownloadAsync($"/api/cases/{id}/papers/second-2/pdf"));
        unaffectedText.ShouldNotContain("ĐÃ ĐƯỢC SỬA");
    }

    [Fact]
    public async Task A_file_that_was_handed_out_for_signing_stays_and_is_accepted_back_after_a_correction()
    {
        await host.SwitchSigningAsync(on: true);
        var paper = await host.NoticeAsync(Wrong);
        await host.ApproveAsync(await host.SubmitAsync(paper));
        var issued = await host.TryIssueAsync([paper]).JsonAsync();
        var original = await DownloadAsync($"{paper.Address}/pdf");

        await host.DoAsync(
            Clerk,
            $"{paper.Address}/correct",
            new
            {
                wrong = Wrong,
                right = Right,
                reason = "Ghi nhầm",
            }
        );

        (await DownloadAsync($"{paper.Address}/pdf?toSign=true")).ShouldBe(original);
        var signed = await host.Tool.SignAsync(original, "Trần Văn Mẫu");
        var signer = await host.AsAsync(Signer);
        var status = await signer.PostAsync($"{paper.Address}/signed", new ByteArrayContent(signed)).JsonAsync();
        (await DownloadAsync($"{paper.Address}/signed/{status.Items("signedFiles")[0].Text("id")}")).ShouldBe(signed);
        var number = status.Items("corrections").Single().Text("number");
        status.Texts("notices").Single().ShouldStartWith($"{Notice}. Đọc cùng bản đính chính kèm theo (số {number} ");
        foreach (var address in new[] { $"{paper.Address}/pdf", issued.Text("pdf") })
            (await Poppler.TextAsync(await DownloadAsync(address))).ShouldMatch(
                $"{Notice}\n.*{number}.*Lý do: Ghi nhầm"
            );
        var phone = await PortalSession.SignInAsync(host, Signer);
        var scanned = await phone.Client.GetAsync($"/q/{paper.Case}/notice-1");
        WebUtility.HtmlDecode(await phone.GetAsync(scanned.Headers.Location!.OriginalString)).ShouldContain(Notice);
    }

    private async Task<string> OpenAsync(string procedure, string definition)
    {
        await host.Get<DefinitionStore>().ImportAsync(definition, publish: true);
        var subject = new
        {
            kind = "applicant",
            name = "Người Mẫu",
            birthDate = "1998-05-17",
        };
        var opened = await host.DoAsync(
            Clerk,
            "/api/cases",
            new
            {
                procedure,
                organisation = host.Cell,
                subject,
            }
        );
        return opened.Text("id");
    }

    /// <returns>the id of a case whose first step was corrected after its second</returns>
    private async Task<string> CorrectedCaseAsync(string procedure, string definition)
    {
        var id = await OpenAsync(procedure, definition);
        await host.SendAsync(id, new { text = Wrong }).JsonAsync();
        await host.SendAsync(id, new { reply = "Đồng ý" }).JsonAsync();

        await host.DoAsync(
            Clerk,
            $"/api/cases/{id}/correct/raise",
            new { data = new { text = Right }, reason = "Ghi nhầm" }
        );
        return id;
    }

    /// <returns>the address of the page of a cell's minutes, which are longer than one sheet</returns>
    private async Task<string> CorrectedMinutesAsync(int cell)
    {
        var meeting = await host.MeetingAsync(cell);
        var form = MeetingForm();
        form["conclusion"] = Wrong + string.Concat(Enumerable.Repeat("\nViệc khác.", 12));
        await host.SendAsync(meeting, form).JsonAsync();
        var correction = new { data = new { conclusion = Right }, reason = "Ghi nhầm" };
        await host.DoAsync(SecretaryOf(cell), $"/api/cases/{meeting}/correct/meeting", correction);
        return $"/cases/{meeting}/papers/meeting-1";
    }

    private async Task<byte[]> DownloadAsync(string address) =>
        await (await host.AsAsync(Province)).GetByteArrayAsync(address);
}
