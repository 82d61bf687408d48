using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;
using static Procedures.Api.Tests.Operation.Systems.ConnectedHost;

namespace Procedures.Api.Tests.Operation.Systems;

[Trait("group", "slow")]
public sealed class SqliteServiceAccountTests(ConnectedHost host)
    : ServiceAccountTests(host),
        IClassFixture<ConnectedHost>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresServiceAccountTests(ConnectedPostgresHost host)
    : ServiceAccountTests(host),
        IClassFixture<ConnectedPostgresHost>;

public abstract class ServiceAccountTests(ConnectedHost host)
{
    private const string Answers = "/api/service/answers";

    [Fact]
    public async Task An_answer_that_comes_twice_counts_once()
    {
        var (_, question) = await host.FileAsync();
        var service = await host.ServiceAsync("answer", name: "Kho tỉnh");
        HttpContent[] twins = [await host.SignedAsync(AnswerTo(question)), await host.SignedAsync(AnswerTo(question))];

        var replies = await Task.WhenAll(twins.Select(twin => service.PostAsync(Answers, twin).JsonAsync()));

        replies.Select(reply => reply.GetProperty("repeated").GetBoolean()).Order().ShouldBe([false, true]);
        await AnswerAsync(service, AnswerTo(question, "Kệ 8")).ProblemAsync(409, "answer-not-awaited");
        (await OutcomeAsync(question)).ShouldBe("filed");
        var page = await Visitor.AtAsync(host, host.Secretary, $"/cases/{question.Case}?tab=content");
        page.Text.ShouldContain("Kệ 7");
        await page.FollowAsync("Diễn biến");
        await page.FollowAsync("Lịch sử đầy đủ");
        page.Text.ShouldContain("Kho tỉnh (hệ thống khác)");
    }

    [Fact]
    public async Task A_late_answer_changes_nothing()
    {
        var (_, question) = await host.FileAsync();
        await host.PassDaysAsync(21);

        await AnswerAsync(await host.ServiceAsync("answer"), AnswerTo(question))
            .ProblemAsync(409, "answer-not-awaited");

        (await OutcomeAsync(question)).ShouldBe("silent");
    }

    [Fact]
    public async Task An_answer_with_a_wrong_or_old_signature_is_refused()
    {
        var (_, question) = await host.FileAsync();
        var service = await host.ServiceAsync("answer");
        var body = AnswerTo(question);
        List<HttpContent> badlySigned =
        [
            await host.SignedAsync(body, signedBody: AnswerTo(question, "Kệ 8")),
            await host.SignedAsync(body, minutesAgo: 10),
            new StringContent(body, Encoding.UTF8, "application/json"),
        ];
        foreach (var header in new[] { "webhook-id", "webhook-timestamp", "webhook-signature" })
        foreach (var garbage in new[] { "x", "v1,", ", ,", "999999999999999999", new string('a', 5000) })
        {
            var content = await host.SignedAsync(body);
            content.Headers.Remove(header);
            content.Headers.Add(header, garbage);
            badlySigned.Add(content);
        }

        foreach (var content in badlySigned)
            await service.PostAsync(Answers, content).ProblemAsync(401, "wrong-signature");

        (await OutcomeAsync(question)).ShouldBeNull();
    }

    [Fact]
    public async Task A_faulty_answer_is_refused_and_may_be_put_right()
    {
        var (sent, question) = await host.FileAsync();
        var service = await host.ServiceAsync("answer");

        foreach (var body in new[] { "", "{", "null", "[]", "{}", $$"""{ "message": "{{question}}", "fields": 1 }""" })
            await AnswerAsync(service, body).ProblemAsync(400, "bad-request");
        await AnswerAsync(service, AnswerTo(question, @"\ud800")).ProblemAsync(400, "bad-request");
        await AnswerAsync(service, AnswerTo(question, "")).ProblemAsync(422, "invalid");
        await AnswerAsync(service, AnswerTo(question, new string('a', 1_900_000))).ProblemAsync(422, "invalid");
        await AnswerAsync(service, AnswerTo(sent)).ProblemAsync(409, "answer-not-awaited");
        await AnswerAsync(service, AnswerTo(question with { Number = 999 })).ProblemAsync(404, "not-found");

        await AnswerAsync(service, AnswerTo(question)).JsonAsync();
    }

    [Fact]
    public async Task A_token_works_only_within_its_unit_and_its_rights()
    {
        var (_, question) = await host.FileAsync();
        var tree = host.Get<ReferenceDataCache>().Current.Directory;
        var elsewhere = tree.WithinAt(tree.Root, host.Today)
            .First(unit => !tree.IsWithin(new(host.Cell), unit, host.Today))
            .Value;
        var reader = await host.ServiceAsync("read-cases", tree.Root.Value);

        (await ReadAsync(reader, question).JsonAsync()).Text("state").ShouldBe("running");
        await AnswerAsync(reader, AnswerTo(question)).ProblemAsync(403, "not-allowed");
        await ReadAsync(await host.ServiceAsync("answer"), question).ProblemAsync(403, "not-allowed");
        await ReadAsync(await host.ServiceAsync("read-cases", elsewhere), question).ProblemAsync(404, "not-found");
        await AnswerAsync(await host.ServiceAsync("answer", elsewhere), AnswerTo(question))
            .ProblemAsync(404, "not-found");
        await reader.GetAsync("/api/cases").ProblemAsync(401, "signed-out");
        await ReadAsync(await host.AsAsync(host.UserWith("administrator")), question).ProblemAsync(401, "signed-out");
    }

    [Fact]
    public async Task A_restricted_case_does_not_exist_for_a_token()
    {
        await host.Get<DefinitionStore>().ImportAsync(RestrictedProcedure.Json, publish: true);
        var tree = host.Get<ReferenceDataCache>().Current.Directory;
        var grassroots = tree.Place("grassroots", new(host.Cell), host.Today)!.Value;
        var inspector = await host.AsAsync(host.UserWith("inspection-officer", grassroots.Value));
        var member = (await inspector.GetAsync($"/api/members?organisation={host.Cell}").JsonAsync()).Items()[^1];
        var request = new
        {
            procedure = RestrictedProcedure.Id,
            organisation = host.Cell,
            subject = new { id = member.GetProperty("id") },
        };
        var restricted = await inspector.PostAsJsonAsync("/api/cases", request).JsonAsync();

        var reader = await host.ServiceAsync("read-cases");

        await reader.GetAsync($"/api/service/cases/{restricted.Text("id")}").ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task A_revoked_token_ends_at_once_and_the_audit_log_records_it()
    {
        var (_, question) = await host.FileAsync();
        var service = await host.ServiceAsync("read-cases", name: "Kho cũ");
        await ReadAsync(service, question).JsonAsync();
        var account = (await host.Get<ServiceAccountStore>().AllAsync()).Single(found => found.Name == "Kho cũ");
        var page = await host.AdministratorAtAsync(SystemsPage);

        await page.PostAsync("accounts", ("revoke", account.Id));

        await ReadAsync(service, question).ProblemAsync(401, "signed-out");
        await page.OpenAsync("/administration/protocol");
        page.Text.ShouldContain("Cấp tài khoản dịch vụ “Kho cũ”");
        page.Text.ShouldContain("Thu hồi tài khoản dịch vụ “Kho cũ”");
    }

    [Fact]
    public async Task A_token_expires_after_its_last_day()
    {
        var (_, question) = await host.FileAsync();
        var service = await host.ServiceAsync("read-cases", days: 0);
        await ReadAsync(service, question).JsonAsync();

        await host.PassDaysAsync(1);

        await ReadAsync(service, question).ProblemAsync(401, "signed-out");
    }

    [Theory]
    [InlineData("organisation", "999999")]
    [InlineData("name", " ")]
    [InlineData("rights", "administer")]
    [InlineData("lastDay", "01/01/2020")]
    [InlineData("lastDay", "01/01/2099")]
    public async Task A_wrong_form_gives_no_token(string field, string value)
    {
        var form = new Dictionary<string, string>
        {
            ["organisation"] = $"{host.Cell}",
            ["name"] = "Kho sai",
            ["rights"] = "answer",
            ["lastDay"] = $"{host.Today:O}",
            [field] = value,
        };
        var page = await host.AdministratorAtAsync(SystemsPage);

        await page.PostAsync("account", [.. form.Select(typed => (typed.Key, typed.Value))]);

        page.Texts("#f-token").ShouldBeEmpty();
        page.Texts($"#f-{field}-error").ShouldHaveSingleItem();
    }

    [Fact]
    public async Task A_backup_verifies_and_keeps_messages_and_accounts_but_no_token()
    {
        var (sent, question) = await host.FileAsync();
        var service = await host.ServiceAsync("answer");
        await AnswerAsync(service, AnswerTo(question)).JsonAsync();
        var token = service.DefaultRequestHeaders.Authorization!.Parameter!;
        using var folder = new TemporaryFolder();
        var backup = folder.File("backup.db");
        var source = host.Get<IConfiguration>()
            .GetSection("Database")
            .GetChildren()
            .Select(setting => $"--{setting.Path}={setting.Value}");

        // another test of this class may have left a restricted case, and then a backup needs a key
        var key = $"--Backup:Key={Guid.NewGuid():N}";
        var saved = await InProcess.RunAsync(["backup", backup, key, .. source]);
        var restored = await InProcess.RunAsync(
            "restore",
            backup,
            "--move",
            key,
            $"--Database:Sqlite={folder.File("new.db")}"
        );

        restored.Said.ShouldContain("everything agrees", customMessage: saved.Said);
        var stored = await File.ReadAllTextAsync(folder.File("new.db"));
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
        (stored.Contains(hash), stored.Contains(token)).ShouldBe((true, false));
        await using var copy = new SqliteStore(folder.File("new.db"));
        (await new WebhookOutbox(copy, host.Get<CaseClock>()).ListForCaseAsync(sent.Case))[0]
            .State.ShouldBe(Webhook.Queued);
        var accounts = new ServiceAccountStore(copy);
        (await accounts.AllAsync()).ShouldContain(account => !account.IsRevoked);
        await SignInKeys.ReplaceAsync(copy);
        (await accounts.AllAsync()).ShouldAllBe(account => account.IsRevoked);
    }

    private async Task<HttpResponseMessage> AnswerAsync(HttpClient service, string body) =>
        await service.PostAsync(Answers, await host.SignedAsync(body));

    private static Task<HttpResponseMessage> ReadAsync(HttpClient service, WebhookId message) =>
        service.GetAsync($"/api/service/cases/{message.Case}");

    private async Task<string?> OutcomeAsync(WebhookId message) =>
        (await ReadAsync(await host.ServiceAsync("read-cases"), message).JsonAsync()).Text("outcome");
}
