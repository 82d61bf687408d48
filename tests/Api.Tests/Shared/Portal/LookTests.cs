using System.Net;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Shared.Portal;

/// <summary>What the frame and the main pages put first. The journeys check how they are laid out.</summary>
[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class LookTests(LivedInHost host)
{
    [Fact]
    public async Task My_tasks_are_grouped_by_urgency()
    {
        var page = await Visitor.AtAsync(host, "bithu.thon1", "/work");

        page.Texts(".group h2").ShouldBe(["Quá hạn", "Tuần này", "Sau đó"]);
        page.Texts(".task-groups > section:first-child .clock").ShouldAllBe(words => words.StartsWith("Quá hạn"));
        page.Texts(".task-groups > section + section .clock.late").ShouldBeEmpty();
    }

    [Fact]
    public async Task A_short_list_of_tasks_has_no_filters_and_no_boxes()
    {
        var page = await Visitor.AtAsync(host, "tochuc.xa01", "/work");

        page.Texts(".task").Length.ShouldBeInRange(1, 9);
        page.Texts(".inbox-filters, .pick, .bulk").ShouldBeEmpty();
    }

    [Fact]
    public async Task A_decided_admission_says_so_above_its_tabs()
    {
        var page = await Visitor.AtAsync(host, "bithu.thon1", "/cases?procedure=admission&state=finished");
        var admitted = page.Page.QuerySelectorAll("tbody tr").First(row => row.TextContent.Contains("Đã kết nạp"));

        await page.OpenAsync(admitted.QuerySelector("a")!.GetAttribute("href")!);

        page.Texts(".now-card:has(+ .tabs) h2").ShouldBe(["Đã kết nạp"]);
        page.Texts(".phases [aria-current]").ShouldBeEmpty();
    }

    [Fact]
    public async Task The_dashboard_begins_with_four_figures_that_each_open_a_list()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/");

        page.Values(".head + .key > li a", "href").Length.ShouldBe(4);
    }

    [Theory]
    [InlineData("/members")]
    [InlineData("/nowhere")]
    [InlineData("/designer/admission")]
    public async Task A_page_of_the_demo_says_that_its_names_are_fictional(string address)
    {
        var page = await Visitor.AtAsync(host, "quantri", address);

        page.Texts(".demo-mark").ShouldHaveSingleItem().ShouldContain("giả định");
    }

    [Fact]
    public async Task The_host_serves_the_font_and_a_browser_may_keep_it()
    {
        var font = await host.Anonymous.GetAsync("/portal-app/inter-vietnamese.woff2");

        font.StatusCode.ShouldBe(HttpStatusCode.OK);
        font.Headers.CacheControl!.MaxAge.ShouldBe(TimeSpan.FromDays(30));
    }
}
