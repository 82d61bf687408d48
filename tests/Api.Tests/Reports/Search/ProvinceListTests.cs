using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Search;

/// <summary>What only shows with 135 communes and 5,346 cells.</summary>
[Trait("group", "stress")]
public sealed class ProvinceListTests(AWholeProvince host) : IClassFixture<AWholeProvince>
{
    [Fact]
    public async Task A_cell_is_found_by_its_commune()
    {
        var officer = await Visitor.SignInAsync(host, "chuyenvien.tinh");
        await officer.OpenAsync("/search");
        await officer.PostAsync("", ("q", "tổ dân phố 3 phường Đức Phong"));

        officer.Texts(".best .whole").ShouldBe(["Chi bộ tổ dân phố 3"]);
        officer.Texts(".best li").ShouldAllBe(hit => hit.Contains("Đảng bộ phường Đức Phong"));
    }

    [Fact]
    public async Task A_member_is_found_in_one_of_hundreds_of_namesake_cells()
    {
        await host.Factory.Services.GetRequiredService<SearchIndexer>().CatchUpAsync();
        var officer = await Visitor.SignInAsync(host, "chuyenvien.tinh");
        await officer.OpenAsync("/search");
        await officer.PostAsync("", ("q", "Huỳnh Thị thôn Tân Lập"));

        var members = officer.Texts(".best li").Except(["Xem thêm"]).ToArray();
        members.ShouldNotBeEmpty();
        members.ShouldAllBe(hit => hit.Contains("Huỳnh Thị") && hit.Contains("thôn Tân Lập"));
    }

    [Fact]
    public async Task Meetings_are_summed_by_commune_and_lead_down_to_the_cells()
    {
        var officer = await Visitor.SignInAsync(host, "chuyenvien.tinh");
        await officer.OpenAsync("/figures?tab=meetings");

        var owed = officer
            .Texts("tbody td:last-child")
            .Select(share => share.Split('/')[1])
            .Select(int.Parse)
            .ToArray();
        (owed.Length, owed.Sum()).ShouldBe((139, 5_346));
        await officer.FollowAsync("Đảng bộ xã Sơn Hà");
        officer.Texts("tbody th").Length.ShouldBe(3);
    }

    [Fact]
    public async Task The_campaigns_of_other_communes_do_not_push_ones_own_off_the_first_page()
    {
        await host.Factory.Services.GetRequiredService<CampaignLauncher>().RunAsync();
        var province = await (await host.AsAsync("chuyenvien.tinh")).GetAsync("/api/campaigns").JsonAsync();
        var commune = await (await host.AsAsync("tochuc.xa01")).GetAsync("/api/campaigns").JsonAsync();

        province.Items().Length.ShouldBe(50);
        province.Text("next").ShouldNotBeEmpty();
        commune.Items().Length.ShouldBeInRange(1, 10);
    }
}
