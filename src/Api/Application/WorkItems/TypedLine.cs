using Procedures.Api.Application.Cases;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>A dossier line as somebody typed it, its date as it stands in the field; the case does not know of it yet.</summary>
public sealed record TypedLine(string? State, string? PaperDate, string? KeptAt)
{
    public DossierTickRequest Request() => new(State, TypedDay.Read(PaperDate), null, KeptAt);
}
