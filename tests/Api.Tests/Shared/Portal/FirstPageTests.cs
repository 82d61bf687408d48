using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Shared.Portal;

[Collection<WithShippedProcedures>]
public sealed class FirstPageTests(AHost host)
{
    [Theory]
    [InlineData("bithu.thon1", "/organisations/4", "Chi bộ, Việc của tôi, Lập hồ sơ, Hồ sơ, Đảng viên")]
    [InlineData("tochuc.xa01", "/", "Bảng tình hình, Việc của tôi, Lập hồ sơ, Hồ sơ")]
    [InlineData("bithu.xa01", "/", "Bảng tình hình, Việc của tôi, Hồ sơ, Đợt công tác")]
    [InlineData("vanthu.xa01", "/work", "Việc của tôi, Hồ sơ, Sổ văn bản, Đợt công tác")]
    [InlineData("giupdo.thon1", "/work", "Việc của tôi, Hồ sơ, Về tôi")]
    public async Task The_first_page_and_the_bottom_bar_follow_the_post(string user, string page, string bar)
    {
        var visitor = await Visitor.AtAsync(host, user, "/");

        visitor.Address.ShouldBe(page);
        visitor.Texts(".bar > ul > li > a").ShouldBe(bar.Split(", "));
    }

    [Theory]
    [InlineData("bithu.thon1")]
    [InlineData("tochuc.trungtam")]
    [InlineData("bithu.trungtam")]
    [InlineData("vanthu.trungtam")]
    public async Task A_question_is_on_the_first_page_of_the_colleague_and_of_nobody_else(string user)
    {
        var id = (await host.OpenAdmissionAsync()).Text("id");
        var asker = user == host.Secretary ? "tochuc.trungtam" : host.Secretary;
        var link = $"main a[href='/cases/{id}/talk']";

        await host.DoAsync(asker, $"/api/cases/{id}/talk", new { to = user, text = "Có cần thêm ý kiến không?" });

        (await Visitor.AtAsync(host, user, "/")).Texts(link).ShouldHaveSingleItem().ShouldContain("chờ trả lời");
        (await Visitor.AtAsync(host, Province, "/")).Texts(link).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_proposed_correction_is_on_the_first_page_of_the_officer_until_it_is_answered()
    {
        const int Cell = 23;
        var meeting = await host.MeetingAsync(Cell);
        var members = await host.PlainMembersAsync(Cell);
        await host.SendAsync(meeting, MeetingForm(members[^1])).JsonAsync();
        var address = $"/cases/{meeting}/correct/meeting";
        var link = $"main a[href='{address}/answer']";
        var correction = new { data = new { roll = Roll(), rest = "present" }, reason = "Bấm nhầm tên" };

        await host.DoAsync(SecretaryOf(Cell), $"/api{address}", correction);

        (await Visitor.AtAsync(host, Commune, "/")).Texts(link).ShouldHaveSingleItem();
        (await Visitor.AtAsync(host, SecretaryOf(Cell), "/")).Texts(link).ShouldBeEmpty();
        await host.DoAsync(Commune, $"/api{address}/answer", new { agrees = true });
        (await Visitor.AtAsync(host, Commune, "/")).Texts(link).ShouldBeEmpty();
    }

    [Fact]
    public async Task For_each_kind_of_demo_user_the_side_menu_has_at_most_eight_entries_and_the_same_links_as_on_a_phone()
    {
        var accounts = (await host.Anonymous.GetAsync("/api/demo/accounts").JsonAsync()).Items();
        var users = accounts.Select(account => account.Text("userName")).DistinctBy(KindOf).ToArray();
        users.Length.ShouldBeGreaterThan(10);
        foreach (var user in users)
        {
            var visitor = await Visitor.AtAsync(host, user, "/guide");

            visitor.Texts(".side a").Length.ShouldBeInRange(3, 8, user);
            visitor.Values(".side a", "href").ShouldBe(visitor.Values(".bar a", "href"), ignoreOrder: true, user);
        }

        static string KindOf(string user) => string.Concat(user.Where(letter => !char.IsAsciiDigit(letter)));
    }

    [Fact]
    public async Task The_menu_of_a_cell_secretary_has_five_entries()
    {
        var secretary = await Visitor.AtAsync(host, "bithu.thon1", "/work");

        secretary.Texts(".side a").ShouldBe(["Chi bộ", "Việc của tôi", "Lập hồ sơ", "Hồ sơ", "Đảng viên"]);
    }

    [Theory, InlineData(Bodies.FullCommittee, "Ban chấp hành"), InlineData(Bodies.StandingCommittee, "Ban thường vụ")]
    public async Task The_page_of_a_committee_lists_the_members_of_its_bodies(string body, string name)
    {
        var commune = new OrganisationId(2);
        var directory = host.Factory.Services.GetRequiredService<ReferenceDataCache>().Current.Directory;
        var seats = directory.Body(commune, body, new(2026, 1, 5));

        var secretary = await Visitor.AtAsync(host, "bithu.xa01", $"/organisations/{commune}");

        seats.ShouldNotBeEmpty();
        secretary.Texts($"#{body} summary").ShouldBe([$"{name} ({seats.Length})"]);
        secretary.Texts($"#{body} a").ShouldBe(seats.Select(seat => seat.Name), ignoreOrder: true);
    }

    [Fact]
    public async Task My_cell_lists_absentees_first_and_shows_no_restricted_case()
    {
        const int Cell = 21;
        var members = await host.PlainMembersAsync(Cell);
        await host.SendAsync(await host.MeetingAsync(Cell), MeetingForm(absent: members[^1])).JsonAsync();
        await host.OpenAboutAsync("leaving", Cell, members[0]);

        var secretary = await Visitor.AtAsync(host, SecretaryOf(Cell), "/");

        secretary.Values(".folk a", "href")[0].ShouldBe($"/members/{members[^1]}");
        secretary
            .Values(".folk [role=img]", "aria-label")[..2]
            .ShouldBe(["03/01/2026: Vắng không lý do", "03/01/2026: Có mặt"]);
        secretary.Texts(".folk")[0].ShouldNotContain("Xin ra khỏi Đảng");
    }

    [Fact]
    public async Task My_cell_lists_a_guest_from_the_reception_until_the_return()
    {
        const int Home = 21;
        const int HostCell = 22;
        const string Guest = "Tạm sinh hoạt ở đây";
        var transfer = await host.OpenAboutAsync("transfer", Home, (await host.PlainMembersAsync(Home))[0]);
        var stay = new
        {
            kind = "temporary",
            toCell = HostCell,
            portalNo = (string?)null,
            until = "2026-06-30",
        };
        await host.SendAsync(transfer, stay).JsonAsync();
        // the self-review and the letter
        await host.SendAsync(transfer).JsonAsync();
        await host.SendAsync(transfer).JsonAsync();
        (await ListAsync(HostCell)).ShouldNotContain(Guest);

        await host.SendAsync(transfer).JsonAsync();

        (await ListAsync(HostCell)).ShouldContain(Guest);
        (await ListAsync(Home)).ShouldContain("Tạm sinh hoạt nơi khác");

        await host.SendAsync(transfer).JsonAsync();

        (await ListAsync(HostCell)).ShouldNotContain(Guest);

        async Task<string> ListAsync(int cell) =>
            string.Concat((await Visitor.AtAsync(host, SecretaryOf(cell), "/")).Texts(".folk"));
    }

    [Fact]
    public async Task The_inbox_shows_and_counts_queued_tasks_together_with_assigned_ones()
    {
        const int Cell = 22;
        var user = SecretaryOf(Cell);
        await host.OpenAboutAsync("transfer", Cell, (await host.PlainMembersAsync(Cell))[0]);
        var own = (await host.GetAsync(user, "/api/work-items?box=mine")).Items();
        var queued = (await host.GetAsync(user, "/api/work-items?box=queue")).Items().ShouldHaveSingleItem();

        var secretary = await Visitor.AtAsync(host, user, "/work");

        own.ShouldNotBeEmpty();
        secretary.Values(".task a", "href").ShouldContain($"/work-items/{queued.Text("id")}");
        secretary.Texts(".tabs [aria-current] .count").ShouldBe([$"{own.Length + 1}"]);
    }
}
