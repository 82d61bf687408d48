namespace Procedures.Votes.Elections;

/// <summary>Somebody whose name is on a list of an election.</summary>
public sealed record Candidate(PersonId Member, string Name);

/// <summary>Somebody whom the committee or the floor nominated but who is not on the list, with the reason.</summary>
public sealed record TurnedAway(PersonId Member, string Name, string Vi, string En);
