using Procedures.Running;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

public sealed class ColleagueQuestionTests
{
    private static readonly AskColleague Asking = new("first", Officer.Person!.Value, Officer.Name, "Cần gì?", "check")
    {
        By = Secretary,
    };

    private static readonly AnswerQuestion Answering = new("first", "Cần đơn.") { By = Officer };
    private static readonly WithdrawQuestion Withdrawing = new("first") { By = Secretary };

    /// <summary>A finished case with an answered and a withdrawn question.</summary>
    internal static ACase FixtureCase()
    {
        var @case = Begun();
        @case.Does(Asking);
        @case.Does(Answering);
        @case.Completes("check");
        @case.Does(Asking with { Id = "second", Text = "Lưu ở đâu?", Step = null });
        @case.Does(Withdrawing with { Question = "second" });
        return @case;
    }

    [Fact]
    public void A_question_and_its_answer_change_nothing_in_the_case()
    {
        var @case = Begun();
        var before = @case.State;
        before.Last.ShouldNotBeNull();

        @case.Does(Asking);
        @case.Does(Answering);

        CaseJson.Write(@case.State with { Version = before.Version }).ShouldBe(CaseJson.Write(before));
        Exchange.List(@case.Entries).ShouldHaveSingleItem().Answer.ShouldBe(Answering.Text);
    }

    [Fact]
    public void A_closed_case_can_be_asked_about() =>
        Exchange
            .List(FixtureCase().Entries)
            .Select(exchange => (exchange.Asked.AfterClosing, exchange.IsWithdrawn))
            .ShouldBe([(false, false), (true, true)]);

    [Fact]
    public void A_repeated_command_is_ignored_but_the_same_question_on_a_later_day_is_new()
    {
        var @case = Begun();
        var again = Asking with { Id = "second" };
        @case.Does(Asking);
        @case.Does(again).Events.ShouldBeEmpty();
        @case.Does(Answering);
        @case.Does(Answering).Events.ShouldBeEmpty();
        @case.Does(again).Events.ShouldBeEmpty();

        @case.On("03-03-2026").Does(again).Events.ShouldHaveSingleItem();

        @case.Does(Withdrawing with { Question = "second" });
        @case.Does(Withdrawing with { Question = "second" }).Events.ShouldBeEmpty();
    }

    [Fact]
    public void Only_the_colleague_answers_and_only_the_asker_withdraws_and_a_question_ends_once()
    {
        var @case = Begun();
        @case.Does(Asking);
        @case.Refuses(Answering with { By = Secretary }, "not-found");
        @case.Refuses(Withdrawing with { By = Officer }, "not-found");

        @case.Does(Answering);

        @case.Refuses(Answering with { Text = "Không cần." }, "question-answered");
        @case.Refuses(Withdrawing, "question-answered");
        FixtureCase().Refuses(Answering with { Question = "second" }, "question-withdrawn");
    }

    [Fact]
    public void The_person_concerned_may_ask_but_is_never_asked()
    {
        var @case = Begun();

        @case.Refuses(Asking with { Colleague = new(Applicant) }, "cannot-be-asked");
        @case.Does(Asking with { By = Person(Applicant) }).Events.ShouldHaveSingleItem();
    }

    [Fact]
    public void Questions_and_answers_need_text_and_are_no_longer_than_a_remark()
    {
        var @case = Begun();
        var tooLong = new string('a', Remarks.MaxLength + 1);
        @case.RefusesAt("text", Asking with { Text = " " });
        @case.Refuses(Asking with { Text = tooLong }, "too-long");

        @case.Does(Asking);

        @case.RefusesAt("text", Answering with { Text = "\n" });
        @case.Refuses(Answering with { Text = tooLong }, "too-long");
    }

    private static ACase Begun()
    {
        var @case = Of(
            new WorkflowBuilder().Task("note").Task("check").Finish("done").Lines("note > check, check > done")
        );
        @case.Completes("note");
        return @case;
    }
}
