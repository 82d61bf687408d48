using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "slow")]
public sealed class SqliteFollowUpTests(LivedInHost host) : FollowUpTests(host), IClassFixture<LivedInHost>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresFollowUpTests(LivedInPostgresHost host)
    : FollowUpTests(host),
        IClassFixture<LivedInPostgresHost>;

/// <summary>Each test uses a different assignee of the demo's overdue tasks.</summary>
public abstract class FollowUpTests(AHost host)
{
    private const string Leader = "bithu.tinh";
    private const string Message = "Đề nghị xong <b>trước</b> thứ Sáu.";

    [Fact]
    public async Task The_assignee_answers_and_the_leader_reads_it_in_the_list_and_in_the_case()
    {
        var person = await PersonAsync("bithu.thon1");
        var leader = await Visitor.AtAsync(host, Leader, $"/units/1/urge?due=late&holder={person}");
        await FollowUpAsync(leader, person);
        leader.Text.ShouldContain("chưa trả lời");

        var assignee = await Visitor.AtAsync(host, "bithu.thon1", "/");
        await assignee.FollowAsync("đôn đốc");
        assignee.Text.ShouldContain(Message);
        await assignee.PostAsync("answer", ("urged-on", "2026-01-05"), ("answer", "Chờ xác minh"), ("day", "2/1/2026"));
        assignee.Text.ShouldContain("từ hôm nay trở đi");
        assignee.Texts("textarea").ShouldBe(["Chờ xác minh"]);
        await assignee.PostAsync("answer", ("urged-on", "2026-01-05"), ("answer", "Chờ xác minh"), ("day", "9/1/2026"));

        await leader.OpenAsync($"/cases?due=late&holder={person}");
        leader.Text.ShouldContain("Hẹn xong ngày 09/01/2026. Chờ xác minh");
        await leader.OpenAsync($"{leader.Values(".rows .text a", "href")[0]}?tab=history");
        leader.Text.ShouldContain(Message);
        leader.Text.ShouldContain("Chờ xác minh");
        await host.Get<OutboxSender>().SendDueAsync();
        (await host.MailsSinceAsync(DemoProvince.Start)).To("bithu.thon1")[^1].Text.ShouldContain(Message);
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task Concurrent_follow_ups_by_two_leaders_send_one_email()
    {
        var person = await PersonAsync("tochuc.xa01");
        Visitor[] leaders =
        [
            await Visitor.AtAsync(host, Leader, "/units/1/urge?due=late&holders=true"),
            await Visitor.AtAsync(host, "bithu.xa01", "/units/2/urge?due=late"),
        ];

        await Task.WhenAll(leaders.Select(leader => FollowUpAsync(leader, person)));

        leaders.Count(leader => leader.Text.Contains("Đã đôn đốc 1 người")).ShouldBe(1);
        leaders.Single(leader => leader.Text.Contains("Chưa gửi")).Texts("textarea").ShouldBe([Message]);
        (await MailsToAsync(person)).ShouldBe(1);
    }

    [Fact]
    public async Task A_follow_up_skips_a_person_who_left_their_post_after_the_preview()
    {
        var leaver = await PersonAsync("vanthu.xa01");
        var officer = await PersonAsync("tochuc.trungtam");
        var leader = await Visitor.AtAsync(host, Leader, "/units/1/urge?due=late&holders=true");
        leader.Values("[name=people]").ShouldContain($"{leaver}");
        await host.DoAsync(
            TheRecords.Province,
            $"/api/members/{leaver}/end",
            new { state = "deceased", from = "2026-01-02" }
        );

        await FollowUpAsync(leader, leaver, officer);

        leader.Text.ShouldMatch("Đã đôn đốc 1 người.*Không gửi 1 người");
        (await MailsToAsync(leaver), await MailsToAsync(officer)).ShouldBe((0, 1));
    }

    [Theory]
    [InlineData("bithu.trungtam")]
    [InlineData("kiemphieu.xa01")]
    public async Task Nobody_can_follow_up_or_reassign_the_tasks_of_a_person_they_do_not_lead(string user)
    {
        var person = await PersonAsync("thuongtruc.xa01");
        var unit = (await host.GetAsync(user, "/api/late")).GetProperty("unit").Id("id");
        var page = await Visitor.AtAsync(host, user, $"/units/{unit}/urge?due=late&holders=true");
        await FollowUpAsync(page, person);
        (await MailsToAsync(person)).ShouldBe(0);

        await page.OpenAsync($"/work/hand-over?due=late&holder={person}&to={await PersonAsync("tochuc.xa01")}");
        await page.PostAsync("hand-over", ("reason", "Thử"));
        page.Texts(".errors").ShouldNotBeEmpty();
    }

    [Fact]
    public async Task A_leader_reassigns_all_overdue_tasks_of_an_assignee_to_a_colleague()
    {
        var person = await PersonAsync("bithu.trungtam");
        var leader = await Visitor.AtAsync(host, Leader, $"/work/hand-over?due=late&organisation=4&holder={person}");
        var cases = leader.Values(".late-lines a", "href");
        cases.ShouldNotBeEmpty();
        await leader.FollowAsync((await host.GetAsync("thuongtruc.trungtam", "/api/me")).Text("name")!);
        await leader.PostAsync("hand-over", ("reason", ""));
        leader.Texts(".errors").ShouldNotBeEmpty();

        await leader.PostAsync("hand-over", ("reason", "Bí thư đi học"));

        cases.ShouldBeSubsetOf(leader.Values(".rows .text a", "href"));
        (await host.GetAsync(Leader, $"/api/late?organisation=4&holder={person}")).Items().ShouldBeEmpty();
    }

    [Fact]
    public async Task A_follow_up_of_a_unit_goes_to_its_head_who_answers_for_the_tasks_of_others()
    {
        const string commune = "/api/late/urge?organisation=2";
        var head = await PersonAsync("bithu.xa01");
        var toHeads = await ReceiversAsync(commune);
        var toHolders = await ReceiversAsync($"{commune}&holders=true");
        toHolders.ShouldContain(await PersonAsync("bithu.thon1"));
        toHeads.Intersect(toHolders).ShouldNotContain(await PersonAsync("bithu.thon1"));
        toHeads[0].ShouldBe(head);
        (await ReceiversAsync("/api/late/urge")).ShouldContain(head);

        await host.DoAsync(
            Leader,
            commune,
            new
            {
                people = new[] { head },
                message = Message,
                asks = "new-day",
            }
        );
        var received = (await host.GetAsync("bithu.xa01", "/api/urgings")).Items().ShouldHaveSingleItem();
        received.GetProperty("othersHoldSome").GetBoolean().ShouldBeTrue();
        var promise = new { answer = "Đang đôn đốc chi bộ", promisedDay = "2026-01-12" };
        (await host.TryAsync("bithu.xa01", "/api/urgings/2026-01-05/answer", promise)).EnsureSuccessStatusCode();

        var late = await host.GetAsync(Leader, $"/api/late?holder={await PersonAsync("bithu.thon1")}");
        late.Items()
            .SelectMany(item => item.Items("urgings"))
            .ShouldContain(line => line.GetString()!.Contains("12/01/2026. Đang đôn đốc chi bộ"));
    }

    [Fact]
    public async Task An_API_user_who_leads_nobody_can_neither_follow_up_nor_reassign()
    {
        const string teller = "kiemphieu.xa01";
        var assignee = await PersonAsync("thuongtruc.xa01");
        var followUp = new
        {
            people = new[] { assignee },
            message = Message,
            asks = "nothing",
        };

        await host.TryAsync(teller, $"/api/late/urge?holder={assignee}", followUp).ProblemAsync(422, "nobody-to-urge");
        await host.TryAsync(
                teller,
                $"/api/late/hand-over?holder={assignee}",
                new { to = "tochuc.xa01", reason = "Thử" }
            )
            .ProblemAsync(422, "nothing-to-hand-over");
    }

    [Fact]
    public async Task A_figure_is_followed_up_and_answered_although_nothing_is_late()
    {
        const string Head = "bithu.congty";
        var unit = host.Get<ReferenceDataCache>()
            .Current.Directory.PostsOf(new(await PersonAsync(Head)), DemoProvince.Start)
            .First()
            .Organisation;
        var leader = await Visitor.AtAsync(host, Leader, $"/figures/list/admitted?unit={unit}&period=2025");
        await leader.FollowAsync("Đôn đốc");
        var form = leader.Address;
        var figure = leader.Texts("[name=figures][checked] + label").ShouldHaveSingleItem();
        (string, string)[] typed =
        [
            ("person", leader.Values("[name=person][checked]").Single()),
            ("message", "Một <b>\r\nHai"),
            ("asks", "reason"),
        ];
        await leader.PostAsync("urge", typed);
        leader.Text.ShouldContain("chọn ít nhất một nội dung");
        leader.Texts("textarea").ShouldBe(["Một <b> Hai"]);

        await leader.PostAsync("urge", [.. typed, ("figures", "board/admitted")]);

        leader.Text.ShouldContain("Chờ trả lời");
        await host.Get<OutboxSender>().SendDueAsync();
        var mail = (await host.MailsSinceAsync(DemoProvince.Start)).To(Head)[^1];
        mail.Subject.ShouldEndWith(figure);
        mail.Text.ShouldContain("Một <b>\nHai");
        mail.Html.ShouldMatch(@"&lt;b&gt;\s*<br ?/?>\s*Hai");

        var head = await Visitor.AtAsync(host, Head, "/work");
        head.Text.ShouldContain(figure);
        await head.PostAsync("answer", ("urged-on", "2026-01-05"), ("answer", "Thiếu nguồn"), ("day", "20/1/2026"));
        await leader.OpenAsync($"/?unit={unit}");
        leader.Text.ShouldMatch("Thiếu nguồn ?Hẹn 20/01");
        leader.Text.ShouldMatch(@"Đã đôn đốc \d+ người, \d+ đã trả lời");

        await leader.OpenAsync(form);
        await leader.PostAsync("urge", [.. typed, ("figures", "board/admitted")]);
        leader.Text.ShouldContain("Chưa gửi");
        (await MailsToAsync(await PersonAsync(Head))).ShouldBe(1);
    }

    [Fact]
    public async Task The_sanctions_figure_is_not_offered_for_follow_up_and_a_teller_cannot_follow_up()
    {
        var preview = await host.GetAsync(Leader, "/api/units/1/urge?figure=board");
        var offered = preview.Items("figures").Select(figure => figure.Text("id")).ToList();

        offered.ShouldContain("board/admitted");
        offered.ShouldNotContain("board/disciplined");
        await host.TryAsync("kiemphieu.xa01", "/api/units/2/urge", new { }).ProblemAsync(404, "not-found");
    }

    private async Task<int[]> ReceiversAsync(string preview) =>
        [
            .. (await host.GetAsync(Leader, preview))
                .Items("receivers")
                .Select(row => row.GetProperty("holder").Id("person")),
        ];

    private async Task<int> PersonAsync(string user) => (await host.GetAsync(user, "/api/me")).Id("person");

    private Task<long> MailsToAsync(int person) =>
        host.CountAsync($"select count(*) from outbox where kind = 'urging' and person = {person}");

    private static Task FollowUpAsync(Visitor leader, params int[] people) =>
        leader.PostAsync(
            "urge",
            [("message", Message), ("asks", "new-day"), .. people.Select(person => ("people", $"{person}"))]
        );
}
