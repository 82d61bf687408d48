using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Deadlines that an office types itself: fifteen working days from Monday 2-3-2026 end on 23-3-2026, five on 9-3-2026.</summary>
public sealed class OwnDeadlineTests
{
    private static WorkflowBuilder Step(string deadline) =>
        new WorkflowBuilder()
            .Task("ask", """{"fields":[{"id":"urgent","type":"yesNo","vi":"Khẩn"}]}""")
            .Task("check", $$"""{"deadline":{{deadline}}}""")
            .Finish("done")
            .Lines("ask > check, check > done");

    private const string FiveWhenUrgent =
        """{"lasts":[{"amount":5,"unit":"working-days","when":{"field":"ask.urgent","op":"is","value":true}},{"amount":15,"unit":"working-days"}]}""";

    private static ACase Asked(string deadline, string data = "{}")
    {
        var @case = Of(Step(deadline));
        @case.Completes("ask", data: data);
        return @case;
    }

    [Theory]
    [InlineData("""{"amount":15,"unit":"working-days"}""", "23-03-2026")]
    [InlineData("""{"amount":15,"unit":"days"}""", "17-03-2026")]
    [InlineData("""{"amount":1,"unit":"months"}""", "02-04-2026")]
    [InlineData("""{"amount":1,"unit":"years"}""", "02-03-2027")]
    public void A_deadline_may_be_typed_as_a_number_and_its_unit(string lasts, string due) =>
        Asked($$"""{"lasts":{{lasts}}}""").DeadlineOf("check").Due.ShouldBe(ShippedRules.Day(due));

    [Theory]
    [InlineData("{}", "23-03-2026")]
    [InlineData("""{"urgent":true}""", "09-03-2026")]
    public void A_conditional_duration_applies_when_its_condition_is_met(string data, string due) =>
        Asked(FiveWhenUrgent, data).DeadlineOf("check").Due.ShouldBe(ShippedRules.Day(due));

    [Fact]
    public void A_step_has_no_deadline_if_no_duration_applies() =>
        Asked("""{"lasts":[{"amount":5,"unit":"working-days","when":{"field":"ask.urgent","op":"is","value":true}}]}""")
            .State.Deadlines.ShouldBeEmpty();

    [Fact]
    public void The_assignee_is_reminded_on_the_configured_days()
    {
        var @case = Asked("""{"lasts":{"amount":15,"unit":"working-days"},"remind":[2,-3,0]}""");
        var handlers = @case.Item("check").Assignees.Select(assignee => assignee.Person);
        foreach (var day in (string[])["18-03-2026", "23-03-2026", "25-03-2026"])
            @case.On(day).FireDueTimers();
        var reminded = @case.Events.OfType<Reminded>().ToArray();
        reminded
            .Select(reminder => reminder.On)
            .ShouldBe([ShippedRules.Day("18-03-2026"), ShippedRules.Day("23-03-2026"), ShippedRules.Day("25-03-2026")]);
        reminded.ShouldAllBe(reminder => reminder.To.Select(to => to.Person).SequenceEqual(handlers));
    }

    [Fact]
    public void A_migrated_case_gets_the_duration_and_reminders_of_the_new_version()
    {
        var @case = Asked("""{"rule":"sla.admission.opinions","ladder":"ladder.internal"}""");
        Migrate(@case, """{"lasts":{"amount":5,"unit":"working-days"},"remind":[0]}""", 2);
        (@case.DeadlineOf("check").Due, @case.DeadlineOf("check").Ladder).ShouldBe(
            (ShippedRules.Day("09-03-2026"), null)
        );
        Migrate(@case, """{"lasts":{"amount":10,"unit":"working-days"},"remind":[0]}""", 3);
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("16-03-2026"));
        Migrate(@case, """{"rule":"sla.admission.opinions","ladder":"ladder.internal"}""", 4);
        (@case.DeadlineOf("check").Due, @case.DeadlineOf("check").Remind).ShouldBe(
            (ShippedRules.Day("23-03-2026"), null)
        );
    }

    private static void Migrate(ACase @case, string deadline, int version)
    {
        var before = @case.Definition;
        var next = Step(deadline).Read(version: version);
        @case
            .With(next)
            .Does(
                new MigrateCase(before, next.VersionId, ImmutableSortedDictionary<string, string>.Empty, "Thời hạn mới")
                {
                    By = Administrator,
                }
            );
    }

    [Theory]
    [InlineData("""{"statutory":false}""", "chưa có độ dài")]
    [InlineData("""{"rule":""}""", "chưa có độ dài")]
    [InlineData("""{"lasts":{"amount":0,"unit":"days"}}""", "số nguyên từ 1 đến 1000")]
    [InlineData("""{"lasts":{"amount":2.5,"unit":"days"}}""", "số nguyên từ 1 đến 1000")]
    [InlineData("""{"lasts":{"amount":3,"unit":"weeks"}}""", "Chọn đơn vị")]
    [InlineData("""{"lasts":{"amount":3,"unit":"days"},"rule":"sla.admission.opinions"}""", "hai độ dài")]
    [InlineData("""{"lasts":{"amount":3,"unit":"days"},"remind":["mai"]}""", "Ngày nhắc")]
    public void An_invalid_duration_is_refused_with_a_message(string deadline, string sentence)
    {
        WorkflowDocument.TryRead(Step(deadline).Json, out _, out var problems).ShouldBeFalse();
        problems
            .Select(problem => problem.Sentence.Vi)
            .ShouldContain(message => message.Contains(sentence, StringComparison.Ordinal));
    }
}
