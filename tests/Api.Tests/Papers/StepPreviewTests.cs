using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Database.Formats;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Papers.Signing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Papers;

/// <summary>A user previews a step's paper before submitting it, and edits its free passages.</summary>
[Trait("group", "slow")]
public sealed class StepPreviewTests(AHost host) : IClassFixture<AHost>, IAsyncLifetime
{
    private const string Standard = "Lời sẵn có của mẫu.";
    private const string OfMinutes = "meeting-minutes.note";
    private const string OfVote = "vote-minutes.note";
    private const string OfNotice = "paper.note";

    /// <summary>The office adds a free passage to three templates.</summary>
    public async ValueTask InitializeAsync()
    {
        var data = host.Get<ReferenceDataCache>().Current;
        if (data.Overrides.Keys("template").Any())
            return;
        var administrator = await host.AsAsync(Administrator);
        foreach (var name in (string[])["meeting-minutes", "vote-minutes", "paper"])
        {
            var html = $"""{data.Shipped.Templates[name]}<p class="free-note">{Standard}</p>""";
            var entry = await administrator.OverrideRequestAsync($"template/{name}", "2025-01-01", ("html", html));
            await administrator.PostAsJsonAsync($"/api/rules/template/{name}", entry).DoneAsync(host);
        }
    }

    public async ValueTask DisposeAsync() => await host.SwitchSigningAsync(on: false);

    [Fact]
    public async Task An_unfinished_form_shows_its_paper_with_what_is_typed_so_far()
    {
        var (_, item) = await MeetingAsync(21);
        await SaveAsync(21, item, new { data = new { conclusion = "Giao tổ 2 làm trước", meetingDate = "31/02" } });

        var preview = await host.GetAsync(SecretaryOf(21), $"{item}/preview");

        preview.GetProperty("ready").GetBoolean().ShouldBeFalse();
        var minutes = preview.Items("papers").ShouldHaveSingleItem();
        PrintedText(minutes).ShouldContain("Giao tổ 2 làm trước");
        PrintedText(minutes).ShouldContain("……");
        minutes
            .Items("passages")
            .Single(passage => passage.Text("id") == OfMinutes)
            .Text("standard")
            .ShouldBe(Standard);
        await (await host.AsAsync(Province)).GetAsync($"{item}/preview").ProblemAsync(403, "not-yours");
    }

    [Fact]
    public async Task An_unfinished_form_names_no_member_whom_its_typist_cannot_look_up()
    {
        var (_, item) = await MeetingAsync(22);
        var own = (await host.PlainMembersAsync(22))[0];
        var stranger = (await host.PlainMembersAsync(23))[0];
        await SaveAsync(22, item, new { data = new { chair = stranger, minutesTaker = own } });

        var text = PrintedText((await host.GetAsync(SecretaryOf(22), $"{item}/preview")).Items("papers")[0]);

        text.ShouldContain((await host.MemberAsync(own)).Text("name"));
        text.ShouldNotContain((await host.MemberAsync(stranger)).Text("name"));
    }

    [Fact]
    public async Task An_edited_passage_stays_plain_text_and_survives_an_undo_and_a_correction()
    {
        const string Words = "<b>Đảng viên</b> nhất trí {{case.number}}.";
        var (meeting, item) = await MeetingAsync(24);
        await SaveAsync(24, item, new { passages = Passage(OfMinutes, $"{Words}\r\n\r\nDòng hai.") });
        var held = new Dictionary<string, object?>(MeetingForm()) { ["numbered"] = true, ["paper"] = "resolution" };
        await host.SendAsync(meeting, held).JsonAsync();
        await host.DoAsync(SecretaryOf(24), $"{item}/take-back", new { });

        await host.SendAsync(meeting, held).JsonAsync();
        var correction = new { data = new { place = "Nhà văn hóa mới" }, reason = "Ghi nhầm" };
        await host.DoAsync(SecretaryOf(24), $"/api/cases/{meeting}/correct/meeting", correction);

        var page = await host.ScreenAsync(SecretaryOf(24), $"/cases/{meeting}/papers/meeting-1");
        page.All("p.free-note").Select(Screen.Words).ShouldBe([Words, "Dòng hai."]);
        (await host.WordAsync(meeting, "meeting-1")).ShouldContain("Dòng hai.");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_passage_that_is_unknown_or_too_long_is_refused_with_its_cause()
    {
        var (_, item) = await MeetingAsync(25);

        await CompleteAsync(Passage("meeting-minutes.typo", "Lời")).ProblemAsync(422, "unknown-passage");
        var tooLong = await CompleteAsync(Passage(OfMinutes, new string('a', 10_001))).ProblemAsync(422, "invalid");

        tooLong.GetProperty("errors").Texts("passages").ShouldHaveSingleItem().ShouldContain("10.000");

        async Task<HttpResponseMessage> CompleteAsync(object passages)
        {
            var data = ACase.Examples(await host.GetAsync(SecretaryOf(25), item));
            foreach (var (name, value) in MeetingForm())
                data[name] = JsonSerializer.SerializeToNode(value);
            return await host.TryAsync(SecretaryOf(25), $"{item}/complete", new { data, passages });
        }
    }

    [Fact]
    public async Task A_draft_has_the_limits_of_its_step()
    {
        var draft = $"/api/work-items/{(await host.NoticeAsync()).Item}/draft";
        var clerk = await host.AsAsync(TheOffice.Clerk);
        var tooLong = new string('a', 10_001);
        var tooMany = Enumerable.Range(0, 21).ToDictionary(number => $"paper.{number}", _ => "Lời");

        await ShouldRefuseAsync("text", new { data = new { text = tooLong[..501] } });
        await ShouldRefuseAsync("items[0].reason", new { data = new { items = new[] { new { reason = tooLong } } } });
        await ShouldRefuseAsync("comment", new { comment = tooLong });
        await ShouldRefuseAsync("passages", new { passages = Passage(OfNotice, tooLong) });
        await ShouldRefuseAsync("passages", new { passages = tooMany });
        var accentsApart = string.Concat(Enumerable.Repeat("a\u0301", 10_000));
        await clerk.PutAsJsonAsync(draft, new { passages = Passage(OfNotice, accentsApart) }).JsonAsync();

        async Task ShouldRefuseAsync(string path, object typed)
        {
            var problem = await clerk.PutAsJsonAsync(draft, typed).ProblemAsync(422, "too-long");
            problem.GetProperty("errors").Texts(path).ShouldHaveSingleItem();
        }
    }

    [Fact]
    public async Task A_text_that_is_too_long_for_a_draft_stays_on_the_page()
    {
        var step = $"/work-items/{(await host.NoticeAsync()).Item}";
        var tooLong = new string('a', 10_001);
        var page = await host.ScreenAsync(TheOffice.Clerk, step);
        page.Type("f.text", tooLong);
        await page.ActAsync("preview");
        page.Errors.ShouldNotBeNull().ShouldContain("dài quá 500 ký tự");
        page.ValuesOf("f.text").ShouldBe([tooLong]);

        await page.OpenAsync($"{step}/preview");
        page.Type($"passage.{OfNotice}", tooLong);
        await page.PressAsync(page.Find("button.main")!);
        page.Errors.ShouldNotBeNull().ShouldContain("10.000");
        page.ValuesOf($"passage.{OfNotice}").ShouldBe([tooLong]);
    }

    [Fact]
    public async Task A_passage_that_was_stored_over_the_limit_is_printed_cut_and_can_be_shortened()
    {
        var item = (await host.NoticeAsync()).Item;
        var key = WorkItemKey.Parse(item, null);
        var clerk = (await host.Get<Api.Storage.Access.AccountStore>().FindAsync(TheOffice.Clerk))!.Person;
        var words = string.Concat(Enumerable.Repeat("a\n", 60_000)) + "hết";
        var stored = new JsonObject { ["$passages"] = Passage(OfNotice, words) };
        await host.Get<TaskDraftStore>()
            .SaveAsync(key.Case, key.Item, clerk, JsonSerializer.SerializeToElement(stored));

        var page = await host.ScreenAsync(TheOffice.Clerk, $"/work-items/{item}");
        await page.ActAsync("preview");

        page.All("p.free-note").Count().ShouldBe(5_001);
        page.ValuesOf($"passage.{OfNotice}").ShouldHaveSingleItem().ShouldEndWith("hết");
        page.Type($"passage.{OfNotice}", "Lời ngắn.");
        await page.PressAsync(page.Find("button.main")!);
        page.ValuesOf($"passage.{OfNotice}").ShouldBe(["Lời ngắn."]);
    }

    [Fact]
    public async Task Without_JavaScript_editing_a_passage_keeps_the_values_in_the_form()
    {
        var paper = await host.NoticeAsync(text: null);
        var step = $"/work-items/{paper.Item}";
        var page = await host.ScreenAsync(TheOffice.Clerk, step);
        page.Type("f.text", "Họp lúc 7 giờ");
        await page.ActAsync("preview");
        page.TextOf(".paper")!.ShouldContain("Họp lúc 7 giờ");

        page.Type($"passage.{OfNotice}", "Đề nghị đến đúng giờ.");
        await page.PressAsync(page.Find("button.main")!);

        page.ValueOf("f.text").ShouldBe("Họp lúc 7 giờ");
        page.Type("f.signedOn", "05/01/2026");
        await page.ActAsync("send");
        page.Address.ShouldStartWith($"{step}/check");
        Screen.Words(page.Main).ShouldContain("Đề nghị đến đúng giờ.");

        await page.OpenAsync($"{step}/preview");
        page.Type($"passage.{OfNotice}", "");
        await page.PressAsync(page.Find("button.main")!);
        (await host.GetAsync(TheOffice.Clerk, $"/api{step}")).GetProperty("passages").GetRawText().ShouldBe("{}");
    }

    [Fact]
    public async Task Editing_a_passage_needs_a_new_approval_by_the_signer()
    {
        await host.SwitchSigningAsync(on: true);
        var paper = await host.NoticeAsync();
        await host.ApproveAsync(await host.SubmitAsync(paper));
        var reworded = new { data = new { text = "Họp lúc 8 giờ" }, passages = Passage(OfNotice, "Lời khác.") };
        var clerk = await host.AsAsync(TheOffice.Clerk);
        await clerk.PutAsJsonAsync($"/api/work-items/{paper.Item}/draft", reworded).JsonAsync();

        await host.TryIssueAsync([paper]).ProblemAsync(422, "papers-not-ready");
        await host.ApproveAsync(await host.SubmitAsync(paper));
        await host.TryIssueAsync([paper]).JsonAsync();

        (await host.WordAsync(paper.Case, "notice-1", TheOffice.Clerk)).ShouldContain("Lời khác.");
    }

    [Fact]
    public async Task A_passage_entered_with_a_vote_survives_a_dispute_and_the_confirmer_cannot_change_it()
    {
        var robot = new Robot(host);
        var id = (await host.OpenAdmissionAsync("Người xin vào Đảng 701")).Text("id");
        var vote = (await robot.DriveAsync(id, until: "cell-vote")).Items("openWorkItems").Single();
        var item = $"/api/work-items/{vote.Text("id")}";
        var data = ACase.Examples(await host.GetAsync(host.Secretary, item));
        var draft = new { data, passages = Passage(OfVote, "Lời của bí thư.") };
        await (await host.AsAsync(host.Secretary)).PutAsJsonAsync($"{item}/draft", draft).JsonAsync();
        PrintedText((await host.GetAsync(host.Secretary, $"{item}/preview")).Items("papers")[0]).ShouldContain("20/20");

        await robot.DoAsync(vote);
        await host.DoAsync(await AssigneeAsync(), $"{item}/complete", new { outcome = "dispute", comment = "Đếm lại" });
        await robot.DoAsync(vote);
        var confirmation = new { outcome = "confirm", passages = Passage(OfVote, "Lời của người khác.") };
        await host.DoAsync(await AssigneeAsync(), $"{item}/complete", confirmation);

        (await host.WordAsync(id, "cell-vote-1", host.Secretary)).ShouldContain("Lời của bí thư.");

        async Task<string> AssigneeAsync() =>
            (await host.CaseAsync(id, host.Secretary)).Items("openWorkItems")[0].Items("assignees")[0].Text("userName");
    }

    [Fact]
    public async Task The_unfinished_minutes_of_a_committee_have_its_letterhead_and_not_the_cells()
    {
        var id = (await host.OpenAdmissionAsync("Người xin vào Đảng 702")).Text("id");
        var vote = (await new Robot(host).DriveAsync(id, until: "grassroots-vote")).Items("openWorkItems").Single();

        var preview = await host.GetAsync(
            vote.Items("assignees")[0].Text("userName"),
            $"/api/work-items/{vote.Text("id")}/preview"
        );

        preview.GetProperty("ready").GetBoolean().ShouldBeFalse();
        var minutes = PrintedText(preview.Items("papers")[0]);
        minutes.ShouldContain("ĐẢNG ỦY KHU TRUNG TÂM", Case.Sensitive);
        minutes.ShouldNotContain("CHI BỘ THÔN BÌNH MINH", Case.Sensitive);
    }

    [Fact]
    public async Task The_unfinished_minutes_of_a_body_that_the_workflow_names_have_its_letterhead()
    {
        const string DefinitionJson = """
            { "id": "opinion-1", "definitionId": "opinion", "name": "Cho ý kiến", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Opinion" }, "prefix": "YK", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] },
                "papers": [ { "code": "BB", "vi": "Biên bản", "en": "Minutes", "of": ["vote"], "template": "vote-minutes", "issuer": "body", "series": "BB/CB" } ] } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
                { "id": "vote", "type": "Procedures.Vote", "version": 1, "metadata": { "displayText": "Biểu quyết" }, "who": [ { "role": "committee-secretary", "of": "grassroots" } ],
                  "body": { "kind": "standing-committee", "of": "grassroots" }, "threshold": "vote.standing", "quorum": "quorum.committee" },
                { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "done", "metadata": { "displayText": "Xong" } } ],
              "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "vote", "port": "In" } },
                { "source": { "activity": "vote", "port": "reached" }, "target": { "activity": "end", "port": "In" } },
                { "source": { "activity": "vote", "port": "not-reached" }, "target": { "activity": "end", "port": "In" } },
                { "source": { "activity": "vote", "port": "no-meeting" }, "target": { "activity": "end", "port": "In" } } ] } }
            """;
        await host.Get<DefinitionStore>().ImportAsync(DefinitionJson, publish: true);
        var subject = new
        {
            kind = "applicant",
            name = "Người xin vào Đảng 705",
            birthDate = "1998-05-17",
        };
        var opening = new
        {
            procedure = "opinion",
            organisation = host.Cell,
            subject,
            data = new { },
        };
        var opened = await (await host.AsAsync(host.Secretary)).PostAsJsonAsync("/api/cases", opening).JsonAsync();
        var vote = opened.Items("openWorkItems").Single();

        var preview = await host.GetAsync(
            vote.Items("assignees")[0].Text("userName"),
            $"/api/work-items/{vote.Text("id")}/preview"
        );

        var minutes = PrintedText(preview.Items("papers")[0]);
        minutes.ShouldContain("ĐẢNG ỦY KHU TRUNG TÂM", Case.Sensitive);
        minutes.ShouldNotContain("-BB/", customMessage: "nobody is asked for a number");
    }

    [Fact]
    public async Task A_decision_gets_no_number_until_its_blank_is_filled_and_the_case_keeps_the_value()
    {
        var (id, page, _) = await CheckPageOfDecisionAsync("Người xin vào Đảng 703");
        page.TextOf(".blanks .field label").ShouldBe("Quê quán");

        await page.PressAsync(page.Find("button.main")!);
        page.Errors.ShouldNotBeNull().ShouldContain("còn 1 chỗ trống");
        (await host.CaseAsync(id)).Items("papers").ShouldNotContain(paper => paper.Text("step") == "decision");

        page.FillBlanks("xã Mẫu Hạ");
        await page.PressAsync(page.Find("button.main")!);

        (await host.WordAsync(id, "decision-1")).ShouldContain("quê quán xã Mẫu Hạ, vào Đảng");
        (await host.GetAsync(host.Secretary, $"/api/cases/{id}/content")).GetRawText().ShouldContain("nativePlace");
    }

    [Fact]
    public async Task A_clerk_may_leave_a_blank_for_handwriting_but_not_issue_it_unseen_with_other_papers()
    {
        var (id, page, clerk) = await CheckPageOfDecisionAsync("Người xin vào Đảng 704");
        var together = await host.ScreenAsync(clerk, $"/papers/issue?case={id}");
        together.Find("[name=items]").ShouldBeNull();
        Screen.Words(together.Main).ShouldContain("Còn chỗ trống, mở để điền: Quê quán");

        page.Type("leaveBlank", "true");
        await page.PressAsync(page.Find("button.main")!);

        (await host.WordAsync(id, "decision-1")).ShouldContain("quê quán ……");
    }

    [Fact]
    public async Task The_api_makes_a_paper_with_blanks_and_reports_those_that_nobody_filled_or_left()
    {
        var (_, item) = await MeetingAsync(23);
        var data = ACase.Examples(await host.GetAsync(SecretaryOf(23), item));
        foreach (var (name, value) in MeetingForm())
            data[name] = JsonSerializer.SerializeToNode(value);
        await SaveAsync(23, item, new { data });
        var preview = await host.GetAsync(SecretaryOf(23), $"{item}/preview");
        var blanks = preview.Items("papers")[0].Items("blanks").Select(blank => blank.Text("id")).ToArray();
        blanks.Length.ShouldBeGreaterThan(2);
        var passages = new JsonObject { [blanks[0]] = "Lời điền thêm", [blanks[1]] = "……" };

        var answer = await (
            await host.TryAsync(SecretaryOf(23), $"{item}/complete", new { data, passages })
        ).JsonAsync();

        answer.Items("gaps").Select(gap => gap.Text("id")).ShouldBe(blanks[2..]);
    }

    [Theory]
    [InlineData(706, "Xin xét ngày 12/01/2026.", "Xin xét ngày 20/01/2026.", false)]
    [InlineData(707, "Xin xét ngày 12 tháng 01.", "Xin xét ngày 12 tháng 01.", true)]
    public async Task The_api_updates_a_changed_day_in_a_saved_passage_or_reports_that_it_is_missing(
        int applicant,
        string saved,
        string printed,
        bool isReported
    )
    {
        var id = (await host.OpenAdmissionAsync($"Người xin vào Đảng {applicant}")).Text("id");
        var open = (await new Robot(host).DriveAsync(id, until: "submit-to-body")).Items("openWorkItems").Single();
        var user = open.Items("assignees")[0].Text("userName");
        var item = $"/api/work-items/{open.Text("id")}";
        var draft = new { data = new { meetingDate = "2026-01-12" }, passages = Passage("submission.closing", saved) };
        await (await host.AsAsync(user)).PutAsJsonAsync($"{item}/draft", draft).JsonAsync();

        var sent = new { outcome = "submit", data = new { meetingDate = "2026-01-20" } };
        var answer = await host.TryAsync(user, $"{item}/complete", sent).JsonAsync();

        (await host.WordAsync(id, "submit-to-body-1", user)).ShouldContain(printed);
        var omitted = answer.Items("omissions").SelectMany(omission => omission.Texts("values"));
        omitted.Contains("20/01/2026").ShouldBe(isReported);
    }

    private async Task<(string Case, Screen Page, string Clerk)> CheckPageOfDecisionAsync(string applicant)
    {
        var id = (await host.OpenAdmissionAsync(applicant)).Text("id");
        await SendWithoutNativePlaceAsync(id, "cv");
        var (page, clerk) = await SendWithoutNativePlaceAsync(id, "decision");
        return (id, page, clerk);
    }

    private async Task<(Screen Page, string User)> SendWithoutNativePlaceAsync(string id, string step)
    {
        var item = (await new Robot(host).DriveAsync(id, until: step)).Items("openWorkItems").Single();
        var user = item.Items("assignees")[0].Text("userName");
        var page = await host.ScreenAsync(user, $"/work-items/{item.Text("id")}");
        await page.ActAsync("example");
        page.Type("f.nativePlace", "");
        await page.ActAsync("send");
        return (page, user);
    }

    private async Task<(string Case, string Item)> MeetingAsync(int cell)
    {
        var meeting = await host.MeetingAsync(cell);
        return (meeting, $"/api/work-items/{ACase.FirstItem(await host.CaseAsync(meeting))}");
    }

    private async Task SaveAsync(int cell, string item, object draft) =>
        await (await host.AsAsync(SecretaryOf(cell))).PutAsJsonAsync($"{item}/draft", draft).JsonAsync();

    private static JsonObject Passage(string id, string words) => new() { [id] = words };

    private static string PrintedText(JsonElement paper) => PrintedWords.In(paper.Text("html"));
}
