using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using static Procedures.Api.Tests.Papers.Signing.TheOffice;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>
/// With signing on, the signer must approve a paper's text before it gets a number. Restricted papers, and papers that
/// the signer issues, need no approval.
/// </summary>
public abstract class PaperApprovalTests(AHost host) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await host.SwitchSigningAsync(on: true);

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_paper_is_numbered_only_after_approval_which_the_history_records()
    {
        var paper = await host.NoticeAsync();
        await CompleteAsync(paper).ProblemAsync(409, "paper-not-approved");
        var line = await host.SubmitAsync(paper);
        await CompleteAsync(paper).ProblemAsync(409, "paper-not-approved");
        await host.TryIssueAsync([paper]).ProblemAsync(422, "papers-not-ready");
        var draft = await host.GetAsync(Signer, $"/api/signing/drafts/{line.Text("id")}");
        draft.Texts("html").ShouldHaveSingleItem().ShouldContain("Họp lúc 8 giờ");

        await host.ApproveAsync(line);

        await CompleteAsync(paper).JsonAsync();
        var history = (await host.GetAsync(Clerk, $"/api/cases/{paper.Case}/history")).GetRawText();
        history.ShouldContain("Đã duyệt nội dung dự thảo");
        history.ShouldNotContain("ký số");
    }

    [Fact]
    public async Task A_text_that_is_changed_after_approval_needs_a_new_separate_approval()
    {
        var paper = await host.NoticeAsync();
        await host.ApproveAsync(await host.SubmitAsync(paper));

        await CompleteAsync(paper, "Họp lúc 9 giờ").ProblemAsync(409, "paper-not-approved");
        await host.TypeAsync(paper, "Họp lúc 9 giờ");
        (await ApprovalAsync(paper)).Text("state").ShouldBe("changed");
        var again = await host.SubmitAsync(paper);

        again.Items("changes").Select(change => (change.Text("removed"), change.Text("added"))).ShouldBe([("8", "9")]);
        var other = await host.SubmitAsync(await host.NoticeAsync());
        await host.TryAsync(Signer, "/api/signing/approve", Ticked(other, again)).ProblemAsync(422, "read-first");
        await host.ApproveAsync(again);
        await host.TryIssueAsync([paper]).JsonAsync();
    }

    [Fact]
    public async Task A_signer_cannot_approve_a_text_that_was_replaced_while_they_were_reading()
    {
        var paper = await host.NoticeAsync();
        var read = await host.SubmitAsync(paper);
        (await host.SubmitAsync(paper)).Text("id").ShouldBe(read.Text("id"), "the same text is submitted once");
        await host.TypeAsync(paper, "Không họp");
        await host.SubmitAsync(paper);

        await host.TryAsync(Signer, "/api/signing/approve", Ticked(read)).ProblemAsync(409, "changed-meanwhile");

        (await ApprovalAsync(paper)).Text("state").ShouldBe("waiting");
    }

    [Fact]
    public async Task Returned_papers_reach_the_clerk_with_the_reason()
    {
        APaper[] papers = [await host.NoticeAsync(), await host.NoticeAsync()];
        string[] items =
        [
            (await host.SubmitAsync(papers[0])).Text("id"),
            (await host.SubmitAsync(papers[1])).Text("id"),
        ];
        await host.TryAsync(Signer, "/api/signing/return", new { items, reason = " " }).ProblemAsync(422, "invalid");

        await host.DoAsync(Signer, "/api/signing/return", new { items, reason = "Sai giờ" });

        (await ApprovalAsync(papers[1])).Text("reason").ShouldBe("Sai giờ");
        await CompleteAsync(papers[0]).ProblemAsync(409, "paper-not-approved");
        var clerk = await PortalSession.SignInAsync(host, Clerk);
        (await clerk.GetAsync("/work")).ShouldContain("2 văn bản bị trả lại");
        (await host.SubmitAsync(papers[0])).Text("returnedBecause").ShouldBe("Sai giờ");
    }

    [Fact]
    public async Task The_named_signer_alone_is_notified_and_may_answer()
    {
        var line = await host.SubmitAsync(await host.NoticeAsync());

        var signer = await PortalSession.SignInAsync(host, Signer);
        (await signer.GetAsync("/")).ShouldContain("văn bản chờ đồng chí duyệt");
        (await signer.GetAsync("/work")).ShouldContain("/signing/drafts/");
        foreach (var other in new[] { Clerk, "bithu.tinh", TheRecords.Administrator })
        {
            (await host.GetAsync(other, "/api/signing")).Items().ShouldBeEmpty();
            await (await host.AsAsync(other))
                .GetAsync($"/api/signing/drafts/{line.Text("id")}")
                .ProblemAsync(404, "not-found");
            await host.TryAsync(other, "/api/signing/approve", Ticked(line)).ProblemAsync(409, "changed-meanwhile");
        }
    }

    [Fact]
    public async Task A_signer_who_also_issues_the_paper_needs_no_approval() =>
        await CompleteAsync(await host.NoticeAsync(role: "committee-secretary"), user: Signer).JsonAsync();

    [Fact]
    public async Task A_restricted_paper_cannot_be_sent_to_its_signer_and_is_issued_without_approval()
    {
        var paper = await host.NoticeAsync(@class: "C");

        await host.TryAsync(Clerk, "/api/signing/submit", new { items = new[] { paper.Item } })
            .ProblemAsync(422, "papers-not-ready");

        await CompleteAsync(paper).JsonAsync();
    }

    [Fact]
    public async Task The_clerk_cannot_switch_signing_off_and_once_it_is_off_nothing_waits()
    {
        var paper = await host.NoticeAsync();
        await host.SubmitAsync(paper);
        await host.TryAsync(Clerk, $"/api/organisations/{Committee}/signing", new { on = false })
            .ProblemAsync(403, "not-allowed");

        await host.SwitchSigningAsync(on: false);

        (await host.GetAsync(Signer, "/api/signing")).Items().ShouldBeEmpty();
        await CompleteAsync(paper).JsonAsync();
    }

    [Fact]
    public async Task The_history_of_a_committee_shows_changes_of_the_register_and_not_the_switch_for_signing()
    {
        var correction = new { nameEn = "Central committee", reason = "Thêm tên tiếng Anh" };
        await host.DoAsync(TheRecords.Province, $"/api/organisations/{Committee}/correct", correction);
        var browser = await PortalSession.SignInAsync(host, Signer);

        var page = WebUtility.HtmlDecode(await browser.GetAsync($"/organisations/{Committee}"));

        page.ShouldContain("Thêm tên tiếng Anh");
        page.ShouldNotContain("signing-switched");
    }

    private async Task<JsonElement> ApprovalAsync(APaper paper) =>
        (await host.ToIssueAsync(paper)).Single().GetProperty("approval");

    /// <summary>
    /// Completes the task directly. The date differs from the draft's, which must not invalidate an approval.
    /// </summary>
    private Task<HttpResponseMessage> CompleteAsync(APaper paper, string text = "Họp lúc 8 giờ", string user = Clerk) =>
        host.TryAsync(
            user,
            $"/api/work-items/{paper.Item}/complete",
            new { data = new { text, signedOn = "2026-01-02" } }
        );
}

public sealed class SqlitePaperApprovalTests(AHost host) : PaperApprovalTests(host), IClassFixture<AHost>;

[Trait("needs", "postgres")]
public sealed class PostgresPaperApprovalTests(APostgresHost host)
    : PaperApprovalTests(host),
        IClassFixture<APostgresHost>;
