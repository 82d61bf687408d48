using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Designing;

/// <summary>A procedure: the answer of GET /api/procedures/{id}, and what the page for starting a case shows.</summary>
public sealed record ProcedureView(
    string Id,
    int Version,
    string Name,
    string Prefix,
    StartView Start,
    IReadOnlyList<ProcedureStepView> Steps,
    IReadOnlyList<ProcedureDossierLineView> Dossier
);

/// <param name="Roles">the posts that may open a case: "cell-secretary"</param>
/// <param name="SubjectKind">applicant, member or organisation</param>
/// <param name="MayStart">whether the viewer may open a case</param>
/// <param name="Organisations">the organisations for which the viewer may open a case</param>
/// <param name="Form">the intake's fields with examples</param>
public sealed record StartView(
    IReadOnlyList<string> Roles,
    string SubjectKind,
    bool MayStart,
    IReadOnlyList<OrganisationReference> Organisations,
    FormView Form
);

public sealed record ProcedureStepView(string Id, string Kind, string Name, string? Basis);

public sealed record ProcedureDossierLineView(string Code, string Name, bool Required, string? Basis);

/// <summary>A row of GET /api/procedures.</summary>
public sealed record ProcedureRowView(string Id, int Version, string Name, bool MayStart, string SubjectKind);
