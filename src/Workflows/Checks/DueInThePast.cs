using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a deadline that falls on or before the date in a field that allows no future dates. The step is already due or
/// overdue when it opens.
/// </summary>
internal sealed class DueInThePast() : WarningCheck("due-in-the-past")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps)
        {
            if (step.Deadline is null || LatestDay(step.Deadline, graph.Facts) is not PathTerm day)
                continue;
            var mention = new Mention(step.Id, "deadline", [], step.Fields);
            var field = NamedField.Find(graph.Definition, mention, day.Path, []);
            if (field is { Type: FieldType.Date, Future: false, ReadOnly: false })
                yield return Warning(
                    step.Id,
                    "deadline",
                    $"{DescribePlace(step).Vi}: hạn tính theo “{field.Label.Vi}”, mà trường này không nhận ngày trong tương lai. Việc vừa giao đã hết hạn.",
                    $"{DescribePlace(step).En}: the deadline depends on “{field.Label.En}”, which does not allow future "
                        + "dates. The task will be due as soon as it is assigned."
                );
        }
    }

    /// <summary>Returns the latest possible due date, or null if the deadline is counted forwards.</summary>
    private static Term? LatestDay(StepDeadline deadline, CheckFacts facts) =>
        deadline.Due switch
        {
            PathTerm day => day,
            AddDays sum when IsNegative(sum.Days, facts) => sum.From,
            AddWorkingDays sum when IsNegative(sum.Days, facts) => sum.From,
            AddMonths sum when IsNegative(sum.Months, facts) => sum.From,
            null when deadline.Rule is { } rule && IsNegative(new RuleTerm(rule), facts) => deadline.From,
            _ => null,
        };

    private static bool IsNegative(Term amount, CheckFacts facts) =>
        amount switch
        {
            LiteralTerm literal => Value.From(literal.Json).Number < 0,
            RuleTerm rule => facts.Rule(rule.Id)?.Content is DurationRule { Duration.Amount: < 0 },
            _ => false,
        };
}
