using System.Net;
using System.Text.RegularExpressions;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports.Leading;

[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class SqliteCalendarFeedTests(LivedInHost host) : CalendarFeedTests(host);

[Trait("needs", "postgres")]
[Collection<WithLivedInDemoOnPostgres>]
[Trait("group", "slow")]
public sealed class PostgresCalendarFeedTests(LivedInPostgresHost host) : CalendarFeedTests(host);

public abstract class CalendarFeedTests(AHost host)
{
    [Fact]
    public async Task A_calendar_program_reads_deadlines_and_meetings_until_the_feed_is_revoked()
    {
        var secretary = TheRecords.SecretaryOf(12);
        var page = await Visitor.AtAsync(host, secretary, "/account?open=feed");
        await page.PostAsync("feed", ("act", "renew"));
        var replaced = new Uri(page.Values("#f-feed").Single()).PathAndQuery;
        await page.PostAsync("feed", ("act", "renew"));
        var feed = new Uri(page.Values("#f-feed").Single()).PathAndQuery;

        using var head = new HttpRequestMessage(HttpMethod.Head, feed);
        (await host.Anonymous.SendAsync(head)).Content.Headers.ContentType!.MediaType.ShouldBe("text/calendar");
        var calendar = await host.Anonymous.GetStringAsync(feed);
        calendar.ShouldContain("REFRESH-INTERVAL;VALUE=DURATION:PT1H");
        var events = await EventsAsync(calendar);
        events.ShouldContain(line => Regex.IsMatch(line, @"^2026-\d\d-\d\d \| Hạn: "));
        events.ShouldContain(line => Regex.IsMatch(line, @"^202\d-\S+ \| Sinh hoạt"));

        await page.PostAsync("feed", ("act", "revoke"));
        foreach (var address in new[] { replaced, feed, "/calendar.ics" })
            (await host.Anonymous.GetAsync(address)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    private static async Task<IReadOnlyList<string>> EventsAsync(string calendar)
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder.File("feed.ics"), calendar);
        await using var reader = ChildProcess.Start(
            "node",
            [Path.Combine(Repository.Peers, "calendar.mjs"), folder.File("feed.ics")]
        );
        await reader.WaitForExitAsync();
        reader.ExitCode.ShouldBe(0, string.Join('\n', reader.Lines));
        return reader.Lines;
    }
}
