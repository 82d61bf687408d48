using System.Net;
using System.Text;
using System.Text.Json;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Seats;

[Trait("group", "slow")]
public sealed class SqliteSeatTests(AHost host) : SeatTests(host), IClassFixture<AHost>;

[Trait("needs", "postgres"), Trait("group", "stress")]
public sealed class PostgresSeatTests(APostgresHost host) : SeatTests(host), IClassFixture<APostgresHost>;

/// <summary>An office enters the committees that are already sitting.</summary>
public abstract class SeatTests(AHost host)
{
    private const string Administrator = "quantri";
    private const string Officer = "tochuc.trungtam";
    private const string Reason = "Theo quyết định chuẩn y";
    private static readonly int Committee = DemoProvince.MainCommittee.Value;
    private static readonly int Commune = DemoProvince.Commune.Value;

    [Fact]
    public async Task A_vote_of_an_empty_committee_names_the_gap_and_continues_once_its_members_are_entered()
    {
        var robot = new Robot(host);
        var applicant = new
        {
            kind = "applicant",
            name = "Người Mẫu Một",
            birthDate = "1996-03-10",
        };
        var id = (await robot.OpenAsync("admission", applicant)).Text("id");
        var vote = (await robot.DriveAsync(id, until: "grassroots-vote")).Items("openWorkItems").Single();
        var members = await SeatsAsync(Committee, Bodies.FullCommittee);
        var fix = $"/organisations/{Committee}/bodies?open=add&body=full-committee";
        await PostAsync(Officer, "/api/seats", new { replaces = members, reason = Reason }).ApprovedAsync(host);

        (await GapPagesAsync()).ShouldContain(fix);
        (await host.Factory.Services.GetRequiredService<Doctor>().CheckAsync())
            .Single(check => check.Id == "gaps")
            .IsBad.ShouldBeTrue();
        var page = await host.ScreenAsync(Officer, $"/work-items/{vote.Text("id")}");
        page.TextOf("[role=alert]")!
            .ShouldMatch("Sổ chưa ghi ủy viên nào của Ban chấp hành .* Đề nghị đồng chí Đỗ Quốc Hải, Hoàng Hữu Tài ");
        var ofTeller = await host.ScreenAsync(vote.Items("assignees")[0].Text("userName"), page.Address);
        Screen.Words(ofTeller.Main).ShouldMatch("Sổ chưa ghi ủy viên nào .* Chưa có ai được tính");

        await page.FollowAsync($"a[href^='{fix}']");
        string[] people = [.. page.All("[name='in.full-committee']").Take(9).Select(box => box.GetAttribute("value")!)];
        page.Type("in.full-committee", people);
        page.Type("q", "không ai tên này");
        await page.PressAsync(page.Find("[name=find]")!);
        page.Type("from", "31/02/2025");
        await page.PressMainAsync();
        page.Errors!.ShouldContain("Đề nghị nhập ngày");
        page.Type("from", "1/7/2025");
        await page.PressMainAsync();
        (await SeatsAsync(Committee, Bodies.FullCommittee)).ShouldBeEmpty("It waits for the second person.");
        await ApproveAsync("bithu.trungtam");

        (await SeatsAsync(Committee, Bodies.FullCommittee)).Length.ShouldBe(9);
        (await GapPagesAsync()).ShouldNotContain(fix);
        (await robot.DriveAsync(id)).Text("outcome").ShouldBe("admitted");
    }

    [Fact]
    public async Task The_titles_of_an_imported_list_become_seats_and_its_cell_can_vote_on_earlier_days()
    {
        var commune = await CreateOrganisationAsync("Đảng bộ xã Mẫu 902", "grassroots-committee", parent: 1);
        var cell = await CreateOrganisationAsync("Chi bộ thôn Mẫu 902", "cell", commune);
        var import = await UploadAsync(
            """
            Chi bộ,Họ và tên,Ngày sinh,Ngày vào Đảng,Ngày chính thức,Chức vụ trong Đảng
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9021,21/03/1970,21/02/2000,21/02/2001,Bí thư Đảng ủy xã
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9022,22/03/1970,21/02/2000,21/02/2001,"Ủy viên Ban Thường vụ, Bí thư chi bộ"
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9023,23/03/1970,21/02/2000,21/02/2001,UV BCH
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9027,27/03/1970,21/02/2000,21/02/2001,"Phó Bí thư Đảng ủy, Chủ tịch UBND xã"
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9024,24/03/1970,21/02/2000,21/02/2001,Cấp ủy viên
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9025,25/03/1990,21/12/2024,21/12/2025,
            Chi bộ thôn Mẫu 902,Lê Văn Mẫu 9026,26/03/1990,21/12/2025,,
            """
        );
        var page = await host.ScreenAsync("chuyenvien.tinh", $"/imports/{import}");
        await page.PressAsync(
            page.Find("[value='title/cap uy vien=full-committee']").ShouldNotBeNull(Screen.Words(page.Main))
        );
        await WaitUntilReadAsync(import);
        await page.OpenAsync($"/imports/{import}");
        await page.PressMainAsync();
        await page.FollowAsync("a[href='/seats/suggestions']");
        await page.PressMainAsync();
        await ApproveAsync("bithu.tinh");

        (await NumbersAsync(Bodies.FullCommittee)).ShouldBe(["9021", "9022", "9023", "9024", "9027"]);
        (await NumbersAsync(Bodies.StandingCommittee)).ShouldBe(["9021", "9022", "9027"]);
        (await GetAsync($"/api/seats/suggestions?organisation={commune}")).Items().ShouldBeEmpty();

        var register = host.Factory.Services.GetRequiredService<MemberStore>();
        var inNovember = await register.RollAsync(new(cell), new(2025, 11, 5), TestContext.Current.CancellationToken);
        inNovember
            .Select(member => member.State)
            .ShouldBe(["official", "official", "official", "official", "official", "probationary"]);
        (await register.RollAsync(new(cell), new(2025, 6, 30), TestContext.Current.CancellationToken)).ShouldBeEmpty(
            "The cell was founded later."
        );

        async Task<IEnumerable<string>> NumbersAsync(string body) =>
            (await SeatsAsync(commune, body)).Select(seat => seat.Text("name")[^4..]).Order();
    }

    [Fact]
    public async Task A_suggested_seat_does_not_start_before_its_holder_joined()
    {
        var commune = await CreateOrganisationAsync("Đảng bộ xã Mẫu 904", "grassroots-committee", parent: 1);
        await CreateOrganisationAsync("Chi bộ thôn Mẫu 904", "cell", commune);
        var import = await UploadAsync(
            """
            Chi bộ,Họ và tên,Ngày sinh,Ngày vào Đảng,Ngày chính thức,Chức vụ trong Đảng
            Chi bộ thôn Mẫu 904,Lê Văn Mẫu 9041,21/03/1970,21/02/2000,21/02/2001,UV BCH
            Chi bộ thôn Mẫu 904,Lê Văn Mẫu 9042,22/03/1990,02/08/2025,02/12/2025,UV BCH
            """
        );
        var page = await host.ScreenAsync("chuyenvien.tinh", $"/imports/{import}");
        await page.PressMainAsync();

        var suggested = (await GetAsync($"/api/seats/suggestions?organisation={commune}")).Items();

        suggested.Select(seat => seat.Text("from")).ShouldBe(["2025-07-01", "2025-08-02"], ignoreOrder: true);
        // the seats are entered, so that the other tests get no suggestions from this list
        await PostAsync("chuyenvien.tinh", "/api/seats", new { seats = suggested });
        await ApproveAsync("bithu.tinh");
    }

    [Fact]
    public async Task The_preview_of_a_rollout_names_what_a_unit_lacks_while_a_unit_that_is_off_lacks_nothing()
    {
        var commune = await CreateOrganisationAsync("Đảng bộ xã Mẫu 903", "grassroots-committee", parent: 1);
        await CreateOrganisationAsync("Chi bộ thôn Mẫu 903", "cell", commune);
        var cells = Topic.All.Select(group => new { group = group.Id, units = new[] { commune } });
        (await PostAsync(Administrator, "/api/rollout", new { cells, to = "off" })).EnsureSuccessStatusCode();

        var preview = await PostAsync(Administrator, "/api/rollout/preview", new { cells, to = "on" }).JsonAsync();

        var gaps = preview.GetProperty("starts").Items("gaps");
        gaps.Select(gap => gap.Text("kind")).Distinct().ShouldBe(["body", "post"]);
        foreach (var address in gaps.Select(gap => gap.Text("page")))
            (await host.ScreenAsync(Administrator, address)).Status.ShouldBe(HttpStatusCode.OK, address);
        (await GetAsync("/api/gaps")).Items().ShouldNotContain(gap => gap.GetProperty("unit").GetInt32() == commune);
    }

    [Fact]
    public async Task Ending_a_seat_needs_a_reason_ends_the_standing_seat_too_and_is_audited()
    {
        var person = (await SeatsAsync(Commune, Bodies.StandingCommittee)).Max(PersonOf);
        var page = await host.ScreenAsync("tochuc.xa01", $"/organisations/{Commune}/bodies");
        await page.FollowAsync($"a[href*='body=full-committee&person={person}&']");
        page.Type("to", "31/12/2025");
        await page.PressMainAsync();
        page.Errors.ShouldNotBeNull();
        page.Type("reason", Reason);
        await page.PressMainAsync();
        await ApproveAsync("bithu.xa01");

        var ended = (await SeatsAsync(Commune, Bodies.StandingCommittee)).Single(seat => PersonOf(seat) == person);
        ended.Text("to").ShouldBe("2025-12-31");
        var log = await host.ScreenAsync(Administrator, $"/administration/users/{person}");
        Screen.Words(log.Main).ShouldContain("từ 01/07/2025 đến hết 31/12/2025 (trước ghi 01/07/2025 – …)");

        var longer = new
        {
            replaces = new[] { ended },
            seats = Seat(Commune, Bodies.StandingCommittee, person, "2025-07-01"),
            reason = Reason,
        };
        await PostAsync("tochuc.xa01", "/api/seats", longer).ProblemAsync(409, "awaits-approval");
        await ApproveAsync("bithu.xa01");
        var restored = (await SeatsAsync(Commune, Bodies.FullCommittee)).Single(seat => PersonOf(seat) == person);
        restored.GetProperty("to").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Theory]
    [InlineData("bithu.thon1", "full-committee", 3, "2025-07-01", 403, "not-allowed")]
    [InlineData("tochuc.congty", "full-committee", 3, "2025-07-01", 403, "not-allowed")]
    [InlineData(Officer, "cell-committee", 3, "2025-07-01", 422, "invalid")]
    [InlineData(Officer, "board", 3, "1999-07-01", 422, "invalid")]
    [InlineData(Officer, "board", 999_999, "2025-07-01", 422, "invalid")]
    // a probationary member
    [InlineData(Officer, "board", 22, "2025-07-01", 422, "invalid")]
    public Task A_seat_that_cannot_be_given_is_refused(
        string by,
        string body,
        int person,
        string from,
        int status,
        string code
    ) => PostAsync(by, "/api/seats", new { seats = Seat(Committee, body, person, from) }).ProblemAsync(status, code);

    private static object[] Seat(int organisation, string body, int person, string from) =>
        [
            new
            {
                organisation,
                body,
                person,
                from,
            },
        ];

    private static int PersonOf(JsonElement seat) => seat.GetProperty("person").GetInt32();

    private async Task<JsonElement[]> SeatsAsync(int organisation, string body) =>
        Array.FindAll((await GetAsync($"/api/seats?organisation={organisation}")).Items(), seat =>
            seat.Text("body") == body
        );

    private async Task<IEnumerable<string>> GapPagesAsync() =>
        (await GetAsync("/api/gaps")).Items().Select(gap => gap.Text("page"));

    private async Task ApproveAsync(string by)
    {
        var newest = (await GetAsync("/api/approvals")).Items()[0];
        await PostAsync(by, $"/api/approvals/{newest.GetProperty("number")}/approve", new { }).JsonAsync();
    }

    private async Task<int> CreateOrganisationAsync(string name, string type, int parent)
    {
        var founded = await PostAsync(
                Administrator,
                "/api/organisations",
                new
                {
                    name,
                    type,
                    parent,
                    from = "2025-07-01",
                }
            )
            .JsonAsync();
        return founded.GetProperty("organisation").GetInt32();
    }

    private async Task<int> UploadAsync(string list)
    {
        using var content = new ByteArrayContent(Encoding.UTF8.GetBytes(list));
        var officer = await host.AsAsync("chuyenvien.tinh");
        var import = (await officer.PostAsync("/api/imports?kind=members&name=ds.csv", content).JsonAsync())
            .GetProperty("number")
            .GetInt32();
        await WaitUntilReadAsync(import);
        return import;
    }

    private async Task WaitUntilReadAsync(int import)
    {
        var officer = await host.AsAsync("chuyenvien.tinh");
        await Eventually.TrueAsync(
            async () => (await officer.GetAsync($"/api/imports/{import}").JsonAsync()).Text("state") == "read",
            "the list is read"
        );
    }

    private async Task<JsonElement> GetAsync(string route) =>
        await (await host.AsAsync(Administrator)).GetAsync(route).JsonAsync();

    private async Task<HttpResponseMessage> PostAsync(string by, string route, object body) =>
        await (await host.AsAsync(by)).PostAsJsonAsync(route, body);
}
