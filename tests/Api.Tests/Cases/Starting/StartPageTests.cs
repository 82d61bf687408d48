using System.Globalization;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Cases.Starting;

[Collection<WithOwnProcedures>]
public sealed class StartPageTests(AHost host)
{
    private const string Offered = ".chooser label strong";

    [Fact]
    public async Task A_situation_leads_to_the_first_form_with_what_is_known()
    {
        var secretary = await AtAsync("bithu.thon1", "/cases/start");
        await secretary.FollowAsync("Mất thẻ");
        var member = secretary.Values(".chooser input")[5];

        await secretary.PostAsync("start", ("member", member));

        secretary.Address.ShouldStartWith("/work-items/");
        secretary.Values("option[selected], input[checked]").ShouldContain(member);
        secretary.Values("option[selected], input[checked]").ShouldContain("lost");
        var name = (await host.MemberAsync(int.Parse(member, CultureInfo.InvariantCulture))).Text("name");
        var item = await host.GetAsync("bithu.thon1", "/api" + secretary.Address.Split('?', '#')[0]);
        item.GetProperty("case").Text("title").ShouldEndWith(name);
    }

    [Fact]
    public async Task A_period_that_has_its_case_is_linked_and_viewing_it_uses_no_number()
    {
        var secretary = await AtAsync("bithu.thon1", "/cases/start");
        await secretary.FollowAsync("Rà soát, sàng lọc");
        await secretary.PostAsync("start", ("organisation", $"{host.Cell}"));

        await secretary.OpenAsync("/cases/start");

        secretary.Text.ShouldContain("2026/0001 cho năm 2026");
        secretary.Link("Rà soát, sàng lọc")!.ShouldNotContain("/start");
        secretary.Link("Đại hội đảng bộ").ShouldBeNull();
    }

    [Fact]
    public async Task The_list_of_members_does_not_show_who_has_a_restricted_case()
    {
        var secretary = await AtAsync("bithu.thon1", "/cases/start/leaving");
        var officer = await AtAsync("tochuc.trungtam", $"/cases/start/leaving?organisation={host.Cell}");
        var before = officer.Text;

        await secretary.PostAsync("start", ("member", secretary.Values(".chooser input")[^1]));
        await officer.OpenAsync(officer.Address);

        secretary.Address.ShouldStartWith("/work-items/");
        officer.Text.ShouldBe(before);
    }

    [Fact]
    public async Task The_officer_of_a_commune_dissolves_cells_and_not_the_commune()
    {
        var officer = await AtAsync("tochuc.xa01", "/cases/start/cell-dissolve");

        var hamlets = Enumerable.Range(6, 9).Select(hamlet => DemoPlaces.Hamlet(commune: 1, hamlet));
        officer.Texts(Offered).ShouldBe(hamlets.Select(hamlet => $"Chi bộ thôn {hamlet}"));
        officer.Text.ShouldContain("Đảng bộ xã An Lạc");
    }

    [Fact]
    public async Task A_long_list_says_that_it_is_cut_and_the_name_of_the_cell_narrows_it()
    {
        var officer = await AtAsync("tochuc.xa01", "/cases/start/transfer");
        officer.Text.ShouldContain("Đang hiện 20 người đầu tiên");

        await officer.PostAsync("find-member", ("q", "van thon ben do"));

        officer.Texts(".chooser .under").ShouldBe(["Chi bộ thôn Bến Đò, Đảng bộ xã An Lạc"]);
        officer.Texts(Offered).ShouldAllBe(name => name.Contains("Văn"));
    }

    [Fact]
    public async Task The_province_does_not_open_a_campaign_for_one_commune()
    {
        var officer = await AtAsync("chuyenvien.tinh", "/cases/start/rating-campaign");
        officer.Texts(Offered).ShouldBe(["Đảng bộ tỉnh Lam Giang"]);

        await officer.PostAsync("start", ("organisation", $"{DemoProvince.Commune}"));

        officer.Text.ShouldContain("không được mở hồ sơ");
    }

    [Fact]
    public async Task A_second_case_of_a_suggested_procedure_is_refused_with_a_link_to_the_first()
    {
        const string Address = "/cases/start/screening-campaign";
        var province = ("organisation", $"{DemoProvince.Province}");
        var firstTab = await AtAsync("chuyenvien.tinh", Address);
        var secondTab = await AtAsync("chuyenvien.tinh", Address);

        await firstTab.PostAsync("start", province);
        await secondTab.PostAsync("start", province);
        var openedLater = await AtAsync("chuyenvien.tinh", Address);
        await openedLater.PostAsync("start", province);

        secondTab.Address.ShouldBe(firstTab.Address, "it has only repeated the first");
        openedLater.Link("Đã có hồ sơ").ShouldStartWith("/cases/");
    }

    [Theory]
    [InlineData("bithu.thon1", "/members/19", "Ốm đau", "19")]
    [InlineData("tochuc.xa01", "/organisations/18", "Một chi bộ thôi hoạt động", "18")]
    public async Task The_page_of_a_subject_starts_a_case_with_it_filled_in(
        string user,
        string page,
        string situation,
        string subject
    )
    {
        var visitor = await AtAsync(user, page);

        await visitor.FollowAsync(situation);

        visitor.Values(".chooser input[checked]").ShouldBe([subject]);
    }

    [Fact]
    public async Task A_death_leads_to_the_register_and_not_to_a_case()
    {
        var secretary = await AtAsync("bithu.thon1", "/cases/start");
        await secretary.FollowAsync("Từ trần");

        await secretary.PostAsync("choose", ("member", "19"));

        secretary.Texts("h1").ShouldBe(["Báo đảng viên từ trần"]);
    }

    [Fact]
    public async Task A_workflow_without_situations_shows_under_its_name()
    {
        var workflow = System.Text.Json.Nodes.JsonNode.Parse(
            await Definitions.JsonAsync(Definitions.Latest("cell-profile")!.VersionId) ?? ""
        )!;
        workflow["id"] = "own-1";
        workflow["definitionId"] = "own";
        workflow["name"] = "Quy trình riêng";
        workflow["customProperties"]!["procedure"]!.AsObject().Remove("situations");
        await Definitions.ImportAsync(workflow.ToJsonString(), publish: true);

        var secretary = await AtAsync("bithu.thon1", "/cases/start");

        secretary.Texts(".cases-of a").ShouldContain("Quy trình riêng");
    }

    private DefinitionStore Definitions => host.Factory.Services.GetRequiredService<DefinitionStore>();

    private Task<Visitor> AtAsync(string user, string address) => Visitor.AtAsync(host, user, address);

    [Fact]
    public async Task A_transfer_does_not_offer_the_cell_that_the_member_leaves()
    {
        const int Cell = 22;
        var id = await host.OpenAboutAsync("transfer", Cell, (await host.PlainMembersAsync(Cell))[0]);
        var item = (await host.CaseAsync(id)).Items("openWorkItems")[0].Text("id");

        var secretary = await AtAsync(TheRecords.SecretaryOf(Cell), $"/work-items/{item}/pick?field=toCell");

        secretary.Values(".chooser input").ShouldContain($"{Cell - 1}");
        secretary.Values(".chooser input").ShouldNotContain($"{Cell}");
    }
}
