using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Leading;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Cases.Talks;

public sealed class TalkTests(AHost host) : IClassFixture<AHost>
{
    private const string Question = "Có cần lấy thêm ý kiến nơi ở cũ không?";
    private const string Answer = "Nên có. Đồng chí ghi gộp vào bản tổng hợp.";

    private string Secretary => host.Secretary;
    private string Officer => host.UserWith(Roles.OrganisationOfficer, DemoProvince.MainCommittee.Value);
    private string Leader => host.UserWith(Roles.CommitteeSecretary, DemoProvince.MainCommittee.Value);
    private string OtherSecretary => host.UserWith(Roles.CellSecretary, notAt: host.Cell);
    private string Administrator => host.UserWith(Roles.Administrator);
    private Preparation Prepare => new(host.Factory.Services);

    [Fact]
    public async Task A_secretary_asks_the_officer_above_and_the_answer_leads_back_to_the_step()
    {
        var opened = await host.OpenAdmissionAsync();
        var id = opened.Text("id");
        var item = ACase.FirstItem(opened);
        var address = $"/cases/{id}/talk";
        var asker = await Visitor.AtAsync(host, Secretary, $"/cases/{id}");
        asker.Link("Hỏi đồng nghiệp").ShouldBe(address);
        await asker.OpenAsync($"{address}?step={item}");
        asker.Texts("label:has([checked]) strong").ShouldBe([NameOf(Officer)]);
        asker.Text.ShouldContain("Chỉ đồng chí và người được chọn đọc được");

        await asker.PostAsync("ask", ("to", asker.Values("[checked]").Single()), ("text", Question));

        asker.Address.ShouldBe($"{address}?step={item}");
        await asker.OpenAsync("/");
        asker.Texts($".questions a[href='{address}']").ShouldBe([$"Đang chờ đồng chí {NameOf(Officer)} trả lời"]);
        var officer = await Visitor.AtAsync(host, Officer, "/work");
        officer.Texts($".questions a[href='{address}']").ShouldBe([$"Đồng chí {NameOf(Secretary)} hỏi, chờ trả lời"]);

        await officer.OpenAsync(address);
        officer.Text.ShouldContain(Question);
        officer.Text.ShouldContain($"Chỉ đồng chí và {NameOf(Secretary)} đọc được");
        var question = officer.Values("[name=question]").Single();
        await officer.PostAsync("answer", ("question", question), ($"answer-{question}", Answer));

        (await InboxAsync(Officer, id)).ShouldBeEmpty();
        await asker.OpenAsync("/work");
        asker.Texts($".questions a[href='{address}']").ShouldBe([$"Đồng chí {NameOf(Officer)} đã trả lời"]);
        await asker.OpenAsync(address);
        asker.Text.ShouldContain(Answer);
        asker.Values("main .button.main", "href").ShouldBe([$"/work-items/{item}"]);
        (await InboxAsync(Secretary, id)).ShouldBeEmpty();
        var now = await host.CaseAsync(id, Secretary);
        foreach (var part in (string[])["openWorkItems", "deadlines"])
            now.GetProperty(part).GetRawText().ShouldBe(opened.GetProperty(part).GetRawText());
    }

    [Fact]
    public async Task Both_people_get_an_email_at_once_without_the_question_or_the_answer()
    {
        var id = await OpenAsync();

        await AnswerAsync(Officer, id, await AskAsync(Secretary, id, Officer));

        var mails = (await MailsAsync()).Where(mail => mail.Text.Contains($"/cases/{id}/talk")).ToArray();
        mails.To(Officer).ShouldHaveSingleItem().Subject.ShouldContain($"{NameOf(Secretary)} hỏi");
        mails.To(Secretary).ShouldHaveSingleItem().Subject.ShouldContain($"{NameOf(Officer)} đã trả lời");
        mails.ShouldAllBe(mail => !mail.Text.Contains(Question) && !mail.Text.Contains(Answer));
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task The_history_shows_a_talk_to_its_two_people_and_nobody_else_finds_a_trace()
    {
        var id = await OpenAsync();
        string[] parts = ["", "/history", "/events", "/content", "/talk"];
        string[] others = [Leader, Administrator];
        var before = await ReadAllAsync();

        var question = await AskAsync(Secretary, id, Officer);
        await TryAnswerAsync(Leader, id, question).ProblemAsync(404, "not-found");
        await TryAnswerAsync(Secretary, id, question).ProblemAsync(404, "not-found");
        await TryWithdrawAsync(Officer, id, question).ProblemAsync(404, "not-found");
        await AnswerAsync(Officer, id, question);

        (await ReadAllAsync()).ShouldBe(before);
        foreach (var reader in (string[])[Secretary, Officer])
        {
            var history = await Visitor.AtAsync(host, reader, $"/cases/{id}?tab=history");
            history.Text.ShouldContain(Question);
            history.Text.ShouldContain(Answer);
        }

        async Task<List<string>> ReadAllAsync()
        {
            var answers = new List<string>();
            foreach (var reader in others)
            foreach (var part in parts)
                answers.Add((await host.GetAsync(reader, $"/api/cases/{id}{part}")).GetRawText());
            return answers;
        }
    }

    [Fact]
    public async Task Only_a_colleague_who_sees_the_case_is_offered_or_asked()
    {
        var id = await OpenAsync();

        var offered = await ColleaguesAsync(Secretary, id);

        offered.ShouldContain(NameOf(Leader));
        offered.ShouldNotContain(NameOf(Secretary));
        offered.ShouldNotContain(NameOf(OtherSecretary));
        foreach (var ineligible in (string[])[Secretary, OtherSecretary, "khong.co"])
            await TryAskAsync(Secretary, id, ineligible).ProblemAsync(422, "cannot-be-asked");
        await TryAskAsync(OtherSecretary, id, Officer).ProblemAsync(404, "not-found");
        (await Visitor.AtAsync(host, OtherSecretary, $"/cases/{id}/talk")).Status.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_same_question_sent_three_times_at_once_is_asked_once()
    {
        var id = await OpenAsync();
        await host.AsAsync(Secretary);

        var replies = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => TryAskAsync(Secretary, id, Officer)));

        replies.ShouldAllBe(reply => reply.StatusCode == HttpStatusCode.NoContent);
        (await InboxAsync(Officer, id)).ShouldBe(["waiting"]);
    }

    [Fact]
    public async Task A_refused_question_or_answer_keeps_what_was_typed()
    {
        var id = await OpenAsync();
        var asker = await Visitor.AtAsync(host, Secretary, $"/cases/{id}/talk");
        var last = asker.Values("[name=to]")[^1];

        await asker.PostAsync("ask", ("to", "0"), ("text", Question));
        asker.Texts("#f-to .error").ShouldHaveSingleItem();
        asker.Texts("textarea").ShouldBe([Question]);
        await asker.PostAsync("ask", ("to", last), ("text", " "));
        asker.Texts("#f-text-error").ShouldBe(["Đề nghị viết câu hỏi."]);
        asker.Values("details[open] [checked]").ShouldBe([last]);

        var question = await AskAsync(Secretary, id, Officer);
        var officer = await Visitor.AtAsync(host, Officer, $"/cases/{id}/talk");
        await officer.PostAsync("answer", ("question", question));
        officer.Values(".errors a", "href").ShouldBe([$"#{officer.Values(".wrong textarea", "id").Single()}"]);
        await asker.PostAsync("ask", ("to", last));
        asker.Texts("h1").ShouldBe(["Hỏi đồng nghiệp"], "the earlier question does not make this one look sent");
        await asker.PostAsync("withdraw", ("question", question));
        await officer.PostAsync("answer", ("question", question), ($"answer-{question}", Answer));

        officer.Text.ShouldContain("Người hỏi đã rút câu hỏi này.");
        officer.Texts(".talk textarea").ShouldBe([Answer]);
        (await InboxAsync(Officer, id)).ShouldBeEmpty();
        (await InboxAsync(Secretary, id)).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_asker_learns_that_the_colleague_has_left_and_nobody_answers_a_leaver()
    {
        var id = await OpenAsync();
        var leaver = host.UserWith(Roles.Clerk, DemoProvince.MainCommittee.Value);
        var toLeaver = await AskAsync(Secretary, id, leaver);
        var fromLeaver = await AskAsync(leaver, id, Officer);

        await host.TryAsync(Administrator, $"/api/users/{await PersonAsync(leaver)}/disable", new { reason = "Nghỉ" })
            .DoneAsync(host);

        (await InboxAsync(Secretary, id)).ShouldBe(["colleague-gone"]);
        (await ColleaguesAsync(Secretary, id)).ShouldNotContain(NameOf(leaver));
        (await InboxAsync(Officer, id)).ShouldBeEmpty();
        await TryAnswerAsync(Officer, id, fromLeaver).ProblemAsync(409, "asker-gone");
        (await TryWithdrawAsync(Secretary, id, toLeaver)).EnsureSuccessStatusCode();
        (await InboxAsync(Secretary, id)).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_question_leaves_the_inboxes_when_its_case_closes_and_a_closed_case_can_be_asked_about()
    {
        var id = await OpenAsync();
        var early = await AskAsync(Secretary, id, Officer);

        await host.DoAsync(Secretary, $"/api/cases/{id}/discard", new { reason = "Nhầm" });

        (await InboxAsync(Secretary, id)).ShouldBeEmpty();
        (await InboxAsync(Officer, id)).ShouldBeEmpty();
        (await QuestionsAsync(Secretary, id)).Single().Text("state").ShouldBe("case-closed");
        await AskAsync(Secretary, id, Leader);
        (await InboxAsync(Leader, id)).ShouldBe(["waiting"]);
        await AnswerAsync(Officer, id, early);
        (await InboxAsync(Secretary, id)).ShouldBe(["answered", "waiting"], ignoreOrder: true);
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_question_outlasts_the_taking_back_of_a_step_and_so_does_its_mail()
    {
        var item = await OpenRequestAsync("Người đề nghị lại");
        var id = $"{item.Case}";
        await Prepare.CompleteNextAsync(item.Case);
        await AskAsync(Secretary, id, Officer);

        await host.DoAsync(Secretary, $"/api/work-items/{item}/take-back", new { });

        (await InboxAsync(Officer, id)).ShouldBe(["waiting"]);
        (await MailsAsync()).To(Officer).ShouldContain(mail => mail.Text.Contains($"/cases/{id}/talk"));
    }

    [Fact]
    public async Task The_holder_of_a_secret_step_asks_only_those_who_know_that_step()
    {
        var head = host.UserWith(Roles.OrganisationHead, DemoProvince.Commune.Value);
        var second = host.UserWith(Roles.Clerk, DemoProvince.Commune.Value);
        var account = $"/api/users/{await PersonAsync(second)}";
        var post = new
        {
            role = Roles.OrganisationHead,
            organisation = DemoProvince.Commune.Value,
            from = "2026-01-05",
        };
        await host.TryAsync(Administrator, $"{account}/posts", post).DoneAsync(host);
        var @case = (await OpenRequestAsync("Người được xét kín")).Case;
        await Prepare.CompleteNextAsync(@case);
        await Prepare.CompleteNextAsync(@case, outcome: "matter");
        var id = $"{@case}";

        (await ColleaguesAsync(head, id)).ShouldBe([NameOf(second)]);
        await TryAskAsync(head, id, Officer).ProblemAsync(422, "cannot-be-asked");
        await AskAsync(head, id, second);

        (await InboxAsync(second, id)).ShouldBe(["waiting"]);
        (await MailsAsync()).To(second)[^1].Subject.ShouldBe("Đồng chí có 1 việc cần xử lý");

        var accounts = host.Get<AccountStore>();
        var confirmed = (await accounts.FindAsync(second))!;
        await accounts.SaveAsync(confirmed with { Unconfirmed = new(SeenBy: null) });
        (await InboxAsync(second, id)).ShouldBeEmpty("an unconfirmed account learns of no secret step");
        (await ColleaguesAsync(head, id)).ShouldBeEmpty();
        await accounts.SaveAsync(confirmed);

        var posts = (await host.GetAsync(Administrator, account)).Items("posts");
        var ending = $"{account}/posts/{posts.Max(held => held.Id())}/end";
        await host.TryAsync(Administrator, ending, new { to = "2026-01-04" }).DoneAsync(host);

        (await InboxAsync(second, id)).ShouldBeEmpty();
        (await QuestionsAsync(second, id)).ShouldBeEmpty();
        (await InboxAsync(head, id)).ShouldBe(["colleague-gone"]);
    }

    [Fact]
    public async Task A_question_in_a_restricted_case_is_limited_to_people_who_still_have_access()
    {
        // the cell's secretary examines and sees only that step; the inspector knows the case for an hour after sending it
        var workflow = RestrictedProcedure
            .Json.Replace("\"never\": [],", "\"never\": [], \"sees\": { \"examine\": [] },")
            .Replace(
                """Thẩm tra" }, "who": [ { "role": "inspection-officer", "of": "grassroots" }""",
                """Thẩm tra" }, "who": [ { "role": "cell-secretary", "of": "cell" }"""
            );
        await host.Get<DefinitionStore>().ImportAsync(workflow, publish: true);
        var inspector = new PersonId(await PersonAsync(AccessAttempts.Insider));
        var member = (await host.PlainMembersAsync(host.Cell))[0];
        var @case = (
            await Prepare.OpenAboutAsync(RestrictedProcedure.Id, inspector, DemoProvince.MainCell, member)
        ).Case;
        await Prepare.CompleteNextAsync(@case);
        var id = $"{@case}";
        var outbox = (await host.GetAsync(Administrator, "/api/outbox")).Items().Length;

        (await ColleaguesAsync(Secretary, id)).ShouldBeEmpty("they see one step, but not who else has access");
        (await ColleaguesAsync(AccessAttempts.Insider, id)).ShouldBe([NameOf(Secretary)]);
        await TryAskAsync(AccessAttempts.Insider, id, Officer).ProblemAsync(422, "cannot-be-asked");
        await TryAskAsync(Officer, id, Secretary).ProblemAsync(404, "not-found");
        await AnswerAsync(Secretary, id, await AskAsync(AccessAttempts.Insider, id, Secretary));
        await AskAsync(Secretary, id, AccessAttempts.Insider);

        (await InboxAsync(AccessAttempts.Insider, id)).ShouldBe(["answered", "waiting"], ignoreOrder: true);
        (await host.GetAsync(Administrator, "/api/outbox")).Items().Length.ShouldBe(outbox);
        var mails = await MailsAsync();
        mails.To(AccessAttempts.Insider).Length.ShouldBeGreaterThanOrEqualTo(2);
        mails.ShouldAllBe(mail => !mail.Text.Contains(id));

        await host.DoAsync(Secretary, "/api/simulation/clock", new { advance = "PT2H" });

        (await InboxAsync(AccessAttempts.Insider, id)).ShouldBeEmpty();
        (await InboxAsync(Secretary, id)).ShouldBe(["colleague-gone"]);
    }

    private string NameOf(string user) => host.Accounts.First(account => account.Text("userName") == user).Text("name");

    private async Task<int> PersonAsync(string user) => (await host.GetAsync(user, "/api/me")).Id("person");

    private async Task<string> OpenAsync() => (await host.OpenAdmissionAsync()).Text("id");

    /// <summary>Opens a case of the procedure with a secret step, and returns the secretary's work in it.</summary>
    private async Task<WorkItemKey> OpenRequestAsync(string name)
    {
        var definitions = host.Get<DefinitionStore>();
        if (definitions.Latest(CircleProcedure.Id) is null)
            await definitions.ImportAsync(CircleProcedure.Json, publish: true);
        var secretary = new PersonId(await PersonAsync(Secretary));
        var applicant = new SubjectRequest("applicant", null, name, "1998-05-17");
        return await Prepare.OpenAsync(CircleProcedure.Id, secretary, DemoProvince.MainCell, applicant);
    }

    private Task<HttpResponseMessage> TryAskAsync(string user, string id, string to) =>
        host.TryAsync(user, $"/api/cases/{id}/talk", new { to, text = Question });

    /// <returns>the id of the question</returns>
    private async Task<string> AskAsync(string user, string id, string to)
    {
        (await TryAskAsync(user, id, to)).EnsureSuccessStatusCode();
        return (await QuestionsAsync(user, id))[^1].Text("id");
    }

    private Task<HttpResponseMessage> TryAnswerAsync(string user, string id, string question) =>
        host.TryAsync(user, $"/api/cases/{id}/talk/{question}/answer", new { text = Answer });

    private async Task AnswerAsync(string user, string id, string question) =>
        (await TryAnswerAsync(user, id, question)).EnsureSuccessStatusCode();

    private Task<HttpResponseMessage> TryWithdrawAsync(string user, string id, string question) =>
        host.TryAsync(user, $"/api/cases/{id}/talk/{question}/withdraw", new { });

    private async Task<JsonElement[]> QuestionsAsync(string user, string id) =>
        (await host.GetAsync(user, $"/api/cases/{id}/talk")).Items("questions");

    private async Task<string[]> ColleaguesAsync(string user, string id)
    {
        var talk = await host.GetAsync(user, $"/api/cases/{id}/talk");
        return [.. talk.Items("colleagues").Select(colleague => colleague.Text("name"))];
    }

    /// <summary>Returns the states of the case's questions in somebody's inbox.</summary>
    private async Task<string[]> InboxAsync(string user, string id)
    {
        var all = (await host.GetAsync(user, "/api/cases/questions")).Items();
        return [.. all.Where(row => row.GetProperty("case").Text("id") == id).Select(row => row.Text("state"))];
    }

    private async Task<List<RenderedMail>> MailsAsync()
    {
        await host.Get<OutboxSender>().SendDueAsync();
        return await host.MailsSinceAsync(new(2026, 1, 5));
    }
}
