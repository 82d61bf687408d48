namespace Procedures.Steps;

/// <summary>A body where it sits: the organisation, and which body of it (<see cref="VotingBody.CellMeeting"/>, <see cref="VotingBody.StandingCommittee"/> …).</summary>
public readonly record struct Seat(OrganisationId Organisation, string Body);
