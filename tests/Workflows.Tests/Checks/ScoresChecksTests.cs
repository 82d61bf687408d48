using Procedures.Definitions;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Checks;

/// <summary>Errors in a scores field are found before publishing.</summary>
public sealed class ScoresChecksTests
{
    private static string[] Problems(string field, string terms) =>
        [
            .. CheckExamples
                .All(
                    new WorkflowBuilder()
                        .Task("review", $$"""{"fields":[{{field}}]}""")
                        .Task(
                            "next",
                            """{"checks":[{"id":"a","path":"","that":{"all":[{"field":"review.points.sum","op":"at-least","value":1},{"field":"review.points.group.general","op":"at-least","value":1}]},"vi":"a"}]}"""
                        )
                        .Finish("done")
                        .Lines("review > next, next > done")
                        .With("terms", terms)
                        .Json
                )
                .Where(problem => problem.Severity == Severity.Error)
                .Select(problem => $"{problem.Check} {problem.Node} {problem.Path}")
                .Distinct(),
        ];

    private const string Good =
        """{"id":"points","type":"scores","vi":"Điểm","criteria":"sample.criteria","bands":"sample.bands","gates":"sample.gates"}""";

    [Fact]
    public void A_term_that_gates_or_criteria_need_must_be_defined()
    {
        Problems(Good, """{"beyond":1,"disciplined":false,"noPlan":false}""").ShouldBeEmpty();
        Problems(Good, """{"beyond":1,"noPlan":false}""").ShouldBe(["unknown-path review fields[0].gates"]);
        Problems(Good, """{"beyond":1,"disciplined":false}""").ShouldBe(["unknown-path review fields[0].criteria"]);
    }

    [Fact]
    public void A_rule_of_the_wrong_kind_is_an_error() =>
        Problems(
                Good.Replace("sample.bands", "sample.gates", StringComparison.Ordinal),
                """{"beyond":1,"disciplined":false,"noPlan":false}"""
            )
            .ShouldContain("unknown-rule review fields[0].bands");
}
