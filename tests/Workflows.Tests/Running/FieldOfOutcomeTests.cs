namespace Procedures.Workflows.Tests.Running;

public sealed class FieldOfOutcomeTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_field_of_one_outcome_and_one_answer_is_shown_with_that_answer(bool isRaised)
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Task(
                    "answer",
                    """
                    {"outcomes":[{"id":"keep","vi":"Giữ"},{"id":"change","vi":"Sửa"}],
                     "fields":[{"id":"isRaised","type":"yesNo"},
                       {"id":"tasks","type":"number","shownWhen":{"all":[{"field":"outcome","op":"is","value":"change"},{"field":"isRaised","op":"is","value":true}]}}]}
                    """
                )
                .Finish("end")
                .Line("answer", "keep", "end")
                .Line("answer", "change", "end")
        );
        var step = @case.Definition.Step("answer");

        var offer = @case.Preview("answer", isRaised ? """{"isRaised":true}""" : "{}");

        step.OnlyOutcomeAskingFor(step.Field("tasks")!).ShouldBe("change");
        offer.NotAsked.Contains("tasks").ShouldBe(!isRaised);
    }
}
