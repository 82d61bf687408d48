using System.Collections.Frozen;

namespace Procedures.Definitions;

/// <summary>
/// The people with access to a restricted case: who has it besides the assignees, who never has it, and who has it
/// after the case is closed.
/// </summary>
/// <param name="Never">paths to persons, or to rows that name persons. They learn nothing of the case, and their work in it goes to
/// others</param>
/// <param name="AfterClose">a rule: how long the people who had access when the case ended can still read it. After
/// that, only the inspection posts of
/// the deciding body can</param>
public sealed record AccessPolicy(ImmutableArray<string> Never, string? AfterClose)
{
    /// <summary>
    /// For each step: paths to the people who have access during it, such as a team or a meeting's chair.
    /// </summary>
    public FrozenDictionary<string, ImmutableArray<string>> Knows { get; init; } =
        FrozenDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>
    /// For each step: the only other steps that its assignee can read. For example, the keeper of the register needs
    /// only the decision.
    /// </summary>
    public FrozenDictionary<string, ImmutableArray<string>> Sees { get; init; } =
        FrozenDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>
    /// The case is personnel work, not a disciplinary review. The organisation boards oversee it instead of the
    /// inspection commission, and its subject does not count as under review.
    /// </summary>
    public bool IsPersonnel { get; init; }

    internal static AccessPolicy? Read(Source source) =>
        source.IsObject
            ? new(source["never"].Texts, source["afterClose"].Text is { Length: > 0 } rule ? rule : null)
            {
                Knows = ReadListsByStep(source["knows"]),
                Sees = ReadListsByStep(source["sees"]),
                IsPersonnel = source["personnel"].Flag,
            }
            : null;

    private static FrozenDictionary<string, ImmutableArray<string>> ReadListsByStep(Source source) =>
        source.IsObject
            ? source
                .Json.EnumerateObject()
                .ToFrozenDictionary(property => property.Name, property => source[property.Name].Texts)
            : FrozenDictionary<string, ImmutableArray<string>>.Empty;
}

/// <summary>A confidentiality class that applies only until a step is done.</summary>
/// <param name="Until">a step ("decision"), or one of its outcomes ("congress.held")</param>
/// <param name="Then">the class that applies afterwards; it is never stricter than the first</param>
public sealed record PassingClass(string Until, Confidentiality Then)
{
    /// <summary>Checks whether the class ends when the step is done with this outcome.</summary>
    public bool EndsWith(string step, string outcome) => Until == step || Until == $"{step}.{outcome}";

    internal static PassingClass? Read(Source source)
    {
        if (!source.IsObject || source["until"].Text is not { Length: > 0 } until)
            return null;
        var then = DefinitionReader.ReadConfidentiality(source["then"]) ?? Confidentiality.B;
        if (then.IsNeedToKnow())
            source["then"]
                .ReportError(
                    "Mức bảo mật về sau phải thấp hơn mức ban đầu.",
                    "The later confidentiality level must be lower than the initial one."
                );
        return new(until, then);
    }
}
