using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Shared.Portal;

[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class CaseListTests(LivedInHost host)
{
    private const string Secretary = "bithu.thon1";

    [Fact]
    public async Task A_cells_rating_is_one_row_that_opens_into_its_members()
    {
        var cases = await host.GetAsync("tochuc.xa01", "/api/cases?procedure=member-rating&state=running&size=200");
        var cell = cases.Items().GroupBy(row => row.GetProperty("organisation").Id("id")).MaxBy(rows => rows.Count())!;
        var members = cell.Count();
        members.ShouldBeGreaterThan(1);
        var list = $"/cases?procedure=member-rating&state=running&organisation={cell.Key}";

        var page = await Visitor.AtAsync(host, "tochuc.xa01", list);

        page.Texts("tbody tr").ShouldHaveSingleItem().ShouldStartWith($"{members} đảng viên");
        await page.FollowAsync($"{members} đảng viên");
        cell.Select(row => $"/cases/{row.Text("id")}").ShouldBeSubsetOf(page.Values("tbody a", "href"));
    }

    [Fact]
    public async Task A_step_of_a_rating_is_one_deadline_that_unfolds_into_its_members()
    {
        var page = await Visitor.AtAsync(host, Secretary, "/cases?due=open");

        var rating = page.Page.QuerySelector(".rating").ShouldNotBeNull();

        var members = rating.QuerySelectorAll("details li").Length;
        members.ShouldBeGreaterThan(1);
        rating.QuerySelector("strong")!.TextContent.ShouldEndWith($"{members} đảng viên");
    }

    [Fact]
    public async Task Returned_tasks_are_among_those_to_do()
    {
        var page = await Visitor.AtAsync(host, Secretary, "/work");

        page.Values(".tabs a", "href").ShouldBe(["/work?box=mine", "/work?box=waiting", "/work?box=done"]);
        page.Texts(".tasks .tag").ShouldContain("Bị trả lại");
    }
}
