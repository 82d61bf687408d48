using System.Text.Json;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>An administrator and the outbox of a demo with a mail server. Nobody moves its clock.</summary>
[Trait("group", "slow")]
public sealed class SendAgainTests(PostgresServer postgres)
{
    private const string SendAgain = "/api/outbox/send-again";
    private static readonly PersonId Officer = TimersHost.Officer.Person!.Value;

    [Fact]
    public Task Bounced_mails_are_sent_again_singly_or_together() => SendAgainAsync(database: null);

    [Fact]
    [Trait("needs", "postgres")]
    public async Task Bounced_mails_are_sent_again_on_PostgreSQL() =>
        await SendAgainAsync(await postgres.NewDatabaseAsync());

    [Fact]
    public async Task The_server_warning_reveals_nothing_about_restricted_emails()
    {
        await using var server = await SmtpPeer.StartAsync();
        await server.RefuseAllAsync("recipient", "550 5.4.5 <kiemtra@demo.example> No more today");
        await using var host = await SendingHost.StartAsync(server.Settings());
        var administrator = await host.AsAsync(host.UserWith("administrator"));

        await QueueAsync(host, NeedToKnow.LowestRestrictedClass);
        await Eventually.TrueAsync(async () => (await host.Get<MailServerStore>().ReadAsync()).Fault is not null);
        (await administrator.GetAsync("/api/outbox/server").JsonAsync())
            .GetProperty("fault")
            .ValueKind.ShouldBe(JsonValueKind.Null);

        await QueueAsync(host, Confidentiality.B);
        (await administrator.GetAsync("/api/outbox/server").JsonAsync())
            .Text("fault")
            .ShouldBe("550 5.4.5 <…> No more today");
    }

    private static async Task SendAgainAsync(string? database)
    {
        await using var server = await SmtpPeer.StartAsync();
        await server.RefuseAllAsync("recipient", "550 5.1.1 No such user");
        await using var host = await SendingHost.StartAsync(
            new(server.Settings()) { ["Database:Postgres"] = database }
        );
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        foreach (
            var @class in new[]
            {
                Confidentiality.B,
                Confidentiality.B,
                Confidentiality.B,
                NeedToKnow.LowestRestrictedClass,
            }
        )
            await QueueAsync(host, @class);
        await Eventually.TrueAsync(async () => await host.Get<Outbox>().CountWaitingAsync() == 0);
        var newestFirst = (await host.Get<Outbox>().ListAsync(ReadScope.ForSystem, "bounced")).Items;
        var account = (await host.Get<AccountStore>().FindByPersonAsync(Officer))!;
        await host.Get<AccountStore>().SaveAsync(account with { Email = "corrected@demo.example" });
        await server.AcceptAllAsync();

        await (await host.AsAsync(host.Secretary))
            .PostAsJsonAsync(SendAgain, new { all = true })
            .ProblemAsync(403, "not-allowed");
        await administrator.PostAsJsonAsync(SendAgain, new { }).ProblemAsync(422, "invalid");
        (await QueuedAsync(new { ids = new[] { newestFirst[0].Id } })).ShouldBe(0, "it is restricted");
        (await QueuedAsync(new { ids = new[] { newestFirst[1].Id } })).ShouldBe(1);
        (await QueuedAsync(new { ids = new[] { newestFirst[1].Id } })).ShouldBe(0, "it is on its way");
        (await QueuedAsync(new { all = true })).ShouldBe(2);

        var receivers = (await server.MailsAsync(4)).Select(mail => mail.EnvelopeTo.Single());
        receivers.ShouldBe([.. Enumerable.Repeat("corrected@demo.example", 3), account.Email!], ignoreOrder: true);

        async Task<int> QueuedAsync(object request) =>
            (await administrator.PostAsJsonAsync(SendAgain, request).JsonAsync()).GetProperty("queued").GetInt32();
    }

    private static Task<bool> QueueAsync(AHost host, Confidentiality @class)
    {
        var now = host.Get<CaseClock>().Now;
        var model = MailJson.Write(new RestrictedMail(now.Day, 1));
        return host.Get<Outbox>()
            .QueueAsync($"{Guid.NewGuid()}", MailKinds.Restricted, null, @class, Officer, "Đảng viên 0123", model, now);
    }

    /// <summary>A demo that sends its emails in the background.</summary>
    private sealed class SendingHost(Dictionary<string, string?> settings) : AHost
    {
        protected override IReadOnlyDictionary<string, string?> Settings => settings;
        protected override bool RunsBackgroundWork => true;

        public static async Task<SendingHost> StartAsync(Dictionary<string, string?> settings)
        {
            var host = new SendingHost(settings);
            await host.InitializeAsync();
            return host;
        }
    }
}
