using Procedures.Api.Host.Demo;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>
/// A fifth of the members rated good or better may be excellent. The quota applies to each group of similar posts,
/// across all cells of the deciding committee.
/// </summary>
[Trait("group", "slow")]
public sealed class QuotaScenarioTests
{
    [Fact]
    public async Task With_fifteen_candidates_for_twelve_places_a_vote_breaks_the_tie_and_three_become_good()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var members = rating.WithoutPosts(DemoProvince.Commune);
        PersonId[] tied =
        [
            .. members.Where(member => member.Cell == DemoProvince.MainCell).Take(4).Select(member => member.Id),
        ];
        PersonId[] others = [.. members.Select(member => member.Id).Except(tied)];
        var higher = others[..10];
        var lower = others[10];
        var good = others[11..59];
        var completed = others[59..61];
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var member in tied)
            await rating.ReportAsync(member, 91.5m, votes: new { excellent = 15, good = 5 });
        foreach (var member in higher)
            await rating.ReportAsync(member);
        await rating.ReportAsync(lower, 90);
        foreach (var member in good)
            await rating.ReportAsync(member, 80, "good");
        foreach (var member in completed)
            await rating.ReportAsync(member, 60, "completed");
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in (PersonId[])[.. tied, .. higher, lower, .. good, .. completed])
            await rating.Forms.DoAsync(rating.Of(member), "appraisal");

        var sheet = await rating.SheetAsync("decision", Roles.StandingDeputySecretary, DemoProvince.Commune);
        var group = (await sheet.QuotaAsync()).Groups.ShouldHaveSingleItem();
        group.Words.ShouldBe("Nhóm ngoài hệ thống chính trị: 15/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên)");
        group.Refusal.ShouldBe(
            "4 đồng chí bằng nhau ở 2 chỉ tiêu cuối của nhóm ngoài hệ thống chính trị; cấp ủy biểu quyết chọn."
        );

        foreach (var (member, votes) in tied.Zip(new[] { 7, 6, 3, 2 }))
            sheet.Type(rating.Of(member), "f.tieFor", votes);
        var voted = await sheet.QuotaAsync();
        voted
            .Groups.Single()
            .Refusal.ShouldBe(
                "Nhóm ngoài hệ thống chính trị: mức Xuất sắc tối đa 12 đồng chí, danh sách đang có 15; đồng chí đưa 3 đồng chí xuống mức dưới."
            );
        sheet.MoveDown(voted);
        (await sheet.QuotaAsync())
            .Groups.Single()
            .ShouldSatisfyAllConditions(
                now => now.Refusal.ShouldBeNull(),
                now => now.Words.ShouldStartWith("Nhóm ngoài hệ thống chính trị: 12/12 ")
            );

        TheRatingOf2026.AgreeToTheList(sheet, "10/12/2026");
        (await sheet.SendAsync()).ShouldBeEmpty();
        (await sheet.ConfirmAsync(rating.Campaign.As(Roles.OrganisationHead, DemoProvince.Commune))).ShouldBeEmpty();
        foreach (var member in (PersonId[])[.. tied[..2], .. higher])
            (await rating.GradeOfAsync(member)).ShouldBe(("excellent", "list"));
        foreach (var member in (PersonId[])[.. tied[2..], lower])
            (await rating.GradeOfAsync(member)).ShouldBe(("good", "quota"));
    }

    [Fact]
    public async Task A_group_of_four_is_counted_with_the_next_one_of_thirty_and_both_have_six_places()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        PersonId[] members = [.. rating.WithoutPosts(DemoProvince.Commune).Take(34).Select(member => member.Id)];
        await rating.MoveToAsync("2026-11-22T19:00");
        // one of the four and five of the thirty
        foreach (var (index, member) in members.Index())
        {
            var group = index < 4 ? TheRatingOf2026.Officers : TheRatingOf2026.Outside;
            if (index is 0 or >= 4 and < 9)
                await rating.ReportAsync(member, group: group);
            else
                await rating.ReportAsync(member, 80, "good", group);
        }

        var shown = (
            await (await rating.SheetAsync("appraisal", Roles.OrganisationOfficer, DemoProvince.Commune)).QuotaAsync()
        ).Groups.ShouldHaveSingleItem();
        shown.Words.ShouldStartWith("Nhóm cán bộ, công chức, viên chức và ngoài hệ thống chính trị: 6/6 chỉ tiêu ");
        shown.Words.ShouldContain("(34 đồng chí ");
        shown.Refusal.ShouldBeNull();
    }
}
