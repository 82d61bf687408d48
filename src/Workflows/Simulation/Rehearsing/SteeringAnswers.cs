using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Invents answers that change the result of the conditions of a workflow: each option, and values on both sides of each limit.</summary>
internal sealed class SteeringAnswers(Definition definition)
{
    private const int MaxPerCondition = 12;

    /// <summary>A larger number is not taken as a count of days or months.</summary>
    private const int MaxDuration = 1_000;

    private readonly (HumanStep? At, Condition Condition)[] conditions =
    [
        .. definition.Nodes.Values.SelectMany(node =>
            ConditionsOf(node).Select(condition => (node as HumanStep, condition))
        ),
    ];

    /// <summary>Each answer sets the fields of this step that one condition reads.</summary>
    public IEnumerable<JsonElement> At(HumanStep step, DateOnly today) =>
        conditions
            .SelectMany(entry => AnswersTo(entry.Condition, entry.At, step, today))
            .Select(answer => JsonSerializer.SerializeToElement(answer))
            .DistinctBy(answer => answer.GetRawText());

    private IEnumerable<ImmutableSortedDictionary<string, JsonNode?>> AnswersTo(
        Condition condition,
        HumanStep? at,
        HumanStep step,
        DateOnly today
    )
    {
        var candidates =
            from comparison in condition.Comparisons([])
            where comparison.Rows.IsEmpty
            from path in definition.Expand(comparison.Of.References)
            let found = definition.FieldAt(path, at)
            where found?.Step.Id == step.Id && !found.Value.Field.ReadOnly
            from value in ValuesOf(found!.Value.Field, comparison.Of, today)
            group value by found!.Value.Field.Id;

        List<ImmutableSortedDictionary<string, JsonNode?>> answers =
        [
            ImmutableSortedDictionary<string, JsonNode?>.Empty,
        ];
        foreach (var field in candidates)
        {
            var values = field.DistinctBy(value => value.Print());
            var extended = answers.SelectMany(answer => values.Select(value => answer.Add(field.Key, value.ToJson())));
            answers.AddRange([.. extended.Take(MaxPerCondition)]);
        }
        return answers.Skip(1);
    }

    private static IEnumerable<Value> ValuesOf(Field field, Compare comparison, DateOnly today)
    {
        var limit = (comparison.Value as LiteralTerm)?.Value ?? Value.Empty;
        var number = limit.Number ?? 1;
        return field.Type switch
        {
            FieldType.YesNo => [Value.Of(true), Value.Of(false)],
            FieldType.Choice when field.Options.IsEmpty => limit.Items,
            FieldType.Choice => field.Options.Select(option => Value.Of(option.Id)),
            FieldType.MultiChoice => field.Options.Select(option => Value.Of([Value.Of(option.Id)])),
            FieldType.Number when Math.Abs(number) < int.MaxValue =>
            [
                Value.Of(number - 1),
                Value.Of(number),
                Value.Of(number + 1),
            ],
            FieldType.Date => DaysAround(limit, field, today).Select(day => Value.Of(day)),
            FieldType.Text or FieldType.LongText => limit.Items.DefaultIfEmpty(Value.Of("Mẫu")),
            _ => [],
        };
    }

    /// <summary>A date that is compared with a number is part of a length, in days or in months.</summary>
    private static DateOnly[] DaysAround(Value limit, Field field, DateOnly today)
    {
        if (limit.Day is { Year: > 1 and < 9999 } day)
            return [day.AddDays(-1), day, day.AddDays(1)];
        var direction = field.Future ? 1 : -1;
        if (limit.Whole is not (>= 0 and < MaxDuration and var length))
            return field.Future ? [today, today.AddYears(1)] : [today];
        return [today, today.AddDays(direction * (length + 1)), today.AddMonths(direction * (length + 1))];
    }

    private static IEnumerable<Condition> ConditionsOf(Node node)
    {
        var ofKind = node.Uses.OfType<LookUse>().Select(use => use.Asks);
        var ofOutcomes = (node as HumanStep)?.Outcomes.Select(outcome => outcome.When) ?? [];
        return ofKind.Concat(ofOutcomes).Concat(node.MailsTo.Select(who => who.When)).OfType<Condition>();
    }
}
