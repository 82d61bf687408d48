using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Npgsql;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Operation.Setup;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>A real office sends nothing across a network in plain text, and names no address that it does not have.</summary>
public sealed class PlainTextTests(PlainTextTests.Office office, PostgresServer postgres)
    : IClassFixture<PlainTextTests.Office>
{
    private const string Site = "quytrinh.example";
    private const string NamedProxy = "192.0.2.5";
    private const string Stranger = "192.0.2.9";

    /// <summary>An office that has no address yet.</summary>
    public sealed class Office : AnOffice
    {
        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?>
            {
                ["Public:Url"] = "",
                ["Proxy:Addresses"] = NamedProxy,
                ["Smtp:Host"] = "localhost",
                ["Smtp:Port"] = $"{Repository.FreePort()}",
                ["Smtp:From"] = "quytrinh@tinhuy.example",
            };
    }

    [Theory]
    [InlineData(Stranger, Site, null, null)]
    [InlineData(Stranger, "localhost", null, null)]
    [InlineData(Stranger, Site, "X-Forwarded-Proto", "https")]
    [InlineData(NamedProxy, Site, "X-Forwarded-Proto", "http")]
    [InlineData("127.0.0.1", Site, null, null)]
    [InlineData("127.0.0.1", "localhost", "X-Forwarded-For", Stranger)]
    [InlineData("127.0.0.1", "localhost", "Origin", $"http://{Site}")]
    public async Task Plain_HTTP_from_another_machine_is_refused_with_what_to_do(
        string client,
        string host,
        string? header,
        string? value
    )
    {
        var answer = await GetAsync("/sign-in", client, host, header, value);

        (answer.StatusCode, answer.Headers.SetCookie.Count).ShouldBe((403, 0));
        using var body = new StreamReader(answer.Body);
        (await body.ReadToEndAsync()).ShouldContain("procedures set-address");
    }

    [Theory, InlineData("127.0.0.1"), InlineData(NamedProxy)]
    public async Task A_known_proxy_that_says_https_is_served_with_secure_cookies(string proxy)
    {
        var answer = await GetAsync("/sign-in", proxy, Site, "X-Forwarded-Proto", "https");

        answer.StatusCode.ShouldBe(200);
        answer.Headers.SetCookie.ShouldNotBeEmpty();
        answer.Headers.SetCookie.ShouldAllBe(cookie => cookie!.Contains("; secure"));
    }

    [Theory]
    [InlineData("/sign-in", "127.0.0.1", "localhost:5080")]
    [InlineData("/sign-in", "::ffff:127.0.0.1", "127.0.0.1:5080")]
    [InlineData("/health/live", Stranger, Site)]
    public async Task This_machine_and_a_load_balancer_need_no_HTTPS(string path, string client, string host) =>
        (await GetAsync(path, client, host)).StatusCode.ShouldBe(200);

    [Fact]
    public async Task Without_an_address_emails_wait_papers_have_no_code_and_the_doctor_says_so()
    {
        var outbox = Get<Outbox>();
        var mail = outbox.BuildQueueCall(
            "waits",
            MailKinds.Health,
            new(1),
            "An",
            new HealthMail([]),
            Get<CaseClock>().Now
        );
        await Get<IDatabase>()
            .WriteAsync([new Statement("update persons set email = 'an@tinhuy.example'").With(), mail]);

        (await Get<OutboxSender>().SendDueAsync()).ShouldBe(OutboxRun.Nothing);

        (await outbox.CountWaitingAsync()).ShouldBeGreaterThan(0);
        Get<PaperQrCodes>().Render(default, "decision", "<div class=\"sign\">").ShouldBeNull();
        var urgent = (await Get<Doctor>().CheckAsync()).Where(check => check.Urgency == Urgency.Now);
        ((string[])["address", "keys", "backup-copy", "verification"]).ShouldBeSubsetOf(
            urgent.Select(check => check.Id)
        );
    }

    [Theory]
    [InlineData("Host=db.example", SslMode.Require)]
    [InlineData("Host=localhost,192.0.2.7:5433", SslMode.Require)]
    [InlineData("Host=db.example;sslmode=VerifyFull", SslMode.VerifyFull)]
    [InlineData("Host=db.example;GSS Encryption Mode=Require", SslMode.Prefer)]
    [InlineData("Host=127.0.0.1:5441,localhost,[::1]:5442", SslMode.Prefer)]
    [InlineData("Host=/run/postgresql;SSL Mode=Disable", SslMode.Disable)]
    public void PostgreSQL_on_another_machine_is_reached_only_with_encryption(string connection, SslMode mode)
    {
        Func<string, string>[] uses =
        [
            PostgresSettings.ForStore,
            PostgresSettings.ForScheduler,
            PostgresSettings.ForLockWatch,
            PostgresSettings.ForCreation,
        ];

        uses.Select(use => new NpgsqlConnectionStringBuilder(use(connection)).SslMode).Distinct().ShouldBe([mode]);
    }

    [Theory]
    [InlineData("--Database:Postgres=Host=db.invalid;SSL Mode=Prefer", "SSL Mode=VerifyFull")]
    [InlineData("--Database:Postgres=Host=db.invalid;SslMode=Disable", "SSL Mode=VerifyFull")]
    [InlineData("--OTEL_EXPORTER_OTLP_ENDPOINT=http://collector.invalid:4317", "https://")]
    public async Task A_setting_that_allows_plain_text_stops_an_upgrade_before_it_begins(string setting, string remedy)
    {
        var (code, said) = await InProcess.RunAsync("check-encryption", setting);

        code.ShouldBe(1);
        said.ShouldContain(remedy);
    }

    [Fact, Trait("needs", "postgres")]
    public async Task A_PostgreSQL_without_TLS_stops_an_upgrade_before_it_begins()
    {
        var connection = $"--Database:Postgres={await postgres.NewDatabaseAsync()}";
        (await InProcess.RunAsync("check-encryption", connection)).Code.ShouldBe(0);

        var (code, said) = await InProcess.RunAsync("check-encryption", $"{connection};SSL Mode=Require");

        code.ShouldBe(1);
        said.ShouldContain("Set ssl = on");
    }

    private T Get<T>()
        where T : notnull => office.Services.GetRequiredService<T>();

    private async Task<HttpResponse> GetAsync(
        string path,
        string client,
        string host,
        string? header = null,
        string? value = null
    )
    {
        var answered = await ((TestServer)Get<IServer>()).SendAsync(http =>
        {
            http.Connection.RemoteIpAddress = IPAddress.Parse(client);
            http.Request.Host = new(host);
            http.Request.Path = path;
            if (header is not null)
                http.Request.Headers[header] = value;
        });
        return answered.Response;
    }
}
