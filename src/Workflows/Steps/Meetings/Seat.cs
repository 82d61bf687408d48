namespace Procedures.Steps;

/// <summary>Identifies a body, such as the standing committee of a commune. It is not a person's seat in that body.</summary>
public readonly record struct Seat(OrganisationId Organisation, string Body);
