using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a condition that is never true, or true only by chance. It compares free text with a fixed value, a choice
/// with an option that the
/// field lacks, or a step's outcome with an outcome that the step lacks.
/// </summary>
internal sealed class ComparedWithWords() : ErrorCheck("compared-with-words")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var mention in graph.Mentions.Where(mention => mention.Condition is not null))
        foreach (var (comparison, rows) in mention.Condition!.Comparisons(mention.Rows))
        {
            if (
                comparison
                    is not {
                        Field: PathTerm { Path: var path },
                        Operator: Operator.Is or Operator.IsNot or Operator.In or Operator.NotIn,
                        Value: LiteralTerm { Json: var literal }
                    }
                || StringsIn(literal) is not { IsEmpty: false } fixedValues
            )
                continue;
            if (OutcomesOf(graph.Definition, mention.Node, path) is { } outcomes)
            {
                foreach (var fixedValue in fixedValues.Where(fixedValue => !outcomes.Contains(fixedValue)))
                    yield return Error(
                        mention.Node,
                        mention.Path,
                        $"{DescribePlace(graph, mention.Node).Vi}: điều kiện hỏi kết quả “{fixedValue}”, nhưng không có kết quả này.",
                        $"{DescribePlace(graph, mention.Node).En}: the condition refers to the outcome “{fixedValue}”, which "
                            + "does not exist."
                    );
                continue;
            }
            if (NamedField.Find(graph.Definition, mention, path, rows) is not { OptionsFrom: null } field)
                continue;
            if (field is { Type: FieldType.Text or FieldType.LongText, ReadOnly: false })
                yield return Warning(
                    mention.Node,
                    mention.Path,
                    $"{DescribePlace(graph, mention.Node).Vi}: “{field.Label.Vi}” là ô gõ chữ tự do, gõ khác “{fixedValues[0]}” một chữ là điều kiện không đúng. Đổi thành trường “Chọn một”.",
                    $"{DescribePlace(graph, mention.Node).En}: “{field.Label.En}” is a free-text field, so the "
                        + $"condition is met only if the user types exactly “{fixedValues[0]}”. Change it to a "
                        + "single-choice field."
                );
            else if (field is { Type: FieldType.Choice or FieldType.MultiChoice, Options.IsEmpty: false })
                foreach (
                    var fixedValue in fixedValues.Where(fixedValue =>
                        field.Options.All(option => option.Id != fixedValue)
                    )
                )
                    yield return Error(
                        mention.Node,
                        mention.Path,
                        $"{DescribePlace(graph, mention.Node).Vi}: “{field.Label.Vi}” không có lựa chọn “{fixedValue}”.",
                        $"{DescribePlace(graph, mention.Node).En}: “{field.Label.En}” has no option “{fixedValue}”."
                    );
        }
    }

    private static ImmutableArray<string> StringsIn(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.String => json.GetString() is { Length: > 0 } word ? [word] : [],
            JsonValueKind.Array => [.. json.EnumerateArray().SelectMany(item => StringsIn(item))],
            _ => [],
        };

    /// <summary>Returns the step's possible outcomes if the path names its outcome. Returns null for any other path.</summary>
    private static ImmutableArray<string>? OutcomesOf(Definition definition, string? node, string path)
    {
        var step =
            path == "outcome" ? node
            : path.EndsWith(".outcome", StringComparison.Ordinal) ? path[..^".outcome".Length]
            : null;
        return step is not null && definition.Nodes.GetValueOrDefault(step) is HumanStep human
            ? [.. human.Outcomes.Select(outcome => outcome.Id), .. human.Parts.Select(part => part.Id)]
            : null;
    }
}
