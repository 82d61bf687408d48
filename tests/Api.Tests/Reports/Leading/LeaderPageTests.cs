using System.Net;
using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "slow")]
public sealed class LeaderPageTests(LivedInHost host) : IClassFixture<LivedInHost>
{
    [Theory]
    [InlineData(null, "Chưa ghi chỉ tiêu")]
    [InlineData(0, "Chỉ tiêu năm nay là 0")]
    [InlineData(12, "Chỉ tiêu 12 người")]
    [InlineData(365, "Chỉ tiêu 365 người")]
    public async Task In_the_first_week_the_page_shows_last_year_and_flags_nobody_whatever_the_target(
        int? target,
        string verdict
    )
    {
        var entry = new
        {
            unit = 2,
            kind = "target",
            figure = "admitted",
            period = "2026",
            number = target,
            source = "Nghị quyết 05",
        };
        (await host.TryAsync("tochuc.xa01", "/api/figures/entries", entry)).EnsureSuccessStatusCode();

        var page = await Visitor.AtAsync(host, "bithu.xa01", "/");

        var card = page.Texts(".target").Single();
        card.ShouldStartWith("Kết nạp năm 2025");
        card.ShouldContain(verdict);
        card.ShouldNotContain("có thể thiếu");
        page.Text.ShouldNotContain("chưa đủ");
        page.Text.ShouldNotMatch($"0/{target ?? 1}\\b|so với tiến độ|Kế hoạch đến hôm nay|kết nạp năm 2026 chậm");
        page.Texts(".target.behind").ShouldBeEmpty();
        card.ShouldContain("bình quân từ 08/10/2025");
    }

    [Fact]
    public async Task The_demo_opens_with_a_target_a_campaign_and_units_that_need_attention()
    {
        var overview = (await host.GetAsync("bithu.tinh", "/api/home")).GetProperty("overview");

        overview.Items("targets").Single().GetProperty("now").GetProperty("of").GetInt32().ShouldBePositive();
        overview.Items("campaigns").ShouldNotBeEmpty();
        overview.Items("attention").ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData("bithu.tinh")]
    [InlineData("bithu.xa01")]
    public async Task The_curves_of_admissions_and_overdue_tasks_span_a_year(string leader)
    {
        var home = await Visitor.AtAsync(host, leader, "/");
        var figures = await Visitor.AtAsync(host, leader, "/figures?tab=comparison");

        var curves = home.Values(".overall polyline", "points").Select(points => points.Split(' ').Length);
        curves.ShouldBe([12, 12]);
        figures.Texts("#months small").Length.ShouldBeGreaterThanOrEqualTo(12);
    }

    [Fact]
    public async Task Each_figure_of_the_board_is_listed_once()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/figures");
        var shown = page.Values("tbody tr[id]", "id");

        var lines = (await host.GetAsync("bithu.tinh", "/api/figures")).Items("lines");
        shown.ShouldBe(lines.Select(line => line.Text("id")!), ignoreOrder: true);
    }

    [Fact]
    public async Task A_long_list_of_overdue_tasks_is_grouped_and_the_groups_add_up()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/cases?due=late");

        var inGroups = page.Texts(".part-head a").Sum(count => int.Parse(count.Split(' ')[0]));

        page.Texts(".head h2").ShouldBe([$"{inGroups} việc quá hạn"]);
        await page.FollowAsync("Từng việc");
        page.Texts(".late-work > li:not(.rating)").Length.ShouldBe(inGroups);
    }

    [Fact]
    public async Task A_cell_is_not_blamed_for_overdue_tasks_assigned_to_the_reader()
    {
        const string Reader = "bithu.trungtam";
        var name = (await host.GetAsync(Reader, "/api/me")).Text("name")!;
        var page = await Visitor.AtAsync(
            host,
            Reader,
            $"/cases?due=late&organisation={DemoProvince.MainCell}&each=true"
        );
        page.Texts(".held-by").ShouldContain(holder => holder.Contains(name));

        var ofCell = new List<string>();
        foreach (var address in new[] { "/", $"/?unit={DemoProvince.MainCommittee}&by=late" })
        {
            await page.OpenAsync(address);
            ofCell.AddRange(
                page.Values($"main a[href^='/cases?due=late&organisation={DemoProvince.MainCell}']", "href")
            );
        }

        ofCell.ShouldNotBeEmpty();
        foreach (var list in ofCell.Distinct())
        {
            await page.OpenAsync($"{list}&each=true");
            page.Texts(".held-by").ShouldNotContain(holder => holder.Contains(name));
        }
    }

    [Fact]
    public async Task A_unit_is_compared_with_its_peers_only_for_readers_who_can_see_them()
    {
        (await host.GetAsync("bithu.tinh", "/api/units/2")).Items("figures")[0].Text("rank").ShouldNotBeNull();
        var own = (await host.GetAsync("bithu.xa01", "/api/units/2")).Items("figures")[0];
        (own.Text("rank"), own.GetProperty("above").ValueKind).ShouldBe((null, JsonValueKind.Null));
        foreach (
            var address in new[]
            {
                "/?unit=1",
                "/?unit=1&by=late",
                "/?unit=1&sort=late",
                "/organisations/1",
                "/figures?unit=1&tab=meetings",
                "/units/1/urge",
                "/cases?due=late&organisation=1",
                "/figures/list/paused?unit=1",
                "/statistics?organisation=1",
            }
        )
            (await Visitor.AtAsync(host, "bithu.xa01", address)).Status.ShouldBe(HttpStatusCode.NotFound, address);
    }

    [Fact]
    public async Task The_statistics_show_the_reason_for_a_return_and_each_step_of_the_diagram_links_to_its_cases()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/statistics?procedure=admission");
        page.Values(".on-desk .card a", "href")
            .ShouldBe(page.Values(".time-bars th a[href*='by=step']", "href"), ignoreOrder: true);

        await page.OpenAsync(page.Values("a[href$='only=returned']", "href")[0]);

        var reasons = DemoAdmission.All.Select(admission => $"Trả lại: {admission.Detour?.Reason}");
        reasons.ShouldContain(page.Texts(".rows .urged")[0]);
    }

    [Fact]
    public async Task A_year_of_which_few_are_rated_is_not_compared_with_the_last()
    {
        var rating = JsonSerializer.Serialize(
            new
            {
                year = 2026,
                @object = "member",
                grade = "good",
            }
        );
        var now = host.Get<CaseClock>().Now;
        await host.Get<IDatabase>()
            .WriteAsync([
                StepStatements.AddRecord.With(
                    "rating",
                    16,
                    null,
                    "/1/2/3/4/",
                    now.Day,
                    null,
                    now,
                    "import",
                    null,
                    null,
                    rating
                ),
            ]);

        var partial = await Visitor.AtAsync(host, "bithu.tinh", "/ratings?year=2026");
        var whole = await Visitor.AtAsync(host, "bithu.tinh", "/ratings?year=2025");

        partial.Text.ShouldContain("chưa đủ");
        partial.Texts(".key").Single().ShouldNotContain("năm trước");
        whole.Texts(".key").Single().ShouldContain("năm trước");
        (await ExportedShareBeforeAsync(2026)).ShouldBeEmpty();
        (await ExportedShareBeforeAsync(2025)).ShouldNotBeEmpty();

        async Task<string> ExportedShareBeforeAsync(int year)
        {
            var table = await ExportedWorkbook.ExportAsync(await host.AsAsync("bithu.tinh"), "ratings", new { year });
            var column = table.Header.First(title => title.EndsWith("năm trước (%)", StringComparison.Ordinal));
            return table.Column(column)[^1];
        }
    }

    [Fact]
    public async Task An_email_frequency_that_the_office_stops_allowing_is_neither_offered_nor_kept()
    {
        var page = await Visitor.AtAsync(host, "bithu.thon1", "/account?open=mail");
        await page.PostAsync("choose", ("rhythm", "weekly"));
        page.Values("[name=rhythm][checked]").ShouldBe(["weekly"]);
        var administrator = await host.AsAsync("quantri");
        const string Rule = "rule/digest.allow-weekly";
        await administrator.SaveOverrideAsync(
            Rule,
            await administrator.OverrideRequestAsync(
                Rule,
                "2026-01-05",
                ("on", false),
                ("sentence", "Không được chọn nhận thư hằng tuần")
            )
        );

        await page.PostAsync("choose", ("rhythm", "weekly"));

        page.Texts(".errors").ShouldNotBeEmpty();
        await page.OpenAsync("/account?open=mail");
        page.Values("[name=rhythm]").ShouldBe(["daily", "urgent"]);
        page.Values("[name=rhythm][checked]").ShouldBe(["daily"]);
    }

    [Fact]
    public async Task The_outbox_is_searched_by_person_kind_and_day()
    {
        var name = (await host.GetAsync("bithu.tinh", "/api/me")).Text("name");
        var page = await Visitor.AtAsync(host, "quantri", "/administration/outbox");
        await page.PostAsync("search", ("q", name), ("kind", "brief"), ("day", "32/12/2025"));
        page.Texts(".errors").ShouldNotBeEmpty();
        page.Values("#q").ShouldBe([name]);

        await page.PostAsync("search", ("q", TextFolding.Fold(name)), ("kind", "brief"), ("day", "29/12/2025"));

        page.Texts("tbody tr").ShouldHaveSingleItem().ShouldMatch($"29/12/2025.*{name}.*Bản tin tuần");
    }
}
