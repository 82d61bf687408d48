using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>
/// The facts shown first on a decision page: those that the workflow marks as key, or else the latest results. Private fields are never
/// included.
/// </summary>
internal static class KeyFacts
{
    private const int MaxFacts = 3;

    /// <param name="decisionStep">the step that is being decided</param>
    public static IReadOnlyList<KeyFactView> List(
        RecordedContent recorded,
        CaseState @case,
        string decisionStep,
        FieldWords words,
        ViewContext context
    )
    {
        RecordedStep[] steps =
        [
            .. recorded
                .Steps.Reverse()
                .Where(step =>
                    step.Last.Node is not null
                    && step.Last.Step != decisionStep
                    && @case.Visits.GetValueOrDefault(step.Last.Step) is not { Lapsed: true }
                )
                .DistinctBy(step => step.Last.Step),
        ];
        KeyFactView[] marked = [.. steps.SelectMany(step => MarkedFacts(step.Last, words, context)).Take(MaxFacts)];
        var results = steps
            .Where(step => step.Last.Node is { Opens: false })
            .Select(step => Result(step.Last, context));
        return marked.Length > 0 ? marked : [.. results.OfType<KeyFactView>().Take(MaxFacts)];
    }

    private static IEnumerable<KeyFactView> MarkedFacts(
        StepSubmission submission,
        FieldWords words,
        ViewContext context
    )
    {
        if (submission.Node is { Key: true } && Result(submission, context) is { } result)
            yield return result;
        foreach (var keyField in submission.Fields.Where(IsKey))
        {
            var isRepeat = keyField.Type == FieldType.Repeat;
            var text = isRepeat
                ? SummariseRows(keyField, submission, words)
                : words.Format(keyField, submission.Data, submission);
            if (text.Length > 0)
                yield return new(context.Say(keyField.Label), text, submission.StepName(context))
                {
                    Agrees = isRepeat && AllAgree(keyField, submission),
                };
        }
    }

    /// <summary>
    /// A person who decides on money needs the amount, so a money field counts as key even if it is not marked.
    /// </summary>
    private static bool IsKey(Field field) =>
        field is { Private: false, Identity: false }
        && (field.Key || field.Type.Kind.IsMoney || MoneyColumnOf(field) is not null);

    private static Field? MoneyColumnOf(Field table) =>
        table.Fields.LastOrDefault(column => column is { Type.Kind.IsMoney: true, HasTotal: true, Private: false });

    private static KeyFactView? Result(StepSubmission submission, ViewContext context)
    {
        if (submission.ChosenOutcome is not { } outcome)
            return null;
        var result = submission switch
        {
            { Vote: { } vote } => $"{context.Say(outcome.Label)} {vote.For}/{vote.Base}",
            { Explanation: { } explanation } when outcome.Computed => WithoutCalculation(context.Say(explanation)),
            _ => context.Say(outcome.Label),
        };
        return new(submission.StepName(context), result, submission.On.Print())
        {
            Agrees = submission.Node is { Outcomes: [var first, _, ..] } && first.Id == outcome.Id,
        };
    }

    private static Field? AnswerColumnOf(Field repeat) =>
        repeat.Fields.LastOrDefault(column => column is { Type: FieldType.Choice, Options.IsEmpty: false });

    private static bool AllAgree(Field repeat, StepSubmission submission) =>
        MoneyColumnOf(repeat) is null
        && AnswerColumnOf(repeat) is { } answer
        && submission.RowsOf(repeat).All(row => Value.GetValue(row, answer.Id).Print() == answer.Options[0].Id);

    /// <summary>
    /// Cuts off the calculation and its source, which are in brackets. What remains is like "Trúng cử 3/3: Nguyễn Văn An 16, …".
    /// </summary>
    private static string WithoutCalculation(string explanation) =>
        explanation.IndexOf(" (", StringComparison.Ordinal) is > 0 and var end ? explanation[..end] : explanation;

    /// <summary>
    /// Counts the rows of a repeat by answer: "3/3 Rõ", "2 Tán thành, 1 Ý kiến khác". For a list of people, returns their names.
    /// </summary>
    private static string SummariseRows(Field repeat, StepSubmission submission, FieldWords words)
    {
        if (submission.RowsOf(repeat) is not { Length: > 0 } rows)
            return "";
        if (MoneyColumnOf(repeat) is { } money)
            return words.TotalOf(repeat, money, submission);
        if (AnswerColumnOf(repeat) is not { } answer)
            return repeat.Fields is [{ Type: FieldType.Member } member]
                ? string.Join(", ", rows.Select(row => words.Format(member, row, submission)))
                : $"{rows.Length}";
        var answers = rows.CountBy(row => words.Format(answer, row, submission))
            .Where(pair => pair.Key.Length > 0)
            .OrderByDescending(pair => pair.Value)
            .ToArray();
        return answers is [var all]
            ? $"{all.Value}/{rows.Length} {all.Key}"
            : string.Join(", ", answers.Select(pair => $"{pair.Value} {pair.Key}"));
    }
}
