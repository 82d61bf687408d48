using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Workflows.Tests.Organisations;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Consultations: answers, deadlines, and units that do not reply.</summary>
public sealed class ConsultationTests
{
    private static readonly CaseId Asking = new(new Guid("00000000-0000-0000-0000-000000000002")),
        Asked = new(new Guid("00000000-0000-0000-0000-000000000001"));

    private static WorkflowBuilder Asks(string more = "", string extension = "\"consultation.extension\"") =>
        new WorkflowBuilder()
            .Task(
                "need",
                """{"fields":[{"id":"draft","type":"longText","vi":"Dự thảo","en":"Draft"},{"id":"asked","type":"repeat","vi":"Hỏi ai","en":"Who is asked","fields":[{"id":"organisation","type":"organisation","vi":"Đơn vị","en":"Unit"}]}]}"""
            )
            .Activity(
                "ask",
                "Procedures.Consultation",
                $$"""
                {"for":{"rows":"need.asked"},"deadline":"consultation.answer","extension":{{extension}},"minimum":"consultation.minimum","ladder":"ladder.consultation"{{more}},
                 "fields":[{"id":"draft","type":"longText","vi":"Dự thảo","en":"Draft","readOnly":true,"prefill":"need.draft"},{"id":"text","type":"longText","vi":"Ý kiến","en":"Remark"}]}
                """
            )
            .Task("summary")
            .Finish("done")
            .Lines("need > ask, ask.complete > summary, ask.incomplete > summary, summary > done");

    private static ACase Launched(string more = "", string extension = "\"consultation.extension\"")
    {
        var @case = ACase.Of(Asks(more, extension)).On("04-01-2027");
        @case.Completes("need", data: """{"draft":"Quy chế mới","asked":[{"organisation":6},{"organisation":7}]}""");
        return @case;
    }

    private static EndCampaign Counted(int scope, int agree, int changes = 0, int disagree = 0) =>
        new(
            "ask",
            new CampaignCounts
            {
                Scope = scope,
                ScopeAtLaunch = scope,
                Done = agree + changes + disagree,
                Open = scope - agree - changes - disagree,
                Count = new Dictionary<string, int>
                {
                    ["agree"] = agree,
                    ["changes"] = changes,
                    ["disagree"] = disagree,
                }
                    .Where(count => count.Value > 0)
                    .ToImmutableSortedDictionary(),
            }
        )
        {
            By = Actor.Clock,
        };

    /// <summary>Opens the sub-case in which a consulted cell answers.</summary>
    private static ACase Answering(ACase asking, CampaignLaunched launched)
    {
        var step = (Consultation)asking.Definition.Nodes["ask"];
        var @case = ACase.Unopened(step.Opened.Opens[0].Drawn!);
        @case.ParentDefinition = asking.Definition;
        @case
            .On("04-01-2027")
            .Does(
                new OpenCase(
                    Asked,
                    ATree.Id(6),
                    new Subject(Subject.OrganisationKind, null, ATree.Id(6), "Chi bộ 6"),
                    CaseJson.Empty
                )
                {
                    By = Actor.Clock,
                    Parent = new ParentCase(Asking, asking.Definition.VersionId, "ask", new ScopeKey(0, 12).Row)
                    {
                        Name = launched.Name,
                        Given = launched.Given,
                    },
                }
            );
        return @case;
    }

    private static (ACase Asking, ACase Answer) Both(string more = "")
    {
        var asking = Launched(more);
        return (asking, Answering(asking, asking.Events.OfType<CampaignLaunched>().Single()));
    }

    [Fact]
    public void Nineteen_of_thirty_answers_are_enough_and_silence_is_no_consent()
    {
        var asking = Launched();
        asking.On("18-01-2027").Does(Counted(30, 12, 5, 2)).Events.ShouldBeEmpty();
        var ended = asking.On("19-01-2027").Does(Counted(30, 12, 5, 2));
        ended.Answer.Outcome.ShouldBe("complete");
        ended.Answer.Explanation!.Vi.ShouldBe(
            "Trả lời 19/30, đạt 63,33 %; đồng ý 12/30; đồng ý, có sửa đổi 5/30; không đồng ý 2/30; im lặng 11/30"
        );
        Value.GetValue(ended.State.Visits["ask"].Record!.Value, "silent").Number.ShouldBe(11);
    }

    [Fact]
    public void Too_few_answers_extend_the_deadline_once_and_then_end_it_as_incomplete()
    {
        var asking = Launched();
        var moved = asking.On("19-01-2027").Does(Counted(30, 17)).Events.OfType<MilestoneMoved>().Single();
        (moved.From, moved.To, moved.Reason).ShouldBe(
            (new(2027, 1, 18), new(2027, 1, 25), "Mới có 17/30 trả lời, cần 18.")
        );
        asking.On("25-01-2027").Does(Counted(30, 17)).Events.ShouldBeEmpty();
        asking.On("26-01-2027").Does(Counted(30, 17)).Answer.Outcome.ShouldBe("incomplete");
    }

    [Fact]
    public void A_consultation_ends_as_soon_as_everybody_has_answered() =>
        Launched().Does(Counted(2, 1, disagree: 1)).Answer.Outcome.ShouldBe("complete");

    [Fact]
    public void A_consultation_that_nobody_answers_ends_all_the_same()
    {
        var asking = Launched(extension: "null");
        asking.On("19-01-2027").Does(Counted(30, 0)).Answer.Outcome.ShouldBe("incomplete");
        asking.OpenSteps.ShouldBe("summary");
    }

    [Fact]
    public void A_consulted_unit_gets_the_draft_number_and_deadline_of_the_consultation()
    {
        var (asking, answer) = Both();
        answer.State.Number.ShouldBe($"{asking.State.Number}-12");
        answer.DeadlineOf("answer").Due.ShouldBe(new(2027, 1, 18));
        Value.GetValue(answer.Preview("answer", "{}").Prefill, "draft").Print().ShouldBe("Quy chế mới");
        answer.On("11-01-2027").FireDueTimers().Events.OfType<Reminded>().Single().Due.ShouldBe(new(2027, 1, 18));
    }

    [Fact]
    public void An_answer_that_asks_for_changes_must_describe_them()
    {
        var (_, answer) = Both();
        answer.RefusesAt("text", answer.Completing("answer", "changes")).ShouldBe("Describe the changes you propose.");
        answer.Completes("answer", "changes", data: """{"text":"Bỏ điều 3"}""");
        answer.State.Parent!.Progress!.Done.ShouldBe(new DateOnly(2027, 1, 4));
        Value.GetValue(answer.State.Parent.Progress.Shown!.Value, "answer").Print().ShouldBe("changes");
    }

    [Fact]
    public void An_answer_may_be_corrected_until_it_is_summed_up_and_none_is_taken_after_that()
    {
        var (asking, answer) = Both();
        answer.Completes("answer", "disagree");
        answer.Does(new RaiseInterrupt("correct", "Đọc lại", answer.Today) { By = ACase.Secretary });
        answer.Completes("answer", "agree");
        asking.Does(Counted(2, 2));
        asking.Completes("summary").Events.OfType<AskingEnded>().Single().Answered.ShouldBeTrue();
        answer.On("06-01-2027").Does(new EndAsking(false) { By = Actor.Clock }).State.Outcome.ShouldBe("agree");
        answer
            .Refuses(new RaiseInterrupt("correct", "Muộn", answer.Today) { By = ACase.Secretary }, "summed-up")
            .Sentence.Vi.ShouldBe("Đợt lấy ý kiến đã tổng hợp ngày 06/01/2027.");
    }

    [Fact]
    public void A_unit_without_an_answer_at_the_end_is_recorded_as_silent()
    {
        var (_, answer) = Both();
        answer.On("20-01-2027").Does(new EndAsking(false) { By = Actor.Clock }).State.Outcome.ShouldBe("silent");
    }

    [Fact]
    public void Extending_a_consultation_extends_each_sub_case()
    {
        var (_, answer) = Both();
        answer.Does(
            new ChangeCampaign(
                "Góp ý",
                answer.State.Parent!.Given!.SetItem("asked.until", JsonElement.Parse("\"2027-01-25\"")),
                "Mới có 17/30 trả lời"
            )
            {
                By = Actor.Clock,
            }
        );
        (answer.DeadlineOf("answer").Due, answer.DeadlineOf("answer").OriginalDue).ShouldBe(
            (new(2027, 1, 25), new(2027, 1, 18))
        );
    }

    [Fact]
    public void A_question_that_is_withdrawn_ends_for_everybody_who_was_asked()
    {
        var asking = ACase
            .Of(
                Asks()
                    .With(
                        "interrupts",
                        """[{"id":"withdrawn","command":"withdraw","vi":"Rút","en":"Withdrawn","who":[{"role":"cell-secretary","of":"cell"}]}]"""
                    )
            )
            .On("04-01-2027");
        asking.Completes("need", data: """{"draft":"Quy chế mới","asked":[{"organisation":6}]}""");
        var answer = Answering(asking, asking.Events.OfType<CampaignLaunched>().Single());
        asking
            .Does(new Withdraw("Không ban hành nữa", asking.Today) { By = ACase.Secretary })
            .Events.OfType<AskingEnded>()
            .Single()
            .Answered.ShouldBeFalse();
        answer.Does(new EndAsking(true) { By = Actor.Clock }).State.Status.ShouldBe(CaseStatus.Withdrawn);
    }

    private const string Receipts =
        ""","receipts":[{"id":"at-home","vi":"Tại nhà","en":"At home"},{"id":"phone","vi":"Điện thoại","en":"By telephone"}]""";

    [Fact]
    public void With_receipts_absent_members_stay_listed_until_they_are_informed()
    {
        var (_, answer) = Both(Receipts);
        ReachedAndExpected().ShouldBe((0, 20), "the cell has not said yet that it was told");
        answer.Completes(
            "answer",
            data: """{"toldOn":"2027-01-04","roll":[{"member":203,"state":"present"},{"member":204,"state":"exempt"},{"member":205,"state":"excused"},{"member":206,"state":"absent"},{"member":207,"state":"elsewhere"}]}"""
        );
        ReachedAndExpected().ShouldBe((16, 19));
        answer.OpenSteps.ShouldBe("absentees");
        Value
            .GetValue(answer.Preview("absentees", "{}").Prefill, "members.member")
            .Items.Select(member => member.Whole)
            .ShouldBe([205, 206, 207]);
        const string two =
            """{"members":[{"member":205,"how":"at-home"},{"member":206,"how":"phone"},{"member":207}]}""";
        answer
            .RefusesAt("members[2].how", answer.Completing("absentees", "done", data: two))
            .ShouldContain("Record how this member was briefed");
        answer.Completes("absentees", "left", data: two);
        ReachedAndExpected().ShouldBe((18, 19));
        answer.Completes(
            "absentees",
            "done",
            data: two.Replace("""207}""", """207,"how":"phone"}""", StringComparison.Ordinal)
        );
        (answer.State.Outcome, ReachedAndExpected()).ShouldBe(("reached", (19, 19)));

        (decimal?, decimal?) ReachedAndExpected() =>
            (
                Value.GetValue(answer.State.Parent!.Progress!.Shown!.Value, "reached").Number,
                Value.GetValue(answer.State.Parent.Progress.Shown.Value, "expected").Number
            );
    }
}
