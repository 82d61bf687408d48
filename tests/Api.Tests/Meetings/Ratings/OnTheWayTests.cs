using System.Text.Json;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Register;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>Members die, move or are disciplined during a rating, and some ratings must wait for others.</summary>
[Trait("group", "slow")]
public sealed class OnTheWayTests
{
    [Fact]
    public async Task A_member_who_dies_before_the_vote_is_not_rated_and_keeps_nobody_on_the_sheet_waiting()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var members = rating.WithoutPosts(DemoProvince.MainCell)[..3];
        foreach (var member in members)
            await rating.PrepareAsync(member.Id);
        await rating.MoveToAsync("2026-11-22T19:00");
        var sheet = await rating.SheetAsync("cell-sitting", Roles.CellSecretary, DemoProvince.MainCell);

        await DoAsync(new EndMember(members[0].Id, MemberStates.Deceased, new(2026, 11, 20)));
        var state = await host.StateAsync(rating.Of(members[0].Id));
        (state.IsClosed, state.Outcome).ShouldBe((true, "not-rated"));
        (await RatingAsync(members[0].Id)).GetProperty("notRated").GetString().ShouldBe("gone");

        // the secretary has had the page open since before
        var roll = TheRatingOf2026.MembersOf(DemoProvince.MainCell);
        sheet.TypeMeeting("22/11/2026", present: 17, roll[0].Id, roll[3].Id, roll[4].Id, roll[1].Id, roll[5].Id);
        foreach (var member in members)
            sheet.Type(rating.Of(member.Id), "f.votes.excellent", 17);
        (await sheet.SendAsync()).ShouldHaveSingleItem();
        (await sheet.ConfirmAsync(rating.Campaign.As(Roles.CellDeputy, DemoProvince.MainCell))).ShouldBeEmpty();
        foreach (var member in members[1..])
            (await host.StateAsync(rating.Of(member.Id))).WorkItems.Values.Single().Step.ShouldBe("cell-report");

        Task DoAsync(MemberAct act) =>
            host.Get<AccessRequestStore>()
                .ApprovedAsync(rating.Campaign.Province, async by =>
                    (await host.Get<RegisterCommands>().DoAsync(by, act)).Refusal
                );

        async Task<JsonElement> RatingAsync(PersonId person)
        {
            var found = new List<JsonElement>();
            await host.Get<IStore>()
                .ReadAsync(
                    default,
                    new Query(StepStatements.ReadRecordsOfPerson.With(person, RecordKinds.Rating), row =>
                        found.Add(JsonElement.Parse(row.Text(3)))
                    )
                );
            return found.ShouldHaveSingleItem();
        }
    }

    [Fact]
    public async Task A_member_who_moves_before_the_vote_is_rated_by_the_new_cell_and_the_old_cell_comments()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var member = rating.WithoutPosts(DemoProvince.MainCell)[0].Id;
        await rating.MoveToAsync("2026-11-05T08:00");
        (
            await host.Get<RegisterCommands>()
                .DoAsync(
                    rating.Campaign.Province,
                    new MoveMember(
                        member,
                        DemoProvince.OneAccountCell,
                        new(2026, 11, 5),
                        new PaperMark("12-QĐ/ĐU", new(2026, 11, 5))
                    )
                )
        ).Refusal.ShouldBeNull();

        var state = await host.StateAsync(rating.Of(member));
        state.Organisation.ShouldBe(DemoProvince.OneAccountCell);
        var commentTask = state.WorkItems.Values.Single(item => item.Step == "former-cell-comment");
        commentTask.Assignees.ShouldAllBe(assignee => assignee.Organisation == DemoProvince.MainCell);
        state.Deadlines[commentTask.Deadline!.Value].Due.ShouldBe(new(2026, 11, 12));
        (await rating.Campaign.ListAsync("all", DemoProvince.OneAccountCell, "member-rating")).ShouldContain(row =>
            row.Case == rating.Of(member).ToString()
        );
    }

    [Fact]
    public async Task A_reprimand_after_the_cells_vote_rules_out_the_proposed_grade()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var member = rating.WithoutPosts(DemoProvince.MainCell)[0];
        await rating.MoveToAsync("2026-11-22T19:00");
        await rating.ReportAsync(member.Id);
        await rating.Forms.AdvanceToAsync(rating.Of(member.Id), "decision-vote");

        await rating.MoveToAsync("2026-12-10T08:00");
        await SeededRecords.AddAsync(
            host,
            RecordKinds.Sanction,
            member,
            new(2026, 12, 1),
            new { grade = "reprimand", signedOn = "2026-12-01" }
        );
        ByExample
            .Errors(
                await rating.Forms.TryAsync(
                    rating.Of(member.Id),
                    "decision-vote",
                    new { listed = "excellent", listFor = 9 }
                )
            )
            .ShouldBe([$"{member.Name} không xếp được mức Hoàn thành xuất sắc nhiệm vụ, vì bị kỷ luật trong năm."]);

        // the secretary may know why, and the clerk may not
        var @case = await host.StateAsync(rating.Of(member.Id));
        var clerk = TimersHost.As(Roles.Clerk, DemoProvince.Commune);
        var offer = await host.Get<CaseDryRun>().OfferAsync(@case, @case.WorkItems.Keys.Single(), clerk);
        offer
            .Sheet!.Ballot!.Grades.Select(grade => grade.Barred?.Vi)
            .OfType<string>()
            .Distinct()
            .ShouldBe(["chưa đủ điều kiện theo quy định"]);

        // nor may the secretary's phone
        var item = @case.WorkItems.Values.Single();
        var secretary = host.ViewerOf(TimersHost.As(Roles.CommitteeSecretary, item.Assignees[0].Organisation));
        foreach (var readsCopy in new[] { false, true })
        {
            var view = await host.Get<WorkItemQueries>()
                .WorkItemAsync(
                    secretary with
                    {
                        IsOfflineCopy = readsCopy,
                    },
                    new(@case.Id, item.Id),
                    Language.Vietnamese
                );
            var json = JsonSerializer.Serialize(view.ShouldNotBeNull());
            json.Contains(JsonEncodedText.Encode("bị kỷ luật").Value, StringComparison.Ordinal).ShouldBe(!readsCopy);
        }

        await rating.Forms.DoAsync(rating.Of(member.Id), "decision-vote");
        (await rating.GradeOfAsync(member.Id)).Grade.ShouldBe("not-completed");
    }

    [Fact]
    public async Task A_leader_whose_post_is_not_rated_yet_is_not_overdue()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var leader = rating.Campaign.As(Roles.CommitteeSecretary, DemoProvince.Commune).Person;
        var member = rating.WithoutPosts(DemoProvince.MainCell)[0].Id;
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var ratedPerson in (PersonId[])[leader, member])
        {
            await rating.ReportAsync(ratedPerson);
            await rating.Forms.DoAsync(rating.Of(ratedPerson), "appraisal");
        }
        await rating.MoveToAsync("2026-12-14T08:00");
        (await rating.Campaign.ListAsync("late.members", DemoProvince.Commune, RatingProcedures.Member))
            .Select(row => row.Case)
            .ShouldBe([rating.Of(member).ToString()]);
        (await host.StateAsync(rating.Of(leader)))
            .Deadlines.Values.Single(deadline => deadline.Of == "decision-vote")
            .Due.ShouldBe(new(2026, 12, 31));
    }

    [Fact]
    public async Task A_cell_is_rated_after_its_members()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchAsync(host);
        var cell = rating.Of(DemoProvince.OneAccountCell);
        var members = TheRatingOf2026.MembersOf(DemoProvince.OneAccountCell);
        await rating.MoveToAsync("2026-11-22T19:00");
        await rating.Forms.AdvanceToAsync(cell, "organisation-vote");
        var open = (await rating.Campaign.ListAsync("all", DemoProvince.OneAccountCell, "member-rating")).Count;
        ByExample
            .Errors(await rating.Forms.TryAsync(cell, "organisation-vote"))
            .ShouldBe([
                $"Chi bộ thôn Tân Lập còn {open} đảng viên chưa được bỏ phiếu xếp loại; đồng chí làm xong phần đảng viên trước.",
            ]);

        foreach (var member in members.Take(open))
            await rating.ReportAsync(member.Id);
        await rating.Forms.AdvanceToAsync(cell, "decision-vote");
        ByExample
            .Errors(await rating.Forms.TryAsync(cell, "decision-vote"))
            .ShouldBe([
                $"Chi bộ thôn Tân Lập còn {open} đảng viên chưa có quyết định xếp loại; đồng chí đưa các đảng viên đó vào cùng phiên họp này hoặc làm trước.",
            ]);
    }
}
