using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>One campaign that opens a case for every member and one for every organisation.</summary>
public abstract class RatingCampaignTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    private protected abstract Task<TimersHost> StartAsync();

    [Fact]
    public async Task Members_and_organisations_have_separate_boards_and_unrated_members_get_a_record_with_the_reason()
    {
        var (host, year) = await SharedYearAsync();
        await year.LaunchAsync();

        var members = await host.CasesAsync(RatingProcedures.Member);
        var organisations = await host.CasesAsync(RatingProcedures.Organisation);
        var board = await year.BoardAsync();
        board
            .Procedures.Select(procedure => (procedure.Id, procedure.Shown))
            .ShouldBe([(RatingProcedures.Member, true), (RatingProcedures.Organisation, false)]);
        (board.Total.Scope, board.Total.Open).ShouldBe((members.Length, members.Length));
        board.Milestones.Select(milestone => milestone.Id).ShouldBe(["papers", "cells", "sent", "members"]);
        BoardColumn.List(board, Language.Vietnamese).Select(column => column.Name).ShouldBeUnique();
        board.Units.Sum(unit => unit.Beside.Single().Scope).ShouldBe(organisations.Length);
        var organisationBoard = await year.BoardAsync(RatingProcedures.Organisation);
        (organisationBoard.Total.Scope, organisationBoard.Total.Excluded).ShouldBe((organisations.Length, 0));
        organisationBoard.Milestones.Select(milestone => milestone.Id).ShouldBe(["own", "organisations", "province"]);

        // members who joined less than six months before the counting date are excluded
        board.Total.Excluded.ShouldBeGreaterThan(0);
        board.Reasons.Select(reason => (reason.Id, reason.Count)).ShouldBe([("new", board.Total.Excluded)]);
        var notRated = await RecordsAsync(host, "new");
        notRated.ShouldBe(board.Total.Excluded);
        await host.Get<CampaignLauncher>().RunAsync();
        (await RecordsAsync(host, "new")).ShouldBe(notRated);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task The_year_has_one_campaign()
    {
        var (host, _) = await SharedYearAsync();
        (await ARatingYear.OpenAsync(host))
            .ShouldBeOfType<RunResult.Refused>()
            .Refusal.Sentence.Vi.ShouldStartWith("Kỳ năm 2026 của");
    }

    [Fact]
    public async Task The_board_shows_the_count_of_each_grade_beside_its_quota()
    {
        await using var host = await StartAsync();
        var year = await ARatingYear.LaunchedAsync(host);
        var ratings = (await host.CasesAsync(RatingProcedures.Member))
            .Where(row => row.Organisation == DemoProvince.MainCell)
            .Take(11)
            .ToArray();
        // a fifth of eleven is two
        foreach (var (index, rating) in ratings.Index())
            await year.RateAsync(rating.Id, index < 2 ? "excellent" : "good");

        var board = await year.BoardAsync();
        (
            board.Total.Done,
            board.Total.Results[0],
            board.Total.Results[1],
            board.Total.Most[0],
            board.Total.Most[1]
        ).ShouldBe((11, 2, 9, 2, null));
        (await year.ListAsync("result.excellent"))
            .Select(row => row.Case)
            .ShouldBe(ratings.Take(2).Select(row => row.Id.ToString()), ignoreOrder: true);

        var figures = new RatingFigures(new RatingStore(host.Get<IStore>()), host.Get<ViewContexts>());
        var counted = (
            await figures.CountAsync(year.Province, new RatingQuery(2026), RatingFigures.ByUnit, Language.Vietnamese)
        ).ShouldNotBeNull();
        counted.Total.Rated.ShouldBe(11);
        counted
            .Grades.Zip(counted.Total.Grades, (grade, count) => (grade.Id, count.Count, count.Share))
            .Take(2)
            .ShouldBe([("excellent", 2, "18,18 %"), ("good", 9, "81,81 %")]);
        var lists = new RatingLists(new RatingStore(host.Get<IStore>()), figures, host.Get<ViewContexts>());
        (
            await lists.FindAsync(
                year.Province,
                new RatingQuery(2026, Unit: DemoProvince.MainCell.Value),
                "excellent",
                false,
                null,
                Language.Vietnamese
            )
        )
            .ShouldNotBeNull()
            .Items.Count.ShouldBe(2);
        await VerifyAsync(host);
    }

    [Fact]
    public async Task An_ended_campaign_runs_again_when_it_is_extended()
    {
        await using var host = await StartAsync();
        var year = await ARatingYear.LaunchedAsync(host);
        await MoveAsync(host, "2026-03-14T08:00");
        await host.Get<CampaignMonitor>().RunAsync();
        (await year.BoardAsync()).State.ShouldBe("ended");
        await year.DoAsync(
            "close",
            "extend",
            new(Roles.ProvincialOrganisationHead),
            new { extendedTo = "2026-04-10" },
            "Mưa lũ kéo dài."
        );
        (await host.StateAsync(year.Id)).WorkItems.Values.Single().Part.ShouldBe("adjust");
        await host.Get<CampaignMonitor>().RunAsync();
        (await year.BoardAsync()).State.ShouldBe("running");
        await MoveAsync(host, "2026-04-10T08:00");
        await host.Get<CampaignMonitor>().RunAsync();
        (await year.BoardAsync()).State.ShouldBe("ended");
        await year.DoAsync("close", "close", new(Roles.ProvincialOrganisationHead), new { });
        (await host.StateAsync(year.Id)).WorkItems.Values.Single().Step.ShouldBe("report");
    }

    /// <summary>A planned campaign. Only one test may launch it.</summary>
    private async Task<(TimersHost Host, ARatingYear Year)> SharedYearAsync()
    {
        var host = await scenes.OnceAsync(StartAsync);
        return (host, await scenes.OnceAsync(() => ARatingYear.PlannedAsync(host)));
    }

    private static async Task<int> RecordsAsync(TimersHost host, string reason)
    {
        var count = 0;
        await host.Get<IStore>()
            .ReadAsync(
                default,
                new Query(
                    new Statement(
                        "select count(*) from records where kind = 'rating' and year = 2026 and object = 'member' and grade = $1",
                        Column.Str
                    ).With(reason),
                    row => count = (int)row.Long(0)
                )
            );
        return count;
    }

    private static Task MoveAsync(TimersHost host, string to) =>
        host.Clock.MoveToAsync(CaseClock.Parse(to)!.Value, host.Get<SettingStore>());

    private static async Task VerifyAsync(TimersHost host)
    {
        var report = await host.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }
}

public sealed class SqliteRatingCampaignTests(SharedScenes scenes) : RatingCampaignTests(scenes)
{
    private protected override Task<TimersHost> StartAsync() => TimersHost.StartAsync(probationers: true);
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresRatingCampaignTests(SharedScenes scenes, PostgresServer server)
    : RatingCampaignTests(scenes)
{
    private protected override async Task<TimersHost> StartAsync() =>
        await TimersHost.StartAsync(postgres: await server.NewDatabaseAsync(), probationers: true);
}
