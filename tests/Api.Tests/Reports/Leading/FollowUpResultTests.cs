using Procedures.Api.Host.Demo;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "slow")]
public sealed class SqliteFollowUpResultTests(LivedInHost host) : FollowUpResultTests(host), IClassFixture<LivedInHost>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresFollowUpResultTests(LivedInPostgresHost host)
    : FollowUpResultTests(host),
        IClassFixture<LivedInPostgresHost>;

/// <summary>In the demo, one assignee in the first commune has had a follow-up and has promised 09/01.</summary>
public abstract class FollowUpResultTests(AHost host)
{
    private const string Leader = "bithu.tinh";

    [Fact]
    public async Task A_leader_sees_who_answered_and_who_missed_a_promise_on_the_page_and_in_the_brief()
    {
        await host.Factory.Services.SwitchOffAllButAsync();
        var page = await Visitor.AtAsync(host, Leader, "/");
        page.Texts(".urged-sum a").ShouldBe(["Đã đôn đốc 1 người, 1 đã trả lời"]);
        const string Answer = $"trả lời, hẹn 09/01: “{DemoEvents.FollowUpAnswer}”";
        page.Texts(".urged-sum small").ShouldHaveSingleItem().ShouldEndWith(Answer);
        page.Texts(".heat .follow a").ShouldBe(["Hẹn 09/01", "Đôn đốc", "Đôn đốc"]);
        var silent = (await host.GetAsync("bithu.thon1", "/api/me")).Id("person");
        await page.OpenAsync($"/units/1/urge?due=late&holder={silent}");
        await page.PostAsync("urge", ("message", "Đề nghị làm ngay."), ("asks", "reason"), ("people", $"{silent}"));

        await host.MoveClockAsync("2026-01-12");

        const string Tally = "Đã đôn đốc 2 người, 1 đã trả lời, 1 lỡ hẹn";
        var brief = (await host.MailsSinceAsync(new(2026, 1, 12))).To(Leader)[0].Text;
        brief.ShouldContain(Tally);
        brief.ShouldContain(Answer);
        await page.OpenAsync("/");
        page.Texts(".follow .missed").ShouldBe(["Lỡ hẹn 09/01"]);
        await page.FollowAsync(Tally);
        page.Texts(".rows > li > a").ShouldBe(["Lỡ hẹn 09/01", "Chờ trả lời"]);
        page.Text.ShouldContain(DemoEvents.FollowUpAnswer);
        await page.OpenAsync($"/?unit={DemoAdmission.SisterCell}");
        page.Text.ShouldContain("Đã đôn đốc 1 người, chưa ai trả lời");

        var head = (await host.GetAsync("bithu.xa01", "/api/me")).Id("person");
        await page.OpenAsync("/units/2/urge?due=late");
        await page.PostAsync("urge", ("message", "Đề nghị chấn chỉnh."), ("asks", "nothing"), ("people", $"{head}"));
        await page.OpenAsync("/?unit=1");
        page.Page.QuerySelectorAll(".rows > li > a")
            .First(state => state.TextContent.Contains("Đã đôn đốc"))
            .GetAttribute("href")
            .ShouldBe("/cases?due=late&organisation=2", "a head answers for the whole unit");
        await page.OpenAsync("/cases?due=late&organisation=2");
        page.Texts(".late-steps .urged").ShouldContain("Đã đôn đốc ngày 12/01");

        var promised = host.Get<DemoActor>()
            .Holder(Procedures.Organisations.Roles.CellSecretary, DemoProvince.DelegatedCell)
            .Person;
        await page.OpenAsync($"/units/1/urge?due=late&holder={promised}");
        await page.PostAsync("urge", ("message", "Đã lỡ hẹn."), ("asks", "reason"), ("people", $"{promised}"));
        await page.OpenAsync("/?unit=1");
        page.Texts(".rows > li > a").ShouldContain("Lỡ hẹn 09/01, chờ trả lời");
        page.Texts(".urged").ShouldHaveSingleItem().ShouldStartWith("Trả lời lần đôn đốc ngày ");
    }
}
