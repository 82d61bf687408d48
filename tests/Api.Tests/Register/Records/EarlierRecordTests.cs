using System.Text;
using System.Text.Json;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Register.Records;

[Collection<WithOwnProcedures>]
public sealed class SqliteEarlierRecordTests(AHost host) : EarlierRecordTests(host);

[Trait("needs", "postgres"), Trait("group", "stress")]
public sealed class PostgresEarlierRecordTests(APostgresHost host)
    : EarlierRecordTests(host),
        IClassFixture<APostgresHost>;

/// <summary>An office enters what it decided on paper before it used the system.</summary>
public abstract class EarlierRecordTests(AHost host)
{
    private const string Officer = "tochuc.trungtam";

    [Fact]
    public async Task A_rating_is_entered_corrected_and_removed_on_the_page_of_the_member()
    {
        var page = await host.ScreenAsync(Officer, "/members/2");
        await page.FollowAsync("a[href$='/earlier-records']");
        page.Type("year", "2091");
        page.Type("grade", "good");
        await page.PressMainAsync();
        page.Errors!.ShouldContain("Năm: không được lớn hơn 2026.");
        page.Type("year", "2019");
        await page.PressMainAsync();
        (await RatingsAsync(2, 2019)).ShouldBe(["Hoàn thành tốt nhiệm vụ"]);

        page.Type("year", "2019");
        page.Type("grade", "excellent");
        await page.PressMainAsync();
        (await RatingsAsync(2, 2019)).ShouldBe(["Hoàn thành xuất sắc nhiệm vụ"]);

        await page.PressAsync(page.All("[name=record]").Last());
        (await RatingsAsync(2, 2019)).ShouldBe(["Không còn hiệu lực"]);
    }

    [Fact]
    public async Task A_file_saves_its_good_rows_names_the_others_and_changes_nothing_the_second_time()
    {
        var member = (await MemberAsync(3)).GetProperty("member");
        var who = $"{member.Text("name").ToUpperInvariant()};{member.Text("birthDate")}";
        var file =
            $"STT;Họ và tên;Ngày sinh;Năm;Xếp loại\n1;{who};2018;HTTNV\n2;{who};2017;Khá\n3;Lê Văn Mẫu Khác;1980;2018;Tốt\n4;{who};2018;Tốt";

        var page = await PreviewAsync("rating-of-member", file);

        Screen.Words(page.Main).ShouldMatch("Dòng 3: Xếp loại.*Dòng 4: Không thấy.*Dòng 5: Mục này đã có");
        (await RatingsAsync(3, 2018)).ShouldBeEmpty();
        await page.PressMainAsync();
        (await RatingsAsync(3, 2018)).ShouldBe(["Hoàn thành tốt nhiệm vụ"]);
        (await PreviewAsync("rating-of-member", file)).Find("button.main").ShouldBeNull();
    }

    [Fact]
    public async Task A_file_with_usual_titles_erases_nothing_shows_old_and_new_values_and_can_be_undone()
    {
        var member = (await MemberAsync(4)).GetProperty("member");
        var who = $"{string.Join(';', member.Text("name").Split(' ', 2))};{member.Text("birthDate")}";
        const string Header = "Họ đệm;Tên;Ngày, tháng, năm sinh;Năm xếp loại;Kết quả xếp loại;Số QĐ;Quê quán";
        await (await PreviewAsync("rating-of-member", $"{Header}\n{who};2015;HTNV;7-QĐ/ĐU;Xã Mẫu")).PressMainAsync();
        var before = await RecordsAsync();

        var page = await PreviewAsync("rating-of-member", $"{Header}\n{who};2015;HTTNV;;Xã Mẫu\n{who};2014;HTNV;;");
        var stale = await PreviewAsync("rating-of-member", $"{Header}\n{who};2015;HTXSNV;;");

        Screen.Words(page.Main).ShouldContain("Không dùng các cột: Quê quán.");
        Screen.Words(page.Main).ShouldContain("Hoàn thành nhiệm vụ → Hoàn thành tốt nhiệm vụ; Số quyết định: 7-QĐ/ĐU");
        await page.PressMainAsync();
        (await RecordsAsync()).ShouldContain("Năm: 2015; Xếp loại: Hoàn thành tốt nhiệm vụ; Số quyết định: 7-QĐ/ĐU");
        await stale.PressMainAsync();
        stale.Errors!.ShouldContain("sổ đã thay đổi sau khi xem trước");

        await page.PressAsync(page.Find("[name=undo]")!);
        (await RecordsAsync()).ShouldBe(before);

        async Task<string[]> RecordsAsync() =>
            [
                .. (await host.GetAsync(Officer, "/api/earlier-records/rating-of-member?subject=4"))
                    .Items()
                    .Select(record => record.Text("words")),
            ];
    }

    [Fact]
    public async Task A_congress_case_knows_the_term_that_was_imported()
    {
        var page = await PreviewAsync(
            "congress",
            "Tên tổ chức đảng,Ngày đại hội,Nhiệm kỳ,Ngày hết nhiệm kỳ\nChi bộ thôn Bình Minh,15/8/2025,2025–2026,17/3/2026"
        );
        await page.PressMainAsync();

        var opening = new
        {
            procedure = "branch-congress",
            organisation = host.Cell,
            subject = new { kind = "organisation", id = host.Cell },
            data = new { },
        };
        var congress = await (await host.AsAsync(Officer)).PostAsJsonAsync("/api/cases", opening).JsonAsync();

        await page.OpenAsync($"/work-items/{congress.Items("openWorkItems")[0].Text("id")}");
        page.Html.ShouldContain("17/03/2026");
        await page.OpenAsync($"/organisations/{host.Cell}");
        Screen.Words(page.Main).ShouldContain("Nhiệm kỳ: 2025–2026");
    }

    [Theory]
    [InlineData("bithu.thon1", 2)]
    [InlineData("tochuc.congty", 2)]
    [InlineData("quantri", 2)]
    [InlineData(Officer, null)]
    public async Task Only_an_officer_above_the_member_enters_a_record_and_nobody_their_own(string by, int? member)
    {
        var client = await host.AsAsync(by);
        var subject = member ?? await AccessAttempts.PersonAsync(host, by);
        var row = new { subject, values = new { year = "2016", grade = "excellent" } };

        await client
            .PostAsJsonAsync("/api/earlier-records/rating-of-member", new { rows = new[] { row } })
            .ProblemAsync(403, "not-allowed");
        await client
            .GetAsync($"/api/earlier-records/rating-of-member?subject={subject}")
            .ProblemAsync(404, "not-found");
    }

    private async Task<Screen> PreviewAsync(string kind, string file)
    {
        var page = await host.ScreenAsync(Officer, "/members/import");
        page.Type("kind", kind).ShouldBeTrue();
        await page.UploadAsync(page.Find("button.main")!, Encoding.UTF8.GetBytes(file));
        page.Errors.ShouldBeNull();
        return page;
    }

    private async Task<JsonElement> MemberAsync(int person) =>
        await (await host.AsAsync(Officer)).GetAsync($"/api/members/{person}").JsonAsync();

    private async Task<IEnumerable<string>> RatingsAsync(int person, int year) =>
        (await MemberAsync(person))
            .Items("ratings")
            .Where(rating => rating.GetProperty("year").GetInt32() == year)
            .Select(rating => rating.Text("result"));
}
