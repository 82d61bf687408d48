using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>What follows from ratings: commendations, and complaints that change a grade.</summary>
public sealed class AwardScenarioTests
{
    private const string Commendation = "commendation",
        Complaint = "rating-complaint";

    [Fact]
    public async Task Five_excellent_years_qualify_for_an_award_unless_one_is_missing_or_under_review()
    {
        await using var host = await TimersHost.StartAsync("2026-12-28T08:00");
        await SuggestionTests.ImportAsync(host, Commendation);
        if (SeededRecords.Members(DemoProvince.MainCell, 4) is not [var moved, var lacking, var awarded, var reviewed])
            throw new InvalidOperationException("The cell is too small.");
        await SeededRecords.RateAsync(host, moved, "excellent", DemoProvince.OneAccountCell, 2022, 2023, 2024);
        await SeededRecords.RateAsync(host, moved, "excellent", null, 2025, 2026);
        await SeededRecords.RateAsync(host, lacking, "excellent", null, 2022, 2023, 2025, 2026);
        await SeededRecords.RateAsync(host, awarded, "excellent", null, 2021, 2022, 2023, 2024, 2025, 2026);
        await SeededRecords.AddAsync(
            host,
            "award",
            awarded,
            new(2026, 1, 20),
            new
            {
                year = 2025,
                kind = "five-years",
                form = "certificate",
            }
        );
        await SeededRecords.RateAsync(host, reviewed, "excellent", null, 2022, 2023, 2024, 2025);
        await SeededRecords.AddAsync(
            host,
            RecordKinds.Rating,
            reviewed,
            new(2026, 12, 20),
            new
            {
                year = 2026,
                @object = "member",
                grade = "excellent",
            },
            state: RegisterRecord.UnderReview
        );

        (await DueAsync()).ShouldBe(
            [
                (moved.Name, "5 năm liền xuất sắc"),
                (lacking.Name, "thiếu kết quả năm 2024"),
                (reviewed.Name, "5 năm liền xuất sắc, đang xem xét lại"),
            ],
            ignoreOrder: true
        );
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        (await SuggestedAsync()).ShouldBe(
            [ForFiveYears(moved), ForOneYear(lacking), ForOneYear(awarded)],
            ignoreOrder: true
        );
        ByExample
            .Errors(await NominateAsync(host, reviewed, "five-years"))
            .ShouldContain($"{reviewed.Name} đang được xem xét lại kết quả xếp loại nên chưa đề nghị khen thưởng.");

        // the missing year is imported
        await SeededRecords.RateAsync(host, lacking, "excellent", null, 2024);
        await host.MoveToAsync("2026-12-29T08:00");
        (await DueAsync()).ShouldContain((lacking.Name, "5 năm liền xuất sắc"));
        (await SuggestedAsync()).ShouldBe(
            [ForFiveYears(moved), ForFiveYears(lacking), ForOneYear(awarded)],
            ignoreOrder: true
        );

        // commended for the year: nothing more is due
        await SeededRecords.AddAsync(
            host,
            "award",
            awarded,
            new(2026, 12, 29),
            new
            {
                year = 2026,
                kind = "year",
                form = "certificate",
            }
        );
        await host.MoveToAsync("2026-12-30T08:00");
        (await SuggestedAsync()).ShouldBe([ForFiveYears(moved), ForFiveYears(lacking)], ignoreOrder: true);

        Viewer Officer() => new ARatingYear(host, default).As(Roles.OrganisationOfficer, DemoProvince.Commune);
        async Task<string[]> SuggestedAsync() =>
            [
                .. (await SuggestionTests.SuggestedBy(host).ListAsync(Officer(), null, Language.Vietnamese))
                    .Items.Where(item => item.Procedure == "Khen thưởng đảng viên")
                    .Select(item => item.Words),
            ];
        async Task<(string, string)[]> DueAsync()
        {
            var ratings = new RatingStore(host.Get<IStore>());
            var lists = new RatingLists(
                ratings,
                new RatingFigures(ratings, host.Get<ViewContexts>()),
                host.Get<ViewContexts>()
            );
            return
            [
                .. (await lists.ListDueAwardsAsync(Officer(), new RatingQuery(2026), null, Language.Vietnamese))
                    .ShouldNotBeNull()
                    .Items.Select(due => (due.Name, due.Words)),
            ];
        }
        static string ForFiveYears(MemberRecord member) =>
            $"{member.Name}: 5 năm liền hoàn thành xuất sắc nhiệm vụ, chưa được khen 5 năm liền.";
        static string ForOneYear(MemberRecord member) =>
            $"{member.Name}: hoàn thành xuất sắc nhiệm vụ năm 2026, chưa được khen trong năm.";
    }

    [Fact]
    public async Task A_complaint_can_raise_a_grade_to_excellent_beyond_the_quota_and_allow_a_commendation()
    {
        await using var host = await TimersHost.StartAsync("2027-01-05T08:00");
        var forms = new ByExample(host);
        var member = SeededRecords.Members(DemoProvince.MainCell, 1)[0];
        await SeededRecords.AddAsync(
            host,
            RecordKinds.Rating,
            member,
            new(2026, 12, 11),
            new
            {
                year = 2026,
                @object = "member",
                grade = "good",
                points = 88,
                group = TheRatingOf2026.Outside,
                decisionNo = "12-QĐ/ĐU",
                decisionDate = "2026-12-11",
            }
        );
        ByExample
            .Errors(await NominateAsync(host, member, "year"))
            .ShouldContain($"{member.Name} chưa có kết quả xuất sắc năm 2026 nên không thuộc diện khen trong năm.");

        var complaint = await OpenAsync(
            host,
            Complaint,
            member,
            TimersHost.As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province)
        );
        await forms.DoAsync(
            complaint,
            "receive",
            new
            {
                year = "2026",
                @object = "member",
                ground = "complaint",
                toldOn = "2026-12-13",
                receivedOn = "2027-01-05",
            }
        );
        ByExample
            .Errors(await NominateAsync(host, member, "year"))
            .ShouldContain($"{member.Name} đang được xem xét lại kết quả xếp loại nên chưa đề nghị khen thưởng.");
        await forms.DoAsync(complaint, "verify", new { points = 95 });
        await forms.DoAsync(complaint, "review-vote");
        await forms.AdvanceToAsync(complaint, "consequences");
        await forms.DoAsync(complaint, "consequences", new { awardAdded = true, quotaOver = true });
        (await host.StateAsync(complaint)).Outcome.ShouldBe("changed");

        var rows = new List<string>();
        await host.Get<IStore>()
            .ReadAsync(
                default,
                new Query(StepStatements.ReadRecordsOfPerson.With(member.Id, RecordKinds.Rating), row =>
                    rows.Add(row.Text(3))
                )
            );
        rows.ShouldHaveSingleItem()
            .ShouldSatisfyAllConditions(
                row => row.ShouldContain("\"grade\":\"excellent\""),
                row => row.ShouldContain("\"how\":\"review\"")
            );
        (await NominateAsync(host, member, "year")).ShouldBeOfType<RunResult.Done>();
    }

    /// <summary>Somebody opens a commendation by hand, and the member's cell proposes it.</summary>
    private static async Task<RunResult> NominateAsync(TimersHost host, MemberRecord member, string kind)
    {
        var forms = new ByExample(host);
        var id = await OpenAsync(
            host,
            Commendation,
            member,
            TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune)
        );
        await forms.DoAsync(
            id,
            "open-round",
            new
            {
                kind,
                form = "certificate",
                year = "2026",
            }
        );
        return await forms.TryAsync(id, "nominate", new { achievement = "Hoàn thành xuất sắc nhiệm vụ." });
    }

    private static async Task<CaseId> OpenAsync(TimersHost host, string procedure, MemberRecord member, Actor by)
    {
        var result = await host.Runner.OpenAsync(
            procedure,
            new OpenCase(CaseIds.New(), member.Cell, new Subject(Subject.Member, member.Id, null, ""), CaseJson.Empty)
            {
                By = by,
            }
        );
        return result.ShouldBeOfType<RunResult.Done>((result as RunResult.Refused)?.Refusal.Sentence.Vi).Case.Id;
    }
}
