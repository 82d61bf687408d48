using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

// The "Sửa" (Edit) button, which chooses how to correct, and what survives a reopening.
public abstract partial class CorrectionTests
{
    [Fact]
    public async Task An_admission_passes_a_corrected_address_on_to_the_record()
    {
        var id = await AdmissionAsync("Lò Thị Dời", until: "application");
        await (await TypeAsync(host.Secretary, id, "open-dossier", "residence", "Số 9 đường Mẫu")).PressMainAsync();

        await host.AdvanceAsync(id, "member-record");

        var person = (await host.CaseAsync(id)).GetProperty("subject").Id();
        var details = (await host.GetAsync(host.Secretary, $"/api/members/{person}")).GetProperty("details");
        details.Text("address").ShouldBe("Số 9 đường Mẫu");
        details.Text("education").ShouldBe("Trung học phổ thông");
    }

    [Fact]
    public async Task A_misspelt_applicant_is_corrected_once_in_case_register_search_and_papers()
    {
        var id = await AdmissionAsync("Lò Thị Nhầmm", until: "application");

        var page = await TypeAsync(host.Secretary, id, "open-dossier", "fullName", "Lò Thị Đúng");
        await page.PressMainAsync();

        page.TextOf("h1").ShouldBe("Lò Thị Đúng");
        var person = (await host.CaseAsync(id)).GetProperty("subject").Id();
        (await host.MemberAsync(person)).Text("name").ShouldBe("Lò Thị Đúng");
        (await host.GetAsync(Province, "/api/cases?q=Lò Thị Đúng")).Items().ShouldContain(row => row.Text("id") == id);
        var secretary = await host.AsAsync(host.Secretary);
        (await secretary.TryOpenAdmissionAsync(host.Cell, "Lò Thị Đúng")).IsSuccessStatusCode.ShouldBeFalse();
        await host.AdvanceAsync(id, "decision-received");
        var decision = await host.FrozenTextAsync(id, "decision-1");
        decision.ShouldContain("Lò Thị Đúng");
        decision.ShouldNotContain("Nhầmm");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task An_applicants_date_of_birth_is_corrected_if_no_limit_of_age_is_crossed()
    {
        var id = await AdmissionAsync("Lò Thị Tuổi", until: "application");
        var person = (await host.CaseAsync(id)).GetProperty("subject").Id();
        var born = DateOnly.Parse((await host.MemberAsync(person)).Text("birthDate")).AddMonths(-3);

        var page = await TypeAsync(host.Secretary, id, "open-dossier", "birthDate", born.Print());
        await page.PressMainAsync();

        (await host.MemberAsync(person)).Text("birthDate").ShouldBe(born.ToIso());
        (await host.CaseAsync(id)).Items("openWorkItems")[0].GetProperty("step").Text("id").ShouldBe("application");
    }

    [Fact]
    public async Task A_name_on_the_papers_of_others_needs_consent_and_then_their_issuers_are_asked()
    {
        var id = await AdmissionAsync("Lò Thị Muộnn", until: "dossier-appraisal");
        var page = await TypeAsync(host.Secretary, id, "open-dossier", "fullName", "Lò Thị Sớm");
        await page.PressMainAsync();
        (await host.CaseAsync(id)).GetProperty("subject").Text("name").ShouldBe("Lò Thị Muộnn");

        var officer = await host.ScreenAsync(Province, $"/cases/{id}/correct/open-dossier/answer");
        Screen.Words(officer.Main).ShouldContain("sẽ nhận được đề nghị ban hành đính chính");
        await officer.PressMainAsync();

        officer.TextOf("h1").ShouldBe("Lò Thị Sớm");
        await page.OpenAsync($"/cases/{id}/talk");
        Screen.Words(page.Main).ShouldContain("Họ và tên: Lò Thị Sớm");
        await page.OpenAsync($"/cases/{id}/papers/cell-resolution-1");
        Screen.Words(page.Main).ShouldContain("Nội dung đã được sửa trong hồ sơ");
        Screen.Words(page.Main).ShouldContain("“Lò Thị Muộnn” sửa thành “Lò Thị Sớm”");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_text_on_ones_own_numbered_paper_gets_its_correcting_paper_in_the_same_act()
    {
        var meeting = await host.MeetingAsync(13);
        var form = MeetingForm();
        (form["numbered"], form["paper"]) = (true, "resolution");
        await host.SendAsync(meeting, form).JsonAsync();
        await host.SendAsync(meeting).JsonAsync();

        var page = await TypeAsync(SecretaryOf(13), meeting, "meeting", "conclusion", "Sửa đường vào thôn");
        await page.PressMainAsync();

        (await host.FrozenTextAsync(meeting, "resolution-2")).ShouldContain("Sửa đường vào thôn");
        await page.OpenAsync($"/cases/{meeting}/papers/resolution-1");
        Screen.Words(page.Main).ShouldNotContain("Nội dung đã được sửa trong hồ sơ");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_value_of_a_step_that_issues_a_paper_is_corrected_with_its_correcting_paper()
    {
        var id = await AdmissionAsync("Lò Thị Quê", until: "decision");
        var (clerk, _, _) = (await host.AdvanceAsync(id, "decision"))!.Value;
        await host.SendAsync(id, new { nativePlace = "xã Ia Sai" }).JsonAsync();
        var choice = await host.ScreenAsync(clerk, $"/cases/{id}/correct/decision");
        choice.Find("#wrong-number, #wrong-signedOn").ShouldBeNull();
        Screen.Words(choice.Main).ShouldContain("chỗ trống trên văn bản");

        // the last correction repeats the first
        foreach (var place in new[] { "xã Ia Đúng", "xã Ia Sai", "xã Ia Đúng" })
            await (await TypeAsync(clerk, id, "decision", "nativePlace", place)).PressMainAsync();

        var @case = await host.CaseAsync(id);
        @case.GetProperty("data").GetProperty("decision").Text("nativePlace").ShouldBe("xã Ia Đúng");
        var papers = @case.Items("papers").Where(paper => paper.Text("step") == "decision");
        papers.Select(paper => paper.Text("number")).Distinct().Count().ShouldBe(4);
        (await host.FrozenTextAsync(id, "decision-1")).ShouldContain("xã Ia Sai");
        (await host.FrozenTextAsync(id, "decision-4")).ShouldMatch("<td>Quê quán</td>.*xã Ia Sai.*xã Ia Đúng");
        await host.TryAsync(clerk, $"/api/cases/{id}/correct/decision", Correction(new { number = "99-QĐ/ĐU" }))
            .ProblemAsync(422, "correction-decides");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_request_leads_to_the_filled_form_and_is_answered_by_the_correcting_paper()
    {
        var id = await AdmissionAsync("Lò Thị Chờờ", until: "grassroots-vote");
        await (await TypeAsync(Province, id, "open-dossier", "fullName", "Lò Thị Xong")).PressMainAsync();
        var page = await host.ScreenAsync(host.Secretary, $"/cases/{id}/talk");

        await page.FollowAsync("a[href*='/papers/cell-resolution-1/correct']");
        page.TextOf("#f-wrong").ShouldBe("Họ và tên: Lò Thị Chờờ");
        await page.PressMainAsync();

        (await host.FrozenTextAsync(id, "cell-resolution-2")).ShouldContain("Lò Thị Xong");
        (await StateOfRequestAsync(id, "cell-resolution-1")).ShouldBe("answered");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_typed_request_fills_the_form_too()
    {
        var id = await AdmissionAsync("Lò Thị Nhờ", until: "grassroots-vote");
        var asker = await host.ScreenAsync(Province, $"/cases/{id}/correct?paper=cell-resolution-1");
        asker.Type("text", "Đề nghị sửa.\r\nĐã ghi: quý I\r\nSửa thành: quý II").ShouldBeTrue();
        await asker.PressMainAsync();

        var page = await host.ScreenAsync(host.Secretary, $"/cases/{id}/papers/cell-resolution-1/correct");
        (page.TextOf("#f-wrong"), page.TextOf("#f-right")).ShouldBe(("quý I", "quý II"));
        page.Type("right", "quý III");
        page.Type("reason", "Gõ nhầm");
        await page.PressMainAsync();

        (await StateOfRequestAsync(id, "cell-resolution-1")).ShouldBe("answered");
    }

    private async Task<string> StateOfRequestAsync(string @case, string paper) =>
        (await host.GetAsync(Province, $"/api/cases/{@case}/talk"))
            .Items("questions")
            .Single(question => question.Text("paper") == paper)
            .Text("state");

    [Fact]
    public async Task Reopening_a_later_step_keeps_the_corrections_of_earlier_steps_and_papers()
    {
        var id = await AdmissionAsync("Vi Thị Mậnn", until: "decision-vote");
        var page = await TypeAsync(host.Secretary, id, "open-dossier", "fullName", "Vi Thị Mơ");
        await page.PressMainAsync();
        await host.DoAsync(Province, $"/api/cases/{id}/correct/open-dossier/answer", new { agrees = true });
        var words = new
        {
            wrong = "Mậnn",
            right = "Mơ",
            reason = "Gõ nhầm",
        };
        await host.DoAsync(host.Secretary, $"/api/cases/{id}/papers/cell-resolution-1/correct", words);
        var reopen = $"/api/cases/{id}/reopen-from/dossier-appraisal";

        (await host.GetAsync(Province, reopen)).Texts("stays").ShouldContain(line => line.Contains("Đính chính"));
        await host.DoAsync(Province, reopen, new { reason = "Thẩm định lại" });

        var @case = await host.CaseAsync(id);
        @case.GetProperty("subject").Text("name").ShouldBe("Vi Thị Mơ");
        @case.GetProperty("data").GetProperty("open-dossier").Text("fullName").ShouldBe("Vi Thị Mơ");
        (await host.MemberAsync(@case.GetProperty("subject").Id())).Text("name").ShouldBe("Vi Thị Mơ");
        (await host.GetAsync(Province, $"/api/cases/{id}/content")).GetRawText().ShouldContain("Vi Thị Mơ");
        var ofCell = @case.Items("papers").Where(paper => paper.Text("step") == "cell-resolution").ToArray();
        ofCell.Select(paper => paper.GetProperty("lapsed").GetBoolean()).ShouldBe([false, false]);
        await host.TryAsync(
                host.Secretary,
                $"/api/cases/{id}/correct/open-dossier",
                Correction(new { fullName = "Vi Thị Mơ" })
            )
            .ProblemAsync(422, "nothing-changed");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_step_that_a_reopening_has_voided_starts_with_what_was_typed()
    {
        var id = await AdmissionAsync("Hà Văn Lại", until: "cell-comment");
        await host.SendAsync(id, new { cellComment = "Nhận xét đã gõ một lần" }).JsonAsync();
        await host.DoAsync(Province, $"/api/cases/{id}/reopen-from/cv", new { reason = "Sai ngày" });

        var (_, _, item) = (await host.AdvanceAsync(id, "cell-comment"))!.Value;

        var comment = item.GetProperty("form").Items("fields").Single(field => field.Text("id") == "cellComment");
        comment.Text("value").ShouldBe("Nhận xét đã gõ một lần");
    }

    [Fact]
    public async Task A_voided_step_keeps_what_was_typed_over_the_text_of_a_step_that_stands()
    {
        var id = await AdmissionAsync("Hà Văn Giữ", until: "cell-resolution");
        await host.SendAsync(id, new { onCv = "Viết lại cho gọn" }).JsonAsync();
        await host.DoAsync(Province, $"/api/cases/{id}/reopen-from/cell-vote", new { reason = "Đếm nhầm" });

        var (_, _, item) = (await host.AdvanceAsync(id, "cell-resolution"))!.Value;

        var text = item.GetProperty("form").Items("fields").Single(field => field.Text("id") == "onCv");
        text.Text("value").ShouldBe("Viết lại cho gọn");
    }

    [Fact]
    public async Task A_void_paper_leads_to_its_replacement_and_is_not_offered_for_signing()
    {
        var id = await AdmissionAsync("Hà Văn Thay", until: "dossier-appraisal");
        await host.DoAsync(Province, $"/api/cases/{id}/reopen-from/cell-resolution", new { reason = "Sai ngày" });
        await host.AdvanceAsync(id, "dossier-appraisal");

        var page = await host.ScreenAsync(Province, $"/cases/{id}/papers/cell-resolution-1");

        page.TextOf("a[href$='/papers/cell-resolution-2']").ShouldBe("Xem văn bản thay thế");
        Screen.Words(page.Main).ShouldNotContain("In ra để ký");
    }

    [Fact]
    public async Task The_preview_warns_of_steps_that_would_be_dated_after_their_vote()
    {
        var id = await RatingAsync((await host.PlainMembersAsync(RatingCell))[^1]);
        await RateUntilAsync(id, "cell-report", new { meetingDate = "2026-01-05" });

        var preview = await host.DoAsync(
            Province,
            $"/api/cases/{id}/correct/cell-vote/preview",
            Correction(new { meetingDate = "2026-01-03" })
        );

        preview.Texts("follows").ShouldContain(line => line.Contains("có bước làm trước"));
    }

    [Fact]
    public async Task The_sheet_of_a_corrected_count_gives_the_new_conclusion()
    {
        var id = await AdmissionAsync("Hà Văn Đếm", until: "cell-resolution");
        var vote = (await host.CaseAsync(id)).Items("votes").Single(row => row.Text("step") == "cell-vote");
        var inFavour = vote.Id("for") - 1;

        await host.DoAsync(
            Province,
            $"/api/cases/{id}/correct/cell-vote",
            Correction(new { @for = inFavour, against = 1 })
        );

        (await host.FrozenTextAsync(id, "cell-vote-2")).ShouldContain(
            $"{inFavour}/{vote.Id("base")} đồng chí tán thành"
        );
    }

    [Fact]
    public async Task A_wrong_day_that_has_decided_nothing_is_corrected_and_no_step_is_done_again()
    {
        var id = await AdmissionAsync("Hà Văn Ngày", until: "cell-comment");

        var page = await TypeAsync(host.Secretary, id, "application", "applicationDate", "02/01/2026");
        await page.PressMainAsync();

        var @case = await host.CaseAsync(id);
        @case.Items("progress").Single(row => row.Text("step") == "application").Text("on").ShouldBe("2026-01-02");
        @case.Items("openWorkItems")[0].GetProperty("step").Text("id").ShouldBe("cell-comment");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_wrong_day_of_a_meeting_is_corrected_in_its_figures_and_absences()
    {
        var (meeting, address, members) = await HeldAsync(16);

        await host.DoAsync(Province, address, Correction(new { meetingDate = "2026-01-02" }));

        (
            await host.CountAsync("select count(*) from meetings where organisation = 16 and day = '2026-01-02'")
        ).ShouldBe(1);
        (await host.CountRecordsAsync("absence", members[^1])).ShouldBe(1);
        (await host.FrozenTextAsync(meeting, "meeting-2")).ShouldContain("02/01/2026");
        (await host.CaseAsync(meeting)).Text("closedOn").ShouldBe("2026-01-02");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_step_with_a_paper_that_was_just_sent_is_taken_back_with_the_right_value()
    {
        var id = await AdmissionAsync("Hà Văn Vừa", until: "opinions");
        var (user, _, item) = (await host.AdvanceAsync(id, "opinions"))!.Value;
        var opinions = await host.AsAsync(user);
        await opinions.CompleteAsync(item, ACase.Examples(item), item.Items("outcomes")[0].Text("id")).JsonAsync();

        var page = await TypeAsync(user, id, "opinions", "summaryDate", "04/01/2026");
        await page.PressMainAsync();

        page.Address.ShouldStartWith($"/work-items/{item.Text("id")}");
        var fields = (await host.GetAsync(user, $"/api/work-items/{item.Text("id")}"))
            .GetProperty("form")
            .Items("fields");
        fields.Single(field => field.Text("id") == "summaryDate").Text("value").ShouldBe("2026-01-04");
    }

    [Fact]
    public async Task A_change_that_affects_the_outcome_is_proposed_and_approving_it_reopens_the_step()
    {
        var (meeting, _, _) = await HeldAsync(20);
        var page = await host.ScreenAsync(SecretaryOf(20), $"/cases/{meeting}/correct/meeting?field=proposal");
        page.Type("f.proposal", "Đề nghị sửa đường");
        await page.PressMainAsync();

        page.TextOf("form")!.ShouldContain("Hết hiệu lực");
        await page.PressMainAsync();
        (await CasesAwaitingConsentAsync()).ShouldContain(meeting);
        var officer = await host.ScreenAsync(Commune, $"/cases/{meeting}/correct/meeting/answer");
        officer.TextOf(".changes")!.ShouldContain("Đề nghị sửa đường");
        await officer.PressMainAsync();

        (await CasesAwaitingConsentAsync()).ShouldNotContain(meeting);
        var open = ACase.FirstItem(await host.CaseAsync(meeting));
        var fields = (await host.GetAsync(SecretaryOf(20), $"/api/work-items/{open}"))
            .GetProperty("form")
            .Items("fields");
        fields.Single(field => field.Text("id") == "proposal").Text("value").ShouldBe("Đề nghị sửa đường");
        fields.Single(field => field.Text("id") == "meetingDate").Text("value").ShouldBe("2026-01-03");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task Whoever_may_not_discard_a_case_can_ask_a_colleague_from_the_same_page()
    {
        var id = await AdmissionAsync("Hà Văn Thừa", until: "cell-committee-check");
        var page = await host.ScreenAsync(host.Secretary, $"/cases/{id}/correct?whole=case");

        await page.PressMainAsync();

        page.TextOf("h1").ShouldBe("Đã gửi câu hỏi");
    }

    [Fact]
    public async Task A_count_is_taken_back_by_whoever_entered_it_until_it_is_confirmed()
    {
        var id = await AdmissionAsync("Hà Văn Phiếu", until: "cell-vote");
        await host.SendAsync(id).JsonAsync();
        var page = await host.ScreenAsync(host.Secretary, $"/cases/{id}/correct");

        await page.FollowAsync("a[href$='/correct/cell-vote']");
        await page.PressMainAsync();

        page.Address.ShouldStartWith("/work-items/");
        var open = (await host.CaseAsync(id)).Items("openWorkItems").ShouldHaveSingleItem();
        open.GetProperty("awaitsSecondPerson").GetBoolean().ShouldBeFalse();
    }

    private async Task<string> AdmissionAsync(string name, string until)
    {
        var id = (await host.OpenAdmissionAsync(name)).Text("id");
        await host.SendAsync(id, new { fullName = name, birthDate = "1998-05-17" }).JsonAsync();
        (await host.AdvanceAsync(id, until)).ShouldNotBeNull();
        return id;
    }

    /// <summary>Clicks "Sửa" at a value, types the right one, and stops at the page that says what follows.</summary>
    private async Task<Screen> TypeAsync(string user, string @case, string step, string field, string right)
    {
        var page = await host.ScreenAsync(user, $"/cases/{@case}?tab=content");
        await page.FollowAsync($"a[href$='/correct/{step}?field={field}']");
        page.Type($"f.{field}", right).ShouldBeTrue();
        await page.PressMainAsync();
        page.Errors.ShouldBeNull();
        return page;
    }
}
