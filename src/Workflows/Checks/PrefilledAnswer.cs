using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a yes, a no or a count that is prefilled with a constant. Whoever overlooks it attests something that nobody entered.</summary>
internal sealed class PrefilledAnswer() : WarningCheck("prefilled-answer")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        from step in graph.Steps
        from guess in GuessesIn(step.Fields, "")
        select Warning(
            step.Id,
            $"{guess.Path}.prefill",
            $"{DescribePlace(step).Vi}: mục “{guess.Field.Label.Vi}” được điền sẵn câu trả lời, nên hồ sơ có thể ghi điều không ai nhập. "
                + "Nên để người làm tự trả lời.",
            $"{DescribePlace(step).En}: the answer to “{guess.Field.Label.En}” is prefilled, so the case may record something that "
                + "nobody entered. Remove the initial value."
        );

    private static IEnumerable<(string Path, Field Field)> GuessesIn(ImmutableArray<Field> fields, string parent)
    {
        foreach (var field in fields)
        {
            var path = $"{parent}fields[{field.Id}]";
            if (field.GuessesAnswer())
                yield return (path, field);
            foreach (var inRow in GuessesIn(field.Fields, $"{path}."))
                yield return inRow;
        }
    }
}
