using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;
using static Procedures.Api.Tests.Papers.Signing.TheOffice;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>Files are signed with pdfsig, and its report is compared with our verdict.</summary>
[Trait("group", "slow")]
public sealed class SignedFileTests(SignedFileTests.AHostWithRoots host)
    : IClassFixture<SignedFileTests.AHostWithRoots>,
        IAsyncLifetime
{
    private const string Intact = "Signature is Valid";
    private const string Trusted = "Certificate is Trusted";
    private const string Whole = "- Total document signed";
    private const string Somebody = "Trần Văn Mẫu";

    private APaper paper = null!;
    private byte[] original = [];

    public sealed class AHostWithRoots : AHost
    {
        public SigningTool Tool { get; } = new();

        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?>
            {
                ["Signing:Roots"] = Tool.RootsFile,
                ["Signing:RevocationLists"] = Tool.ListsFolder,
            };

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            Tool.Dispose();
        }
    }

    private SigningTool Tool => host.Tool;

    public async ValueTask InitializeAsync()
    {
        await host.SwitchSigningAsync(on: true);
        paper = await IssueAsync();
        original = await DownloadAsync($"{paper.Address}/pdf");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_signature_and_then_the_seal_are_checked_named_and_kept()
    {
        var signer = (await host.GetAsync(Signer, "/api/me")).Text("name");
        var body = (await StatusAsync(paper)).GetProperty("paper").Text("issuer");
        var signedOnce = await Tool.SignAsync(original, signer);
        var withSeal = await Tool.SignAsync(signedOnce, body);

        await UploadAsync(signedOnce).JsonAsync();
        await UploadAsync(signedOnce).JsonAsync();
        var files = (await UploadAsync(withSeal, Clerk).JsonAsync()).Items("signedFiles");

        files.Length.ShouldBe(2);
        files[0]
            .Items("signatures")
            .Select(signature => (signature.GetProperty("certificate").Text("name"), signature.Text("whose")))
            .ShouldBe([(signer, "signer"), (body, "issuer")]);
        (await DownloadAsync($"{paper.Address}/signed/{files[0].Text("id")}")).ShouldBe(withSeal);
        (await DownloadAsync($"{paper.Address}/pdf")).ShouldBe(original);
        var report = await Tool.ReportAsync(withSeal);
        (Regex.Count(report, Intact), Regex.Count(report, Trusted), Regex.Count(report, Whole)).ShouldBe(
            (2, 2, 1),
            report
        );
    }

    [Fact]
    public async Task A_signature_is_valid_only_in_the_signers_name_and_with_a_current_revocation_list()
    {
        var signer = (await host.GetAsync(Signer, "/api/me")).Text("name");
        Array.ForEach(Directory.GetFiles(Tool.ListsFolder), File.Delete);
        (await ValidityAsync(signer)).ShouldBe("unconfirmed");

        await File.WriteAllBytesAsync(Path.Combine(Tool.ListsFolder, "current.crl"), Tool.Authority.List());

        (await ValidityAsync(signer)).ShouldBe("valid");
        (await ValidityAsync(Somebody)).ShouldBe("unconfirmed");

        async Task<string> ValidityAsync(string name)
        {
            var file = await Tool.SignAsync(original, name);
            var id = Convert.ToHexStringLower(SHA256.HashData(file));
            var files = (await UploadAsync(file).JsonAsync()).Items("signedFiles");
            return files.Single(stored => stored.Text("id") == id).Text("validity");
        }
    }

    [Fact]
    public async Task Only_the_signer_accepts_a_signature_in_another_name_with_a_reason_that_the_history_keeps()
    {
        var file = (await UploadAsync(await Tool.SignAsync(original, Somebody)).JsonAsync()).Items("signedFiles")[0];
        file.Items("signatures")[0].Text("words").ShouldStartWith("Khác tên người ký");
        var accept = $"{paper.Address}/signed/{file.Text("id")}/accept";
        await host.TryAsync(Clerk, accept, new { reason = "Đúng" }).ProblemAsync(403, "not-allowed");
        await host.TryAsync(Signer, accept, new { reason = " " }).ProblemAsync(422, "invalid");
        var page = await Visitor.AtAsync(host, Signer, $"{paper.Address["/api".Length..]}/status");
        page.Text.ShouldContain("Chưa xác nhận được chữ ký số");

        await page.PostAsync("accept", ("signed", file.Text("id")), ("reason", "Chứng thư ghi tên cũ"));
        var again = await host.DoAsync(Signer, accept, new { reason = "Lần nữa" });

        again.Items("signedFiles")[0].Text("validity").ShouldBe("accepted");
        page.Text.ShouldContain("vì: Chứng thư ghi tên cũ");
        page.Text.ShouldNotContain("Chữ ký số hợp lệ");
        var history = (await host.GetAsync(Signer, $"/api/cases/{paper.Case}/history")).ToString();
        history.ShouldContain("Chứng thư ghi tên cũ");
        history.ShouldNotContain("Lần nữa");
    }

    [Fact]
    public async Task The_signed_file_of_another_paper_is_refused()
    {
        var other = await DownloadAsync($"{(await IssueAsync()).Address}/pdf");

        await ShouldRefuseAsync(await Tool.SignAsync(other, Somebody), "not-this-paper", pdfsigSays: Intact);
    }

    [Fact]
    public async Task A_changed_byte_is_refused()
    {
        var file = await Tool.SignAsync(original, Somebody);
        file[file.AsSpan().IndexOf("endstream"u8) - 10] ^= 1;

        await ShouldRefuseAsync(file, "signature-broken", pdfsigSays: "Digest Mismatch");
    }

    [Theory]
    [InlineData("page")]
    [InlineData("content")]
    [InlineData("cover")]
    public async Task An_update_after_signing_is_refused(string edit) =>
        await ShouldRefuseAsync(
            Edited(await Tool.SignAsync(original, Somebody), edit),
            "added-after-signing",
            pdfsigSays: "Not total document signed"
        );

    // pdfsig does not know our original, so it finds nothing wrong with these.
    [Theory]
    [InlineData("page")]
    [InlineData("content")]
    [InlineData("cover")]
    public async Task An_update_before_signing_is_refused_although_the_signature_is_intact(string edit) =>
        await ShouldRefuseAsync(
            await Tool.SignAsync(Edited(original, edit), Somebody),
            "content-changed",
            pdfsigSays: Intact
        );

    [Fact]
    public async Task An_update_between_the_signature_and_the_seal_is_refused()
    {
        var changed = new PdfUpdate(await Tool.SignAsync(original, Somebody)).ReplaceContent();

        await ShouldRefuseAsync(await Tool.SignAsync(changed, Somebody), "content-changed", pdfsigSays: Whole);
    }

    [Fact]
    public async Task The_picture_of_a_signature_may_lie_on_the_signers_post_but_not_on_the_text()
    {
        await ShouldRefuseAsync(await SignOverAsync("Họp"), "content-covered", pdfsigSays: Intact);
        await UploadAsync(await SignOverAsync("BÍ")).JsonAsync();

        Task<byte[]> SignOverAsync(string word) =>
            Tool.SignAsync(
                new PdfUpdate(original).AddSignatureField("seal", word),
                Somebody,
                options: "-sign seal -etsi"
            );
    }

    [Fact]
    public async Task An_expired_certificate_is_refused() =>
        await ShouldRefuseAsync(
            await Tool.SignAsync(original, Somebody, expired: true),
            "certificate-expired",
            pdfsigSays: "Certificate has Expired"
        );

    [Fact]
    public async Task A_revocation_list_that_arrives_while_the_host_runs_refuses_its_certificate_and_clears_the_others()
    {
        await ShouldRefuseAsync(
            await Tool.SignAsync(original, Somebody, revoked: true),
            "certificate-revoked",
            pdfsigSays: Intact
        );

        await UploadAsync(await Tool.SignAsync(original, Somebody)).JsonAsync();

        var desk = await PortalSession.SignInAsync(host, Signer);
        (await desk.GetAsync($"{paper.Address["/api".Length..]}/status")).ShouldContain("Chứng thư không bị thu hồi.");
    }

    [Fact]
    public async Task A_certificate_of_an_unknown_authority_is_refused()
    {
        using var stranger = new SigningTool();

        await ShouldRefuseAsync(
            await stranger.SignAsync(original, Somebody),
            "certificate-unknown",
            pdfsigSays: "Certificate issuer is"
        );
    }

    [Fact]
    public async Task Files_that_are_unsigned_empty_cut_off_or_too_large_are_refused()
    {
        await ShouldRefuseAsync(original, "not-signed", pdfsigSays: "does not contain any signatures");
        await UploadAsync([]).ProblemAsync(422, "not-signed");
        await UploadAsync((await Tool.SignAsync(original, Somebody))[..^20]).ProblemAsync(422, "signature-broken");
        await UploadAsync(new byte[SignedFiles.MaxBytes + 1]).ProblemAsync(413, "too-large");
    }

    [Fact]
    public async Task A_reader_cannot_upload_and_a_stranger_finds_nothing()
    {
        var file = await Tool.SignAsync(original, Somebody);
        var id = (await UploadAsync(file).JsonAsync()).Items("signedFiles")[0].Text("id");

        await UploadAsync(file, host.Secretary).ProblemAsync(403, "not-allowed");
        var stranger = await host.AsAsync("bithu.thon2");
        foreach (var part in new[] { "status", "pdf", $"signed/{id}" })
            await stranger.GetAsync($"{paper.Address}/{part}").ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task The_code_leads_to_a_page_that_says_whether_the_paper_is_in_force()
    {
        var phone = await PortalSession.SignInAsync(host, host.Secretary);
        var page = await ScanAsync(paper.Case);
        (await phone.GetAsync(page)).ShouldContain("Văn bản còn hiệu lực");

        var revoking = await IssueAsync();
        var by = await NumberAsync(revoking);
        await host.GetAsync(Clerk, $"/api/papers?organisation={Committee}&series=TB/ĐU");
        await host.DoAsync(
            Clerk,
            "/api/papers/revoke",
            new
            {
                organisation = Committee,
                series = "TB/ĐU",
                number = await NumberAsync(paper),
                by,
            }
        );

        (await phone.GetAsync(page)).ShouldContain($"đã bị văn bản số {by} bãi bỏ");
        var handedOut = await (await host.AsAsync(Clerk)).GetByteArrayAsync($"{paper.Address}/pdf");
        (await Poppler.TextAsync(handedOut)).ShouldContain($"Đã bị văn bản số {by} bãi bỏ");
        await UploadAsync(original).ProblemAsync(422, "takes-no-signature");
        await host.SwitchSigningAsync(on: false);
        (await ScanAsync(revoking.Case)).ShouldContain("tab=content");
        (await ScanAsync(paper.Case)).ShouldEndWith("/papers/notice-1");

        async Task<string> ScanAsync(string @case) =>
            (await phone.Client.GetAsync($"/q/{@case}/notice-1")).Headers.Location!.OriginalString;
    }

    [Fact]
    public async Task The_paper_of_a_reopened_case_is_not_in_force()
    {
        await host.DoAsync(
            TheRecords.Province,
            $"/api/cases/{paper.Case}/reopen-from/notice",
            new { reason = "Ghi nhầm" }
        );

        (await StatusAsync(paper)).Text("words").ShouldBe("Văn bản hết hiệu lực từ ngày 05/01/2026.");
    }

    private static byte[] Edited(byte[] file, string edit) =>
        edit switch
        {
            "page" => new PdfUpdate(file).AddPage(),
            "content" => new PdfUpdate(file).ReplaceContent(),
            _ => new PdfUpdate(file).CoverWithWhiteBox(),
        };

    private async Task ShouldRefuseAsync(byte[] file, string code, string pdfsigSays)
    {
        await UploadAsync(file).ProblemAsync(422, code);
        (await StatusAsync(paper)).Items("signedFiles").ShouldBeEmpty();
        var report = await Tool.ReportAsync(file);
        report.ShouldContain(pdfsigSays, customMessage: report);
    }

    private async Task<APaper> IssueAsync()
    {
        var notice = await host.NoticeAsync();
        await host.ApproveAsync(await host.SubmitAsync(notice));
        await host.TryIssueAsync([notice]).JsonAsync();
        return notice;
    }

    private Task<JsonElement> StatusAsync(APaper of) => host.GetAsync(Signer, $"{of.Address}/status");

    private async Task<string> NumberAsync(APaper of) => (await StatusAsync(of)).GetProperty("paper").Text("number");

    private async Task<byte[]> DownloadAsync(string address) =>
        await (await host.AsAsync(Signer)).GetByteArrayAsync(address);

    private async Task<HttpResponseMessage> UploadAsync(byte[] file, string user = Signer) =>
        await (await host.AsAsync(user)).PostAsync($"{paper.Address}/signed", new ByteArrayContent(file));
}
