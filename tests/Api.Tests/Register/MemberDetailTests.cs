using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Register;

/// <summary>A member's phone, address and other details, over HTTP.</summary>
[Collection<WithChangingRegister>]
public sealed class MemberDetailTests(AHost host)
{
    private Task<HttpClient> OfficerAsync() => host.AsAsync(host.UserWith("provincial-organisation-officer"));

    [Theory]
    [InlineData("phone", "0900 000 111")]
    [InlineData("own:Tổ đảng", "Tổ 2")]
    public async Task The_cells_secretary_reads_a_detail_as_it_was_typed(string detail, string value)
    {
        var member = await CorrectedAsync(detail, value);
        (await DetailsAsync(await host.AsAsync(host.Secretary), member)).Text(detail).ShouldBe(value);
    }

    [Fact]
    public async Task Whoever_only_sees_the_member_gets_no_details()
    {
        var member = await CorrectedAsync("address", "Số 7 đường Mẫu");
        (await DetailsAsync(await LeaderAsync(), member)).EnumerateObject().ShouldBeEmpty();
    }

    [Fact]
    public async Task Only_those_who_see_a_detail_find_a_member_by_it()
    {
        var member = await CorrectedAsync("religion", "Đạo Tìm Mẫu");
        var search = new { detail = "religion", q = "dao tim mau" };
        (await FoundAsync(await OfficerAsync(), search)).ShouldBe([member]);
        (await FoundAsync(await LeaderAsync(), search)).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_audit_log_names_a_changed_detail_without_its_value()
    {
        await CorrectedAsync("nativePlace", "Xã Kín Mẫu");
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var entry = (await administrator.GetAsync("/api/users/protocol?act=register-corrected").JsonAsync()).Items()[0];
        var words = string.Join(' ', entry.EnumerateObject().Select(property => property.Value));
        words.ShouldContain("Quê quán");
        words.ShouldNotContain("Xã Kín Mẫu");
    }

    [Theory]
    [InlineData("address", 1001)]
    [InlineData("own:Ngày sinh", 1)]
    [InlineData("own: ", 1)]
    public async Task A_long_value_or_an_unusable_title_is_refused(string detail, int length)
    {
        var http = await OfficerAsync();
        await CorrectAsync(http, await MemberAsync(http), detail, new('a', length)).ProblemAsync(422, "invalid");
    }

    private Task<HttpClient> LeaderAsync() => host.AsAsync(host.UserWith("committee-secretary"));

    private async Task<int> MemberAsync(HttpClient http) =>
        (await FoundAsync(http, new { organisation = host.Cell }))[^1];

    private async Task<int> CorrectedAsync(string detail, string value)
    {
        var http = await OfficerAsync();
        var member = await MemberAsync(http);
        await CorrectAsync(http, member, detail, value).JsonAsync();
        return member;
    }

    private static Task<HttpResponseMessage> CorrectAsync(HttpClient http, int member, string detail, string value) =>
        http.PostAsJsonAsync(
            $"/api/members/{member}/correct",
            new Dictionary<string, string> { [detail] = value, ["reason"] = "Theo lý lịch" }
        );

    private static async Task<JsonElement> DetailsAsync(HttpClient http, int member) =>
        (await http.GetAsync($"/api/members/{member}").JsonAsync()).GetProperty("details");

    private static async Task<int[]> FoundAsync(HttpClient http, object search) =>
        [
            .. (await http.PostAsJsonAsync("/api/members/search", search).JsonAsync())
                .Items()
                .Select(member => member.GetProperty("id").GetInt32()),
        ];
}
