using System.Text.RegularExpressions;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Leading;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports;

[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class DemoReportTests(LivedInHost host)
{
    [Fact]
    public async Task The_report_of_admissions_names_the_bottleneck_its_commune_and_the_most_frequent_reason_for_a_return()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/statistics?procedure=admission");

        var sentence = page.Texts(".bottleneck").Single();
        sentence.ShouldStartWith("Thời gian chờ dồn nhiều nhất ở “Kết quả thẩm tra”: 7 việc đang chờ");
        sentence.ShouldEndWith("Trong đó 5 việc ở Đảng bộ xã Sơn Hà.");
        page.Texts(".time-bars tbody th")[0].ShouldBe("Kết quả thẩm tra");
        page.Texts(".returns small")[0].ShouldBe("3 × Lý lịch chưa ghi rõ nơi công tác trước năm 2020.");
        page.Texts(".report-tiles li")[2].ShouldContain("1 hồ sơ đến hạn trong 7 ngày tới");
    }

    [Fact]
    public async Task The_ten_longest_waits_are_in_view_and_the_search_finds_the_others()
    {
        const string Report = "/statistics?procedure=admission";
        const string Steps = ".time-bars th a[href*='by=step']";
        var page = await Visitor.AtAsync(host, "bithu.tinh", Report);
        var folded = page.Texts($"details {Steps}");
        (page.Texts(Steps).Length - folded.Length).ShouldBe(10);

        await page.OpenAsync($"{Report}&row={Uri.EscapeDataString(folded[^1])}");

        page.Texts(Steps).ShouldBe([folded[^1]]);
    }

    [Fact]
    public async Task The_brief_begins_with_the_statutory_limit_states_each_problem_once_and_has_the_saved_view()
    {
        var brief = (await host.MailsSinceAsync(host.Get<CaseClock>().Today)).To("bithu.tinh").Single();

        brief.Subject.ShouldContain("1 hạn pháp định sẽ hết trong 7 ngày tới");
        Regex.Count(brief.Text, "lâu nhất 15 ngày làm việc").ShouldBe(1);
        brief.Text.ShouldContain("Đảng bộ xã Sơn Hà: 4 hồ sơ, số tiền 8.500.000 đồng");
    }

    [Fact]
    public async Task The_dashboard_shows_the_last_complete_month_and_its_statutory_news_leads_to_the_deadline()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/");
        page.Text.ShouldContain("tháng 12/2025");

        await page.FollowAsync("Đôn đốc trước hạn");

        page.Texts(".late-work > li").ShouldHaveSingleItem().ShouldContain("Phạm Văn Việt");
    }
}
