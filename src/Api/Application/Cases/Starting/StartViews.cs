using Procedures.Api.Application.Cases.Choosing;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Starting;

/// <summary>The member or organisation from whose page the viewer is starting a case.</summary>
public sealed record GivenSubject(int? Member = null, int? Organisation = null)
{
    public static readonly GivenSubject None = new();

    /// <summary>The id of the period that the case is for. Null: the default period.</summary>
    public string? Period { get; init; }
}

/// <summary>A procedure that the viewer may start.</summary>
/// <param name="Existing">the existing case that prevents a new one; the page links to it instead</param>
public sealed record StartOffer(Definition Procedure, IReadOnlyList<Situation> Situations, Hindrance? Existing);

/// <summary>What the page asks before a case is opened.</summary>
/// <param name="Procedure">as outsiders may know it</param>
public sealed record StartForm(Definition Procedure, Situation? Situation)
{
    public bool MayStart { get; init; }

    /// <summary>Whether the procedure is in use anywhere within the viewer's reach.</summary>
    public bool IsInUse { get; init; }

    /// <summary>The posts that start it, by name.</summary>
    public string Starters { get; init; } = "";

    /// <summary>
    /// The previous and the current period, for a procedure that has one case in each. A year is often rated in
    /// January.
    /// </summary>
    public IReadOnlyList<Period> Periods { get; init; } = [];

    /// <summary>The chosen one of <see cref="Periods"/>.</summary>
    public Period? Period { get; init; }

    public Choices Choices { get; init; } = Choices.None;

    /// <summary>True if a member is chosen, false if an organisation is chosen.</summary>
    public bool ChoosesMember => Procedure.SubjectKind == Subject.Member || Situation is { NamesMember: true };
}
