using System.Text.Json.Serialization;
using Procedures.Definitions;

namespace Procedures.Organisations;

/// <summary>The file of the competence table.</summary>
/// <param name="Conditions">the wording of the conditions that rows set on a term of the procedure</param>
internal sealed record CompetenceFile(
    int FormatVersion,
    Matter[] Matters,
    CompetenceRow[] Rows,
    TermWords[]? Conditions = null
)
{
    /// <summary>Returns the first error in the file, with its row number, or null.</summary>
    public string? Fault(Bodies bodies)
    {
        for (var i = 0; i < Rows.Length; i++)
            if (Rows[i].Fault(Matters, bodies) is { } fault)
                return $"Row {i + 1} of the competence table: {fault}.";
        return Matters.FirstOrDefault(matter => !Rows.Any(row => row.Matters.Contains(matter.Id))) is { } unused
            ? $"The competence table has no row for the matter '{unused.Id}'."
            : null;
    }
}

/// <summary>The wording for one value of a procedure's term: "vi phạm khi thực hiện nhiệm vụ do cấp trên giao".</summary>
internal sealed record TermWords(string[] Matters, string Term, JsonElement Is, string Vi, string En)
{
    [JsonIgnore]
    public Text Name => new(Vi, En);

    /// <summary>The id of this option in a form.</summary>
    [JsonIgnore]
    public string Id => $"{Term}={Value.From(Is).Print()}";
}

/// <summary>
/// One row of the table. It has conditions and one of three answers: a proposer and a decider, a list of all bodies (lowest first) with
/// their powers, or the reason why no case is opened.
/// </summary>
/// <param name="From">null: the row applies for as long as its list does</param>
internal sealed record CompetenceRow(
    string Case,
    string[] Matters,
    DateOnly? From,
    DateOnly? To,
    CompetenceCondition[] When,
    CompetentParty? Proposer,
    CompetentParty? Decider,
    string State,
    string Basis,
    CompetentParty[]? Bodies = null,
    CompetenceRefusal? Refused = null
)
{
    private string? MissingDeciderError =>
        Bodies is null
            ? null
            : GradeWithoutDecider(Bodies) switch
            {
                null => null,
                "" => "nobody may decide",
                var grade => $"nobody may decide '{grade}'",
            };

    private static readonly string[] States = ["confirmed", "reported", "assumed"];

    /// <summary>Every body that the row names, lowest first.</summary>
    [JsonIgnore]
    public IEnumerable<CompetentParty> Named => Bodies ?? new[] { Proposer, Decider }.OfType<CompetentParty>();

    public bool AppliesTo(string matter, DateOnly on) => Matters.Contains(matter) && !(on < From) && !(on > To);

    public string? Fault(IReadOnlyCollection<Matter> matters, Bodies bodies)
    {
        if (string.IsNullOrWhiteSpace(Case) || string.IsNullOrWhiteSpace(Basis) || Matters.Length == 0)
            return "case, matters and basis are required";
        if (Matters.FirstOrDefault(id => !matters.Any(matter => matter.Id == id)) is { } unknown)
            return $"'{unknown}' is not a matter in the table";
        if (!States.Contains(State))
            return $"'{State}' is not a valid state; use {string.Join(", ", States)}";
        if (To is { } to && to < From)
            return "it ends before it begins";
        if (
            new object?[] { Decider, Bodies, Refused }.Count(given => given is not null) != 1
            || Bodies is { Length: 0 }
            || Proposer is not null && Decider is null
        )
            return "it needs a decider, bodies or a refusal message";
        if (Named.Any(party => (party.May is null) != (Bodies is null)))
            return "when there are several bodies, each must state its authority";
        return Named.Select(party => party.Fault(bodies)).FirstOrDefault(fault => fault is not null)
            ?? MissingDeciderError
            ?? When.Select(condition => condition.FindError()).FirstOrDefault(fault => fault is not null);
    }

    /// <summary>
    /// Returns a grade that no body may decide, so that its case would wait forever. Returns an empty string if no body may decide
    /// anything, and null if there is no such problem.
    /// </summary>
    public static string? GradeWithoutDecider(IReadOnlyCollection<CompetentParty> bodies) =>
        !bodies.Any(body => body.May!.WithAll == Power.Decide || body.May.ByGrade.ContainsValue(Power.Decide))
            ? ""
            : bodies
                .SelectMany(body => body.May!.ByGrade.Keys)
                .FirstOrDefault(grade => !bodies.Any(body => body.May!.PowerFor(grade) == Power.Decide));
}

/// <param name="OrElse">the body that acts where the organisation has no standing committee; null: its full committee</param>
/// <param name="May">the body's powers; set only in a row that lists all bodies</param>
internal sealed record CompetentParty(string Of, string Body, string Rule, string? OrElse = null, Powers? May = null)
{
    public static readonly ImmutableArray<string> Places =
    [
        Organisations.Places.Cell,
        Organisations.Places.Grassroots,
        Organisations.Places.Above,
        Organisations.Places.Province,
        CompetenceCondition.Case,
    ];

    public static bool IsPlace(string of) => Places.Contains(of);

    public string? Fault(Bodies bodies)
    {
        if (!IsPlace(Of))
            return $"'{Of}' is not one of {string.Join(", ", Places)}";
        if (new[] { Body, OrElse }.OfType<string>().FirstOrDefault(body => !bodies.IsKnown(body)) is { } unknown)
            return $"'{unknown}' is not a known body";
        return string.IsNullOrWhiteSpace(Rule) ? "a vote needs a rule" : null;
    }

    /// <summary>Returns the body that acts at an organisation on a day.</summary>
    public string ActingBodyAt(OrganisationId organisation, DateOnly on, OrganisationDirectory directory) =>
        OrElse is not null && directory.HasFlag(organisation, OrganisationFlags.NoStandingCommittee, on)
            ? OrElse
            : directory.ActingBody(organisation, Body, on);

    /// <summary>Returns the acting body, or null if an organisation of that type has no such body.</summary>
    public string? BodyAt(OrganisationId organisation, DateOnly on, OrganisationDirectory directory) =>
        ActingBodyAt(organisation, on, directory) is var acting
        && directory.Bodies.IsAt(acting, directory.TypeAt(organisation, on))
            ? acting
            : null;
}

/// <param name="Target">for a condition on the subject: values of <see cref="CompetenceTargets"/></param>
/// <param name="Term">for a condition on the case: a term that its procedure defines, which must have the given value</param>
internal sealed record CompetenceCondition(
    string Of,
    string? Type,
    string? Flag,
    string? WithoutFlag,
    string[]? Target = null,
    string? Term = null,
    JsonElement? Is = null
)
{
    public const string Case = "case",
        Subject = "subject";

    public string? FindError()
    {
        if (!CompetentParty.IsPlace(Of) && Of != Subject)
            return $"'{Of}' must be cell, grassroots, above, province, case or subject";
        if (
            (Of == Subject) != (Target is not null)
            || Target?.FirstOrDefault(target => !CompetenceTargets.All.Contains(target)) is not null
        )
            return "a target is required for a condition on the subject, and is not allowed elsewhere: "
                + $"{string.Join(", ", CompetenceTargets.All)}";
        if ((Term is null) != (Is is null) || Term is not null && Of != Case)
            return "a condition on a term must apply to the case and specify a value";
        if (Type is { } type && !OrganisationTypes.IsKnown(type))
            return $"'{type}' is not an organisation type";
        return
            new[] { Flag, WithoutFlag }.OfType<string>().FirstOrDefault(name => !OrganisationFlags.All.Contains(name))
                is { } flag
            ? $"'{flag}' is not a known flag"
            : null;
    }

    /// <param name="isTarget">null: the subject is unknown</param>
    /// <param name="termOf">null: the case is unknown</param>
    public bool Holds(
        OrganisationId organisation,
        DateOnly on,
        OrganisationDirectory directory,
        Func<string, bool>? isTarget,
        Func<string, Value>? termOf
    ) =>
        Target is not null
            ? isTarget is not null && Target.Any(isTarget)
            : (Type is null || directory.TypeAt(organisation, on) == Type)
                && (Flag is null || directory.HasFlag(organisation, Flag, on))
                && (WithoutFlag is null || !directory.HasFlag(organisation, WithoutFlag, on))
                && (Term is null || termOf is not null && termOf(Term).IsSameAs(Value.From(Is!.Value)));
}

/// <summary>Why no case is opened.</summary>
internal sealed record CompetenceRefusal(string Vi, string En);
