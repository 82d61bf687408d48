using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases.WorkItems.FromPaper;

/// <summary>The steps of a case that were done on paper.</summary>
/// <param name="Until">the id of the last step that was done</param>
/// <param name="Steps">
/// the form of each step, by the step's id. Besides its fields, a form has <c>paperDoneBy</c> (a person's id) and <c>paperOutcome</c>
/// </param>
/// <param name="Papers"><c>checked</c>: true says that all papers were checked. The other fields hold the ids of uploaded scans</param>
public sealed record PaperEntryRequest(string? Until, JsonElement? Steps, JsonElement? Papers)
{
    public const string Checked = "checked";

    public static readonly PaperEntryRequest Empty = new(null, null, null);
}

/// <summary>One step of an entry from paper, with its form.</summary>
/// <param name="Result">what follows from the form, such as the result of a vote or the votes that it needs</param>
public sealed record PaperStepView(
    StepReference Step,
    IReadOnlyList<FieldView> Fields,
    string? Result,
    IReadOnlyList<string> Warnings
);

/// <summary>An entry from paper, with the values that have been typed so far.</summary>
/// <param name="Steps">the steps up to <c>until</c>; without it, all that may be entered</param>
/// <param name="Papers">the fields for the papers of these steps</param>
/// <param name="Errors">why it cannot be recorded yet, by path, such as <c>steps.cv.cvDate</c></param>
public sealed record PaperEntryView(
    CaseReference Case,
    IReadOnlyList<PaperStepView> Steps,
    IReadOnlyList<FieldView> Papers,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Errors
);
