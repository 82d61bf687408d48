using System.Text.Json;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Reminders.Timers;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>Only people with access can read what was entered in a case.</summary>
[Collection<WithOwnCases>]
public sealed class ContentTests(AHost host)
{
    private static JsonElement[] StepsOf(JsonElement content) =>
        [
            .. content.Items("steps"),
            .. content.GetProperty("subject").GetProperty("opening") is { ValueKind: JsonValueKind.Object } opening
                ? [opening]
                : Array.Empty<JsonElement>(),
        ];

    private async Task<JsonElement> ContentAsync(string userName, string @case) =>
        await (await host.AsAsync(userName)).GetAsync($"/api/cases/{@case}/content").JsonAsync();

    private async Task<string> PageAsync(string userName, string address) =>
        System.Net.WebUtility.HtmlDecode(
            await (await PortalSession.SignInAsync(host, userName)).Client.GetStringAsync(address)
        );

    [Fact]
    public async Task Every_field_of_a_finished_admission_can_be_read()
    {
        var id = (await host.OpenAdmissionAsync()).Text("id");
        var sent = new List<(string Step, string Field)>();
        (
            await host.AdvanceAsync(id, sent: (item, data) =>
                sent.AddRange(data.Select(field => (item.GetProperty("step").Text("id"), field.Key)))
            )
        ).ShouldBeNull();

        var content = await ContentAsync(host.Secretary, id);
        var shownFields = StepsOf(content)
            .SelectMany(step =>
                step.Items("fields").Select(field => (step.GetProperty("step").Text("id"), field.Text("id")))
            )
            .ToHashSet();
        sent.Count.ShouldBeGreaterThan(60);
        // the day of a step without a date field is shown as the date of its round
        sent.Where(field => !shownFields.Contains(field) && field.Field != Steps.StepDay.FieldId).ShouldBeEmpty();

        var page = await PageAsync(host.Secretary, $"/cases/{id}?tab=content");
        foreach (var field in StepsOf(content).SelectMany(step => step.Items("fields")))
            page.ShouldContain(field.Text("label"));
        foreach (
            var value in StepsOf(content)
                .SelectMany(step => step.Items("fields"))
                .Select(field => field.GetProperty("value"))
                .Where(value => value.ValueKind == JsonValueKind.Object)
        )
            page.ShouldContain(value.Text("words"));
    }

    [Fact]
    public async Task An_identity_number_is_shown_to_its_author_and_an_assignee_but_masked_for_the_administrator()
    {
        const string Number = "052096001234";
        var (_, secretary, opening) = await host.AdmissionAtAsync("open-dossier");
        var id = opening.GetProperty("case").Text("id");
        var data = ACase.Examples(opening);
        data["idNumber"] = Number;
        await secretary.CompleteAsync(opening, data, "accept").JsonAsync();
        (await PageAsync(host.Secretary, $"/cases/{id}?tab=content")).ShouldContain(Number);

        var (leader, _, _) = (await host.AdvanceAsync(id, "certify-cv"))!.Value;
        (await PageAsync(leader, $"/cases/{id}?tab=content")).ShouldContain(Number);
        // the administrator can see the case but has no task in it
        var onlooker = await host.AsAsync("quantri");
        foreach (
            var address in new[]
            {
                $"/api/cases/{id}/content",
                $"/api/cases/{id}",
                $"/api/cases/{id}/events",
                $"/api/cases/{id}/history",
                $"/api/work-items/{opening.Text("id")}",
                $"/work-items/{opening.Text("id")}",
            }
        )
            if (await onlooker.GetAsync(address) is { IsSuccessStatusCode: true } answer)
                (await answer.Content.ReadAsStringAsync()).ShouldNotContain(Number, customMessage: address);
        (await PageAsync("quantri", $"/cases/{id}?tab=content")).ShouldContain("••••1234");
    }

    [Fact]
    public async Task Private_files_members_and_chosen_rows_are_masked_for_a_viewer_without_a_task()
    {
        const string Workflow = """
            { "id": "aid-1", "definitionId": "aid", "name": "Trợ cấp", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Aid" }, "prefix": "AID", "subject": "applicant", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start" },
                { "id": "list", "type": "Procedures.Task", "metadata": { "displayText": "Lập danh sách" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
                  "fields": [ { "id": "rows", "type": "repeat", "vi": "Các hộ", "private": true, "fields": [ { "id": "name", "type": "text", "vi": "Tên" } ] } ],
                  "outcomes": [ { "id": "done", "vi": "Xong" } ] },
                { "id": "pick", "type": "Procedures.Task", "metadata": { "displayText": "Chọn hộ" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
                  "fields": [ { "id": "scan", "type": "file", "vi": "Bản chụp", "private": true }, { "id": "witness", "type": "member", "optionsFrom": "cell-members", "vi": "Người làm chứng", "private": true },
                    { "id": "first", "type": "choice", "vi": "Hộ một", "optionsFrom": "list.rows", "private": true }, { "id": "second", "type": "choice", "vi": "Hộ hai", "optionsFrom": "list.rows" } ],
                  "outcomes": [ { "id": "done", "vi": "Xong" } ] },
                { "id": "end", "type": "Elsa.Finish", "metadata": { "displayText": "Xong" }, "result": "done" } ],
              "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "list", "port": "In" } },
                { "source": { "activity": "list", "port": "done" }, "target": { "activity": "pick", "port": "In" } },
                { "source": { "activity": "pick", "port": "done" }, "target": { "activity": "end", "port": "In" } } ] } }
            """;
        var services = host.Factory.Services;
        await services.GetRequiredService<DefinitionStore>().ImportAsync(Workflow, publish: true);
        var author = TimersHost.Secretary.Person!.Value;
        using var content = new MemoryStream("%PDF-1.7 scan"u8.ToArray());
        var upload = await services.GetRequiredService<FileStore>().SaveAsync(content, "scan.pdf", author, 100);
        var scan = upload.ShouldBeOfType<UploadResult.Saved>().File.Id;
        var secretary = await host.AsAsync(host.Secretary);
        var subject = new
        {
            kind = "applicant",
            name = "Ngô Kín Đáo",
            birthDate = "1998-05-17",
        };
        var request = new
        {
            procedure = "aid",
            organisation = host.Cell,
            subject,
            data = new { },
        };
        var id = (await secretary.PostAsJsonAsync("/api/cases", request).JsonAsync()).Text("id");
        await CompleteAsync("list", new { rows = new[] { new { name = "Hộ ông Tâm" } } });
        await CompleteAsync(
            "pick",
            new
            {
                scan = new[] { scan },
                witness = author.Value,
                first = "1",
                second = "1",
            }
        );

        var shown = await ValuesAsync(host.Secretary);
        var masked = await ValuesAsync("quantri");

        shown[0].Items("files").ShouldHaveSingleItem();
        shown
            .Select(value => value.Text("words"))
            .ShouldBe(["", TimersHost.Secretary.Name, "Hộ ông Tâm", "Hộ ông Tâm"]);
        masked.Select(value => value.Text("words")).ShouldBe(["••••", "••••", "••••", "••••"]);
        masked[0].Items("files").ShouldBeEmpty();
        (await secretary.GetStringAsync($"/api/files/{scan}")).ShouldBe("%PDF-1.7 scan");
        var onlooker = await host.AsAsync("quantri");
        await onlooker.GetAsync($"/api/files/{scan}").ProblemAsync(404, "not-found");

        async Task CompleteAsync(string step, object form)
        {
            var (_, client, item) = (await host.AdvanceAsync(id, step))!.Value;
            await client.CompleteAsync(item, JsonSerializer.SerializeToNode(form)!.AsObject(), "done").JsonAsync();
        }

        async Task<JsonElement[]> ValuesAsync(string userName)
        {
            var pick = StepsOf(await ContentAsync(userName, id)).Single(step => step.Text("id") == "pick");
            return [.. pick.Items("fields").Select(field => field.GetProperty("value"))];
        }
    }

    [Fact]
    public async Task A_decision_asks_a_leader_for_no_paper_that_it_makes_itself_or_that_others_have_checked()
    {
        var (_, leader, certify) = await host.AdmissionAtAsync("certify-cv");
        // the date of a decision defaults to today
        certify
            .GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "certifiedOn")
            .Text("value")
            .ShouldBe("2026-01-05");

        var (_, head, submit) = (
            await host.AdvanceAsync(certify.GetProperty("case").Text("id"), "submit-to-body")
        )!.Value;
        submit.Items("dossier").ShouldBeEmpty();
        var sent = await head.CompleteAsync(submit, ACase.Examples(submit), "submit").JsonAsync();
        sent.GetProperty("case")
            .Items("dossier")
            .Single(line => line.Text("code") == "TTr")
            .Text("state")
            .ShouldBe("checked");
    }

    [Fact]
    public async Task The_page_for_certifying_a_CV_shows_no_key_fact_of_the_political_review()
    {
        var (_, reviewerClient, review) = await host.AdmissionAtAsync("political-review", item =>
            item.GetProperty("step").Text("id") == "verification-results" ? "political-issue" : null
        );
        await reviewerClient.CompleteAsync(review, ACase.Examples(review), "eligible").JsonAsync();
        var (leader, _, item) = (await host.AdvanceAsync(review.GetProperty("case").Text("id"), "certify-cv"))!.Value;
        var page = await PageAsync(leader, $"/work-items/{item.Text("id")}");
        page.ShouldContain("class=\"key\"");
        foreach (var trace in new[] { "tiêu chuẩn chính trị", "Có vấn đề chính trị", "xem xét thêm" })
            page.ShouldNotContain(trace, Case.Insensitive);
    }

    [Fact]
    public async Task An_outsider_is_not_offered_to_correct_a_step_whose_outcome_is_secret()
    {
        var (_, _, review) = await host.AdmissionAtAsync("political-review", item =>
            item.GetProperty("step").Text("id") == "verification-results" ? "political-issue" : null
        );
        var outsider = await host.AsAsync("chuyenvien.tinh");

        var seen = await outsider.GetAsync($"/api/cases/{review.GetProperty("case").Text("id")}").JsonAsync();

        var offered = seen.GetProperty("may").Items("correct").Select(step => step.Text("id")).ToArray();
        offered.ShouldContain("cv");
        offered.ShouldNotContain("verification-results");
    }

    [Fact]
    public async Task A_form_that_came_back_shows_what_was_corrected()
    {
        var (_, client, item) = await host.AdmissionAtAsync("cv");
        var data = ACase.Examples(item);
        data["family"] = JsonSerializer.SerializeToNode(
            new object[]
            {
                new
                {
                    relation = "father",
                    fullName = "Đặng Đình Chiến",
                    birthYear = 1907,
                },
                new
                {
                    relation = "mother",
                    fullName = "Phạm Văn Tuấn",
                    birthYear = 1970,
                },
            }
        );
        await client.CompleteAsync(item, data, "complete").JsonAsync();
        var id = item.GetProperty("case").Text("id");
        var (_, secretary, certify) = (await host.AdvanceAsync(id, "certify-cv"))!.Value;
        await secretary
            .PostAsJsonAsync(
                $"/api/work-items/{certify.Text("id")}/complete",
                new
                {
                    outcome = "return",
                    returnTo = "cv",
                    comment = "Năm sinh của cha ghi nhầm.",
                    data = new { },
                    version = certify.GetProperty("version").GetInt32(),
                }
            )
            .JsonAsync();
        var (_, again, second) = (await host.AdvanceAsync(id, "cv"))!.Value;
        data["family"]![0]!["birthYear"] = 1967;
        await again.CompleteAsync(second, (System.Text.Json.Nodes.JsonObject)data.DeepClone(), "complete").JsonAsync();

        var content = await ContentAsync(host.Secretary, id);
        var father = StepsOf(content)
            .Single(step => step.Text("id") == "cv")
            .Items("fields")
            .Single(field => field.Text("id") == "family")
            .Items("rows")[0]
            .Items("cells");
        father
            .Select(cell => (cell.Text("words"), cell.GetProperty("before").GetString()))
            .ShouldBe([("Cha", null), ("Đặng Đình Chiến", null), ("1967", "1907")]);
        content
            .Items("attention")
            .Select(item => item.GetProperty("quote").GetString())
            .ShouldContain("Năm sinh của cha ghi nhầm.");
        content
            .Items("attention")
            .ShouldContain(item =>
                item.GetProperty("step").GetString() == "cv"
                && item.Text("words").Contains("đã sửa", StringComparison.Ordinal)
            );
    }

    [Fact]
    public async Task A_political_review_and_what_led_to_it_are_shown_only_to_people_with_access()
    {
        var (reviewer, reviewerClient, review) = await host.AdmissionAtAsync("political-review", item =>
            item.GetProperty("step").Text("id") == "verification-results" ? "political-issue" : null
        );
        var id = review.GetProperty("case").Text("id");
        await reviewerClient
            .CompleteAsync(review, ACase.Examples(review), "eligible", comment: "Đã xem kỹ kết luận.")
            .JsonAsync();
        var reviewerContent = await ContentAsync(reviewer, id);
        reviewerContent.Items("steps").Select(step => step.Text("id")).ShouldContain("political-review");
        reviewerContent
            .Items("attention")
            .ShouldContain(item => item.GetProperty("quote").GetString() == "Đã xem kỹ kết luận.");
        StepsOf(reviewerContent)
            .Single(step => step.Text("id") == "verification-results")
            .Items("fields")
            .ShouldNotBeEmpty();

        foreach (
            var outsider in new[]
            {
                host.Secretary,
                host.UserWith("committee-secretary", organisation: 1),
                host.UserWith("administrator"),
            }.Where(user => user != reviewer)
        )
        {
            var client = await host.AsAsync(outsider);
            foreach (
                var address in new[]
                {
                    $"/api/cases/{id}/content",
                    $"/cases/{id}?tab=content",
                    $"/api/cases/{id}",
                    $"/api/cases/{id}/events",
                    $"/api/cases/{id}/history",
                }
            )
            {
                var text = address.StartsWith("/api", StringComparison.Ordinal)
                    ? await client.GetStringAsync(address)
                    : await PageAsync(outsider, address);
                foreach (var trace in new[] { "political", "Đã xem kỹ", "Có vấn đề chính trị", "tiêu chuẩn chính trị" })
                    text.ShouldNotContain(trace, Case.Insensitive, $"{outsider} at {address}");
            }
            await client.GetAsync($"/api/work-items/{review.Text("id")}").ProblemAsync(404, "not-found");
            var content = await client.GetAsync($"/api/cases/{id}/content").JsonAsync();
            content.Items("without").Select(step => step.Text("name")).ShouldContain("Kết quả thẩm tra");
        }
    }

    [Fact]
    public async Task The_page_for_certifying_a_CV_shows_the_key_facts_and_earlier_opinions()
    {
        var (leader, _, item) = await host.AdmissionAtAsync("certify-cv");
        var page = await PageAsync(leader, $"/work-items/{item.Text("id")}");
        page.ShouldContain(
            $"<h1>Chứng nhận lý lịch của {item.GetProperty("case").GetProperty("subject").Text("name")}?</h1>"
        );
        page.ShouldContain(">1/1 Rõ</strong>");
        page.ShouldContain("Các đồng chí khác nói gì");
        // what belongs to one outcome is asked with it alone
        page.ShouldContain("Chỉ trả lời khi dừng hồ sơ.", customMessage: "with the drawing's own help");
        item.GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "nextList")
            .Text("onlyWith")
            .ShouldBe("not-certify");
        item.GetProperty("form")
            .Items("fields")
            .Single(field => field.Text("id") == "certifiedOn")
            .GetProperty("value")
            .ValueKind.ShouldBe(JsonValueKind.String);
        page.ShouldContain($"/cases/{item.GetProperty("case").Text("id")}?tab=content");
        var content = await ContentAsync(leader, item.GetProperty("case").Text("id"));
        var identity = content
            .GetProperty("subject")
            .GetProperty("opening")
            .Items("fields")
            .Single(field => field.Text("id") == "idNumber")
            .GetProperty("value")
            .Text("words");
        var facts = page[page.IndexOf("class=\"key\"", StringComparison.Ordinal)..];
        facts[..facts.IndexOf("</section>", StringComparison.Ordinal)].ShouldNotContain(identity);
    }

    [Fact]
    public async Task A_finished_step_shows_what_was_sent_and_by_whom()
    {
        var (officer, client, item) = await host.AdmissionAtAsync("verification-results");
        var data = ACase.Examples(item);
        data["conclusion"] = "Ba nơi đều trả lời rõ.";
        await client.CompleteAsync(item, data, "clear").JsonAsync();
        var page = await PageAsync(officer, $"/work-items/{item.Text("id")}");
        page.ShouldContain("Ba nơi đều trả lời rõ.");
        page.ShouldContain((await client.GetAsync("/api/me").JsonAsync()).Text("name") + " · Rõ");
    }

    [Fact]
    public async Task The_content_of_a_case_is_not_found_without_access_to_the_case()
    {
        var id = (await host.OpenAdmissionAsync()).Text("id");
        await (await host.AsAsync(host.UserWith("cell-secretary", notAt: host.Cell)))
            .GetAsync($"/api/cases/{id}/content")
            .ProblemAsync(404, "not-found");
    }
}
