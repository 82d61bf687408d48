using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Sittings;

/// <summary>On 21 April, a sitting of all nine members has adopted one case without objection, and another by 7 votes to 2.</summary>
[Trait("group", "slow")]
public sealed class OneRecordTests(WalkedOffice office) : AtACommittee(office)
{
    private WorkItemKey sitting,
        unanimous,
        counted;

    private int Above => Prepare.Holder(Roles.ProvincialOrganisationOfficer, SceneTree.Province).Value;

    [Fact]
    public async Task A_corrected_count_is_corrected_in_the_minutes_and_the_preview_names_them()
    {
        await HoldAsync();

        var preview = await CorrectAsync(counted, "vote/preview", new { @for = 6, against = 3 }).JsonAsync();
        await CorrectAsync(counted, "vote", new { @for = 6, against = 3 }).JsonAsync();

        preview
            .Texts("follows")
            .ShouldContain(line => line.Contains("Thông qua, 7/9 tán thành → Thông qua, 6/9 tán thành"));
        (await ResultsAsync())[1].ShouldBe("Thông qua, 6/9 tán thành");
        (await LastPaperAsync(sitting)).ShouldContain("Thông qua, 6/9 tán thành");
        await Office.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_vote_that_is_redone_is_void_in_the_minutes_until_it_has_its_new_result()
    {
        await HoldAsync();

        await CorrectAsync(counted, "vote", new { @for = 2, against = 7 }, reopens: true).JsonAsync();
        (await ItemResultsAsync(sitting)).ShouldBe(["adopted", "open"]);
        await RecordAsync(counted, ByHands(present: 9, @for: 2, against: 7));

        (await ItemResultsAsync(sitting)).ShouldBe(["adopted", "rejected"]);
        (await VoteOfAsync(sitting)).Words!.Vi.ShouldContain("thông qua 1/2");
    }

    [Fact]
    public async Task One_act_gives_the_minutes_one_sheet_with_the_roll_and_the_results()
    {
        await HoldAsync();
        var data = Preparation.Merged([Roll(8), new { items = new[] { Counted(counted, @for: 6, against: 2) } }]);

        await CorrectAsync(sitting, "sit", data).JsonAsync();

        var sheet = (await SheetsAsync()).ShouldHaveSingleItem();
        sheet.ShouldContain("Vắng");
        sheet.ShouldContain("Thông qua, 6/9 tán thành");
    }

    [Theory]
    [InlineData(7, 0)]
    [InlineData(6, 1)]
    public async Task A_vote_that_is_redone_gives_a_sheet_with_its_reason_only_if_the_result_changes(
        int @for,
        int sheets
    )
    {
        await HoldAsync();

        await CorrectAsync(counted, "vote", new { }, reopens: true).JsonAsync();
        await RecordAsync(counted, ByHands(present: 9, @for: @for, against: 9 - @for));

        var printed = await SheetsAsync();
        printed.Length.ShouldBe(sheets);
        printed.ShouldAllBe(sheet => sheet.Contains("7/9") && sheet.Contains("Ghi nhầm") && !sheet.Contains("đã hủy"));
    }

    [Fact]
    public async Task The_sheet_of_a_corrected_day_corrects_the_head_too()
    {
        await HoldAsync();

        await CorrectAsync(sitting, "sit", new { meetingDate = April(20) }).JsonAsync();

        (await SheetsAsync()).ShouldHaveSingleItem().ShouldContain("Ngày ghi ở đầu văn bản");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restricted_vote_follows_its_sitting_and_nobody_there_learns_of_it(bool isEnteredAgain)
    {
        var restricted = await HoldWithRestrictedVoteAsync();
        var number = (await Office.ReadAsync(restricted.Case)).State.Number;
        var change = new { place = "Phòng 2" };

        var preview = await CorrectAsync(sitting, "sit/preview", change).JsonAsync();
        await CorrectAsync(sitting, "sit", change, reopens: isEnteredAgain).JsonAsync();
        if (isEnteredAgain)
            await RecordAsync(sitting, Roll(9), change);

        (await VoteOfAsync(restricted)).Data.Text("place").ShouldBe("Phòng 2");
        $"{preview}{await GetAsync(Above, $"/api/cases/{sitting.Case}/events")}".ShouldNotContain(number);
        (await Office.ReadAsync(restricted.Case)).Entries[^1].Person.ShouldBeNull();
        await Office.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_restricted_count_that_does_not_fit_the_roll_refuses_nothing_and_its_author_is_told()
    {
        var restricted = await HoldWithRestrictedVoteAsync();

        await CorrectAsync(sitting, "sit", Preparation.Merged(Roll(8), new { place = "Phòng 2" })).JsonAsync();

        var form = (await VoteOfAsync(restricted)).Data;
        (form.Text("place"), form.Id("present")).ShouldBe(("Phòng 2", 9));
        (await Office.ReadAsync(restricted.Case)).Entries[^1].Events.OfType<NoticeSent>().ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Both_people_of_a_restricted_count_that_waits_are_told_that_its_sitting_was_corrected()
    {
        var restricted = await HoldWithRestrictedVoteAsync(isConfirmed: false);

        await CorrectAsync(sitting, "sit", new { place = "Phòng 2" }).JsonAsync();

        var events = (await Office.ReadAsync(restricted.Case)).Entries[^1].Events;
        var notice = events.OfType<NoticeSent>().ShouldHaveSingleItem();
        notice.Body.En.ShouldContain("awaits confirmation");
        notice.To.Select(recipient => recipient.Person.Value).ShouldBe([A, C]);
    }

    [Fact]
    public async Task A_vote_that_is_redone_cannot_contradict_the_roll()
    {
        await HoldAsync();
        await CorrectAsync(counted, "vote", new { }, reopens: true).JsonAsync();

        var refused = await SendAsync(B, counted, Head, ByHands(present: 8, @for: 8)).ProblemAsync(422, "invalid");

        refused.GetProperty("errors").EnumerateObject().ShouldHaveSingleItem().Name.ShouldBe("present");
    }

    [Fact]
    public async Task A_sitting_is_not_corrected_while_a_redone_vote_waits_for_its_second_person()
    {
        await HoldAsync();
        await CorrectAsync(counted, "vote", new { }, reopens: true).JsonAsync();
        await SendAsync(B, counted, Head, ByHands(present: 9, @for: 9)).JsonAsync();

        await CorrectAsync(sitting, "sit", new { place = "Phòng 2" }).ProblemAsync(422, "correction-blocked");
    }

    [Theory]
    [InlineData("sit")]
    [InlineData("vote")]
    public async Task The_chair_and_the_place_are_corrected_everywhere_from_either_side(string step)
    {
        await HoldAsync();

        await CorrectAsync(step == "sit" ? sitting : counted, step, new { chair = F, place = "Phòng 2" }).JsonAsync();

        foreach (var record in (WorkItemKey[])[sitting, unanimous, counted])
        {
            var form = (await VoteOfAsync(record)).Data;
            (form.Id("chair"), form.Text("place")).ShouldBe((F, "Phòng 2"));
        }
    }

    [Fact]
    public async Task A_corrected_day_moves_the_votes_and_the_title()
    {
        await HoldAsync();

        await CorrectAsync(sitting, "sit", new { meetingDate = April(20) }).JsonAsync();

        (await VoteOfAsync(counted)).EventDate.ShouldBe(April(20));
        (await Office.ReadAsync(sitting.Case)).State.Title.ShouldEndWith("20/04/2027");
    }

    [Fact]
    public async Task A_roll_that_a_count_does_not_fit_is_refused_with_that_case_and_nothing_changes()
    {
        await HoldAsync();

        var refused = await CorrectAsync(sitting, "sit", Roll(8)).ProblemAsync(422, "correction-blocked");

        refused.Text("detail").ShouldContain((await Office.ReadAsync(counted.Case)).State.Number);
        await ShouldCountAsync(unanimous, "reached", @base: 9, present: 9, @for: 9);
    }

    [Fact]
    public async Task A_roll_and_its_counts_are_proposed_and_approved_as_one()
    {
        await HoldAsync();
        var data = Preparation.Merged([Roll(8), new { items = new[] { Counted(counted, @for: 6, against: 2) } }]);

        await PostAsync(B, $"/api/cases/{sitting.Case}/correct/sit", new { data, reason = "Ghi nhầm" }).JsonAsync();
        await ApproveAsync();

        await ShouldCountAsync(unanimous, "reached", @base: 9, present: 8, @for: 8);
        await ShouldCountAsync(counted, "reached", @base: 9, present: 8, @for: 6);
        (await ResultsAsync()).ShouldBe(["Thông qua, 8/9 tán thành", "Thông qua, 6/9 tán thành"]);
    }

    [Fact]
    public async Task A_vote_has_no_number_present_of_its_own()
    {
        await HoldAsync();

        var refused = await CorrectAsync(counted, "vote", new { present = 8, @for = 6 }).ProblemAsync(422, "invalid");

        refused.Text("detail").ShouldContain((await Office.ReadAsync(sitting.Case)).State.Number);
    }

    [Fact]
    public async Task A_sitting_that_is_entered_again_gives_its_votes_the_new_form()
    {
        await HoldAsync();
        await CorrectAsync(sitting, "sit", new { }, reopens: true).JsonAsync();

        await RecordAsync(sitting, Roll(9), new { place = "Phòng 2" });

        (await VoteOfAsync(counted)).Data.Text("place").ShouldBe("Phòng 2");
        (await ItemResultsAsync(sitting)).ShouldBe(["adopted", "adopted"]);
    }

    [Fact]
    public async Task A_proposal_for_the_sitting_still_waits_after_a_count_was_corrected()
    {
        await HoldAsync();
        var proposal = new { data = new { place = "Phòng 2" }, reason = "Ghi nhầm" };
        await PostAsync(B, $"/api/cases/{sitting.Case}/correct/sit", proposal).JsonAsync();

        await CorrectAsync(counted, "vote", new { @for = 6, against = 3 }).JsonAsync();
        await ApproveAsync();

        (await VoteOfAsync(counted)).Data.Text("place").ShouldBe("Phòng 2");
        (await VoteOfAsync(sitting)).Record!.Value.Items("items").Last().Text("result").ShouldContain("6/9");
    }

    private async Task HoldAsync()
    {
        await BeginAsync();
        var votes = await VotesAsync(2);
        (unanimous, counted) = (votes[0], votes[1]);
        sitting = await SittingAsync(votes);
        await Office.WaitUntilAsync(April(21));
        await RecordAsync(sitting, Roll(9), Items(InBlock(unanimous), Counted(counted, @for: 7, against: 2)));
    }

    private async Task<WorkItemKey> HoldWithRestrictedVoteAsync(bool isConfirmed = true)
    {
        await BeginAsync(subject: new(Official: 5, Post: "organisation-head@commune"));
        var votes = await VotesAsync(1);
        var inspector = Prepare.Holder(Roles.InspectionOfficer, SceneTree.Commune);
        var opened = await Prepare.OpenAboutAsync("member-discipline", inspector, SceneTree.Cell, member: 5);
        await Prepare.AdvanceToAsync(opened.Case, "screen");
        await Prepare.CompleteNextAsync(
            opened.Case,
            new { conflicts = Array.Empty<object>(), childBorn = (string?)null }
        );
        var restricted = await Prepare.AdvanceToAsync(opened.Case, "decision-vote");
        sitting = await SittingAsync(votes);
        var added = new { items = new[] { restricted }, reason = "Đủ hồ sơ" };
        await PostAsync(A, $"/api/cases/{sitting.Case}/agenda", added).JsonAsync();
        await RecordAsync(sitting, Roll(9), Items(votes.Select(InBlock)));

        var form = (await GetAsync(A, $"/api/work-items/{restricted}")).GetProperty("form").Items("fields");
        var prefill = form.ToDictionary(field => field.Text("id"), field => field.GetProperty("value"));
        var counts = new
        {
            @for = 9,
            against = 0,
            noOpinion = 0,
            votes = new { reprimand = 9 },
            tellers = new[] { new { member = F } },
            secondPerson = C,
        };
        await SendAsync(A, restricted, prefill, counts).JsonAsync();
        if (isConfirmed)
            await ConfirmAsync(restricted);
        return restricted;
    }

    private async Task<string[]> SheetsAsync()
    {
        var papers = await Office.PapersSinceAsync(await Office.ReadAsync(sitting.Case), version: 0);
        return [.. papers.Where(printed => printed.Paper.Correction is not null).Select(printed => printed.Html)];
    }

    private Task<HttpResponseMessage> CorrectAsync(
        WorkItemKey record,
        string path,
        object data,
        bool reopens = false
    ) =>
        PostAsync(
            Above,
            $"/api/cases/{record.Case}/correct/{path}",
            new
            {
                data,
                reason = "Ghi nhầm",
                reopens,
            }
        );

    private async Task ApproveAsync() =>
        (
            await PostAsync(Above, $"/api/cases/{sitting.Case}/correct/sit/answer", new { agrees = true })
        ).EnsureSuccessStatusCode();

    private async Task<string[]> ResultsAsync() =>
        [.. (await GetAsync(E, $"/api/cases/{sitting.Case}/agenda")).Items().Select(item => item.Text("result"))];

    private async Task<string> LastPaperAsync(WorkItemKey record) =>
        (await Office.PapersSinceAsync(await Office.ReadAsync(record.Case), version: 0))[^1].Html;
}
