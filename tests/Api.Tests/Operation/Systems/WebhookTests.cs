using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Running;
using static Procedures.Api.Tests.Operation.Systems.ConnectedHost;

namespace Procedures.Api.Tests.Operation.Systems;

public sealed class SqliteWebhookTests(ConnectedHost host) : WebhookTests(host), IClassFixture<ConnectedHost>;

[Trait("needs", "postgres")]
public sealed class PostgresWebhookTests(ConnectedPostgresHost host)
    : WebhookTests(host),
        IClassFixture<ConnectedPostgresHost>;

public abstract class WebhookTests(ConnectedHost host)
{
    [Fact]
    public async Task The_chosen_fields_are_sent_once_and_signed()
    {
        var (messageId, questionId) = await host.FileAsync();

        await Task.WhenAll(host.SendAsync(messageId), host.SendAsync(messageId));

        var payload = (await host.Receiver.RequestsAsync($"{messageId}")).ShouldHaveSingleItem().GetProperty("payload");
        payload.Text("type").ShouldBe("case.sent");
        payload.GetProperty("data").GetProperty("fields").GetRawText().ShouldBe("""{"topic":"Sổ họp"}""");
        var question = (await host.Receiver.RequestsAsync($"{questionId}"))
            .ShouldHaveSingleItem()
            .GetProperty("payload");
        question.Text("type").ShouldBe("case.asked");
        question.GetProperty("data").Text("answerBy").ShouldStartWith("2026-01-");
        var page = await Visitor.AtAsync(host, host.Secretary, $"/cases/{messageId.Case}?tab=history");
        page.Text.ShouldContain("xếp gửi sang hệ thống khác (số hồ sơ, Nội dung)");
        await page.FollowAsync("Diễn biến");
        page.Texts("#sent-data ~ p .tag").ShouldBe(["Đã gửi", "Đã gửi"]);
    }

    [Theory]
    [InlineData("500")]
    [InlineData("307")]
    public async Task A_message_comes_again_after_a_pause_and_follows_no_redirect(string status)
    {
        var (messageId, _) = await host.FileAsync();
        await host.Receiver.AnswerAsync(status);
        (await host.SendAsync(messageId)).LastAnswer.ShouldBe($"HTTP {status}");
        await host.Receiver.AnswerAsync("204");
        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Queued);

        await PassMinutesAsync(1);

        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Delivered);
        (await host.Receiver.RequestsAsync($"{messageId}")).Length.ShouldBe(2);
    }

    [Theory]
    [InlineData("429 600", 10)]
    [InlineData("503 {in 20 minutes}", 20)]
    [InlineData("503 86400", 60)]
    public async Task A_receiver_that_asks_for_a_pause_gets_no_message_until_it_is_over(string answer, int minutes)
    {
        var (messageId, questionId) = await host.FileAsync();
        var date = host.Get<TimeProvider>().GetUtcNow().AddMinutes(20);
        await host.Receiver.AnswerAsync(answer.Replace("{in 20 minutes}", $"{date:R}"));
        (await host.SendAsync(messageId)).LastAnswer.ShouldBe(Webhook.Busy);
        await host.Receiver.AnswerAsync("204");

        await PassMinutesAsync(minutes - 2);
        (await host.SendAsync(questionId)).Attempts.ShouldBe(0);
        await PassMinutesAsync(2);

        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Delivered);
        (await host.SendAsync(questionId)).State.ShouldBe(Webhook.Delivered);
    }

    [Theory]
    [InlineData("503 soon")]
    [InlineData("503 Mon, 01 Jan 2001 00:00:00 GMT")]
    public async Task A_pause_that_cannot_be_read_or_is_over_holds_nothing_back(string answer)
    {
        var (messageId, questionId) = await host.FileAsync();
        await host.Receiver.AnswerAsync(answer);
        (await host.SendAsync(messageId)).LastAnswer.ShouldBe("HTTP 503");
        await host.Receiver.AnswerAsync("204");

        (await host.SendAsync(questionId)).State.ShouldBe(Webhook.Delivered);
    }

    [Fact]
    public async Task A_receiver_that_is_gone_gets_nothing_until_the_administrator_sends_again()
    {
        var (messageId, questionId) = await host.FileAsync();
        await host.Receiver.AnswerAsync("410");
        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Failed);
        await host.Receiver.AnswerAsync("204");
        await PassMinutesAsync(600);
        (await host.SendAsync(questionId)).Attempts.ShouldBe(0);

        var page = await host.AdministratorAtAsync(SystemsPage);
        page.Text.ShouldContain("không dùng địa chỉ này nữa");
        await page.PostAsync("trouble", ("resend", $"{messageId}"));

        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Delivered);
        (await host.SendAsync(questionId)).State.ShouldBe(Webhook.Delivered);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task While_a_secret_is_changed_the_other_system_may_use_either(bool receiverHasChanged)
    {
        var connection = host.Get<Connections>().ById["archive"];
        var ofReceiver = connection.Secret;
        var another = $"whsec_{Convert.ToBase64String("another secret that only the tests use"u8)}";
        var (messageId, questionId) = await host.FileAsync();
        var service = await host.ServiceAsync(ServicePermission.Answer.Id);
        try
        {
            connection.Secret = another;
            (await AnswerAsync()).ShouldBe(HttpStatusCode.Unauthorized);

            connection.Secret = receiverHasChanged ? ofReceiver : another;
            connection.OldSecret = receiverHasChanged ? another : ofReceiver;

            (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Delivered);
            (await AnswerAsync()).ShouldBe(HttpStatusCode.OK);
        }
        finally
        {
            connection.Secret = ofReceiver;
            connection.OldSecret = null;
        }

        async Task<HttpStatusCode> AnswerAsync() =>
            (await service.PostAsync("/api/service/answers", await host.SignedAsync(AnswerTo(questionId)))).StatusCode;
    }

    private Task PassMinutesAsync(int minutes) =>
        host.RunSqlAsync($"update webhook_outbox set due_at = due_at - {minutes * 60_000}");

    [Fact]
    public async Task The_simulator_shows_what_would_be_sent()
    {
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var scenario = JsonElement.Parse(
            """
            { "name": "Nộp", "given": { "clock": "2026-01-05" },
              "steps": [{ "do": "open" }, { "do": "complete", "step": "request", "data": { "topic": "Sổ họp" } }] }
            """
        );

        var view = await administrator
            .PostAsJsonAsync("/api/procedures/filing/simulate", new { version = "filing-1", scenario })
            .JsonAsync();

        view.Items("mails").Single(mail => mail.Text("step") == "send").Text("text").ShouldEndWith("Nội dung: Sổ họp");
    }

    [Fact]
    public async Task A_message_fails_after_the_last_retry()
    {
        var (messageId, _) = await host.FileAsync();
        await host.Receiver.AnswerAsync("503");
        await host.RunSqlAsync("update webhook_outbox set attempts = 80");

        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Failed);
    }

    [Fact]
    public async Task The_administrator_is_notified_of_a_failure_and_sends_again_or_gives_up()
    {
        var (messageId, questionId) = await host.FileAsync();
        await host.Receiver.AnswerAsync("422");
        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Failed);
        (await Visitor.AtAsync(host, host.Secretary, $"/cases/{messageId.Case}")).Text.ShouldContain("Không gửi được");
        var page = await host.AdministratorAtAsync("/work");
        await page.FollowAsync("Xem và xử lý");
        await host.Receiver.AnswerAsync("204");

        await page.PostAsync("trouble", ("resend", page.Values("[name=resend]")[0]));
        await page.PostAsync("trouble", ("giveUp", page.Values("[name=giveUp]").Single()));

        (await host.SendAsync(messageId)).State.ShouldBe(Webhook.Delivered);
        (await host.SendAsync(questionId)).State.ShouldBe(Webhook.Dropped);
        await page.OpenAsync("/administration/protocol");
        page.Link("Xem và xử lý").ShouldBeNull();
        page.Text.ShouldContain("Cho gửi lại thông tin của hồ sơ LT");
        page.Text.ShouldContain("Thôi gửi thông tin của hồ sơ LT");
    }

    [Fact]
    public async Task A_question_whose_step_has_ended_is_not_sent()
    {
        var (_, questionId) = await host.FileAsync();
        var secretary = await host.AsAsync(host.Secretary);
        var work = ACase.FirstItem(await secretary.GetAsync($"/api/cases/{questionId.Case}").JsonAsync());
        var item = await secretary.GetAsync($"/api/work-items/{work}").JsonAsync();
        await secretary.CompleteAsync(item, new() { ["shelf"] = "Kệ 1" }, "answered").JsonAsync();

        (await host.SendAsync(questionId)).State.ShouldBe(Webhook.Dropped);
        (await host.Receiver.RequestsAsync($"{questionId}")).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_queued_value_is_withheld_once_a_new_version_makes_it_private()
    {
        var definitions = host.Get<DefinitionStore>();
        var first = WorkflowJson.Replace("filing", "tightened");
        await definitions.ImportAsync(first, publish: true);
        var (messageId, _) = await host.FileAsync("tightened");
        var before = definitions.Latest("tightened")!;
        var second = first
            .Replace("tightened-1", "tightened-2")
            .Replace("\"version\": 1", "\"version\": 2")
            .Replace("required", "private")
            .Replace("request.topic", "case.number");
        await definitions.ImportAsync(second, publish: true);
        var migrate = new MigrateCase(before, "tightened-2", ImmutableSortedDictionary<string, string>.Empty, "Bản mới")
        {
            By = Actor.Clock with { Administrator = true },
        };
        (await host.Get<CaseRunner>().RunAsync(messageId.Case, migrate)).ShouldBeOfType<RunResult.Done>();

        (await host.SendAsync(messageId)).LastAnswer.ShouldBe("withheld");
        (await host.Receiver.RequestsAsync($"{messageId}")).ShouldBeEmpty();
    }

    [Fact]
    public async Task An_unknown_connection_is_a_warning_in_the_designer_and_a_visible_fault_later()
    {
        var workflow = WorkflowJson.Replace("filing", "unplugged").Replace("\"archive\"", "\"library\"");
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var checks = await administrator
            .PostAsJsonAsync("/api/designer/checks", new { definition = JsonElement.Parse(workflow) })
            .JsonAsync();
        checks.Items("problems").ShouldContain(problem => problem.Text("check") == "incomplete-sending");
        await host.Get<DefinitionStore>().ImportAsync(workflow, publish: true);

        await host.SendAsync((await host.FileAsync("unplugged")).Sent);

        (await host.AdministratorAtAsync(SystemsPage)).Text.ShouldContain("chưa kết nối hệ thống này");
    }
}
