using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>The paths of the values that a request gives to its campaign. An answer gets those in <see cref="AnswerReferences"/>.</summary>
public static class AskedValues
{
    /// <summary>The rows of <see cref="RequestFields.Questions"/>, and the officer's guidance.</summary>
    public const string Questions = "asked.questions",
        Note = "asked.note";

    /// <summary>The committee that asked or passed on, and the committee whose request it is.</summary>
    public const string Asker = "asked.committee",
        FirstAsker = "asked.firstCommittee";

    /// <summary>Whether a committee passes the request on to its cells automatically.</summary>
    public const string PassesOn = "asked.passesOn";

    /// <summary>The scope, and the ids of the chosen units. Only the campaign has them.</summary>
    internal const string Scope = "asked.scope",
        Units = "asked.units";

    internal static readonly ImmutableArray<Reference> AnswerReferences =
    [
        .. new[] { Questions, Note, Asker, FirstAsker, PassesOn, Consultation.AskedBy, AnswerWorkflow.Number }.Select(
            path => Reference.Path(path)
        ),
    ];

    /// <summary>Returns all questions of the request that a case answers; empty for any other case.</summary>
    public static ImmutableArray<Question> QuestionsOf(CaseState answer) => QuestionsOf(answer.Parent?.Given);

    /// <param name="given">the values of a launched campaign; the result is empty if the campaign is not a
    /// request</param>
    public static ImmutableArray<Question> QuestionsOf(ImmutableSortedDictionary<string, JsonElement>? given) =>
        Question.ListOf(given?.GetValueOrDefault(Questions));

    /// <summary>Returns the last day of a request's campaign.</summary>
    public static DateOnly DueOf(ImmutableSortedDictionary<string, JsonElement> given) =>
        Value.From(given[AnswerWorkflow.Until]).Day ?? default;

    /// <summary>Whether the units of a request's campaign were chosen one by one.</summary>
    public static bool HasChosenUnits(ImmutableSortedDictionary<string, JsonElement> given) => given.ContainsKey(Units);

    internal static Value GetValue(CaseState answer, string path) =>
        Campaigns.GivenValues.GetValue(answer.Parent?.Given, path) ?? Value.Empty;
}
