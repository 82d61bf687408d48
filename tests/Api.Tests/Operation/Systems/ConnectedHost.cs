using System.Text;
using System.Text.Json;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Systems;

/// <summary>A demo that is connected to a receiver on this machine. Messages are sent only when a test says so.</summary>
public class ConnectedHost : AHost, IAsyncLifetime
{
    public const string SystemsPage = "/administration/systems";

    private readonly int port = Repository.FreePort();
    private int serial;

    public static string WorkflowJson { get; } =
        File.ReadAllText(Path.Combine(Repository.Root, "tests", "Examples", "drawings", "other-systems.json"));

    public GatewayPeer Receiver { get; private set; } = null!;

    public DateOnly Today => Get<CaseClock>().Today;

    protected override IReadOnlyDictionary<string, string?> Settings => GatewayPeer.AsConnection(port);

    async ValueTask IAsyncLifetime.InitializeAsync()
    {
        Receiver = await GatewayPeer.StartAsync(port);
        await InitializeAsync();
        await Get<DefinitionStore>().ImportAsync(WorkflowJson, publish: true);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Receiver.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    public T Get<T>()
        where T : notnull => Factory.Services.GetRequiredService<T>();

    /// <summary>Opens a case and sends its first form. Messages of earlier tests are out of the way.</summary>
    public async Task<(WebhookId Sent, WebhookId Asked)> FileAsync(string procedure = "filing")
    {
        await RunSqlAsync("update webhook_outbox set state = 'dropped' where state <> 'delivered'");
        await Receiver.AnswerAsync("204");
        var secretary = await AsAsync(Secretary);
        var opened = await OpenAsync(procedure);
        var item = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync();
        await secretary
            .CompleteAsync(item, new() { ["topic"] = "Sổ họp", ["phone"] = "0900000001" }, "done")
            .JsonAsync();
        var messages = await Get<WebhookOutbox>().ListForCaseAsync(new(Guid.Parse(opened.Text("id"))));
        return (messages[0].Id, messages[1].Id);
    }

    private async Task<JsonElement> OpenAsync(string procedure)
    {
        var subject = new { name = $"Người nộp {++serial}", birthDate = "1990-01-01" };
        var secretary = await AsAsync(Secretary);
        return await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure,
                    organisation = Cell,
                    subject,
                }
            )
            .JsonAsync();
    }

    /// <summary>Runs the sender once, and gives what has become of one message.</summary>
    public async Task<Webhook> SendAsync(WebhookId id)
    {
        await Get<WebhookSender>().SendDueAsync();
        return (await Get<WebhookOutbox>().ListForCaseAsync(id.Case)).Single(message => message.Id == id);
    }

    public Task RunSqlAsync(string sql) => Get<IDatabase>().WriteAsync([new Statement(sql).With()]);

    public async Task PassDaysAsync(int days) =>
        await (await AsAsync(Secretary))
            .PostAsJsonAsync("/api/simulation/clock", new { advance = $"P{days}D" })
            .JsonAsync();

    internal Task<Visitor> AdministratorAtAsync(string address) =>
        Visitor.AtAsync(this, UserWith("administrator"), address);

    /// <summary>A client with the token that the administrator's page shows.</summary>
    public async Task<HttpClient> ServiceAsync(string right, int? unit = null, int days = 300, string? name = null)
    {
        var page = await AdministratorAtAsync(SystemsPage);
        await page.PostAsync(
            "account",
            ("name", name ?? $"Kho {++serial}"),
            ("organisation", $"{unit ?? Cell}"),
            ("rights", right),
            ("lastDay", $"{Today.AddDays(days):O}")
        );
        var client = Factory.CreateClient();
        client.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            page.Texts("#f-token").ShouldHaveSingleItem(page.Text)
        );
        return client;
    }

    public static string AnswerTo(WebhookId id, string shelf = "Kệ 7") =>
        $$"""{ "message": "{{id}}", "fields": { "shelf": "{{shelf}}" } }""";

    /// <param name="signedBody">what the signature is made for, where that is not what is sent</param>
    public async Task<HttpContent> SignedAsync(string body, string? signedBody = null, int minutesAgo = 0)
    {
        var at = TimeProvider.System.GetUtcNow().AddMinutes(-minutesAgo);
        var content = new StringContent(body, Encoding.UTF8, "application/json");
        content.Headers.Add("webhook-id", "answer");
        content.Headers.Add("webhook-timestamp", $"{at.ToUnixTimeSeconds()}");
        content.Headers.Add("webhook-signature", await Receiver.SignAsync("answer", at, signedBody ?? body));
        return content;
    }
}

public sealed class ConnectedPostgresHost(PostgresServer server) : ConnectedHost
{
    private readonly string connection = server.NewDatabaseAsync().GetAwaiter().GetResult();

    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?>(base.Settings) { ["Database:Postgres"] = connection };
}
