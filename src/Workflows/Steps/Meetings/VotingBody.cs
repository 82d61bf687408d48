using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Steps;

/// <summary>A body at a place, or "proposer"/"decider" of the competence table (then <c>Of</c> is null).</summary>
public sealed record VotingBody(string Kind, string? Of)
{
    public const string CellMeeting = Bodies.CellMeeting,
        FullCommittee = Bodies.FullCommittee,
        StandingCommittee = Bodies.StandingCommittee,
        CellCommittee = Bodies.CellCommittee,
        InspectionCommission = Bodies.InspectionCommission,
        Proposer = Places.Proposer,
        Decider = Places.Decider;

    /// <summary>In place of a rule: the share that the competence table names.</summary>
    public const string OfCompetence = "competence";

    /// <summary>The step whose field "body" may name another kind; null: the kind is fixed.</summary>
    public string? ChosenAt { get; init; }

    public bool IsCell => Kind == CellMeeting;

    /// <summary>The place word with which the competence table names it; null: the workflow names it.</summary>
    public string? CompetentAs =>
        Kind switch
        {
            Proposer => Places.Proposer,
            Decider => Places.Decider,
            _ => null,
        };

    /// <summary>Reads the property <c>body</c> of an activity.</summary>
    internal static VotingBody Read(Source activity)
    {
        var body = activity["body"].Input;
        var kind = body.IsObject ? body["kind"].RequiredText("body") : body.RequiredText("body");
        return new VotingBody(kind, body.IsObject ? body["of"].Text : null);
    }
}
