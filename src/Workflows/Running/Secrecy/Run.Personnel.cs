using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>A personnel case is need-to-know, but the organisation boards keep it and nobody is under review.</summary>
internal sealed partial class Run
{
    private bool IsPersonnel => definition.Circle is { IsPersonnel: true };

    private bool IsReview => State.Class.IsNeedToKnow() && !IsPersonnel;

    /// <summary>The rows of the circle by which the boards know the case.</summary>
    private IEnumerable<Knower> Keepers() =>
        from board in IsPersonnel ? Boards() : []
        let row = new Knower(0, null, "", Roles.OrganisationOfficer, board, Knower.Keeps, null, now)
        select State.Circle!.Values.FirstOrDefault(row.IsSameAs) ?? row;

    /// <summary>The proposer and the decider; without a row of the competence table, the grassroots committee.</summary>
    private IEnumerable<OrganisationId> Boards() =>
        CompetenceOfPaper(State.EventDate) is { } table
            ? new[] { table.Proposer ?? table.Decider, table.Decider }.Distinct()
            : [PlaceOf(Places.Grassroots)!.Value];
}
