using System.Text.Json;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Sittings;

/// <summary>Scenarios of a sitting. Each is also run case by case, and the records must be equal.</summary>
[Trait("group", "slow")]
public sealed class SittingScenarioTests(WalkedOffice office) : AtACommittee(office)
{
    [Fact]
    public async Task A_postponed_sitting_is_named_by_its_new_date()
    {
        await BeginAsync(day: 5);
        var sitting = (await Prepare.SittingAsync(SceneTree.Commune, await VotesAsync(1), day: April(20))).Case;
        await Prepare.CompleteNextAsync(sitting, new { place = "Hội trường" });
        var result = await Prepare.FirstTaskAsync(sitting);

        var postponement = new
        {
            outcome = "postpone",
            comment = "Bận công tác",
            data = new { newDate = "2027-04-22" },
        };
        await PostAsync(B, $"/api/work-items/{result}/complete", postponement).JsonAsync();

        (await Office.ReadAsync(sitting)).State.Title.ShouldEndWith("họp ngày 22/04/2027");
    }

    [Fact]
    public async Task The_date_of_a_sitting_sets_its_deadlines_and_a_late_item_needs_a_reason()
    {
        await BeginAsync(day: 5);
        var votes = await VotesAsync(2);
        var sitting = (await Prepare.SittingAsync(SceneTree.Commune, votes[..1], day: April(20))).Case;
        await ShouldWaitAsync(E, until: April(14));
        await Prepare.CompleteNextAsync(sitting, new { place = "Hội trường" });
        await ShouldWaitAsync(B, until: April(27));

        await Office.WaitUntilAsync(April(15));
        var agenda = $"/api/cases/{sitting}/agenda";
        await PostAsync(E, agenda, new { items = votes[1..] }).ProblemAsync(422, "reason-missing");
        await PostAsync(E, agenda, new { items = votes[1..], reason = "Sắp hết hạn" }).JsonAsync();

        await Office.WaitUntilAsync(April(20));
        string[] titles = ["Rà soát nguồn kết nạp", "Báo cáo quý"];
        var tasks = titles.Select(title => new
        {
            title,
            organisation = SceneTree.Cell.Value,
            dueOn = "2027-05-20",
        });
        await ShouldEqualAsync(
            votes,
            alone: () => RecordEachAsync(votes, Preparation.Merged(ByHands(9, 9), new { place = "Hội trường" })),
            together: async () =>
                await RecordAsync(
                    await Prepare.FirstTaskAsync(sitting),
                    Roll(9),
                    Items(votes.Select(InBlock)),
                    new { tasks }
                )
        );
        await ShouldWaitAsync(E, until: April(23));

        await Prepare.CompleteNextAsync(sitting);
        await Office.WaitUntilAsync(April(20));
        (await Office.BusySubCasesAsync(sitting)).Length.ShouldBe(2);
        var ended = await GetAsync(E, $"/api/cases/{sitting}");
        ended.Items("papers").Select(paper => paper.Text("code")).ShouldBe(["GM-HN", "BB-HN", "TB-KL"]);

        async Task ShouldWaitAsync(int holder, DateOnly until)
        {
            var state = (await Office.ReadAsync(sitting)).State;
            var work = state.WorkItems.Values.Single();
            (work.Assignees.Single().Person.Value, state.Deadlines[work.Deadline!.Value].Due).ShouldBe((holder, until));
        }
    }

    [Fact]
    public async Task Items_pass_in_one_block_while_a_contested_item_has_its_own_ballot()
    {
        await BeginAsync();
        var votes = await Prepare.AdmissionsAsync(12, SceneTree.Cell);
        var contested = votes[6];
        var block = votes.Except([contested]).ToArray();
        var ballot = new
        {
            form = "secret-ballot",
            issued = 8,
            collected = 8,
            valid = 7,
            @for = 4,
            against = 3,
        };
        var sitting = await SittingAsync(votes);

        await ShouldEqualAsync(
            votes,
            alone: async () =>
            {
                await RecordEachAsync(block, ByHands(8, 8));
                await RecordAsync(
                    contested,
                    ballot,
                    new
                    {
                        present = 8,
                        issued = 8,
                        collected = 8,
                    }
                );
            },
            together: () =>
                RecordAsync(
                    sitting,
                    Roll(8),
                    Items([.. block.Select(InBlock), Preparation.Merged(ballot, new { item = contested })])
                )
        );

        foreach (var vote in block)
            await ShouldCountAsync(vote, "reached", @base: 9, present: 8, @for: 8);
        await ShouldCountAsync(contested, "not-reached", @base: 9, present: 8, @for: 4);
        (await VoteOfAsync(contested)).Sitting.ShouldBe(new(sitting.Case, "HN 2027/0001", 7));
    }

    // 294-QĐ/TW, 9.3.3
    [Theory, InlineData(5, "reached"), InlineData(4, "not-reached")]
    public async Task An_item_about_the_chair_needs_a_stand_in_and_still_counts_the_chair(int inFavour, string outcome)
    {
        await BeginAsync();
        WorkItemKey[] votes = [.. await VotesAsync(1, about: A), .. await VotesAsync(1)];
        var sitting = await SittingAsync(votes);
        var items = Items(Counted(votes[0], inFavour, 6 - inFavour), InBlock(votes[1]));
        ReasonNotRecorded(await RunAndRollBackAsync(() => RecordAsync(sitting, Roll(6), items)))
            .ShouldStartWith("Chủ trì là người được xét");

        await ShouldEqualAsync(
            votes,
            alone: async () =>
            {
                await RecordAsync(votes[0], ByHands(6, inFavour, 6 - inFavour), new { chair = B });
                await RecordAsync(votes[1], ByHands(6, 6));
            },
            together: () => RecordAsync(sitting, Roll(6), items, new { standIn = B })
        );

        await ShouldCountAsync(votes[0], outcome, @base: 9, present: 6, inFavour);
        await ShouldCountAsync(votes[1], "reached", @base: 9, present: 6, @for: 6);
    }

    [Fact]
    public async Task Members_who_arrive_or_leave_change_the_quorum_item_by_item()
    {
        await BeginAsync();
        var votes = await VotesAsync(3);
        var sitting = await SittingAsync(votes);
        var changes = new
        {
            rollChanges = new[]
            {
                new
                {
                    member = E,
                    now = "left",
                    before = 2,
                },
                new
                {
                    member = F,
                    now = "came",
                    before = 3,
                },
                new
                {
                    member = G,
                    now = "came",
                    before = 3,
                },
            },
        };
        ReasonNotRecorded(
                await RunAndRollBackAsync(() => RecordAsync(sitting, Roll(5), changes, Items(Counted(votes[0], 6))))
            )
            .ShouldContain("phải bằng số có mặt 5");

        await ShouldEqualAsync(
            votes,
            alone: async () =>
            {
                await RecordAsync(votes[0], ByHands(5, 5));
                await RecordAsync(votes[1], ByHands(4, 4));
                await RecordAsync(votes[2], ByHands(6, 5, 1));
            },
            together: () =>
                RecordAsync(
                    sitting,
                    Roll(5),
                    changes,
                    Items(InBlock(votes[0]), InBlock(votes[1]), Counted(votes[2], 5, 1))
                )
        );

        (await ItemResultsAsync(sitting)).ShouldBe(["adopted", "no-quorum", "adopted"]);
        await ShouldCountAsync(votes[1], "no-meeting", @base: 9, present: 4, @for: 4);
        var held = await VoteOfAsync(sitting);
        (held.Outcome, held.Record!.Value.Id("attended")).ShouldBe(("held", 7));
    }

    [Fact]
    public async Task The_same_count_passes_one_item_and_fails_another_with_a_higher_threshold()
    {
        await BeginAsync();
        WorkItemKey[] votes =
        [
            .. await VotesAsync(1, new("admit", Bodies.FullCommittee, "vote.grassroots.propose")),
            .. await VotesAsync(1, new("usual", Bodies.FullCommittee, "vote.full-committee")),
        ];
        var ofStanding = await VotesAsync(1);
        var sitting = await Prepare.SittingAsync(SceneTree.Commune, votes, Bodies.FullCommittee);
        (await GetAsync(E, $"/api/cases/{sitting.Case}/agenda/waiting")).Items().ShouldBeEmpty();
        await PostAsync(E, $"/api/cases/{sitting.Case}/agenda", new { items = ofStanding, reason = "Gấp" })
            .ProblemAsync(422, "not-waiting");

        await ShouldEqualAsync(
            votes,
            alone: () => RecordEachAsync(votes, ByHands(11, 9, 2)),
            together: () => RecordAsync(sitting, Roll(11, of: 15), Items(votes.Select(vote => Counted(vote, 9, 2))))
        );

        await ShouldCountAsync(votes[0], "not-reached", @base: 15, present: 11, @for: 9, needed: 10);
        await ShouldCountAsync(votes[1], "reached", @base: 15, present: 11, @for: 9, needed: 8);
    }

    [Fact]
    public async Task Postponed_decided_withdrawn_and_miscounted_items_do_not_block_a_valid_one()
    {
        await BeginAsync(day: 19);
        var votes = await VotesAsync(5);
        var sitting = await SittingAsync(votes);
        await RecordAsync(votes[1], ByHands(9, 9));
        await PostAsync(B, $"/api/cases/{votes[2].Case}/withdraw", new { reason = "Chi bộ rút", on = April(19) })
            .JsonAsync();
        await Office.WaitUntilAsync(April(20));
        var putOff = new
        {
            item = votes[0],
            way = "put-off",
            reason = "Chờ ý kiến",
            newDate = "27/4/2027",
        };
        var items = Items(putOff, InBlock(votes[1]), InBlock(votes[2]), Counted(votes[3], 5, 2), Counted(votes[4], 8));

        await ShouldEqualAsync(
            votes[1..],
            alone: async () =>
            {
                await SendAsync(B, votes[3], Head, ByHands(8, 5, 2)).ProblemAsync(422, "invalid");
                await RecordAsync(votes[4], ByHands(8, 8));
            },
            together: async () =>
            {
                ReasonNotRecorded(await RecordAsync(sitting, Roll(8), items))
                    .ShouldContain("= 7, phải bằng số có mặt 8");
                await SendAsync(B, sitting, Head, Roll(8), items).ProblemAsync(409, "already-done");
            }
        );

        (await ItemResultsAsync(sitting)).ShouldBe(["put-off", "skipped", "skipped", "open", "adopted"]);
        (await Office.ReadAsync(votes[0].Case)).State.Visits.ShouldBeEmpty();
        var offered = (await GetAsync(E, $"/api/cases/{(await SittingAsync()).Case}/agenda/waiting")).Items();
        offered.Select(item => item.Text("id")).ShouldBe([$"{votes[0]}", $"{votes[3]}"]);
        offered[0].Text("note").ShouldBe("Đã hoãn đến 27/04/2027");
    }

    [Theory]
    [InlineData(2, 7)]
    [InlineData(3, 8)]
    public async Task Whoever_leaves_after_a_restricted_item_is_prefilled_as_present_at_it(
        int leavesBefore,
        int present
    )
    {
        await BeginAsync(subject: new(Official: 5, Post: "organisation-head@commune"));
        var votes = await VotesAsync(3);
        var inspector = Prepare.Holder(Roles.InspectionOfficer, SceneTree.Commune);
        var opened = await Prepare.OpenAboutAsync("member-discipline", inspector, SceneTree.Cell, member: 5);
        await Prepare.AdvanceToAsync(opened.Case, "screen");
        await Prepare.CompleteNextAsync(
            opened.Case,
            new { conflicts = Array.Empty<object>(), childBorn = (string?)null }
        );
        var discipline = await Prepare.AdvanceToAsync(opened.Case, "decision-vote");
        var sitting = await SittingAsync(votes);
        await PostAsync(
                A,
                $"/api/cases/{sitting.Case}/agenda",
                new
                {
                    items = new[] { discipline },
                    reason = "Đủ hồ sơ",
                    before = 3,
                }
            )
            .JsonAsync();

        var leaving = new
        {
            rollChanges = new[]
            {
                new
                {
                    member = H,
                    now = "left",
                    before = leavesBefore,
                },
            },
        };
        await RecordAsync(sitting, Roll(8), leaving, Items(votes.Select(InBlock)));

        var form = (await GetAsync(A, $"/api/work-items/{discipline}")).GetProperty("form").Items("fields");
        form.Single(field => field.Text("id") == "present").Id("value").ShouldBe(present);
    }

    [Fact]
    public async Task A_restricted_item_is_voted_on_separately_and_stays_hidden_from_outsiders()
    {
        await BeginAsync(subject: new(Official: 5, Post: "organisation-head@commune"));
        var votes = await VotesAsync(6);
        var inspector = Prepare.Holder(Roles.InspectionOfficer, SceneTree.Commune);
        var opened = await Prepare.OpenAboutAsync("member-discipline", inspector, SceneTree.Cell, member: 5);
        await Prepare.AdvanceToAsync(opened.Case, "screen");
        await Prepare.CompleteNextAsync(
            opened.Case,
            new { conflicts = Array.Empty<object>(), childBorn = (string?)null }
        );
        var discipline = await Prepare.AdvanceToAsync(opened.Case, "decision-vote");
        var sitting = await SittingAsync(votes);
        var agenda = $"/api/cases/{sitting.Case}/agenda";
        // E issues the decision and so gets access. The clerk of the level above does not.
        var outsider = Prepare.Holder(Roles.Clerk, SceneTree.Province).Value;
        var seenBefore = await SeenByClerkAsync();

        var third = new
        {
            items = new[] { discipline },
            reason = "Đủ hồ sơ",
            before = 3,
        };
        await PostAsync(E, agenda, third).ProblemAsync(422, "not-waiting");
        (await PostAsync(A, agenda, third).JsonAsync()).Items("restricted").Single().Id("position").ShouldBe(3);
        (await GetAsync(E, agenda)).Items("restricted").ShouldBeEmpty();
        (await SeenByClerkAsync()).ShouldBe(seenBefore);
        await SendAsync(B, sitting, Head, Roll(9), Items(InBlock(discipline))).ProblemAsync(422, "not-waiting");

        await ShouldEqualAsync(
            [.. votes, discipline],
            alone: async () =>
            {
                await RecordEachAsync(votes, ByHands(9, 9));
                await BallotAsync(Preparation.Merged(Head, new { present = 9 }));
            },
            together: async () =>
            {
                await RecordAsync(sitting, Roll(9), Items(votes.Select(InBlock)));
                seenBefore = await SeenByClerkAsync();
                var form = (await GetAsync(A, $"/api/work-items/{discipline}")).GetProperty("form").Items("fields");
                await BallotAsync(form.ToDictionary(field => field.Text("id"), field => field.GetProperty("value")));
            }
        );

        var ballot = await VoteOfAsync(discipline);
        var found = ballot.Record!.Value;
        (found.Text("grade"), found.Text("how"), found.Id("sum"), found.Id("needed")).ShouldBe(
            ("reprimand", "accumulated", 7, 5)
        );
        ballot.Sitting!.Case.ShouldBe(sitting.Case);
        (await SeenByClerkAsync()).ShouldBe(seenBefore);
        (await GetAsync(outsider, agenda)).Items().Select(item => item.Id("position")).ShouldBe([1, 2, 3, 4, 5, 6]);

        async Task<string> SeenByClerkAsync() =>
            $"{await GetAsync(outsider, agenda)}{await GetAsync(outsider, $"/api/cases/{sitting.Case}/events")}";

        async Task BallotAsync(object head)
        {
            var counts = new
            {
                @for = 9,
                against = 0,
                noOpinion = 0,
                votes = new
                {
                    warning = 4,
                    reprimand = 3,
                    none = 2,
                },
                tellers = new[] { new { member = F } },
                secondPerson = C,
            };
            await SendAsync(A, discipline, head, counts).JsonAsync();
            await ConfirmAsync(discipline);
        }
    }

    [Theory, InlineData(5, 0, "reached"), InlineData(4, 2, "not-reached"), InlineData(4, 0, "no-meeting")]
    public async Task A_written_vote_counts_the_answers_received_by_its_deadline(
        int agree,
        int disagree,
        string outcome
    )
    {
        await BeginAsync(day: 28);
        var vote = (await VotesAsync(1))[0];
        var written = $"/api/work-items/{vote}/written";
        var answers = agree + disagree;
        var alone = await RunAndRollBackAsync(async () =>
        {
            await Office.WaitUntilAsync(new(2027, 5, 6));
            await RecordAsync(
                vote,
                new
                {
                    meetingDate = "2027-05-05",
                    form = "written-opinion",
                    present = answers,
                    issued = answers,
                    collected = answers,
                    valid = answers,
                    @for = agree,
                    against = disagree,
                }
            );
            return await RecordOfVoteAsync();
        });

        (await PostAsync(B, written, new { data = Head }).JsonAsync())
            .GetProperty("inWriting")
            .Text("until")
            .ShouldBe("2027-05-05");
        await Office.WaitUntilAsync(new(2027, 5, 5));
        for (var index = 0; index < answers; index++)
            await PostAsync(A + index, $"{written}/answer", new { answer = index < agree ? "agree" : "disagree" })
                .JsonAsync();
        await Office.WaitUntilAsync(new(2027, 5, 6));
        await PostAsync(I, $"{written}/answer", new { answer = "agree" }).ProblemAsync(422, "answers-closed");
        await ConfirmAsync(vote);

        await ShouldCountAsync(vote, outcome, @base: 9, present: answers, @for: agree);
        (await RecordOfVoteAsync()).ShouldBe(alone);
        var history = (await Office.ReadAsync(vote.Case)).Entries;
        WrittenVoteRequest.ListByStep(history, int.MaxValue).Values.ShouldBe([new(SentOn: April(28), Asked: 9)]);
        await Office.ShouldVerifyAsync();

        // the answers are entries of the case, so the vote has a later number
        async Task<string> RecordOfVoteAsync() =>
            WithoutLink(
                JsonSerializer.SerializeToElement(await VoteOfAsync(vote) with { Number = 0 }, CaseJson.Options)
            );
    }

    private async Task RecordEachAsync(IEnumerable<WorkItemKey> votes, object counts)
    {
        foreach (var vote in votes)
            await RecordAsync(vote, counts);
    }
}
