using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Rules.Regulations;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Papers.Signing.TheOffice;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>The national system is played by a PDF writer and pdfsig. The group "procedures" has LibreOffice as that writer.</summary>
[Trait("group", "slow")]
public sealed class NationalIssuingTests(SignedFileTests.AHostWithRoots host)
    : IClassFixture<SignedFileTests.AHostWithRoots>,
        IAsyncLifetime
{
    private const string Today = "2026-01-05";
    private const string Somebody = "Trần Văn Mẫu";

    public async ValueTask InitializeAsync() =>
        await host.DoAsync(Signer, $"/api/organisations/{Committee}/signing", new { on = true, national = true });

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    [Trait("group", "procedures")]
    public async Task A_draft_that_LibreOffice_prints_and_pdfsig_signs_comes_back_unless_changed_or_revoked()
    {
        var paper = await host.NoticeAsync();
        await HandOutAsync(paper);
        var word = await DownloadAsync(Clerk, $"{PathOf(paper)}/word");
        var pdfs = await LibreOffice.PdfsOfAsync([word, WithText(word, "lúc 8 giờ", "lúc 9 giờ")]);

        var revoked = await host.Tool.SignAsync(pdfs[0], Somebody, revoked: true);
        await UploadSignedAsync(paper, revoked, "91").ProblemAsync(422, "certificate-revoked");

        var changed = await UploadSignedAsync(paper, await host.Tool.SignAsync(pdfs[1], Somebody), "91").JsonAsync();
        DifferencesIn(changed.GetProperty("waiting")).ShouldBe([("8", "9")]);

        var withSeal = await host.Tool.SignAsync(await host.Tool.SignAsync(pdfs[0], Somebody), "Đảng ủy mẫu");
        NumberIn(await UploadSignedAsync(paper, withSeal, "91").JsonAsync()).ShouldBe("91-TB/ĐU");
        (await OriginalOfAsync(paper, "equal")).ShouldBe(withSeal);
    }

    [Theory]
    [InlineData(true, "41")]
    [InlineData(false, "37")]
    public async Task A_draft_takes_no_number_and_an_equal_file_issues_it_with_the_number_from_outside(
        bool asksNumber,
        string number
    )
    {
        var paper = await host.NoticeAsync(asksNumber: asksNumber);
        var before = await BookAsync();
        var html = await HandOutAsync(paper);
        html.ShouldContain("ngày …… tháng …… năm ……");
        html.ShouldNotMatch(@"\d-TB/ĐU");
        (await BookAsync()).ShouldBe(before);
        var file = await SignedAsync(html);

        NumberIn(await UploadSignedAsync(paper, file, number).JsonAsync()).ShouldBe($"{number}-TB/ĐU");

        (await OriginalOfAsync(paper, "equal")).ShouldBe(file);
        (await BookAsync()).Except(before).ShouldBe([$"{number}-TB/ĐU"]);
        await (await host.AsAsync(Clerk))
            .PostAsync($"{paper.Address}/signed", new ByteArrayContent(file))
            .ProblemAsync(422, "takes-no-signature");

        var other = await host.NoticeAsync(asksNumber: asksNumber);
        var again = await UploadSignedAsync(other, await SignedAsync(await HandOutAsync(other)), $"0{number}-tb/đu")
            .ProblemAsync(422, "invalid");
        again.GetProperty("errors").GetProperty("number")[0].GetString()!.ShouldContain("cho văn bản khác");
    }

    [Fact]
    public async Task A_signed_file_with_a_secrecy_mark_or_one_that_ends_the_parser_is_refused()
    {
        var paper = await host.NoticeAsync();
        var marked = await SignedAsync($"<p>TỐI MẬT</p>{await HandOutAsync(paper)}");
        var damaged = await host.Tool.SignAsync(DamagedFiles.OverflowingTheStack, Somebody);

        await UploadSignedAsync(paper, marked, "171").ProblemAsync(422, "secret");
        await UploadSignedAsync(paper, damaged, "171").ProblemAsync(422, "file-unreadable");
    }

    [Fact]
    public async Task A_number_or_a_day_that_the_file_has_as_text_must_be_typed_as_it_is_there()
    {
        var paper = await host.NoticeAsync();
        var numbered = (await HandOutAsync(paper))
            .Replace("<span class=\"gap\"></span>-TB", "14-TB", StringComparison.Ordinal)
            .Replace("ngày …… tháng …… năm ……", "ngày 05 tháng 01 năm 2026", StringComparison.Ordinal);
        var file = await SignedAsync(numbered);
        var ofOtherDay = await SignedAsync(numbered.Replace("ngày 05", "ngày 04", StringComparison.Ordinal));

        var refused = await UploadSignedAsync(paper, ofOtherDay, "15").ProblemAsync(422, "invalid");

        refused.GetProperty("errors").Texts("number").ShouldHaveSingleItem().ShouldContain("ghi số 14");
        refused.GetProperty("errors").Texts("date").ShouldHaveSingleItem().ShouldContain("04/01/2026");
        NumberIn(await UploadSignedAsync(paper, file, "14").JsonAsync()).ShouldBe("14-TB/ĐU");
    }

    [Theory]
    [InlineData(true, "2026-01-02", "111", "112")]
    [InlineData(false, Today, "113", "114")]
    public async Task After_a_reopening_a_paper_keeps_its_own_number_or_frees_a_mistyped_one(
        bool asksNumber,
        string firstDay,
        string mistyped,
        string right
    )
    {
        var paper = await host.NoticeAsync(asksNumber: asksNumber);
        var file = await SignedAsync(await HandOutAsync(paper));
        var before = await BookAsync();
        await UploadSignedAsync(paper, file, mistyped, date: firstDay).JsonAsync();

        foreach (var number in new[] { mistyped, right })
        {
            await host.DoAsync(
                TheRecords.Province,
                $"/api/cases/{paper.Case}/reopen-from/notice",
                new { reason = "Gõ nhầm" }
            );
            paper = paper with { Item = ACase.FirstItem(await host.CaseAsync(paper.Case)) };
            await host.TypeAsync(paper, "Họp lúc 8 giờ");
            await HandOutAsync(paper);

            NumberIn(await UploadSignedAsync(paper, file, number).JsonAsync()).ShouldBe($"{number}-TB/ĐU");

            (await host.CaseAsync(paper.Case)).Items("papers")[^1].Text("date").ShouldBe(Today);
            (await BookAsync()).Except(before).ShouldBe([$"{number}-TB/ĐU"]);
            await host.ShouldVerifyAsync();
        }

        var other = await host.NoticeAsync(asksNumber: asksNumber);
        var ofOther = await SignedAsync(await HandOutAsync(other));
        await UploadSignedAsync(other, ofOther, right).ProblemAsync(422, "invalid");
        NumberIn(await UploadSignedAsync(other, ofOther, mistyped).JsonAsync()).ShouldBe($"{mistyped}-TB/ĐU");
    }

    [Fact]
    public async Task No_other_way_gives_a_number()
    {
        var paper = await host.NoticeAsync();
        var form = new { outcome = "issued", data = new { text = "Họp", signedOn = Today } };
        var hold = new
        {
            organisation = Committee,
            series = "TB/ĐU",
            reason = "Để dành",
        };

        await host.TryAsync(Clerk, $"/api/work-items/{paper.Item}/complete", form)
            .ProblemAsync(409, "issued-nationally");
        await host.TryIssueAsync([paper]).ProblemAsync(422, "papers-not-ready");
        await host.TryAsync(Clerk, "/api/signing/submit", new { items = new[] { paper.Item } })
            .ProblemAsync(422, "papers-not-ready");
        await UploadSignedAsync(paper, [], "5").ProblemAsync(422, "no-draft");

        await UploadSignedAsync(paper, await SignedAsync(await HandOutAsync(paper)), "21").JsonAsync();
        await host.TryAsync(Clerk, "/api/papers/hold", hold).ProblemAsync(409, "issued-nationally");
        await CorrectAsync(number: null).ProblemAsync(422, "invalid");
        await CorrectAsync(number: "21").ProblemAsync(422, "invalid");
        (await CorrectAsync(number: "23")).EnsureSuccessStatusCode();
        (await BookAsync()).ShouldContain("23-TB/ĐU");

        Task<HttpResponseMessage> CorrectAsync(string? number) =>
            host.TryAsync(
                Clerk,
                $"{paper.Address}/correct",
                new
                {
                    wrong = "8 giờ",
                    right = "9 giờ",
                    reason = "Ghi nhầm",
                    number,
                }
            );
    }

    [Fact]
    public async Task Differing_words_wait_for_the_signer_who_returns_them_or_accepts_them_with_a_reason()
    {
        var paper = await host.NoticeAsync();
        var html = await HandOutAsync(paper);
        var file = await SignedAsync(html.Replace("lúc 8 giờ", "lúc 9 giờ", StringComparison.Ordinal));
        await UploadSignedAsync(paper, file, "52").JsonAsync();

        (await IssueKeptAsync(paper, "52").JsonAsync()).GetProperty("waiting").Text("state").ShouldBe("waiting");
        (await AnswerAsync("return", "Sai giờ")).EnsureSuccessStatusCode();
        await IssueKeptAsync(paper, "52").ProblemAsync(422, "invalid");

        await UploadSignedAsync(paper, file, "52").JsonAsync();
        var line = await SignersLineAsync(paper);
        DifferencesIn(line).ShouldBe([("8", "9")]);
        (await DownloadAsync(Signer, $"/api/signing/drafts/{line.Text("id")}/signed")).ShouldBe(file);
        await AnswerAsync("approve", reason: null).ProblemAsync(422, "invalid");
        (await AnswerAsync("approve", "Đã đổi giờ họp")).EnsureSuccessStatusCode();

        NumberIn(await IssueKeptAsync(paper, "52").JsonAsync()).ShouldBe("52-TB/ĐU");
        (await OriginalOfAsync(paper, "differs")).ShouldBe(file);
        var desk = await PortalSession.SignInAsync(host, Clerk);
        (await desk.GetAsync($"/cases/{paper.Case}?tab=history")).ShouldContain("Dự thảo ghi “8”, bản ký ghi “9”.");

        async Task<HttpResponseMessage> AnswerAsync(string verb, string? reason) =>
            await host.TryAsync(
                Signer,
                $"/api/signing/{verb}",
                new { items = new[] { (await SignersLineAsync(paper)).Text("id") }, reason }
            );
    }

    [Fact]
    public async Task An_acceptance_ends_when_our_text_changes()
    {
        var paper = await host.NoticeAsync();
        var file = await SignedAsync(await HandOutAsync(paper));
        await host.TypeAsync(paper, "Họp lúc 7 giờ");
        (await host.GetAsync(Clerk, PathOf(paper))).GetProperty("isOutdated").GetBoolean().ShouldBeTrue();
        await UploadSignedAsync(paper, file, "58").JsonAsync();
        var items = new[] { (await SignersLineAsync(paper)).Text("id") };
        await host.DoAsync(Signer, "/api/signing/approve", new { items, reason = "Giữ giờ cũ" });

        await host.TypeAsync(paper, "Họp lúc 6 giờ");

        DifferencesIn((await IssueKeptAsync(paper, "58").JsonAsync()).GetProperty("waiting")).ShouldBe([("6", "8")]);
    }

    [Fact]
    public async Task A_file_without_text_is_marked_as_not_compared_and_a_signer_who_issues_can_accept_it()
    {
        var paper = await host.NoticeAsync(role: "committee-secretary");
        await HandOutAsync(paper, Signer);
        var scan = await SignedAsync("<hr>");

        var waiting = (await UploadSignedAsync(paper, scan, "63", Signer).JsonAsync()).GetProperty("waiting");

        waiting.GetProperty("mayAccept").GetBoolean().ShouldBeTrue();
        await IssueKeptAsync(paper, "63", Signer, reason: null).ProblemAsync(422, "invalid");
        await IssueKeptAsync(paper, "63", Signer).JsonAsync();
        (await OriginalOfAsync(paper, "not-compared")).ShouldBe(scan);
    }

    [Fact]
    public async Task A_restricted_paper_is_issued_locally_with_a_typed_number()
    {
        var paper = await host.NoticeAsync(@class: "C");
        var form = new
        {
            outcome = "issued",
            data = new
            {
                text = "Họp",
                number = "71",
                signedOn = Today,
            },
        };

        await host.TryAsync(Clerk, $"{PathOf(paper)}/draft", new { }).ProblemAsync(422, "issued-here");
        await host.TryIssueAsync([paper]).ProblemAsync(422, "papers-not-ready");
        await host.DoAsync(Clerk, $"/api/work-items/{paper.Item}/complete", form);
    }

    [Fact]
    public async Task A_stranger_finds_neither_the_draft_nor_the_waiting_file()
    {
        var paper = await host.NoticeAsync();
        await HandOutAsync(paper);
        await UploadSignedAsync(paper, await SignedAsync("<p>Văn bản khác</p>"), "77").JsonAsync();
        var request = (await SignersLineAsync(paper)).Text("id");

        var stranger = await host.AsAsync("bithu.thon2");
        foreach (var path in new[] { PathOf(paper), $"{PathOf(paper)}/word", $"/api/signing/drafts/{request}/signed" })
            await stranger.GetAsync(path).ProblemAsync(404, "not-found");
        (await IssueKeptAsync(paper, "77", "bithu.thon2")).IsSuccessStatusCode.ShouldBeFalse();
    }

    [Fact]
    public async Task The_pages_lead_from_the_step_to_the_original_and_keep_what_was_typed_when_a_file_is_refused()
    {
        var paper = await host.NoticeAsync();
        var browser = (await PortalSession.SignInAsync(host, Clerk)).Client;
        var screen = new Screen(browser, _ => { });
        await screen.OpenAsync($"/work-items/{paper.Item}");
        screen.Find("input[name$='number']").ShouldBeNull();
        screen.Type("f.signedOn", "05/01/2026");
        await screen.ActAsync("send");
        await screen.ActAsync("hand-out");
        var html = (await host.GetAsync(Clerk, PathOf(paper))).Text("html");
        screen.Type("number", "84");
        screen.Type("date", "05/01/2026");

        await UploadAsync(await host.Tool.SignAsync(PdfUpdate.PdfOf(html), Somebody, revoked: true));
        screen.Errors.ShouldNotBeNull().ShouldContain("đã bị thu hồi");
        (screen.ValueOf("number"), screen.ValueOf("date")).ShouldBe(("84", "05/01/2026"));

        await UploadAsync(await SignedAsync(html));
        Screen.Words(screen.Main).ShouldContain("Nội dung khớp với dự thảo");
        await screen.OpenAsync(paper.Address["/api".Length..]);
        Screen.Words(screen.Main).ShouldContain("Tải bản gốc");

        async Task UploadAsync(byte[] pdf)
        {
            using var form = new MultipartFormDataContent { { new ByteArrayContent(pdf), "file", "ky.pdf" } };
            foreach (
                var input in screen
                    .All("form[enctype] input:not([type=file])")
                    .Select(input => input.GetAttribute("name")!)
            )
                form.Add(new StringContent(input == "_handler" ? "back" : screen.ValueOf(input)), input);
            var answer = await browser.PostAsync($"/work-items/{paper.Item}/national", form);
            await screen.OpenAsync(answer.Headers.Location!.PathAndQuery);
        }
    }

    private static string PathOf(APaper paper) => $"/api/work-items/{paper.Item}/national";

    private static string NumberIn(JsonElement answer) =>
        answer.GetProperty("issued").GetProperty("paper").Text("number");

    private static (string, string)[] DifferencesIn(JsonElement line) =>
        [
            .. line.GetProperty("file")
                .Items("differences")
                .Select(words => (words.Text("removed"), words.Text("added"))),
        ];

    /// <summary>Somebody edits the Word file before it is signed.</summary>
    private static byte[] WithText(byte[] word, string ours, string theirs)
    {
        using var file = new MemoryStream();
        file.Write(word);
        using (var zip = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var part = zip.GetEntry("word/document.xml")!.Open();
            var xml = new StreamReader(part).ReadToEnd();
            part.SetLength(0);
            part.Write(Encoding.UTF8.GetBytes(xml.Replace(ours, theirs, StringComparison.Ordinal)));
        }
        return file.ToArray();
    }

    private async Task<string> HandOutAsync(APaper paper, string user = Clerk) =>
        (await host.DoAsync(user, $"{PathOf(paper)}/draft", new { })).Text("html");

    private Task<byte[]> SignedAsync(string html) => host.Tool.SignAsync(PdfUpdate.PdfOf(html), Somebody);

    private async Task<HttpResponseMessage> UploadSignedAsync(
        APaper paper,
        byte[] file,
        string number,
        string user = Clerk,
        string date = Today
    ) =>
        await (await host.AsAsync(user)).PostAsync(
            $"{PathOf(paper)}/signed?number={Uri.EscapeDataString(number)}&date={date}",
            new ByteArrayContent(file)
        );

    private Task<HttpResponseMessage> IssueKeptAsync(
        APaper paper,
        string number,
        string user = Clerk,
        string? reason = "Đã đọc"
    ) =>
        host.TryAsync(
            user,
            $"{PathOf(paper)}/issue",
            new
            {
                number,
                date = Today,
                reason,
            }
        );

    private async Task<JsonElement> SignersLineAsync(APaper paper) =>
        (await host.GetAsync(Signer, "/api/signing")).Items().Single(line => line.Text("case") == paper.Case);

    private async Task<byte[]> OriginalOfAsync(APaper paper, string comparison)
    {
        var file = (await host.GetAsync(Signer, $"{paper.Address}/status")).Items("signedFiles").ShouldHaveSingleItem();
        file.Text("comparison").ShouldBe(comparison);
        return await DownloadAsync(Signer, $"{paper.Address}/signed/{file.Text("id")}");
    }

    private async Task<string[]> BookAsync()
    {
        var answer = await (await host.AsAsync(Clerk)).GetAsync($"/api/papers?organisation={Committee}&series=TB/ĐU");
        return answer.IsSuccessStatusCode
            ? [.. (await answer.JsonAsync()).Items().Select(line => line.Text("written"))]
            : [];
    }

    private async Task<byte[]> DownloadAsync(string user, string address) =>
        await (await host.AsAsync(user)).GetByteArrayAsync(address);
}
