using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>Compares the recorded ratings of a committee's groups with their quotas.</summary>
public sealed class RatingGroupsTests
{
    private static readonly Statement InsertRating = new(
        "insert into records (kind, person, unit_path, valid_from, recorded_at, cause, data, replaces) values ('rating', $1, $2, $3, $4, 'test', $5, $6)",
        Int,
        Str,
        Day,
        Long,
        Str,
        Long
    );

    [Fact]
    public async Task The_counts_of_ratings_follow_a_cell_that_has_moved()
    {
        await using var host = await TimersHost.StartAsync("2027-01-05T08:00");
        var member = TimersHost.Demo.Members().First(row => row.Cell == DemoProvince.MainCell).Person;
        var pathBefore = $"/9/{DemoProvince.MainCell}/";
        const string Rating = """{"year":2026,"object":"member","grade":"good"}""";
        await host.Get<IStore>()
            .WriteAsync([
                new Statement("update persons set unit_path = $2:text where id = $1:int").With(member, pathBefore),
                InsertRating.With(member, pathBefore, new DateOnly(2026, 12, 11), host.Clock.Now, Rating, null),
            ]);
        var ratings = host.Get<RatingStore>();
        (await ratings.CountAsync(2026)).All.ShouldHaveSingleItem().Path.ShouldBe(pathBefore);

        await host.Get<UnitPathStore>().RewriteAsync(host.Clock.Today);

        var pathNow = host.Get<ReferenceDataCache>().Current.Directory.PathAt(DemoProvince.MainCell, host.Clock.Today);
        (await ratings.CountAsync(2026)).All.ShouldHaveSingleItem().Path.ShouldBe(pathNow);
    }

    [Fact]
    public async Task A_review_may_exceed_the_quota_of_a_group_and_the_figures_show_it()
    {
        await using var host = await TimersHost.StartAsync("2027-01-05T08:00");
        var store = host.Get<IStore>();
        var directory = host.Get<ReferenceDataCache>().Current.Directory;
        var today = host.Clock.Today;
        var path = directory.PathAt(DemoProvince.MainCell, today);
        PersonId[] people =
        [
            .. TimersHost
                .Demo.Members()
                .Where(row => row.Record.State == MemberStates.Official)
                .Select(row => row.Person)
                .Distinct()
                .Take(63),
        ];
        Call Rated(PersonId person, string grade, string how, long? replaces) =>
            InsertRating.With(
                person,
                path,
                new DateOnly(2026, 12, 11),
                host.Clock.Now,
                $$"""{"year":2026,"object":"member","grade":"{{grade}}","how":"{{how}}","group":"ngoài hệ thống chính trị"}""",
                replaces
            );
        await store.WriteAsync([
            .. people.Select((person, index) => Rated(person, index < 12 ? "excellent" : "good", "list", null)),
        ]);

        var officer = TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune);
        var viewer = Viewer.Create("", officer.Person!.Value, "", officer.Name, directory, today);
        var figures = new RatingFigures(new RatingStore(store), host.Get<ViewContexts>());
        async Task<string> QuotaTextAsync() =>
            (
                await figures.CountAsync(
                    viewer,
                    new RatingQuery(2026, Unit: DemoProvince.Commune.Value),
                    RatingFigures.ByUnit,
                    Language.Vietnamese
                )
            )
                .ShouldNotBeNull()
                .Groups.ShouldHaveSingleItem()
                .Words;
        (await QuotaTextAsync()).ShouldBe(
            "Nhóm ngoài hệ thống chính trị: 12/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên)"
        );

        var last = 0L;
        await store.ReadAsync(
            default,
            new Query(new Statement("select max(id) from records where person = $1", Int).With(people[^1]), row =>
                last = row.Long(0)
            )
        );
        await store.WriteAsync([Rated(people[^1], "excellent", "review", last)]);
        (await QuotaTextAsync()).ShouldBe(
            "Nhóm ngoài hệ thống chính trị: 13/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên), vượt 1 do xem xét lại"
        );
    }
}
