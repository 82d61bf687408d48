using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing.Blanks;

/// <summary>Finds what people have typed for the free passages and the blanks of a paper, by their ids.</summary>
internal static class TypedTexts
{
    /// <summary>A blank of the paper's own step has an id with this beginning.</summary>
    public const string StepPrefix = $"{BlankIds.Prefix}step.";

    /// <summary>
    /// Returns the words that were sent with the paper's step. A value that was typed for an earlier paper of the case is not asked again.
    /// </summary>
    /// <param name="stateAtPaper">the case as it was when the paper was made</param>
    public static IReadOnlyDictionary<string, string> For(
        CasePaper paper,
        IEnumerable<CaseEntry> entries,
        CaseState stateAtPaper
    )
    {
        var lastOfEachStep = entries
            .Where(entry => entry.Number <= paper.Entry)
            .SelectMany(entry => entry.Events.OfType<WorkItemCompleted>(), (entry, done) => (entry.Number, Done: done))
            .Reverse()
            .DistinctBy(sent => sent.Done.Step)
            .Reverse();

        var words = new Dictionary<string, string>();
        WorkItemCompleted? paperCompletion = null;
        foreach (var (entry, done) in lastOfEachStep)
        {
            if (done.Step == paper.Step)
                paperCompletion = entry == paper.Entry ? done : null;
            else if (stateAtPaper.Visits.GetValueOrDefault(done.Step) is { Lapsed: false })
                AddValuesOfCase(done, words);
        }
        foreach (var (id, text) in paperCompletion?.Passages ?? ImmutableSortedDictionary<string, string>.Empty)
            words[id] = text;
        return words;
    }

    /// <summary>Returns the hours and the place of a meeting, which also hold for the papers of its items.</summary>
    public static Dictionary<string, string> MeetingTextsIn(IReadOnlyDictionary<string, string>? words) =>
        (words ?? ImmutableDictionary<string, string>.Empty).Where(typed => IsOfMeeting(typed.Key)).ToDictionary();

    public static bool IsOfMeeting(string id) =>
        id == $"{StepPrefix}place" || id.StartsWith($"{StepPrefix}minutes.", StringComparison.Ordinal);

    private static void AddValuesOfCase(WorkItemCompleted done, Dictionary<string, string> words)
    {
        foreach (var (id, text) in done.Passages ?? ImmutableSortedDictionary<string, string>.Empty)
        {
            if (!IsValueOfCase(id) || text == BlankIds.LeftBlank)
                continue;
            var isOfStep = id.StartsWith(StepPrefix, StringComparison.Ordinal);
            words[isOfStep ? $"{BlankIds.Prefix}{done.Step}.{id[StepPrefix.Length..]}" : id] = text;
        }
    }

    /// <summary>
    /// Whether the case's later papers can reuse a typed value. The blanks of dotted lines, of rows and of the
    /// letterhead belong to one paper only.
    /// </summary>
    private static bool IsValueOfCase(string id) =>
        BlankIds.IsOfBlank(id)
        && !id[BlankIds.Prefix.Length..].AsSpan().ContainsAny(':', '#')
        && !id.StartsWith($"{BlankIds.Prefix}paper.", StringComparison.Ordinal);
}
