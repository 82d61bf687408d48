namespace Procedures.Api.Storage.History;

/// <summary>What a list says of a case without reading its state.</summary>
public sealed record CaseSummary(
    CaseId Id,
    string Number,
    string SubjectName,
    string DefinitionVersion,
    OrganisationId Organisation
);
