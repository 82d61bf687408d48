using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Designing;

/// <summary>
/// Publishing a draft, moving cases and undoing it. From Monday 5-1-2026, five working days end on 10-1 (a working
/// Saturday), and ten on 16-1.
/// </summary>
public abstract class PublishingTests(AHost host)
{
    private static int people;
    private string id = "";
    private HttpClient administrator = null!;

    private async Task<JsonObject> PublishedAsync(string procedure, string rule = "sla.admission.sponsor-statements")
    {
        (id, administrator) = (procedure, await host.AdministratorAsync());
        var workflow = Editing.SmallDefinition(id);
        workflow.Step("decide")["deadline"]!["rule"] = rule;
        return await administrator.SaveAsync(workflow, publish: true).SavedAsync();
    }

    /// <summary>A draft on top of what is in force.</summary>
    private async Task<int> DraftAsync(JsonObject workflow, Action<JsonObject> edit)
    {
        var next = workflow.DeepClone().AsObject();
        edit(next);
        return (int)(await administrator.SaveAsync(next).SavedAsync())["revision"]!;
    }

    private static void ShortenDeadline(JsonObject workflow) =>
        workflow.Step("decide")["deadline"]!["rule"] = "sla.admission.cell-comment";

    /// <summary>A case that waits for the decision.</summary>
    private async Task<JsonElement> CaseAsync()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var opened = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = id,
                    organisation = host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        name = $"Người chuyển bản {Interlocked.Increment(ref people):000}",
                        birthDate = "1990-01-01",
                    },
                    data = new { },
                }
            )
            .JsonAsync();
        var item = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync();
        await secretary.CompleteAsync(item, new JsonObject { ["reason"] = "Việc nhà" }, "done").JsonAsync();
        return await ReadAsync(opened);
    }

    private async Task<JsonElement> ReadAsync(JsonElement @case) =>
        await (await host.AsAsync(host.Secretary)).GetAsync($"/api/cases/{@case.Text("id")}").JsonAsync();

    private async Task<JsonElement> PreviewAsync(object? body = null) =>
        await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{id}/publication-preview", body ?? new { })
            .JsonAsync();

    private Task<HttpResponseMessage> PublishAsync(
        int revision,
        object[]? move = null,
        object? mapping = null,
        string reason = "Theo quy định mới"
    ) =>
        administrator.PostAsJsonAsync(
            $"/api/designer/procedures/{id}/publications",
            new
            {
                revision,
                reason,
                move = move ?? [],
                mapping = mapping ?? new { },
            }
        );

    private static object[] AllCaseGroups(JsonElement preview) =>
        [
            .. preview
                .Items("cases")
                .Select(group =>
                    (object)
                        new
                        {
                            version = group.Text("version"),
                            step = group.GetProperty("step").GetProperty("id").GetString(),
                        }
                ),
        ];

    private static string Due(JsonElement @case) => @case.Items("openWorkItems")[0].GetProperty("deadline").Text("due");

    private async Task<JsonElement> EventsOfAsync(JsonElement @case) =>
        await (await host.AsAsync(host.Secretary)).GetAsync($"/api/cases/{@case.Text("id")}/events").JsonAsync();

    private async Task ShouldVerifyAsync()
    {
        var report = await host.Factory.Services.GetRequiredService<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }

    [Fact]
    public async Task Moving_running_cases_to_a_shorter_deadline_shows_in_deadlines_emails_and_history()
    {
        var workflow = await PublishedAsync("shorter");
        var moved = await CaseAsync();
        Due(moved).ShouldBe("2026-01-16");
        var revision = await DraftAsync(workflow, ShortenDeadline);

        var preview = await PreviewAsync();
        preview
            .Items("changes")
            .Single()
            .GetProperty("text")
            .Sentence()
            .ShouldBe("Bước 2 “Xét duyệt”: hạn 5 thay vì 10 ngày làm việc.");
        var group = preview.Items("cases").Single();
        (
            group.GetProperty("step").Text("name"),
            group.GetProperty("count").GetInt32(),
            group.GetProperty("becomeOverdue").GetInt32(),
            group.GetProperty("vanished").GetBoolean()
        ).ShouldBe(("Xét duyệt", 1, 0, false));

        var published = await PublishAsync(revision, AllCaseGroups(preview)).JsonAsync();
        published.GetProperty("moved").GetInt32().ShouldBe(1);
        published.Items("failed").ShouldBeEmpty();
        var after = await ReadAsync(moved);
        Due(after).ShouldBe("2026-01-10");
        after.GetProperty("procedure").GetProperty("version").GetInt32().ShouldBe(2);
        var sentences = (await EventsOfAsync(moved))
            .Items()
            .SelectMany(entry => entry.Items("sentences"))
            .Select(line => line.Text("sentence"))
            .ToArray();
        sentences.ShouldContain("Chuyển hồ sơ sang phiên bản 2 của quy trình.");
        sentences.ShouldContain(sentence =>
            sentence.StartsWith("Hạn của “Xét duyệt” nay là 10/01/2026", StringComparison.Ordinal)
        );
        // the assignees are notified by email, with the engine's sentence
        var notice = (await EventsOfAsync(moved))
            .Items()
            .SelectMany(entry => entry.Items("events"))
            .Single(@event => @event.Text("kind") == "notice-sent");
        notice.GetProperty("subject").Sentence().ShouldBe($"Hồ sơ {moved.Text("number")}: hạn mới 10/01/2026");
        var mails = 0;
        await host
            .Factory.Services.GetRequiredService<IStore>()
            .ReadAsync(
                default,
                new Query(
                    new Statement(
                        "select count(*) from outbox where kind = 'notice' and case_id = $1",
                        Column.Case
                    ).With(new CaseId(Guid.Parse(moved.Text("id")))),
                    row => mails = (int)row.Long(0)
                )
            );
        mails.ShouldBe(notice.GetProperty("to").GetArrayLength());
        await ShouldVerifyAsync();
    }

    [Fact]
    public async Task Cases_that_are_not_chosen_stay_on_their_version_beside_the_new_one()
    {
        var workflow = await PublishedAsync("beside");
        var old = await CaseAsync();
        await PublishAsync(await DraftAsync(workflow, ShortenDeadline)).JsonAsync();
        var @new = await CaseAsync();
        (Due(await ReadAsync(old)), Due(@new)).ShouldBe(("2026-01-16", "2026-01-10"));
        var versions = (await administrator.GetAsync($"/api/designer/procedures/{id}/versions").JsonAsync()).Items();
        versions
            .Select(version =>
                (
                    version.GetProperty("version").GetInt32(),
                    version.Text("state"),
                    version.GetProperty("cases").GetInt32()
                )
            )
            .ShouldBe([(2, "published", 1), (1, "retired", 1)]);
        versions[0].Text("reason").ShouldBe("Theo quy định mới");
        versions[0].Text("author").ShouldNotBeEmpty();
        await ShouldVerifyAsync();
    }

    [Fact]
    public async Task Only_a_case_that_still_runs_is_counted_as_running()
    {
        await PublishedAsync("counted");
        var finished = await CaseAsync();
        var _ = await CaseAsync();
        var open = finished.Items("openWorkItems")[0];
        var official = await host.AsAsync(open.Items("assignees")[0].Text("userName"));
        await official
            .CompleteAsync(await official.GetAsync($"/api/work-items/{open.Text("id")}").JsonAsync(), [], "agree")
            .JsonAsync();
        var version = (await administrator.GetAsync($"/api/designer/procedures/{id}/versions").JsonAsync())
            .Items()
            .Single();
        (version.GetProperty("cases").GetInt32(), version.GetProperty("open").GetInt32()).ShouldBe((2, 1));
    }

    [Fact]
    public async Task A_case_whose_step_vanished_moves_only_with_another_step_in_its_place()
    {
        var workflow = await PublishedAsync("vanished");
        var @case = await CaseAsync();
        var revision = await DraftAsync(workflow, next =>
        {
            next.Step("decide")["metadata"]!["displayText"] = "Thẩm định";
            next["root"]!["connections"] = JsonNode.Parse(
                next["root"]!["connections"]!
                    .ToJsonString()
                    .Replace("\"decide\"", "\"appraise\"", StringComparison.Ordinal)
            );
            next.Step("decide")["id"] = "appraise";
        });
        var preview = await PreviewAsync();
        preview.Items("cases").Single().GetProperty("vanished").GetBoolean().ShouldBeTrue();
        preview
            .Items("changes")
            .Select(change => change.GetProperty("text").Sentence())
            .ShouldContain("Bỏ bước “Xét duyệt”.");

        var refused = await PublishAsync(revision, AllCaseGroups(preview)).ProblemAsync(422, "step-vanished");
        refused
            .GetProperty("errors")
            .GetProperty("mapping.decide")[0]
            .GetString()
            .ShouldBe("Đề nghị chọn bước thay cho “Xét duyệt”.");
        (await administrator.GetAsync($"/api/procedures/{id}").JsonAsync())
            .GetProperty("version")
            .GetInt32()
            .ShouldBe(1);

        (await PublishAsync(revision, AllCaseGroups(preview), new { decide = "appraise" }).JsonAsync())
            .GetProperty("moved")
            .GetInt32()
            .ShouldBe(1);
        var after = await ReadAsync(@case);
        after.Items("openWorkItems").Single().GetProperty("step").Text("name").ShouldBe("Thẩm định");
        Due(after).ShouldBe("2026-01-16");
        var task = await (await host.AsAsync(after.Items("openWorkItems")[0].Items("assignees")[0].Text("userName")))
            .GetAsync($"/api/work-items/{ACase.FirstItem(after)}")
            .JsonAsync();
        await (await host.AsAsync(after.Items("openWorkItems")[0].Items("assignees")[0].Text("userName")))
            .CompleteAsync(task, [], "agree")
            .JsonAsync();
        (await ReadAsync(@case)).Text("state").ShouldBe("finished");
        await ShouldVerifyAsync();
    }

    [Fact]
    public async Task Publishing_with_an_error_or_with_a_stale_revision_or_without_a_reason_is_refused()
    {
        var workflow = await PublishedAsync("refused");
        var revision = await DraftAsync(workflow, next => next["root"]!["connections"]!.AsArray().RemoveAt(3));
        (await PreviewAsync())
            .Items("problems")
            .ShouldContain(problem => problem.Text("severity") == "error" && problem.Text("node") == "decide");
        await PublishAsync(revision).ProblemAsync(422, "definition-has-errors");
        await PublishAsync(revision - 1).ProblemAsync(409, "stale-draft");
        await PublishAsync(revision, reason: " ").ProblemAsync(422, "reason-missing");
        (await administrator.GetAsync($"/api/procedures/{id}").JsonAsync())
            .GetProperty("version")
            .GetInt32()
            .ShouldBe(1);
    }

    [Fact]
    public async Task A_repeated_publication_request_returns_the_same_version()
    {
        var workflow = await PublishedAsync("again");
        await CaseAsync();
        var revision = await DraftAsync(workflow, ShortenDeadline);
        var move = AllCaseGroups(await PreviewAsync());
        var first = await PublishAsync(revision, move).JsonAsync();
        var again = await PublishAsync(revision, move).JsonAsync();
        again.Text("version").ShouldBe(first.Text("version"));
        again.GetProperty("moved").GetInt32().ShouldBe(1);
    }

    [Fact]
    public async Task Two_requests_at_once_count_each_moved_case_once()
    {
        var workflow = await PublishedAsync("at-once");
        for (var n = 0; n < 5; n++)
            await CaseAsync();
        await PublishAsync(await DraftAsync(workflow, ShortenDeadline)).JsonAsync();
        var services = host.Factory.Services;
        var version = services.GetRequiredService<DefinitionStore>().Latest(id)!.VersionId;
        var me = await administrator.GetAsync("/api/me").JsonAsync();
        var person = new PersonId(me.GetProperty("person").GetInt32());
        var tree = services.GetRequiredService<ReferenceDataCache>().Current.Directory;
        var viewer = Viewer.Create("", person, "", "Quản trị", tree, services.GetRequiredService<CaseClock>().Today);
        var move = new VersionMove(id, version, "Theo bản mới", _ => true);

        var results = await Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ => services.GetRequiredService<VersionMoves>().MoveAsync(move, viewer, Language.English))
        );

        results.Sum(result => result.Moved).ShouldBe(5);
    }

    [Fact]
    public async Task A_case_that_lacks_a_new_required_field_stays_as_the_preview_says()
    {
        var workflow = await PublishedAsync("lacking");
        var @case = await CaseAsync();
        var revision = await DraftAsync(workflow, next => AddAmount(next, "request"));
        var preview = await PreviewAsync();

        var published = await PublishAsync(revision, AllCaseGroups(preview)).JsonAsync();

        var obstacle = preview.Items("cases").Single().GetProperty("obstacles").EnumerateObject().Single();
        obstacle.Name.ShouldContain("Số tiền");
        var stayed = published.Items("failed").ShouldHaveSingleItem();
        (stayed.Text("case"), stayed.Text("sentence")).ShouldBe((@case.Text("number"), obstacle.Name));
        (await ReadAsync(@case)).GetProperty("procedure").GetProperty("version").GetInt32().ShouldBe(1);
    }

    [Fact]
    public async Task A_draft_goes_along_with_a_move_that_changes_its_form_and_comes_back_with_the_undo()
    {
        var workflow = await PublishedAsync("drafted");
        var open = (await CaseAsync()).Items("openWorkItems")[0];
        var official = await host.AsAsync(open.Items("assignees")[0].Text("userName"));
        var task = $"/api/work-items/{open.Text("id")}";
        await official.PutAsJsonAsync($"{task}/draft", new { data = new { }, comment = "Đang viết dở" }).JsonAsync();
        var revision = await DraftAsync(workflow, next => AddAmount(next, "decide"));

        (await PublishAsync(revision, AllCaseGroups(await PreviewAsync())).JsonAsync())
            .GetProperty("moved")
            .GetInt32()
            .ShouldBe(1);
        (await DraftedCommentAsync()).ShouldBe("Đang viết dở");

        await administrator.PostAsJsonAsync($"/api/designer/procedures/{id}/publications/undo", new { }).JsonAsync();
        (await DraftedCommentAsync()).ShouldBe("Đang viết dở");

        async Task<string> DraftedCommentAsync() =>
            (await official.GetAsync(task).JsonAsync()).GetProperty("draft").Text("comment");
    }

    private static void AddAmount(JsonObject workflow, string step) =>
        (workflow.Step(step)["fields"] ??= new JsonArray())
            .AsArray()
            .Add(JsonNode.Parse("""{ "id": "amount", "type": "money", "vi": "Số tiền", "required": true }"""));

    [Fact]
    public async Task A_publication_can_be_undone_until_somebody_acts_in_a_moved_case()
    {
        var workflow = await PublishedAsync("undone");
        var @case = await CaseAsync();
        var revision = await DraftAsync(workflow, ShortenDeadline);
        (await PublishAsync(revision, AllCaseGroups(await PreviewAsync())).JsonAsync())
            .Text("undoUntil")
            .ShouldBe("first-act");

        var undone = await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{id}/publications/undo", new { })
            .JsonAsync();
        undone.GetProperty("moved").GetInt32().ShouldBe(1);
        Due(await ReadAsync(@case)).ShouldBe("2026-01-16");
        (await administrator.GetAsync($"/api/procedures/{id}").JsonAsync())
            .GetProperty("version")
            .GetInt32()
            .ShouldBe(1);
        var draft = await administrator.DefinitionAsync(id);
        ((string?)draft["state"], (string?)draft.Step("decide")["deadline"]!["rule"]).ShouldBe(
            ("draft", "sla.admission.cell-comment")
        );
        (await administrator.GetAsync($"/api/designer/procedures/{id}/versions").JsonAsync())
            .Items("items")
            .Select(version => version.Text("state"))
            .ShouldBe(["draft", "undone", "published"]);
        await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{id}/publications/undo", new { })
            .ProblemAsync(409, "nothing-to-undo");
        await ShouldVerifyAsync();

        // published again, and somebody acts
        await PublishAsync((int)draft["revision"]!, AllCaseGroups(await PreviewAsync())).JsonAsync();
        var open = (await ReadAsync(@case)).Items("openWorkItems")[0];
        var official = await host.AsAsync(open.Items("assignees")[0].Text("userName"));
        await official.PostAsync($"/api/work-items/{open.Text("id")}/claim", null).JsonAsync();
        (await administrator.GetAsync($"/api/designer/procedures/{id}/publications/latest").JsonAsync())
            .GetProperty("undoUntil")
            .ValueKind.ShouldBe(JsonValueKind.Null);
        (
            await administrator
                .PostAsJsonAsync($"/api/designer/procedures/{id}/publications/undo", new { })
                .ProblemAsync(409, "acted-since")
        )
            .Text("title")
            .ShouldContain("1 hồ sơ");
    }

    [Fact]
    public async Task A_case_that_was_opened_under_the_new_version_keeps_it_from_being_undone()
    {
        var workflow = await PublishedAsync("opened-since");
        await PublishAsync(await DraftAsync(workflow, ShortenDeadline)).JsonAsync();
        await CaseAsync();
        await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{id}/publications/undo", new { })
            .ProblemAsync(409, "acted-since");
    }

    [Fact]
    public async Task An_earlier_version_is_restored_as_the_draft()
    {
        var workflow = await PublishedAsync("restored");
        await PublishAsync(await DraftAsync(workflow, ShortenDeadline)).JsonAsync();
        var restored = await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{id}/versions/{(string?)workflow["id"]}/restore", new { })
            .JsonAsync();
        restored.GetProperty("version").GetInt32().ShouldBe(3);
        (await PreviewAsync())
            .Items("changes")
            .Single()
            .GetProperty("text")
            .Sentence()
            .ShouldBe("Bước 2 “Xét duyệt”: hạn 10 thay vì 5 ngày làm việc.");
    }

    [Fact]
    public async Task The_preview_accepts_an_unsaved_workflow()
    {
        var workflow = await PublishedAsync("on-the-page");
        await CaseAsync();
        ShortenDeadline(workflow);
        var preview = await PreviewAsync(new { definition = workflow });
        preview.Items("changes").Length.ShouldBe(1);
        preview.GetProperty("running").GetInt32().ShouldBe(1);
    }
}

public sealed class PublishingOnSqliteTests(AHost host) : PublishingTests(host), IClassFixture<AHost>;

[Trait("needs", "postgres")]
public sealed class PublishingOnPostgresTests(APostgresHost host) : PublishingTests(host), IClassFixture<APostgresHost>;
