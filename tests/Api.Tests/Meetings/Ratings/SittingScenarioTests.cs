using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Register;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>A cell rates all its members in one meeting, after its committee.</summary>
[Trait("group", "slow")]
public sealed class SittingScenarioTests
{
    [Fact]
    public async Task A_cell_votes_on_its_members_only_after_the_vote_on_its_committee_is_entered()
    {
        await using var host = await TheRatingOf2026.StartAsync(seed =>
            TheRatingOf2026.WithCommittees(seed, DemoProvince.MainCell)
        );
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var member = rating.WithoutPosts(DemoProvince.MainCell)[0].Id;
        var cell = rating.Of(DemoProvince.MainCell);
        await rating.PrepareAsync(member);
        await rating.Forms.AdvanceToAsync(cell, "collective-vote");
        await rating.MoveToAsync("2026-11-22T19:00");
        ByExample
            .Errors(await rating.Forms.TryAsync(rating.Of(member), "cell-vote"))
            .ShouldBe([
                "Tập thể Chi bộ thôn Bình Minh chưa được xếp loại; đồng chí đưa tập thể vào cùng phiên họp này hoặc làm trước.",
            ]);

        // the form says so before anything is typed, and names the case
        var waiting = await host.StateAsync(rating.Of(member));
        var ballot = waiting.WorkItems.Values.Single();
        var offer = await host.Get<CaseDryRun>().OfferAsync(waiting, ballot.Id, ByExample.ActorOf(ballot));
        offer.Obstacles.ShouldHaveSingleItem().First.ShouldBe([cell]);

        // the second person confirms the counts once all rows are entered
        var teller = TimersHost.As(Roles.Teller, DemoProvince.MainCell).Person!.Value.Value;
        (
            await rating.Forms.EnterAsync(cell, "collective-vote", new { secondPerson = teller })
        ).ShouldBeOfType<RunResult.Done>();
        (await host.StateAsync(cell))
            .WorkItems.Values.Single(item => item.Step == "collective-vote")
            .Pending.ShouldNotBeNull();
        await rating.Forms.DoAsync(rating.Of(member), "cell-vote");
    }

    [Fact]
    public async Task The_committee_above_decides_on_members_no_earlier_than_on_their_collective()
    {
        var first = DemoProvince.OneAccountCell;
        var second = TheRatingOf2026.CellOf13;
        await using var host = await TheRatingOf2026.StartAsync(seed =>
            TheRatingOf2026.WithCommittees(seed, first, second)
        );
        var rating = await TheRatingOf2026.LaunchAsync(host);
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var cell in (OrganisationId[])[first, second])
        {
            await rating.Forms.AdvanceToAsync(rating.Of(cell), "collective-vote");
            await rating.Forms.DoAsync(rating.Of(cell), "collective-vote");
            foreach (var member in TheRatingOf2026.MembersOf(cell))
                await rating.ReportAsync(member.Id);
            await rating.Forms.AdvanceToAsync(rating.Of(cell), "appraisal");
            await rating.Forms.DoAsync(
                rating.Of(cell),
                "appraisal",
                new { collectivePoints = new { general = 30, results = 70 }, collectiveProposed = "excellent" }
            );
        }
        var memberOfFirst = rating.Of(TheRatingOf2026.MembersOf(first)[4].Id);
        var memberOfSecond = rating.Of(TheRatingOf2026.MembersOf(second)[4].Id);
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in (CaseId[])[memberOfFirst, memberOfSecond])
            await rating.Forms.DoAsync(member, "appraisal");
        ShouldBeRefused(await rating.Forms.TryAsync(memberOfFirst, "decision-vote"));

        await rating.MoveToAsync("2026-12-15T08:00");
        await rating.Forms.DoAsync(rating.Of(first), "collective-decision", new { meetingDate = "2026-12-15" });
        ShouldBeRefused(
            await rating.Forms.TryAsync(memberOfFirst, "decision-vote", new { meetingDate = "2026-12-10" })
        );
        await rating.Forms.DoAsync(rating.Of(second), "collective-decision", new { meetingDate = "2026-12-10" });
        await rating.Forms.DoAsync(memberOfSecond, "decision-vote", new { meetingDate = "2026-12-10" });

        static void ShouldBeRefused(RunResult result) =>
            ByExample
                .Errors(result)
                .ShouldBe([
                    "Tập thể Chi bộ thôn Tân Lập chưa được xếp loại; đồng chí đưa tập thể vào cùng phiên họp này hoặc làm trước.",
                ]);
    }

    [Fact]
    public async Task A_cell_of_25_is_rated_on_one_sheet_and_a_postponed_member_delays_nobody()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        PersonId[] members = [.. TheRatingOf2026.MembersOf(TheRatingOf2026.CellOf25).Select(member => member.Id)];
        foreach (var member in members)
            await rating.PrepareAsync(member);
        await rating.MoveToAsync("2026-11-22T19:00");

        // the secretary and the tellers share this task
        var inbox = await host.Get<InboxQueries>()
            .InboxAsync(
                rating.Campaign.As(Roles.CellSecretary, TheRatingOf2026.CellOf25),
                new InboxQuery(InboxQueries.Queue) { Sheets = true },
                Language.Vietnamese
            );
        inbox.Items.ShouldNotContain(item => item.Case.Procedure == RatingProcedures.Member);
        var line = inbox.Sheets.ShouldHaveSingleItem();
        (line.Campaign, line.Organisation.Name, line.Count, line.Deadline?.Due).ShouldBe(
            ("Kiểm điểm, xếp loại năm 2026", "Chi bộ Ban Phong trào", 25, new DateOnly(2026, 12, 1))
        );

        var sheet = await rating.SheetAsync("cell-sitting", Roles.CellSecretary, TheRatingOf2026.CellOf25);
        sheet.Rows.Count.ShouldBe(25);
        var postponed = rating.Of(members[9]);
        sheet.Type(postponed, "reason", "Đi công tác");
        sheet.Type(postponed, "newDate", "02/12/2026");
        (await sheet.SendAsync(postponed))
            .ShouldHaveSingleItem()
            .Errors["newDate"]
            .Single()
            .Vi.ShouldBe("Ngày họp 02/12/2026 sau hạn của đợt là 01/12/2026; đồng chí chọn ngày sớm hơn.");

        sheet.Type(postponed, "newDate", "29/11/2026");
        TypeMeeting(sheet);
        foreach (var member in members)
            sheet.Type(rating.Of(member), "f.votes.excellent", 24);
        (await sheet.SendAsync()).ShouldBeEmpty();
        // the teller stands in: enters the vote on the secretary, and confirms the vote on the deputy
        var ofStandIn = await rating.SheetAsync("cell-sitting", Roles.Teller, TheRatingOf2026.CellOf25);
        ofStandIn.Rows.Select(row => row.Key.Case).ShouldBe(members[..2].Select(rating.Of), ignoreOrder: true);
        TypeMeeting(ofStandIn);
        ofStandIn.Type(rating.Of(members[0]), "f.votes.excellent", 24);
        ofStandIn.Type(rating.Of(members[1]), "outcome", "confirm");
        (await ofStandIn.SendAsync()).ShouldBeEmpty();
        (await sheet.ConfirmAsync(rating.Campaign.As(Roles.CellDeputy, TheRatingOf2026.CellOf25))).ShouldBeEmpty();
        var states = await Task.WhenAll(members.Select(member => host.StateAsync(rating.Of(member))));
        states.Count(state => state.WorkItems.Values.Single().Step == "cell-report").ShouldBe(24);
        var remainingTask = states.Single(state => state.Id == postponed).WorkItems.Values.Single();
        (remainingTask.Step, remainingTask.Together?.PutOff).ShouldBe(("cell-vote", new DateOnly(2026, 11, 29)));

        void TypeMeeting(ASheet into) =>
            into.TypeMeeting(
                "22/11/2026",
                present: 24,
                members[0],
                members[3],
                members[2],
                members[1],
                members[5],
                members[6]
            );
    }

    [Fact]
    public async Task A_cell_of_two_official_members_cannot_meet_and_its_members_are_rated_once_it_is_merged()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        int[] members = [.. TheRatingOf2026.MembersOf(DemoProvince.TinyCell).Select(member => member.Id.Value)];
        var probationer = rating.Of(new PersonId(members[2]));
        await rating.PrepareAsync(new(members[2]));
        await rating.MoveToAsync("2026-11-22T19:00");
        await rating.Forms.DoAsync(
            probationer,
            "cell-vote",
            new
            {
                chair = members[0],
                minutesTaker = members[1],
                secondPerson = members[1],
                tellers = new[] { new { member = members[1] } },
                present = 2,
                issued = 2,
                collected = 2,
                valid = 2,
                votes = new { excellent = 2 },
            }
        );
        var state = await host.StateAsync(probationer);
        (state.Visits["cell-vote"].Outcome, state.WorkItems.Values.Single().Step).ShouldBe(("no-meeting", "cell-vote"));
        state.Visits["cell-vote"].Words!.Vi.ShouldBe("Có 2 người được tính, cần ít nhất 3: không đủ điều kiện họp.");

        await rating.MoveToAsync("2026-11-24T08:00");
        var merger = new EndOrganisation(DemoProvince.TinyCell, new(2026, 11, 23), DemoProvince.MainCell);
        await host.Get<AccessRequestStore>()
            .ApprovedAsync(rating.Campaign.Province, async by =>
                (await host.Get<RegisterCommands>().DoAsync(by, merger)).Refusal
            );
        await rating.Forms.DoAsync(probationer, "cell-vote");
        state = await host.StateAsync(probationer);
        (state.Organisation, state.WorkItems.Values.Single().Step).ShouldBe((DemoProvince.MainCell, "cell-report"));
    }
}
