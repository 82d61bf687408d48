using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Steps;

/// <summary>
/// A reference from a step to something else, with its location. The checks verify all uses, so no kind needs its own check for
/// missing things. Each function returns an empty list when nothing is named:
/// <c>Uses => [.. Use.Rule&lt;ThresholdRule&gt;("quorum", Quorum), .. Use.Step("reroute", Reroute)]</c>.
/// </summary>
/// <param name="Path">in the step's JSON: "threshold", "motions[budget].threshold" by an item's id, "opens[#0].under" by its number</param>
public abstract record Use(string Path)
{
    /// <summary>A rule value, with the content that the step needs of it.</summary>
    public static ImmutableArray<Use> Rule<TContent>(string path, string? id)
        where TContent : RuleContent => string.IsNullOrEmpty(id) ? [] : [new RuleUse(path, id, typeof(TContent))];

    /// <summary>A path of the case if the text begins with a step id, or else a rule value.</summary>
    public static ImmutableArray<Use> RuleOrValue<TContent>(string path, string? named)
        where TContent : RuleContent =>
        string.IsNullOrEmpty(named) ? [] : [new EitherUse(path, named, typeof(TContent))];

    /// <summary>The rules of a form's points.</summary>
    internal static IEnumerable<Use> Scores(string path, ImmutableArray<Field> fields) =>
        fields.SelectMany(field =>
            field.Scores is not { } scores
                ? []
                : (IEnumerable<Use>)
                    [
                        .. scores.Rules.Select(rule => new RuleUse(
                            $"{path}[{field.Id}].{rule.Property}",
                            rule.Rule,
                            rule.Content
                        )),
                        .. scores.Before.Select(
                            (before, at) =>
                                new ReferenceUse($"{path}[{field.Id}].before[#{at}]", [Reference.Path(before)], [])
                        ),
                    ]
        );

    /// <summary>The paths and rules that a term reads.</summary>
    /// <param name="beside">fields that it may name without their step</param>
    public static ImmutableArray<Use> Term(string path, Term? term, ImmutableArray<Field> beside = default) =>
        term is null ? [] : [new ReferenceUse(path, [.. term.References], beside.IsDefault ? [] : beside)];

    /// <summary>The paths and rules that a condition reads.</summary>
    public static ImmutableArray<Use> Condition(
        string path,
        Condition? condition,
        ImmutableArray<Field> beside = default
    ) =>
        condition is null
            ? []
            : [new ReferenceUse(path, [.. condition.References], beside.IsDefault ? [] : beside) { Asks = condition }];

    /// <summary>The terms of effects on the register.</summary>
    public static ImmutableArray<Use> Effects(
        string path,
        ImmutableArray<Effect> effects,
        ImmutableArray<Field> beside = default
    ) =>
        [
            .. effects
                .Index()
                .SelectMany(effect =>
                    effect
                        .Item.Values.SelectMany(value =>
                            Term($"{path}[#{effect.Index}].{value.Key}", value.Value, beside)
                                .Select(use => InRows(use, effect.Item.Each))
                        )
                        .Concat(
                            Condition($"{path}[#{effect.Index}].when", effect.Item.When, beside)
                                .Select(use => InRows(use, effect.Item.Each))
                        )
                        .Concat(Value($"{path}[#{effect.Index}].each", effect.Item.Each))
                ),
        ];

    /// <summary>With <c>each</c>, the terms and the condition look up their paths in the row first.</summary>
    internal static Use InRows(Use use, string? rows) =>
        rows is not null && use is ReferenceUse referenceUse
            ? referenceUse with
            {
                References = [.. referenceUse.References.Select(reference => reference.Inside(rows))],
            }
            : use;

    /// <summary>The values that a sentence names in braces.</summary>
    public static ImmutableArray<Use> Text(string path, Text? text, ImmutableArray<Field> beside = default) =>
        text is null ? [] : [new ReferenceUse(path, [.. Merge.References(text)], beside.IsDefault ? [] : beside)];

    /// <summary>An email that the step sends: to whom, and what it says.</summary>
    /// <param name="path">the path of the subject and the text</param>
    public static ImmutableArray<Use> Mail(
        string to,
        ImmutableArray<Who> who,
        string path,
        Text? subject,
        Text? text
    ) =>
        [
            .. Posts(to, who),
            .. Text($"{path}.subject", subject),
            .. Text($"{path}.text", text),
            new MailUse(path, to, who, subject, text),
        ];

    /// <summary>A path of the case: "personnel.nominees".</summary>
    public static ImmutableArray<Use> Value(string path, string? valuePath) =>
        string.IsNullOrEmpty(valuePath) ? [] : [new ReferenceUse(path, [Reference.Path(valuePath)], [])];

    /// <summary>A path that holds somebody of the register: a field for a member, or the subject.</summary>
    public static ImmutableArray<Use> Member(string path, string? valuePath) =>
        string.IsNullOrEmpty(valuePath) ? [] : [.. Value(path, valuePath), new MemberUse(path, valuePath)];

    /// <summary>Another step, optionally restricted to certain kinds.</summary>
    /// <param name="kinds">as in <see cref="Node.Kind"/>; none: any</param>
    public static ImmutableArray<Use> Step(string path, string? id, params ImmutableArray<string> kinds) =>
        string.IsNullOrEmpty(id) ? [] : [new StepUse(path, id, kinds)];

    /// <summary>Posts and persons of the case.</summary>
    public static ImmutableArray<Use> Posts(string path, ImmutableArray<Who> who) =>
        who.IsDefaultOrEmpty ? [] : [new PostsUse(path, who)];

    /// <summary>A place word: "cell", "above".</summary>
    public static ImmutableArray<Use> Place(string path, string? word) =>
        string.IsNullOrEmpty(word) ? [] : [new PlaceUse(path, word)];

    /// <summary>A kind of post, or of body.</summary>
    /// <param name="votes">the body must be one that can vote; not every body can</param>
    public static ImmutableArray<Use> PostOrBodyKind(
        string path,
        string? role = null,
        string? body = null,
        bool votes = false
    ) => string.IsNullOrEmpty(role) && string.IsNullOrEmpty(body) ? [] : [new KindUse(path, role, body, votes)];

    /// <summary>
    /// A body that proposes or decides. The competence table must give it a role in the matter, unless the body comes from the table
    /// itself.
    /// </summary>
    public static ImmutableArray<Use> Body(string path, VotingBody body) =>
        [
            .. PostOrBodyKind(path, body: body.CompetentAs is null ? body.Kind : null, votes: true),
            new BodyUse(path, body),
            .. Place($"{path}.of", body.Of),
            .. Matter(path, body.CompetentAs is not null),
        ];

    /// <summary>The competence table is asked about the procedure's matter.</summary>
    /// <param name="of">the body for which the table is read; the table must name it too</param>
    public static ImmutableArray<Use> Matter(string path, bool asked = true, VotingBody? of = null) =>
        asked ? [new MatterUse(path, of)] : [];

    /// <summary>Marks something that may only come after the competent body has decided.</summary>
    public static ImmutableArray<Use> Decision(string path, bool needed) =>
        needed ? [new DecisionUse(path), new MatterUse(path, null)] : [];
}

public sealed record RuleUse(string Path, string Id, Type Content) : Use(Path);

/// <summary>A name that is either a rule id or a path of the case.</summary>
public sealed record EitherUse(string Path, string Named, Type Content) : Use(Path)
{
    public Use Choose(Definition definition) =>
        definition.Nodes.ContainsKey(Named.Split('.')[0])
            ? new ReferenceUse(Path, [Reference.Path(Named)], [])
            : new RuleUse(Path, Named, Content);
}

/// <summary>The grades on a ballot, with the data that its outcomes and thresholds are checked against.</summary>
/// <param name="AsksFirst">a first question may end the step without any grade</param>
public sealed record BallotUse(string Path, string Grades, string Threshold, bool AsksFirst) : Use(Path);

/// <summary>The paths and rules that a term, condition or text reads.</summary>
public sealed record ReferenceUse(string Path, ImmutableArray<Reference> References, ImmutableArray<Field> Beside)
    : Use(Path)
{
    /// <summary>The condition that reads the references; null: a term or a text reads them.</summary>
    public Condition? Asks { get; init; }
}

/// <summary>An email, so that the checks can find what is missing in it.</summary>
/// <param name="ToPath">the path of its recipients; <c>Path</c> is the path of its text</param>
public sealed record MailUse(string Path, string ToPath, ImmutableArray<Who> To, Text? Subject, Text? Words) : Use(Path)
{
    /// <summary>Nothing is written, or only blanks.</summary>
    internal static bool IsBlank(Text? words) => string.IsNullOrWhiteSpace(words?.Vi);
}

public sealed record MemberUse(string Path, string Of) : Use(Path);

public sealed record StepUse(string Path, string Id, ImmutableArray<string> Kinds) : Use(Path);

public sealed record PostsUse(string Path, ImmutableArray<Who> Who) : Use(Path)
{
    /// <summary>The path to the rows that name the persons; null: the case names them.</summary>
    public string? Each { get; init; }
}

public sealed record PlaceUse(string Path, string Word) : Use(Path);

public sealed record KindUse(string Path, string? OfPost, string? OfBody, bool Votes) : Use(Path);

public sealed record BodyUse(string Path, VotingBody Of) : Use(Path);

public sealed record MatterUse(string Path, VotingBody? Of) : Use(Path);

public sealed record DecisionUse(string Path) : Use(Path);
