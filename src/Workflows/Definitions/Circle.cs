using System.Collections.Frozen;
using System.Collections.Immutable;

namespace Procedures.Definitions;

/// <summary>Who may know a need-to-know case beside those who handle it, who never may, and who reads it when it is closed.</summary>
/// <param name="Never">paths to persons, or to rows that name them: they learn nothing of it, and their work in it goes to others</param>
/// <param name="AfterClose">rule: how long those who knew it at its end still read it; then the inspection posts of the body that decided do, and nobody else</param>
public sealed record Circle(ImmutableArray<string> Never, string? AfterClose)
{
    /// <summary>By step: paths to persons who know the case while that step waits, though others handle it: a team, the chair of a meeting.</summary>
    public FrozenDictionary<string, ImmutableArray<string>> Knows { get; init; } =
        FrozenDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>By step: all that who handles it reads beside his own step. Who keeps the register needs the decision alone.</summary>
    public FrozenDictionary<string, ImmutableArray<string>> Sees { get; init; } =
        FrozenDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>
    /// The case is personnel work, and nobody is under review in it. The organisation boards keep it in place of
    /// the inspection commission, and it bars nothing.
    /// </summary>
    public bool IsPersonnel { get; init; }

    internal static Circle? Read(Source source) =>
        source.IsObject
            ? new(source["never"].Texts, source["afterClose"].Text is { Length: > 0 } rule ? rule : null)
            {
                Knows = BySteps(source["knows"]),
                Sees = BySteps(source["sees"]),
                IsPersonnel = source["personnel"].Flag,
            }
            : null;

    private static FrozenDictionary<string, ImmutableArray<string>> BySteps(Source source) =>
        source.IsObject
            ? source
                .Json.EnumerateObject()
                .ToFrozenDictionary(property => property.Name, property => source[property.Name].Texts)
            : FrozenDictionary<string, ImmutableArray<string>>.Empty;
}

/// <summary>A class that holds until a step is done.</summary>
/// <param name="Until">a step ("decision"), or one of its outcomes ("congress.held")</param>
/// <param name="Then">never stricter than before</param>
public sealed record PassingClass(string Until, Confidentiality Then)
{
    /// <summary>Whether it ends when the step is done with this outcome.</summary>
    public bool EndsWith(string step, string outcome) => Until == step || Until == $"{step}.{outcome}";

    internal static PassingClass? Read(Source source)
    {
        if (!source.IsObject || source["until"].Text is not { Length: > 0 } until)
            return null;
        var then = DefinitionReader.Confidential(source["then"]) ?? Confidentiality.B;
        if (then.IsNeedToKnow())
            source["then"]
                .Error("Mức bảo mật về sau phải thấp hơn mức ban đầu.", "A class may only become less strict.");
        return new(until, then);
    }
}
