using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using static Procedures.Api.Tests.Cases.Closings.TheClosings;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Cases.Closings;

/// <summary>Closing cases in bulk on the demo's first day, and undoing it.</summary>
public abstract class ClosingTests(AHost host)
{
    private const string OfficerElsewhere = "tochuc.congty";

    [Fact]
    public async Task The_undo_brings_back_the_inbox_with_its_draft_and_its_question()
    {
        var admission = await host.OpenAdmissionAsync("Lò Văn Tồn Đọng");
        var id = admission.Text("id");
        var secretary = await host.AsAsync(host.Secretary);
        var draft = $"/api/work-items/{admission.Items("openWorkItems")[0].Text("id")}/draft";
        (await secretary.PutAsJsonAsync(draft, new { data = new { religion = "Không" } })).EnsureSuccessStatusCode();
        await host.DoAsync(Province, $"/api/cases/{id}/talk", new { to = host.Secretary, text = "Còn làm không?" });
        var before = await InboxAsync();

        var closing = await host.CloseAsync("done-on-paper", id);
        var whileClosed = await InboxAsync();
        await host.UndoAsync(closing);

        before.ShouldContain(id);
        whileClosed.ShouldNotContain(id);
        (await InboxAsync()).ShouldBe(before);
        (await host.CountAsync("select count(*) from drafts")).ShouldBe(1);
        await host.ShouldVerifyAsync();

        async Task<string> InboxAsync() =>
            $"{await host.GetAsync(host.Secretary, "/api/work-items")} {await host.GetAsync(host.Secretary, "/api/cases/questions")}";
    }

    [Fact]
    public async Task A_case_that_moved_after_the_preview_stays_open_and_the_others_go_through()
    {
        var moved = (await host.OpenAdmissionAsync("Lò Văn Vừa Làm")).Text("id");
        var idle = (await host.OpenAdmissionAsync("Lò Văn Để Yên")).Text("id");
        var preview = await host.PreviewAsync("procedure=admission&idleDays=0");
        var cases = preview.Items("cases").Where(line => line.Text("id") == moved || line.Text("id") == idle);
        await host.SendAsync(moved).JsonAsync();

        var closing = await host.DoAsync(Province, "/api/closings", new { reason = "lapsed", cases });

        closing.Id("count").ShouldBe(1);
        closing.SkippedCases().ShouldBe([(moved, "changed-meanwhile")]);
        (await host.CaseAsync(idle)).Text("outcome").ShouldBe("lapsed");
    }

    [Fact]
    public async Task A_case_stays_closed_beside_a_new_one_about_the_same_person()
    {
        var members = await host.PlainMembersAsync(19);
        var replaced = await host.OpenAboutAsync("transfer", 19, members[0]);
        var reopenable = await host.OpenAboutAsync("transfer", 19, members[1]);
        var closing = await host.CloseAsync("opened-by-mistake", replaced, reopenable);
        await host.OpenAboutAsync("transfer", 19, members[0]);

        var preview = await host.GetAsync(Province, UndoOf(closing));
        var undone = await host.UndoAsync(closing);

        preview.Ids().ShouldBe([reopenable]);
        preview.SkippedCases().ShouldBe([(replaced, "already-open")]);
        undone.SkippedCases().ShouldBe(preview.SkippedCases());
        (await host.CaseAsync(reopenable)).Text("state").ShouldBe("running");
        await host.TryAsync(Province, UndoOf(closing), new { }).ProblemAsync(409, "already-open");
    }

    [Fact]
    public async Task A_single_case_can_be_reopened_but_not_by_a_lower_level()
    {
        var wanted = (await host.OpenAdmissionAsync("Lò Văn Đóng Nhầm")).Text("id");
        var stale = (await host.OpenAdmissionAsync("Lò Văn Đóng Đúng")).Text("id");
        var closing = await host.CloseAsync("lapsed", wanted, stale);
        var officerBelow = host.UserWith("organisation-officer", organisation: 3);

        (await OfferAsync(officerBelow)).ShouldBeNull();
        await host.TryAsync(officerBelow, UndoOf(closing), new { }).ProblemAsync(403, "not-allowed");
        (await OfferAsync(Province)).ShouldBe(closing.Text("id"));
        await host.UndoAsync(closing, only: wanted);

        var details = await host.GetAsync(Province, $"/api/closings/{closing.Text("id")}");
        (details.GetProperty("closing").Id("count"), details.Id("stillClosed")).ShouldBe((2, 1));
        (await host.CaseAsync(wanted)).Text("state").ShouldBe("running");
        (await host.GetAsync(officerBelow, "/api/closings")).Ids("items").ShouldNotContain(closing.Text("id"));

        async Task<string?> OfferAsync(string user) =>
            (await host.CaseAsync(wanted, user)).GetProperty("may").GetProperty("undoClosing").GetString();
    }

    [Fact]
    public async Task Figures_and_lists_keep_the_three_reasons_apart()
    {
        var before = await JanuaryAsync();
        var closed = new Dictionary<string, string>
        {
            ["done-on-paper"] = await host.MeetingAsync(21),
            ["lapsed"] = await host.MeetingAsync(22),
            ["opened-by-mistake"] = await host.MeetingAsync(23),
        };

        foreach (var (reason, id) in closed)
            await host.CloseAsync(reason, id);

        var after = await JanuaryAsync();
        (after.Id("doneOnPaper"), after.Id("lapsed"), after.Id("open")).ShouldBe((1, 1, before.Id("open") - 3));
        var held = after.GetProperty("held");
        (held.Id("part"), held.Id("whole")).ShouldBe((0, before.GetProperty("held").Id("whole") - 1));
        foreach (var (reason, id) in closed)
            (await host.GetAsync(Province, $"/api/cases?procedure=cell-meeting&state={reason}"))
                .Ids("items")
                .ShouldBe([id]);

        async Task<JsonElement> JanuaryAsync() =>
            (await host.GetAsync(Province, "/api/meetings/figures?year=2026")).Items("periods")[0];
    }

    [Fact]
    public async Task A_campaign_counts_each_reason_apart_and_is_closed_and_undone_with_its_cases()
    {
        var campaign = await LaunchedAsync();
        var congresses = (await host.PreviewAsync("procedure=branch-congress&idleDays=0")).Ids();
        var scope = (await BoardAsync(campaign)).GetProperty("total").Id("scope");

        var onPaper = await host.CloseAsync("done-on-paper", congresses[0]);
        await RefusedAsync("opened-by-mistake", congresses[1]);
        await RefusedAsync("lapsed", campaign);
        var family = (await host.PreviewAsync("procedure=congress-campaign&idleDays=0")).Ids();
        var lapsed = await host.CloseAsync("lapsed", family);
        await host.SettleAsync();

        family.ShouldBe([campaign, .. congresses[1..]], ignoreOrder: true);
        var board = await BoardAsync(campaign);
        var total = board.GetProperty("total");
        (board.Text("state"), total.Id("scope"), total.Id("done")).ShouldBe(("ended", scope, 0));
        ResultsOf(board).ShouldBe([("done-on-paper", 1), ("lapsed", scope - 1)]);
        await host.TryAsync(Province, UndoOf(onPaper), new { }).ProblemAsync(409, "cannot-undo-closing");

        (await host.UndoAsync(lapsed)).Id("count").ShouldBe(family.Length);
        await host.SettleAsync();
        var milestone = board.Items("milestones")[^1].Text("id");
        var move = new
        {
            milestone,
            to = "2028-06-30",
            reason = "Lùi hạn",
        };
        await host.DoAsync(Province, $"/api/campaigns/{campaign}/milestones", move);
        await host.SettleAsync();
        await host.UndoAsync(onPaper);

        board = await BoardAsync(campaign);
        (board.Text("state"), board.GetProperty("total").Id("open")).ShouldBe(("running", scope));
        ResultsOf(board).ShouldBeEmpty();
        $"{await host.GetAsync(Province, $"/api/cases/{congresses[0]}/events")}".ShouldContain("2028-06-30");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_repeated_request_gets_its_first_answer_and_the_audit_log_has_it_once()
    {
        var id = (await host.OpenAdmissionAsync("Lò Văn Gửi Lại")).Text("id");
        var officer = await host.AsAsync(Province);
        officer.DefaultRequestHeaders.Add("Idempotency-Key", "closing-1");
        var entries = await host.CountAsync("select count(*) from administration_acts where act = 'cases-closed'");

        var first = await officer.PostAsJsonAsync("/api/closings", Request("lapsed", id)).JsonAsync();
        var second = await officer.PostAsJsonAsync("/api/closings", Request("lapsed", id)).JsonAsync();

        $"{second}".ShouldBe($"{first}");
        (await host.CountAsync("select count(*) from administration_acts where act = 'cases-closed'")).ShouldBe(
            entries + 1
        );
        await officer
            .PostAsJsonAsync("/api/closings", Request("done-on-paper", id))
            .ProblemAsync(422, "idempotency-key-reused");
    }

    [Fact]
    public async Task Closing_is_refused_without_permission_without_a_reason_or_with_too_many_cases()
    {
        var id = (await host.OpenAdmissionAsync("Lò Văn Xã Khác")).Text("id");
        var tooMany = Enumerable.Range(0, 501).Select(_ => $"{Guid.NewGuid()}");

        (await host.TryAsync(host.Secretary, "/api/closings", Request("lapsed", id))).StatusCode.ShouldBe(
            HttpStatusCode.Forbidden
        );
        await host.TryAsync(OfficerElsewhere, "/api/closings", Request("lapsed", id)).ProblemAsync(404, "not-found");
        (await host.PreviewAsync("idleDays=0", user: OfficerElsewhere)).Ids().ShouldNotContain(id);
        await host.TryAsync(Province, "/api/closings", Request("done", id)).ProblemAsync(422, "reason-missing");
        await host.TryAsync(Province, "/api/closings", Request("lapsed")).ProblemAsync(422, "invalid");
        await host.TryAsync(Province, "/api/closings", Request("lapsed", tooMany)).ProblemAsync(422, "too-many");
    }

    [Fact]
    public async Task The_administrator_closes_the_cases_of_a_procedure_only_once_it_is_retired()
    {
        var filter = "procedure=thematic-meeting&idleDays=0";
        var cases = (await host.PreviewAsync(filter)).Ids();
        await host.TryAsync(Administrator, "/api/closings", Request("lapsed", cases)).ProblemAsync(403, "not-allowed");

        await host.DoAsync(
            Administrator,
            "/api/designer/procedures/thematic-meeting/stop",
            new { reason = "Thôi dùng" }
        );
        var preview = await host.PreviewAsync(filter, user: Administrator);
        var closing = await host.DoAsync(Administrator, "/api/closings", Request("lapsed", preview.Ids()));
        var undone = await host.DoAsync(Administrator, UndoOf(closing), new { });

        (closing.Id("count"), undone.Id("count")).ShouldBe((cases.Length, cases.Length));
    }

    private static (string Id, int Count)[] ResultsOf(JsonElement board)
    {
        var counts = board.GetProperty("total").Items("results").Select(count => count.GetInt32());
        return [.. board.Ids("results").Zip(counts).Where(result => result.Second > 0)];
    }

    private Task<JsonElement> RefusedAsync(string reason, string id) =>
        host.TryAsync(Province, "/api/closings", Request(reason, id)).ProblemAsync(409, "cannot-close");

    private Task<JsonElement> BoardAsync(string campaign) => host.GetAsync(Province, $"/api/campaigns/{campaign}");

    private async Task<string> LaunchedAsync()
    {
        var opening = new
        {
            procedure = "congress-campaign",
            organisation = 1,
            subject = new { kind = "organisation", id = 1 },
            data = new { },
        };
        var campaign = (await host.DoAsync(Province, "/api/cases", opening)).Text("id");
        await host.SendAsync(campaign, new { endsFrom = "2026-01-01", endsTo = "2027-12-31" }).JsonAsync();
        for (var steps = 0; steps < 3; steps++)
            await host.SendAsync(campaign).JsonAsync();
        await host.SettleAsync();
        return campaign;
    }
}

[Trait("group", "slow")]
public sealed class SqliteClosingTests(SqliteClosingTests.Host host)
    : ClosingTests(host),
        IClassFixture<SqliteClosingTests.Host>
{
    public sealed class Host : AHost;
}

[Trait("needs", "postgres")]
public sealed class PostgresClosingTests(APostgresHost host) : ClosingTests(host), IClassFixture<APostgresHost>;
