using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>A dossier line as somebody typed it, with the date as raw text. It is not in the case yet.</summary>
public sealed record TypedLine(string? State, string? PaperDate, string? KeptAt)
{
    public DossierTickRequest ToRequest() => new(State, TypedDay.Read(PaperDate), null, KeptAt);
}
