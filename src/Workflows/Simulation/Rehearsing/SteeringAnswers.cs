using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Invents answers that change the result of the conditions of a workflow: each option, and values on both sides of each limit.</summary>
internal sealed class SteeringAnswers(Definition definition)
{
    private const int MaxPerCondition = 12;

    /// <summary>A larger number is not taken as a count of days or months.</summary>
    private const int MaxDuration = 1_000;

    private const int MaxAge = 120;

    private readonly (HumanStep? At, Condition Condition)[] conditions =
    [
        .. definition.Nodes.Values.SelectMany(node =>
            ConditionsOf(node).Select(condition => (node as HumanStep, condition))
        ),
    ];

    /// <summary>Each answer sets the fields of this step that one condition reads.</summary>
    public IEnumerable<JsonElement> List(HumanStep step, Walk walk) =>
        AsJson(conditions.SelectMany(entry => AnswersTo(entry.Condition, entry.At, step, walk)));

    /// <summary>Each answer sets the fields of this step that any of the conditions reads.</summary>
    public IEnumerable<JsonElement> ForAll(IEnumerable<Condition> needed, HumanStep step, Walk walk) =>
        AsJson(AnswersTo(new All([.. needed]), step, step, walk));

    private static IEnumerable<JsonElement> AsJson(IEnumerable<ImmutableSortedDictionary<string, JsonNode?>> answers) =>
        answers.Select(answer => JsonSerializer.SerializeToElement(answer)).DistinctBy(answer => answer.GetRawText());

    private IEnumerable<ImmutableSortedDictionary<string, JsonNode?>> AnswersTo(
        Condition condition,
        HumanStep? at,
        HumanStep step,
        Walk walk
    )
    {
        var candidates =
            from comparison in condition.Comparisons([])
            where comparison.Rows.IsEmpty
            from path in definition.Expand(comparison.Of.References)
            let input = InputAt(path, at, step)
            where input is { ReadOnly: false }
            from value in ValuesOf(input, LimitOf(comparison.Of, walk), walk.Province.Today)
            group value by input;
        List<ImmutableSortedDictionary<string, JsonNode?>> answers =
        [
            ImmutableSortedDictionary<string, JsonNode?>.Empty,
        ];
        foreach (var input in candidates)
        {
            var values = input.DistinctBy(value => value.Print());
            var extended = answers.SelectMany(answer =>
                values.Select(value => WithValue(answer, step, input.Key, value, walk))
            );
            answers.AddRange([.. extended.Take(MaxPerCondition)]);
        }
        return answers.Skip(1);
    }

    /// <summary>The field of this step that a path reads. For the total of a table it is the column.</summary>
    private Field? InputAt(Reference path, HumanStep? at, HumanStep step)
    {
        if (path.Name.Split('.') is [var id, var table, var total] && id == step.Id)
            return ColumnTotals.ColumnOf(step.Field(table)?.Fields ?? [], total);
        return definition.FieldAt(path, at) is { } found && found.Step.Id == step.Id ? found.Field : null;
    }

    /// <summary>An amount and a total that must be equal change together.</summary>
    private static ImmutableSortedDictionary<string, JsonNode?> WithValue(
        ImmutableSortedDictionary<string, JsonNode?> answer,
        HumanStep step,
        Field input,
        Value value,
        Walk walk
    )
    {
        if (step.Fields.Contains(input))
            answer = answer.SetItem(input.Id, value.ToJson());
        foreach (var table in step.Fields)
        foreach (var column in table.Fields)
        {
            var equal = column.TotalEquals is PathTerm other ? step.Field(other.Path.Split('.')[^1]) : null;
            if (column != input && equal != input)
                continue;
            var rows = walk.Province.Evaluate(walk.Case, run =>
                FormExamples.Rows(table, new(run.Values(), run.Today, new RunDirectory(run, run.Today)))
            );
            FormExamples.SetTotal(rows, column, value.Number ?? 0);
            answer = answer.SetItem(table.Id, rows);
            if (equal is not null)
                answer = answer.SetItem(equal.Id, value.ToJson());
        }
        return answer;
    }

    /// <summary>What a field is compared with: a fixed value, a rule, or another value of the case.</summary>
    private static Value LimitOf(Compare comparison, Walk walk)
    {
        if (comparison.Value is null or LiteralTerm)
            return (comparison.Value as LiteralTerm)?.Value ?? Value.Empty;
        try
        {
            return walk.Province.Evaluate(walk.Case, run => comparison.Value.Evaluate(run.Values()));
        }
        catch (RuleFaultException)
        {
            return Value.Empty;
        }
    }

    private static IEnumerable<Value> ValuesOf(Field field, Value limit, DateOnly today)
    {
        var number = limit.Number ?? 1;
        return field.Type switch
        {
            FieldType.YesNo => [Value.Of(true), Value.Of(false)],
            FieldType.Choice when field.Options.IsEmpty => limit.Items,
            FieldType.Choice => field.Options.Select(option => Value.Of(option.Id)),
            FieldType.MultiChoice => field.Options.Select(option => Value.Of([Value.Of(option.Id)])),
            { Kind.IsNumeric: true } when Math.Abs(number) < FieldConversion.MaxNumber =>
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

    /// <summary>A date that is compared with a number is part of a length: in days, in months, or in years like an age.</summary>
    private static DateOnly[] DaysAround(Value limit, Field field, DateOnly today)
    {
        if (limit.Day is { Year: > 1 and < 9999 } day)
            return [day.AddDays(-1), day, day.AddDays(1)];
        if (limit.Whole is not { } length || length is < 0 or >= MaxDuration)
            return field.Future ? [today, today.AddYears(1)] : [today];
        var beyond = field.Future ? length + 1 : -length - 1;
        DateOnly[] days = [today, today.AddDays(beyond), today.AddMonths(beyond)];
        return length <= MaxAge && !field.Future
            ? [.. days, today.AddYears(beyond), today.AddYears(Math.Min(0, beyond + 2))]
            : days;
    }

    private static IEnumerable<Condition> ConditionsOf(Node node)
    {
        var ofKind = node.AllUses.OfType<ReferenceUse>().Select(use => use.Asks);
        var ofOutcomes = (node as HumanStep)?.Outcomes.Select(outcome => outcome.When) ?? [];
        return ofKind.Concat(ofOutcomes).Concat(node.MailsTo.Select(who => who.When)).OfType<Condition>();
    }
}
