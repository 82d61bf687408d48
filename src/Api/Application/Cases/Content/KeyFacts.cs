using Procedures.Api.Application.Viewing;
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
    public static IReadOnlyList<KeyFactView> Of(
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

    private static IEnumerable<KeyFactView> MarkedFacts(StepSubmission round, FieldWords words, ViewContext context)
    {
        if (round.Node is { Key: true } && Result(round, context) is { } result)
            yield return result;
        foreach (var keyField in round.Fields.Where(field => field is { Key: true, Private: false, Identity: false }))
        {
            var isRepeat = keyField.Type == FieldType.Repeat;
            var text = isRepeat ? SummariseRows(keyField, round, words) : words.Of(keyField, round.Data, round);
            if (text.Length > 0)
                yield return new(context.Say(keyField.Label), text, round.StepName(context));
        }
    }

    private static KeyFactView? Result(StepSubmission round, ViewContext context)
    {
        if (round.ChosenOutcome is not { } outcome)
            return null;
        var result = round switch
        {
            { Vote: { } vote } => $"{context.Say(outcome.Label)} {vote.For}/{vote.Base}",
            { Explanation: { } explanation } when outcome.Computed => WithoutCalculation(context.Say(explanation)),
            _ => context.Say(outcome.Label),
        };
        return new(round.StepName(context), result, DayOf(round).Print());
    }

    /// <summary>The day of the meeting or paper, which may be long before it was entered.</summary>
    private static DateOnly DayOf(StepSubmission round) =>
        round.Entry.Events.OfType<WorkItemCompleted>().LastOrDefault(done => done.Step == round.Step)?.On
        ?? round.Entry.At.Day;

    /// <summary>
    /// Cuts off the calculation and its source, which are in brackets. What remains is like "Trúng cử 3/3: Nguyễn Văn An 16, …".
    /// </summary>
    private static string WithoutCalculation(string explanation) =>
        explanation.IndexOf(" (", StringComparison.Ordinal) is > 0 and var end ? explanation[..end] : explanation;

    /// <summary>
    /// Counts the rows of a repeat by answer: "3/3 Rõ", "2 Tán thành, 1 Ý kiến khác". For a list of people, returns their names.
    /// </summary>
    private static string SummariseRows(Field repeat, StepSubmission round, FieldWords words)
    {
        if (round.RowsOf(repeat) is not { Length: > 0 } rows)
            return "";
        if (
            repeat.Fields.LastOrDefault(column => column is { Type: FieldType.Choice, Options.IsEmpty: false })
            is not { } answer
        )
            return repeat.Fields is [{ Type: FieldType.Member } member]
                ? string.Join(", ", rows.Select(row => words.Of(member, row, round)))
                : $"{rows.Length}";
        var answers = rows.CountBy(row => words.Of(answer, row, round))
            .Where(pair => pair.Key.Length > 0)
            .OrderByDescending(pair => pair.Value)
            .ToArray();
        return answers is [var all]
            ? $"{all.Value}/{rows.Length} {all.Key}"
            : string.Join(", ", answers.Select(pair => $"{pair.Value} {pair.Key}"));
    }
}
