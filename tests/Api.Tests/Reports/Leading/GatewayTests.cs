using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports.Leading;

/// <summary>The cell's secretary has a phone but no email address. The first reminder is due on 30-1-2026.</summary>
[Trait("group", "slow")]
public sealed class GatewayTests(PostgresServer postgres, SharedScenes scenes) : IClassFixture<SharedScenes>
{
    [Fact]
    public Task A_message_is_signed_gives_only_a_count_and_a_date_and_is_sent_once() => SendsOnceAsync(null);

    [Fact, Trait("needs", "postgres")]
    public async Task A_message_is_sent_once_on_PostgreSQL() => await SendsOnceAsync(await postgres.NewDatabaseAsync());

    [Fact]
    public async Task A_gateway_that_was_down_for_a_week_gets_only_the_latest_message()
    {
        var port = Repository.FreePort();
        await using var host = await StartAsync(port);
        (await SendAsync(host)).ShouldBe(("queued", 0));
        await host.MoveToAsync("2026-02-06T08:00");
        await using var gateway = await GatewayPeer.StartAsync(port);

        (await SendAsync(host, afterSeconds: 61)).ShouldBe(("accepted", 1));

        (await gateway.RequestsAsync(1))
            .ShouldHaveSingleItem()
            .GetProperty("payload")
            .Text("timestamp")
            .ShouldStartWith("2026-02-06");
    }

    [Theory]
    [InlineData("429 120", "307 120", 120, 0)]
    [InlineData("500", "slow", 60, 1)]
    public async Task A_message_that_is_not_accepted_is_retried_after_a_pause_with_the_same_id(
        string firstAnswer,
        string secondAnswer,
        int pause,
        int countedTries
    )
    {
        var gateway = await SharedGatewayAsync();
        await using var host = await StartAsync(gateway.Port);
        await ShouldRetryAsync(firstAnswer);
        // the second reminder brings another message
        await host.MoveToAsync("2026-02-06T08:00");
        await ShouldRetryAsync(secondAnswer);

        async Task ShouldRetryAsync(string answer)
        {
            await gateway.ResetAsync();
            await gateway.AnswerAsync(answer);
            (await SendAsync(host)).ShouldBe(("queued", countedTries), answer);
            await gateway.AnswerAsync("204");

            (await SendAsync(host, afterSeconds: pause - 1)).State.ShouldBe("queued", answer);
            (await SendAsync(host, afterSeconds: 2)).State.ShouldBe("accepted", answer);

            (await gateway.RequestsAsync(2))
                .CountBy(request => request.Text("id"))
                .ShouldHaveSingleItem(answer)
                .Value.ShouldBe(2, answer);
        }
    }

    [Fact]
    public async Task A_number_that_the_gateway_refuses_fails()
    {
        var gateway = await SharedGatewayAsync();
        await using var host = await StartAsync(gateway.Port);
        await gateway.AnswerAsync("422");

        (await SendAsync(host)).ShouldBe(("bounced", 1));
    }

    [Fact]
    public void Settings_that_cannot_work_are_named()
    {
        var options = new GatewayOptions
        {
            Url = "http://sms.example",
            Secret = "whsec_c2hvcnQ=",
            Timeout = TimeSpan.Zero,
        };

        options
            .Problems()
            .Select(problem => problem.Split(' ')[0])
            .ShouldBe(["Gateway:Url", "Gateway:Secret", "Gateway:Timeout"]);
    }

    [Fact]
    public void A_mobile_number_is_read_however_it_is_spaced_and_one_with_a_missing_digit_is_not()
    {
        var random = new Random(34);
        string Any(params string[] choices) => choices[random.Next(choices.Length)];
        for (var round = 0; round < 1_000; round++)
        {
            var digits = $"{Any("3", "5", "7", "8", "9")}{random.Next(100_000_000):D8}";
            var typed =
                Any("0", "+84", "84", "0084", "(+84) 0")
                + string.Concat(digits.Select(digit => Any("", "", " ", ".", "-", "\u00a0") + digit));
            PhoneNumbers.Read(typed).ShouldBe($"+84{digits}", typed);
            PhoneNumbers.Read(typed[..^1]).ShouldBeNull(typed);
        }
    }

    private async Task SendsOnceAsync(string? database)
    {
        var gateway = await SharedGatewayAsync();
        await using var host = await StartAsync(gateway.Port, database);

        await Task.WhenAll(SendAsync(host), SendAsync(host));

        (await SendAsync(host)).ShouldBe(("accepted", 1));
        (await gateway.RequestsAsync(1))
            .ShouldHaveSingleItem()
            .GetProperty("payload")
            .GetRawText()
            .ShouldBe(
                """{"type":"work.waiting","timestamp":"2026-01-30T07:45:00+07:00","data":{"to":"+84900000001","count":1,"due":"2026-02-13","link":"https://quytrinh.example/work"}}"""
            );
    }

    private async Task<GatewayPeer> SharedGatewayAsync()
    {
        var gateway = await scenes.OnceAsync(() => GatewayPeer.StartAsync(Repository.FreePort()));
        await gateway.ResetAsync();
        return gateway;
    }

    private static async Task<TimersHost> StartAsync(int port, string? database = null)
    {
        // the gateway refuses a signature that is not of its own time
        var host = await TimersHost.StartAsync(
            smtp: GatewayPeer.Settings(port),
            postgres: database,
            realTime: TimeProvider.System.GetUtcNow()
        );
        var secretary = host.ViewerOf(TimersHost.Secretary);
        await host.Get<IDatabase>()
            .WriteAsync([new Statement($"update persons set email = null where id = {secretary.Person}").With()]);
        await host.Get<IDatabase>()
            .WriteAsync([MailChoiceStore.BuildSetCall(secretary.Person, new(MailRhythm.Daily, "+84900000001"))]);
        await host.OpenCeremonyAsync(new(2026, 1, 5));
        await host.MoveToAsync("2026-01-30T08:00");
        return host;
    }

    private static async Task<(string State, int Tries)> SendAsync(TimersHost host, int afterSeconds = 0)
    {
        host.Time.Advance(TimeSpan.FromSeconds(afterSeconds));
        await host.Get<MessageSender>().SendDueAsync();
        var latest = (await host.EnvelopesAsync()).Last(row => row.Kind == MailKinds.Message);
        return (latest.State, latest.Attempts);
    }
}
