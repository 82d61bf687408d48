namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>A step page asks only for what is missing, and works without script.</summary>
[Trait("group", "slow")]
public sealed class StepFormTests(WalkedOffice office) : IClassFixture<WalkedOffice>
{
    private readonly Walker walker = new(office, new WalkLog());

    private ShippedProcedure procedure = null!;

    [Fact]
    public async Task Checked_papers_are_folded_and_a_likely_day_takes_one_button()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "cell-committee-check");

        page.All(".lacking").ShouldBeEmpty();
        page.TextOf(".dossier-lines summary")!.ShouldMatch(@"^\d+ giấy đã kiểm$");
        var days = page.All("[data-day]").ToArray();
        days.Length.ShouldBe(4);
        page.Type("f.place", "Nhà văn hóa");
        await page.PressAsync(days[1]);

        page.ValueOf("f.meetingDate").ShouldBe(days[1].GetAttribute("data-day"));
        page.ValueOf("f.place").ShouldBe("Nhà văn hóa");
        await page.ActAsync("send");
        // the meeting is still to come, so its vote does not open
        page.Address.ShouldStartWith("/cases/", customMessage: page.Errors);
    }

    [Fact]
    public async Task The_main_button_checks_the_only_paper_of_a_step_and_a_draft_does_not()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "application");
        await page.PressAsync(page.Find("[data-day]")!);
        await page.ActAsync("draft");
        page.TextOf(".of-button")!.ShouldStartWith("Bấm “Nhận” là đã kiểm Đơn xin vào Đảng");

        await page.ActAsync("send");

        page.Address.ShouldContain("done=completed", customMessage: page.Errors);
    }

    [Fact]
    public async Task The_number_that_a_paper_prints_is_not_folded_away()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "submit-to-body");

        page.Find("[name='f.submissionNo']")!.Closest("details").ShouldBeNull();
    }

    [Fact]
    public async Task A_required_date_in_a_row_is_entered_with_the_button_for_today()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "verification-results");

        await page.PressAsync(page.Find("[data-day]")!);

        page.ValueOf("f.answers[0].repliedOn").ShouldBe(office.Today.Print());
    }

    [Fact]
    public async Task A_reason_stays_with_its_outcome_and_the_main_button_does_not_send_it()
    {
        var id = await BeginAsync("admission");
        var page = await OpenAsync(id, "open-dossier");
        page.Type("comment.refuse", "Chưa đủ tuổi");

        await page.ActAsync("example");

        page.TextOf(".ending[open] textarea").ShouldBe("Chưa đủ tuổi");
        await page.ActAsync("send");
        page.TextOf("h1").ShouldBe("Nhận đơn xin vào Đảng", page.Errors);
        await page.OpenAsync($"/cases/{id}?tab=history");
        Screen.Words(page.Main).ShouldNotContain("Chưa đủ tuổi");
    }

    [Fact]
    public async Task A_vote_form_prefills_the_last_officers_and_asks_where_a_ballot_went_missing()
    {
        var first = await BeginAsync("admission");
        await OpenAsync(first, "cell-resolution");
        await office.WaitUntilAsync(office.Today.AddDays(1));
        var second = (await walker.StartAsync(procedure.Definition, procedure.Demo, "Người Mẫu Hai")).ShouldNotBeNull();
        var page = await OpenAsync(second, "cell-vote");

        page.TextOf(".known summary")!.ShouldMatch("Chủ trì .*Thư ký ghi biên bản .*Như kỳ họp trước");
        page.Filled().ShouldNotContain(entry => entry.Key == "f.present" || entry.Key == "f.for");
        page.Type("f.form", "secret-ballot");
        page.Type("f.present", "19");
        page.Type("f.for", "17");
        page.Type("f.against", "1");
        await page.ActAsync("send");
        page.Errors.ShouldNotBeNull("one ballot is missing");
        page.Type("f.valid", "18");
        await page.ActAsync("send");
        WrongFields(page).ShouldBe(["#f-issued", "#f-collected"], page.Errors);
        page.Type("f.issued", "19");
        page.Type("f.collected", "18");
        await page.ActAsync("send");

        page.Errors.ShouldBeNull();
        var confirmation = await OpenAsync(second, "cell-vote");
        confirmation.TextOf(".to-confirm .summary")!.ShouldMatch("phát ra ?19.*thu về ?18.*hợp lệ ?18");
    }

    [Fact]
    public async Task A_count_in_favour_is_asked_for_and_the_next_page_offers_the_paper()
    {
        var page = await OpenAsync(await BeginAsync("branch-congress"), "resolution");

        page.ValueOf("f.for").ShouldBe("");
        await page.ActAsync("send");
        WrongFields(page).ShouldBe(["#f-for", "#f-against"], page.Errors);
        page.Type("f.for", "20");
        page.Type("f.against", "0");
        await page.ActAsync("send");
        page.TextOf(".summary")!.ShouldMatch("Tán thành nghị quyết ?20", page.Errors);
        page.FillBlanks();
        await page.PressAsync(page.Find("form button.main")!);

        page.Address.ShouldStartWith("/work-items/");
        page.TextOf(".said a[href*='/papers/']").ShouldStartWith("In: ");
    }

    [Fact]
    public async Task A_meeting_shows_who_its_minutes_name_and_asks_how_its_motions_went()
    {
        var id = await BeginAsync("branch-congress");
        await walker.ProcessAsync(id, state => state.WorkItems.Values.Any(item => item.Part == "hold"));
        var page = await OpenAsync(id, "congress");

        page.TextOf(".known summary")!.ShouldMatch("Chủ trì .*Thư ký ghi biên bản ");
        page.Filled().ShouldNotContain(entry => entry.Key == "f.allInFavour");
        await page.ActAsync("example");
        page.Type("f.allInFavour");
        await page.ActAsync("send");
        WrongFields(page).ShouldBe(["#f-allInFavour"], page.Errors);
        page.Type("f.allInFavour", "true");
        page.Type("f.motions[2].for", "18");
        page.Type("f.motions[2].against", "2");
        await page.ActAsync("send");

        page.TextOf(".summary")!
            .ShouldMatch("chủ tịch: tất cả tán thành.*quy chế: Tán thành 18, Không tán thành 2", page.Errors);
    }

    [Fact]
    public async Task An_election_has_no_ballots_until_its_button_enters_them()
    {
        var id = await BeginAsync("branch-congress");
        await walker.ProcessAsync(id, state => state.WorkItems.Values.Any(item => item.Part == "ballot"));
        var page = await OpenAsync(id, "elect-committee");
        string[] ballots = ["f.issued", "f.collected", "f.valid"];

        ballots.Select(page.ValueOf).ShouldAllBe(count => count == "");
        await page.PressAsync(page.Find("[data-fill]")!);

        ballots.Select(page.ValueOf).ShouldAllBe(count => count == "20");
    }

    [Fact]
    public async Task A_statement_and_a_confirmed_vote_appear_under_the_names_of_their_authors()
    {
        var id = await BeginAsync("member-discipline");
        var page = await OpenAsync(id, "submit-to-body");
        var accused = (await walker.WorkInAsync(id)).Single().Case.Subject.Name;

        page.TextOf(".opinions")!.ShouldContain($"{accused} (người ghi: ");
        await page.OpenAsync($"/cases/{id}?tab=content");
        Screen.Words(page.Main).ShouldNotMatch("(?i)Người xác nhận(?! thứ hai)");
        await page.OpenAsync($"/cases/{id}?tab=history");
        Screen.Words(page.Main).ShouldMatch("Người xác nhận(?!, Chi bộ)");
        Screen.Words(page.Main).ShouldNotContain("Người xác nhận, Chi bộ");
    }

    [Fact]
    public async Task The_person_concerned_is_offered_for_no_duty_at_the_ballot()
    {
        var id = await BeginAsync("member-discipline");
        var page = await OpenAsync(id, "cell-vote");
        var concerned = (await walker.WorkInAsync(id)).Single().Case.Subject.Person;

        page.All("[name='f.chair'] option").Count().ShouldBeGreaterThan(2);
        page.All($"option[value='{concerned}']").ShouldBeEmpty();
    }

    [Fact]
    public async Task Nobody_is_asked_to_check_a_paper_that_the_same_step_prints()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "ceremony");

        page.Find("[name='d.BB-LKN.state']").ShouldBeNull();
        await page.ActAsync("example");
        await page.ActAsync("send");

        page.TextOf(".said a[href*='/papers/']").ShouldStartWith("In: Biên bản", customMessage: page.Errors);
    }

    [Fact]
    public async Task A_ballot_keeps_the_grades_for_which_no_votes_were_entered()
    {
        var page = await OpenAsync(await BeginAsync("member-discipline"), "cell-vote");
        await page.ActAsync("example");
        page.TypeAll("[data-grade][value='0']", "");

        await page.ActAsync("preview");

        page.Errors.ShouldBeNull();
        Screen.Words(page.Main).ShouldMatch("(?i)Phiếu biểu quyết.*cảnh cáo.*khiển trách.*không kỷ luật.*Đánh dấu X");
    }

    [Fact]
    public async Task A_returned_step_shows_the_defects_that_were_listed()
    {
        var id = await BeginAsync("branch-congress");
        var appraisal = await OpenAsync(id, "appraisal");
        if (appraisal.Find("[name='f.defects[0].kind']") is null)
            await appraisal.ActAsync("add-row:defects");
        appraisal.Type("f.defects[0].kind", "missing");
        appraisal.Type("f.defects[0].note", "Báo cáo chưa có chữ ký");
        appraisal.Type("comment.return", "Đề nghị bổ sung");
        appraisal.Type("returnTo.return", "submission");
        await appraisal.PressAsync(appraisal.Find("button[name=outcome][value=return]")!);
        appraisal.Errors.ShouldBeNull();

        var returned = await OpenAsync(id, "submission");

        returned.TextOf(".background[open]").ShouldNotBeNull().ShouldContain("Báo cáo chưa có chữ ký");
    }

    [Fact]
    public async Task A_forgotten_chair_and_a_wrong_count_are_reported_together()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "cell-vote");
        await page.ActAsync("example");
        page.Type("f.chair");
        page.Type("f.against", "3");

        await page.ActAsync("send");

        WrongFields(page).ShouldBe(["#f-chair", "#f-valid"], page.Errors);
    }

    [Fact]
    public async Task A_forgotten_number_present_is_one_error_although_the_ballots_follow_from_it()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "cell-vote");
        await page.ActAsync("example");
        page.Type("f.present");

        await page.ActAsync("send");

        WrongFields(page).ShouldBe(["#f-present"], page.Errors);
    }

    [Fact]
    public async Task A_photo_stays_in_view_after_an_error_and_when_its_paper_is_folded()
    {
        var page = await OpenAsync(await BeginAsync("admission"), "application");
        var step = page.Address;
        await page.PressAsync(page.Find(".of-button .camera")!);
        await page.UploadAsync(page.Find("form button.main")!, "%PDF-1.4\n%%EOF"u8.ToArray());
        await page.OpenAsync(step);

        await page.ActAsync("send");

        page.Errors.ShouldNotBeNull();
        PhotosInView().ShouldBe(1);
        await page.ActAsync("example");
        page.All(".of-button").ShouldBeEmpty();
        PhotosInView().ShouldBe(1);

        int PhotosInView() => page.All("a[href^='/files/']").Count(link => link.Closest("details:not([open])") is null);
    }

    [Fact]
    public async Task After_a_step_the_inbox_keeps_its_filter_and_offers_the_next_item()
    {
        const string filtered = "/work?step=admission%2Fcell-committee-check";
        var first = await OpenAsync(await BeginAsync("admission"), "cell-committee-check");
        var second = (await walker.StartAsync(procedure.Definition, procedure.Demo, "Người Mẫu Hai")).ShouldNotBeNull();
        var page = await OpenAsync(second, "cell-committee-check");
        var step = page.Address;
        await page.OpenAsync(filtered);
        await page.OpenAsync(step);
        page.Find(".trail a")!.GetAttribute("href").ShouldBe(filtered);
        await page.PressAsync(page.All("[data-day]").Last());
        page.Type("f.place", "Nhà văn hóa");

        await page.ActAsync("send");

        page.All(".next-in-inbox a").Select(link => link.GetAttribute("href")).ShouldBe([first.Address, filtered]);
        await page.OpenAsync("/work");
        await page.OpenAsync(first.Address);
        page.Find(".trail a")!.GetAttribute("href").ShouldBe("/work");
    }

    private static string?[] WrongFields(Screen page) =>
        [.. page.All(".errors a").Select(link => link.GetAttribute("href")).Distinct()];

    private async Task<CaseId> BeginAsync(string id)
    {
        procedure = new ShippedProcedure(id, office.Reference);
        await office.BeginAsync(procedure.Demo, procedure.Definition);
        return (await walker.StartAsync(procedure.Definition, procedure.Demo)).ShouldNotBeNull();
    }

    private async Task<Screen> OpenAsync(CaseId id, string step)
    {
        (await walker.ProcessAsync(id, state => state.WorkItems.Values.Any(item => item.Step == step))).ShouldBeTrue();
        var work = (await walker.WorkInAsync(id)).Single(work => work.Item.Step == step);
        var page = new Screen(await office.BrowserOfAsync(work.Item.Assignees[0].Person), _ => { });
        await page.OpenAsync(work.Address);
        return page;
    }
}
