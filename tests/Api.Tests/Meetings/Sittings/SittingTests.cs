using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Sittings;

[Trait("group", "slow")]
public sealed class SittingTests(WalkedOffice office, ITestOutputHelper output) : AtACommittee(office)
{
    private static readonly VoteProcedure Secret = new("secret") { More = "\"forms\": [\"secret-ballot\"]," };

    [Fact]
    public async Task A_secret_ballot_is_not_taken_in_a_block_by_hands_or_in_writing()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1, Secret))[0];

        await SendAsync(B, vote, Head, ByHands(9, 9)).ProblemAsync(422, "invalid");
        await PostAsync(B, $"/api/work-items/{vote}/written", new { data = Head }).ProblemAsync(422, "not-in-writing");
        ReasonNotRecorded(await RecordAsync(await SittingAsync(vote), Roll(9), Items(InBlock(vote))))
            .ShouldContain("bỏ phiếu kín");
        await RecordAsync(await SittingAsync(vote), Roll(9), Items(Counted(vote, 9)));

        (await VoteOfAsync(vote)).Data.Text("form").ShouldBe("secret-ballot");
    }

    [Fact]
    public async Task A_show_of_hands_is_recorded_as_such_in_the_case()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1))[0];

        await RecordAsync(await SittingAsync(vote), Roll(9), Items(InBlock(vote)));

        var content = await GetAsync(B, $"/api/cases/{vote.Case}/content");
        Regex.Unescape(content.GetRawText()).ShouldContain("Giơ tay");
    }

    [Fact]
    public async Task A_step_that_prescribes_cards_is_not_recorded_as_a_show_of_hands()
    {
        await BeginAsync();
        var byCards = new VoteProcedure("cards") { More = "\"forms\": [\"secret-ballot\", \"member-card\"]," };
        var vote = (await VotesAsync(1, byCards))[0];

        await RecordAsync(await SittingAsync(vote), Roll(9), Items(InBlock(vote)));

        var content = Regex.Unescape((await GetAsync(B, $"/api/cases/{vote.Case}/content")).GetRawText());
        content.ShouldContain("Giơ thẻ đảng viên");
        content.ShouldNotContain("Giơ tay");
    }

    [
        Theory,
        InlineData("", "2027-04-22", "lý do hoãn"),
        InlineData("Chờ", "", "ngày họp mới"),
        InlineData("Chờ", "2027-04-27", "sau hạn")
    ]
    public async Task Putting_off_needs_a_reason_and_a_day_within_a_fixed_deadline(
        string reason,
        string newDate,
        string expected
    )
    {
        await BeginAsync();
        var item = (
            await VotesAsync(1, new("fixed") { More = """ "deadline": { "due": { "value": "2027-04-26" } }, """ })
        )[0];

        ReasonNotRecorded(
                await RecordAsync(
                    await SittingAsync(item),
                    Roll(9),
                    Items(
                        new
                        {
                            item,
                            way = "put-off",
                            reason,
                            newDate,
                        }
                    )
                )
            )
            .ShouldContain(expected);
    }

    [Fact]
    public async Task Without_a_quorum_a_called_item_records_that_and_an_uncalled_one_nothing()
    {
        await BeginAsync();
        var votes = await VotesAsync(2);
        var sitting = await SittingAsync(votes);

        (await RecordAsync(sitting, Roll(4), Items(InBlock(votes[0])))).Text("outcome").ShouldBe("no-meeting");

        (await ItemResultsAsync(sitting)).ShouldBe(["no-quorum", "open"]);
        (await Office.ReadAsync(votes[1].Case)).State.Version.ShouldBe(1);
    }

    [Fact]
    public async Task An_inconsistent_roll_an_unconfirmed_block_and_the_wrong_user_are_refused()
    {
        await BeginAsync();
        var votes = await VotesAsync(2);
        var sitting = await SittingAsync(votes[0]);
        var items = Items(InBlock(votes[0]));

        foreach (
            var change in new[]
            {
                new
                {
                    member = E,
                    now = "came",
                    before = 1,
                },
                new
                {
                    member = I,
                    now = "left",
                    before = 1,
                },
                new
                {
                    member = I,
                    now = "came",
                    before = 3,
                },
            }
        )
            await SendAsync(B, sitting, Head, Roll(8), items, new { rollChanges = new[] { change } })
                .ProblemAsync(422, "invalid");
        await SendAsync(B, sitting, Head, Roll(8), items, new { noObjection = false }).ProblemAsync(422, "invalid");
        await SendAsync(E, sitting, Head, Roll(8), items).ProblemAsync(403, "not-yours");
        await PostAsync(F, $"/api/cases/{sitting.Case}/agenda", new { items = votes, reason = "Gấp" })
            .ProblemAsync(403, "not-allowed");

        (await Office.ReadAsync(votes[0].Case)).State.Version.ShouldBe(1);
    }

    [Fact]
    public async Task A_member_steps_out_and_comes_back_and_an_item_cannot_say_who_was_present()
    {
        await BeginAsync();
        var votes = await VotesAsync(2, Praise with { Holder = Roles.CommitteeSecretary });
        var rollChanges = new[]
        {
            new
            {
                member = E,
                now = "left",
                before = 1,
            },
            new
            {
                member = E,
                now = "came",
                before = 2,
            },
        };

        await RecordAsync(
            await SittingAsync(votes),
            Roll(6),
            new { rollChanges },
            Items(
                new
                {
                    item = votes[0],
                    @for = 5,
                    present = 9,
                },
                InBlock(votes[1])
            )
        );

        await ShouldCountAsync(votes[0], "reached", @base: 9, present: 5, @for: 5);
        await ShouldCountAsync(votes[1], "reached", @base: 9, present: 6, @for: 6);
    }

    [Fact]
    public async Task The_stand_in_confirms_the_item_of_the_second_person()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1, about: C))[0];

        await RecordAsync(await SittingAsync(vote), Roll(9), Items(InBlock(vote)), new { standIn = F });
        await ConfirmAsync(vote, second: F);

        // the member concerned counts: 294-QĐ/TW, 9.3.3
        await ShouldCountAsync(vote, "reached", @base: 9, present: 9, @for: 9);
        (await VoteOfAsync(vote)).Sitting.ShouldNotBeNull();
    }

    // 294-QĐ/TW, 9.3.3
    [Fact]
    public async Task A_member_counts_in_the_vote_on_their_own_grade()
    {
        await BeginAsync();
        var votes = await VotesAsync(
            1,
            new("graded") { Grades = "rating.grades", More = """ "together": { "sheet": "grades" }, """ },
            about: G
        );
        var sitting = await SittingAsync(votes);
        var tellers = new { tellers = new[] { new { member = F } } };
        var marked = new { good = 6, completed = 3 };

        await ShouldEqualAsync(
            votes,
            alone: () => RecordAsync(votes[0], tellers, new { present = 9, votes = marked }),
            together: () => RecordAsync(sitting, Roll(9), tellers, Items(new { item = votes[0], votes = marked }))
        );

        (await GetAsync(E, $"/api/cases/{sitting.Case}/agenda"))
            .Items()[0]
            .Text("result")
            .ShouldBe("Hoàn thành tốt nhiệm vụ, 6/9 phiếu");
    }

    private static VoteProcedure WithQuota =>
        new("quota")
        {
            Grades = "rating.grades",
            More =
                """ "together": { "sheet": "grades" }, "quota": { "rule": "rating.quota", "grade": "excellent", "group": "case.organisationName" }, """,
        };

    [Fact]
    public async Task A_sitting_gets_no_place_that_another_act_has_counted_and_is_about_to_write()
    {
        await BeginAsync();
        var votes = await VotesAsync(6, WithQuota);
        var sitting = await SittingAsync(votes[0]);
        var tellers = new { tellers = new[] { new { member = F } } };
        // with four who are good, the group has one place
        foreach (var good in votes[2..])
            await SendAsync(B, good, Head, tellers, new { present = 9, votes = new { good = 9 } }).JsonAsync();
        var excellent = new { excellent = 9 };
        var items = Items(new { item = votes[0], votes = excellent });
        var entered = await SendAsync(B, sitting, Head, Roll(9), tellers, items).JsonAsync();
        entered.Items("unrecorded").ShouldBeEmpty();

        var services = Office.Factory.Services;
        var context = services.GetRequiredService<ViewContexts>().Context(Prepare.Viewer(new(B)), Language.Vietnamese);
        var other = (await Office.ReadAsync(votes[1].Case)).State;
        var form = Preparation.Merged(Head, tellers, new { present = 9, votes = excellent });
        var by = Actors.For(context.Viewer, other, other.WorkItems[votes[1].Item], context);
        var command = CompleteRequests.ToCommand(votes[1], new CompleteRequest(null, form, null, null, null, null), by);
        var counted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var confirming = ConfirmWhenCountedAsync();
        var written = await services
            .GetRequiredService<QuotaGuard>()
            .WriteAsync([(other, command)], context, WriteLateAsync);

        written.ShouldBeOfType<RunResult.Done>();
        await confirming;
        (await ItemResultsAsync(sitting)).ShouldBe(["open"]);

        async Task ConfirmWhenCountedAsync()
        {
            await counted.Task;
            await ConfirmAsync(sitting);
        }

        async Task<RunResult> WriteLateAsync(IReadOnlyList<Refusal?> refusals)
        {
            refusals.Single().ShouldBeNull();
            counted.SetResult();
            // the sitting has this long to overtake
            await ((Task)confirming)
                .WaitAsync(TimeSpan.FromSeconds(2))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return await services.GetRequiredService<CaseRunner>().RunAsync(other.Id, command);
        }
    }

    [Fact]
    public async Task A_sitting_keeps_to_the_quota_of_a_grade()
    {
        await BeginAsync();
        var votes = await VotesAsync(5, WithQuota);
        var items = Items(
            votes.Select(
                (item, index) =>
                    new
                    {
                        item,
                        votes = new { excellent = 9 },
                        tieFor = 9 - index,
                    }
            )
        );

        var answer = await RecordAsync(
            await SittingAsync(votes),
            Roll(9),
            new { tellers = new[] { new { member = F } } },
            items
        );

        answer.Items("unrecorded").Select(line => line.Text("workItem")).ShouldBe(votes[1..].Select(vote => $"{vote}"));
    }

    [Fact]
    public async Task A_case_that_is_returned_after_the_pack_went_out_is_skipped_also_when_it_has_come_back()
    {
        await BeginAsync(day: 12);
        var votes = await Prepare.AdmissionsAsync(2, SceneTree.Cell);
        var sitting = (await Prepare.SittingAsync(SceneTree.Commune, votes, day: April(20))).Case;
        await Prepare.CompleteNextAsync(sitting);
        var last = (await Office.ReadAsync(votes[0].Case)).State.Last!;
        await PostAsync(
                last.By.Value,
                $"/api/work-items/{new WorkItemKey(votes[0].Case, last.WorkItem)}/take-back",
                new { }
            )
            .JsonAsync();
        var changed = await Prepare.AdvanceToAsync(votes[0].Case, "decision-vote");
        await Office.WaitUntilAsync(April(20));
        var holding = await Prepare.FirstTaskAsync(sitting);

        await RecordAsync(holding, Roll(9), Items(votes.Select(InBlock)));

        (await ItemResultsAsync(holding)).ShouldBe(["skipped", "adopted"]);
        (await Prepare.FirstTaskAsync(changed.Case)).ShouldBe(changed);
    }

    [Fact]
    public async Task Two_people_who_add_at_once_lose_no_item_and_two_confirmations_write_once()
    {
        await BeginAsync();
        var votes = await VotesAsync(2);
        var sitting = await SittingAsync();
        var agenda = $"/api/cases/{sitting.Case}/agenda";
        foreach (var person in new[] { B, C, E })
            await GetAsync(person, agenda);

        await Task.WhenAll(AddAsync(E, votes[0]), AddAsync(B, votes[1]));
        await SendAsync(B, sitting, Head, Roll(9), Items(votes.Select(InBlock))).JsonAsync();
        await PostAsync(E, agenda, new { items = await VotesAsync(1), reason = "Gấp" })
            .ProblemAsync(422, "agenda-closed");
        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ => PostAsync(C, $"/api/work-items/{sitting}/complete", new { outcome = "confirm" }))
        );

        answers.Count(answer => answer.IsSuccessStatusCode).ShouldBe(1);
        (await ItemResultsAsync(sitting)).ShouldBe(["adopted", "adopted"]);
        await Office.ShouldVerifyAsync();

        Task AddAsync(int person, WorkItemKey vote) =>
            PostAsync(person, agenda, new { items = new[] { vote }, reason = "Gấp" }).JsonAsync();
    }

    [Fact]
    public async Task A_disputed_sitting_writes_nothing_and_a_recorded_one_is_corrected_but_not_taken_back()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1))[0];
        var sitting = await SittingAsync(vote);
        await SendAsync(B, sitting, Head, Roll(9), Items(InBlock(vote))).JsonAsync();
        await PostAsync(C, $"/api/work-items/{sitting}/complete", new { outcome = "dispute", comment = "Vắng một" })
            .JsonAsync();
        (await Office.ReadAsync(vote.Case)).State.Version.ShouldBe(1);

        await RecordAsync(sitting, Roll(8), Items(InBlock(vote)));

        (await PostAsync(C, $"/api/work-items/{sitting}/take-back", new { })).IsSuccessStatusCode.ShouldBeFalse();
        var correct = $"/api/cases/{sitting.Case}/correct/sit";
        var above = Prepare.Holder(Roles.ProvincialOrganisationOfficer, SceneTree.Province).Value;
        await PostAsync(above, correct, new { data = new { noObjection = false }, reason = "Ghi thiếu" })
            .ProblemAsync(422, "nothing-changed");
        await PostAsync(above, correct, new { data = new { conclusion = "Thống nhất" }, reason = "Ghi thiếu" })
            .JsonAsync();
        var corrected = await VoteOfAsync(sitting);
        (corrected.Data.Text("conclusion"), corrected.Record!.Value.Id("attended")).ShouldBe(("Thống nhất", 8));
    }

    [Fact]
    public async Task One_request_for_a_discussion_sends_the_vote_to_the_next_sitting()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1))[0];
        var written = $"/api/work-items/{vote}/written";
        await PostAsync(E, written, new { data = Head }).ProblemAsync(403, "not-allowed");
        await PostAsync(B, written, new { data = new { } }).ProblemAsync(422, "invalid");
        await PostAsync(B, written, new { data = Head }).JsonAsync();
        (await GetAsync(I, "/api/work-items?box=queue")).Items().Single().Text("id").ShouldBe($"{vote}");
        await SendAsync(I, vote, Head, ByHands(9, 9)).ProblemAsync(422, "asked-in-writing");

        await PostAsync(I, $"{written}/answer", new { answer = "discuss" }).JsonAsync();

        await PostAsync(B, written, new { data = Head }).ProblemAsync(422, "not-in-writing");
        (await GetAsync(E, $"/api/cases/{(await SittingAsync()).Case}/agenda/waiting"))
            .Items()
            .Single()
            .Text("note")
            .ShouldBe("Có đề nghị thảo luận");
    }

    [Fact]
    public async Task The_holder_enters_answers_from_paper_but_changes_nobodys_own_and_the_last_answer_closes_the_round()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1))[0];
        var answer = $"/api/work-items/{vote}/written/answer";
        await PostAsync(B, $"/api/work-items/{vote}/written", new { data = Head }).JsonAsync();
        await PostAsync(I, answer, new { answer = "disagree", remark = "Còn sớm" }).JsonAsync();

        await PostAsync(B, answer, new { answer = "agree", member = I }).ProblemAsync(403, "not-yours");
        await PostAsync(I, answer, new { answer = "agree", member = H }).ProblemAsync(403, "not-yours");
        for (var member = A; member <= H; member++)
            await PostAsync(B, answer, new { answer = "agree", member }).JsonAsync();
        await ConfirmAsync(vote);

        await ShouldCountAsync(vote, "reached", @base: 9, present: 9, @for: 8);
        (await VoteOfAsync(vote)).Data.Text("dissent").ShouldBe("Còn sớm");
    }

    [Fact]
    public async Task A_member_finds_another_members_written_answer_neither_in_the_work_nor_in_the_events()
    {
        await BeginAsync();
        var vote = (await VotesAsync(1))[0];
        var work = $"/api/work-items/{vote}";
        await PostAsync(B, $"{work}/written", new { data = Head }).JsonAsync();
        await PostAsync(I, $"{work}/written/answer", new { answer = "disagree", remark = "Too early" }).JsonAsync();

        foreach (var address in new[] { work, $"/api/cases/{vote.Case}/events" })
        {
            var forTheHolder = (await GetAsync(B, address)).GetRawText();
            var forAnother = (await GetAsync(H, address)).GetRawText();
            foreach (var secret in new[] { "\"disagree\"", "Too early" })
            {
                forTheHolder.ShouldContain(secret);
                forAnother.ShouldNotContain(secret);
            }
        }
    }

    /// <summary>The engine's StoredFormatTests read these two cases, which have every event of sittings.</summary>
    [Fact(Explicit = true)]
    public async Task Write_the_fixtures_of_the_events()
    {
        await BeginAsync();
        var item = (await VotesAsync(1))[0];
        var first = await SittingAsync(item);
        await Office
            .Get<CaseRunner>()
            .RunAsync(item.Case, new PlaceAtSitting(item.Item, first.Case, 1, "Gấp") { By = new(new(B), "B") });
        await RecordAsync(
            first,
            Roll(9),
            Items(
                new
                {
                    item,
                    way = "put-off",
                    reason = "Chờ",
                    newDate = April(27),
                }
            )
        );
        await Prepare.CompleteNextAsync(first.Case);
        await PostAsync(B, $"/api/work-items/{item}/written", new { data = Head }).JsonAsync();
        await PostAsync(I, $"/api/work-items/{item}/written/answer", new { answer = "discuss" }).JsonAsync();
        await RecordAsync(await SittingAsync(item), Roll(9), Items(InBlock(item)));

        foreach (var (name, id) in new[] { ("format-1-sitting", first.Case), ("format-1-item", item.Case) })
        {
            var found = await Office.ReadAsync(id);
            var folder = Directory.CreateDirectory(
                Path.Combine(Repository.Root, "tests", "Workflows.Tests", "Fixtures", name)
            );
            await using var file = File.Open(Path.Combine(folder.FullName, "case.json"), FileMode.CreateNew);
            await JsonSerializer.SerializeAsync(file, new { found.Entries, found.State }, CaseJson.Options);
        }
    }

    [Fact, Trait("group", "stress")]
    public async Task Two_hundred_items_take_fewer_database_commands_together_than_one_by_one()
    {
        await BeginAsync();
        var votes = await VotesAsync(200);
        var sitting = await SittingAsync(votes);

        var together = await RunAndRollBackAsync(async () =>
        {
            var before = Office.Commands;
            var answer = await RecordAsync(sitting, Roll(9), Items(votes.Select(InBlock)));
            answer.Text("explanation").ShouldContain("200/200");
            return Office.Commands - before;
        });
        var beforeAlone = Office.Commands;
        foreach (var vote in votes)
            await RecordAsync(vote, ByHands(9, 9));
        var alone = Office.Commands - beforeAlone;

        output.WriteLine($"together {together} commands, one by one {alone}");
        together.ShouldBeInRange(1, alone - 1);
    }
}
