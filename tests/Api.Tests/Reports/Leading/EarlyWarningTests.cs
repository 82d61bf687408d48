using System.Text.Json;
using System.Web;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "slow")]
public sealed class SqliteEarlyWarningTests(LivedInHost host) : EarlyWarningTests(host), IClassFixture<LivedInHost>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresEarlyWarningTests(LivedInPostgresHost host)
    : EarlyWarningTests(host),
        IClassFixture<LivedInPostgresHost>;

/// <summary>In the demo, an officer of the company's committee has a task whose statutory limit ends on 07/01.</summary>
public abstract class EarlyWarningTests(AHost host)
{
    private const string Leader = "bithu.congty";
    private const string Number = "KN 2025/0002";
    private const string Button = ".task-follow-up a";

    [Theory]
    [InlineData(Leader)]
    [InlineData("bithu.tinh")]
    public async Task The_brief_names_the_case_its_assignee_and_the_reason(string reader)
    {
        var (id, assignee) = await CaseAsync();

        var brief = (await host.MailsSinceAsync(DemoProvince.Start)).To(reader)[0].Text;

        brief.ShouldMatch(
            $"{Number}\\)\n.*\nĐang chờ {assignee.Text("name")}.*\nHạn pháp định: 07/01/2026\n"
                + $"Có thể trễ hạn pháp định.*\nCòn 2 ngày làm việc\nXem và đôn đốc: \\S+/cases/{id}\n"
        );
    }

    [Fact]
    public async Task A_leader_follows_up_from_the_case_before_the_deadline_and_reads_the_answer_there()
    {
        var (id, assignee) = await CaseAsync();
        var leader = await Visitor.AtAsync(host, Leader, $"/cases/{id}");
        await leader.OpenAsync(leader.Values(Button, "href").ShouldHaveSingleItem());
        leader.Text.ShouldNotContain("việc quá hạn");

        await leader.PostAsync(
            "urge",
            ("message", "Làm kịp hạn."),
            ("asks", "new-day"),
            ("people", $"{assignee.Id("person")}")
        );

        leader.Text.ShouldContain("Đã gửi lời đôn đốc");
        leader.Texts(Button).ShouldBeEmpty("one follow-up a day");
        var user = assignee.Text("userName");
        await host.Get<OutboxSender>().SendDueAsync();
        (await host.MailsSinceAsync(DemoProvince.Start)).To(user)[^1].Subject.ShouldEndWith("đôn đốc 1 việc");
        (await Visitor.AtAsync(host, user, "/work")).Text.ShouldContain("Làm kịp hạn.");
        (
            await host.TryAsync(user, "/api/urgings/2026-01-05/answer", new { promisedDay = "2026-01-06" })
        ).EnsureSuccessStatusCode();
        await leader.OpenAsync($"/cases/{id}");
        leader.Text.ShouldContain("Hẹn xong ngày 06/01/2026");
        await leader.OpenAsync("/?unit=15");
        leader.Texts(".rows > li > a").ShouldContain("Hẹn 06/01");
    }

    [Fact]
    public async Task The_list_and_the_task_page_offer_a_follow_up_before_the_deadline()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/cases?due=open&organisation=2");
        var address = page.Values(".late-work .acts a", "href").First(href => href.Contains("/urge"));
        var id = HttpUtility.ParseQueryString(address)["case"];

        await page.OpenAsync(address);
        page.Values("[name=people]").ShouldNotBeEmpty();
        await page.OpenAsync($"/cases/{id}");
        await page.OpenAsync(page.Values(".now-card:has(.task-follow-up) > a", "href")[0]);
        page.Texts(Button).ShouldBe(["Đôn đốc"]);
    }

    [Theory]
    [InlineData("bithu.trungtam")]
    [InlineData("kiemphieu.xa01")]
    public async Task Somebody_who_does_not_lead_the_assignee_cannot_follow_up_before_the_deadline(string user)
    {
        var (id, assignee) = await CaseAsync();
        var followUp = new
        {
            people = new[] { assignee.Id("person") },
            message = "Làm ngay.",
            asks = "nothing",
        };

        (await host.GetAsync(user, $"/api/late/urge?case={id}")).Items("receivers").ShouldBeEmpty();
        await host.TryAsync(user, $"/api/late/urge?case={id}", followUp).ProblemAsync(422, "nobody-to-urge");
    }

    private async Task<(string Id, JsonElement Assignee)> CaseAsync()
    {
        var cases = await host.GetAsync(Leader, "/api/cases?procedure=admission&organisation=15");
        var id = cases.Items().Single(row => row.Text("number") == Number).Text("id");
        var task = (await host.GetAsync(Leader, $"/api/cases/{id}")).Items("openWorkItems").Single();
        return (id, task.Items("assignees")[0]);
    }
}
