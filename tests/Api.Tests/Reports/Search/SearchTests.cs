using System.Net;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Search;

[Collection<WithLivedInDemo>]
[Trait("group", "slow")]
public sealed class SqliteSearchTests(LivedInHost host) : SearchTests(host);

[Trait("needs", "postgres"), Trait("group", "stress")]
public sealed class PostgresSearchTests(LivedInPostgresHost host)
    : SearchTests(host),
        IClassFixture<LivedInPostgresHost>;

/// <summary>The search and the filters of lists, in the demo that has lived through some months.</summary>
public abstract class SearchTests(AHost host)
{
    [Theory]
    [InlineData("ngo thi my lan", "member", "Ngô Thị Mỹ Lan")]
    [InlineData("Lan Mỹ Ng", "member", "Ngô Thị Mỹ Lan")]
    [InlineData("Huỳnh Duy thôn Tân Lập", "member", "Huỳnh Duy Tài")]
    [InlineData("đ/c Ngô Thị Mỹ Lan.", "member", "Ngô Thị Mỹ Lan")]
    [InlineData("(KN 2025/0007).", "case", "KN 2025/0007")]
    [InlineData("Số: 01–QĐ/ĐU.", "paper", "Số 01-QĐ/ĐU")]
    [InlineData("mất thẻ", "procedure", "Mất thẻ")]
    [InlineData("qua đời", "procedure", "Từ trần")]
    [InlineData("KN 2025/7", "case", "KN 2025/0007")]
    [InlineData("pham thi trang", "case", "Phạm Thị Trang")]
    [InlineData("Kết nạp đảng viên: Phạm Thị Trang", "case", "Kết nạp đảng viên: Phạm Thị Trang")]
    [InlineData("ket nap dang vien pham thi trang", "case", "Kết nạp đảng viên: Phạm Thị Trang")]
    [InlineData("Tặng Huy hiệu Đảng: Chi bộ thôn Núi Voi, đợt 03/02/2026", "case", "Núi Voi, đợt 03/02/2026")]
    [InlineData("Hội nghị cấp ủy: Ban thường vụ họp ngày 08/01/2026", "case", "HN 2025/0001")]
    [InlineData("thôn Cây Gạo tháng 12", "case", "Chi bộ thôn Cây Gạo, tháng 12/2025")]
    [InlineData("chuyên đề thôn Bình Minh quý 4", "case", "CD 2025/0001")]
    [InlineData("thôn Tân Lập xã An Lạc", "organisation", "Chi bộ thôn Tân Lập")]
    [InlineData("phân xưởng 2 xã An Lạc", "organisation", "Chi bộ Phân xưởng 2")]
    [InlineData("phân xưởng 2 tháng 12", "case", "Chi bộ Phân xưởng 2, tháng 12/2025")]
    [InlineData("1-qd/du", "paper", "Số 01-QĐ/ĐU")]
    [InlineData("ro rang nhu da khai", "text", "Lý lịch rõ ràng; các nơi thẩm tra")]
    [InlineData("lý lịch rõ ràng thôn Cây Gạo", "text", "Chi bộ thôn Cây Gạo")]
    [InlineData("lý lịch rõ ràng phân xưởng 1", "text", "Chi bộ Phân xưởng 1")]
    [InlineData("chịu trách nhiệm thi hành", "text", "chịu trách nhiệm thi hành")]
    [InlineData("đổi mật khẩu", "page", "Đổi mật khẩu")]
    [InlineData("không có mạng", "guide", "Sắp đến kỳ họp tháng")]
    public async Task The_best_result_comes_first_and_opens(string typed, string kind, string words)
    {
        foreach (var user in new[] { "tochuc.xa01", "chuyenvien.tinh" })
        {
            var officer = await SearchAsync(user, typed);

            officer.Texts($".best#{kind} li").FirstOrDefault().ShouldNotBeNull(officer.Text).ShouldContain(words);
            await officer.OpenAsync(officer.Values(".best a", "href")[0]);
            officer.Status.ShouldBe(HttpStatusCode.OK);
        }
    }

    [Fact]
    public async Task The_page_shows_how_it_read_the_query_and_offers_a_wider_search()
    {
        var secretary = await SearchAsync("bithu.thon1", "mat the thon binh minh");

        secretary.Texts(".understood strong").ShouldBe(["mat the", "Chi bộ thôn Bình Minh"]);
        secretary.Link("Bắt đầu").ShouldBe("/cases/start/card-report?situation=lost&organisation=4");
        await secretary.FollowAsync("Tìm rộng hơn");
        secretary.Texts(".understood strong").ShouldBe(["mat the"]);
    }

    [Theory]
    [InlineData("Ngô Thị Mỹ La thôn Bình Minh", "Ngô Thị Mỹ La")] // "La" begins "Lạc" of the commune An Lạc
    [InlineData("Chiến Đặng thôn Bình Minh", "Chiến Đặng")] // without accents, "Đặng" is "Đảng" of "Đảng bộ"
    [InlineData("thôn Bình Minh Đặng Chiến", "Đặng Chiến")]
    [InlineData("Đặng Chiến xã An Lạc thôn Bình Minh", "Đặng Chiến")]
    public async Task A_place_takes_no_word_from_the_name_beside_it(string typed, string name)
    {
        var officer = await SearchAsync("tochuc.xa01", typed);

        officer.Texts(".understood strong").ShouldBe([name, "Chi bộ thôn Bình Minh"]);
        officer.Texts("#member li").ShouldHaveSingleItem();
    }

    [Theory]
    [InlineData("Huỳnh Duy Tài")]
    [InlineData("Kết nạp đảng viên: Ngô Văn Tùng")]
    [InlineData("Phân xưởng 2")]
    [InlineData("Ngô Văn Tùng")]
    [InlineData("SH 2025/2")]
    [InlineData("1-NQ/ĐU")]
    [InlineData("lý lịch rõ ràng thôn Cây Gạo")]
    public async Task Data_of_another_commune_is_not_found(string typed)
    {
        (await SearchAsync("tochuc.xa01", typed)).Texts(".found .list").ShouldNotBeEmpty();
        (await SearchAsync("tochuc.o32", typed)).Texts(".found .list").ShouldBeEmpty();
    }

    [Theory]
    [InlineData("%")]
    [InlineData("_ \\ \u0001 \ufffe")]
    [InlineData("<script>zq</script>")]
    public async Task Special_characters_find_nothing(string typed) =>
        (await SearchAsync("chuyenvien.tinh", typed))
            .Texts(".understood")
            .ShouldHaveSingleItem()
            .ShouldStartWith("Không tìm thấy");

    [Fact]
    public async Task Typed_words_are_marked_and_no_restricted_case_is_in_the_index()
    {
        var officer = await SearchAsync("tochuc.xa01", "ro rang nhu da khai");

        officer.Texts("#text li:first-child mark").ShouldBe(["rõ", "ràng", "như", "đã", "khai"]);
        var indexed = new Statement(
            "select count(t.id) from cases c left join search_texts t on t.case_id = c.id where c.class >= 2 group by c.id"
        );
        var counts = await host
            .Factory.Services.GetRequiredService<IDatabase>()
            .ListAsync(indexed.With(), row => row.Int(0));
        counts.Distinct().ShouldBe([0]);
    }

    [Fact]
    public async Task A_case_is_listed_once_although_its_papers_have_the_name_too()
    {
        var officer = await SearchAsync("tochuc.xa01", "Nguyễn Quốc Trung");

        officer.Texts("#case li").ShouldContain(hit => hit.Contains("KN 20"));
        officer.Texts("#text li").ShouldNotContain(hit => hit.Contains("KN 20"));
    }

    [Fact]
    public async Task One_word_of_a_name_is_not_looked_for_in_forms()
    {
        var name = await SearchAsync("tochuc.xa01", "Văn");
        var phrase = await SearchAsync("tochuc.xa01", "nhà văn hóa");

        name.Texts("#member li").ShouldNotBeEmpty();
        name.Texts("#text li").ShouldBeEmpty();
        phrase.Texts("#text li").ShouldNotBeEmpty();
    }

    [Fact]
    public async Task A_long_list_says_that_it_is_cut_and_no_address_holds_the_name()
    {
        var officer = await SearchAsync("tochuc.xa01", "Thi");
        await officer.FollowAsync("Xem thêm");

        officer.Texts("#member li").Length.ShouldBe(50);
        officer.Text.ShouldContain("Còn kết quả khác");
        officer.Address.ShouldMatch(@"^/search\?s=CfDJ8[\w-]+&kind=member$");
    }

    [Fact]
    public async Task Cases_are_filtered_by_days_and_by_a_chosen_unit()
    {
        var officer = await AtAsync("tochuc.xa01", "/cases");
        await officer.PostAsync(
            "filter",
            ("procedure", "cell-meeting"),
            ("since", "17/10/2025"),
            ("until", "17102025"),
            ("choose-unit", "true")
        );
        await officer.PostAsync("find", ("q", "thôn Bình Minh"));
        await officer.PostAsync("choose", ("organisation", officer.Values(".chooser input").ShouldHaveSingleItem()));

        officer.Texts("tbody th").ShouldHaveSingleItem().ShouldEndWith("SH 2025/0001");

        await officer.PostAsync(
            "filter",
            ("procedure", "cell-meeting"),
            ("organisation", "4"),
            ("since", "18/10/2025"),
            ("until", "Mai")
        );
        officer.Texts("tbody th").Length.ShouldBe(3);
        officer.Text.ShouldContain("Đề nghị ghi như 05/02/2026");
        officer.Address.ShouldNotContain("Mai");
    }

    [Theory]
    [InlineData("/cases?")]
    [InlineData("/members?")]
    [InlineData("/cases?due=any&")]
    public async Task Cells_are_named_with_their_commune_for_whoever_sees_several(string list)
    {
        var address = $"{list}organisation={DemoProvince.MainCell}";

        (await AtAsync("chuyenvien.tinh", address))
            .Texts("tbody, .late-work")[0]
            .ShouldContain("Chi bộ thôn Bình Minh, Đảng bộ xã An Lạc");
        (await AtAsync("tochuc.xa01", address))
            .Texts("tbody, .late-work")[0]
            .ShouldNotContain("Chi bộ thôn Bình Minh, Đảng bộ xã An Lạc");
    }

    [Theory]
    [InlineData("chuyenvien.tinh")]
    [InlineData("tochuc.trungtam")]
    public async Task Confirmations_for_badges_appear_only_in_the_list_of_all_campaigns(string user)
    {
        var officer = await AtAsync(user, "/campaigns");
        // the cell proposes a badge: 06-HD/TW, 18.5
        officer.Text.ShouldNotContain("Chi bộ đề nghị");

        await officer.FollowAsync("Tất cả");
        officer.Text.ShouldContain("Chi bộ đề nghị HH 2025/0001");
    }

    private async Task<Visitor> SearchAsync(string user, string typed)
    {
        await host.Factory.Services.GetRequiredService<SearchIndexer>().CatchUpAsync();
        var visitor = await AtAsync(user, "/search");
        await visitor.PostAsync("", ("q", typed));
        return visitor;
    }

    private async Task<Visitor> AtAsync(string user, string address)
    {
        var visitor = await Visitor.SignInAsync(host, user);
        await visitor.OpenAsync(address);
        return visitor;
    }
}
