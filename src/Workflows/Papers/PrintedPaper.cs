using Procedures.Definitions;

namespace Procedures.Papers;

/// <summary>
/// The declaration of a paper that a procedure prints.
/// One that a <c>Procedures.Document</c> issues takes a number of its register; the others (minutes, reports,
/// letters) are printed from what a step or an interrupt recorded.
/// </summary>
/// <param name="Of">the steps and interrupts that it is printed from</param>
/// <param name="Template">name of the file in <c>workflows/templates</c>, without its extension; null: none is
/// chosen</param>
public sealed record PrintedPaper(string Code, Text Name, ImmutableArray<string> Of, string? Template)
{
    /// <summary>The paper is printed only for these outcomes. Empty means all outcomes.</summary>
    public ImmutableArray<string> Outcomes { get; init; } = [];

    /// <summary>The paper is printed only if this field of its step has a value; null: it needs none.</summary>
    public string? Needs { get; init; }

    /// <summary>
    /// Who issues the paper: the name of a place such as "cell", or "handler", or "body" for the organisation whose
    /// body voted.
    /// </summary>
    public string Issuer { get; init; } = "cell";

    /// <summary>Letters after the number: NQ/CB.</summary>
    public string Series { get; init; } = "";

    /// <summary>The date field that dates it; null: the event date.</summary>
    public string? DateField { get; init; }

    /// <summary>The field into which the user types its number; null: the number is written by hand, or comes from the register.</summary>
    public string? NumberField { get; init; }

    /// <summary>The id of a repeat field. One paper is printed for each of its rows.</summary>
    public string? Rows { get; init; }

    /// <summary>
    /// True if the paper has a row for every case of the same sitting or report: minutes, a summary table, a decision with its list.
    /// </summary>
    public bool List { get; init; }

    /// <summary>The post that signs by order (T/L); null: the secretary, for the body (T/M).</summary>
    public string? Signs { get; init; }

    /// <summary>Rule ids whose legal basis it cites, or <see cref="ByCompetence"/>.</summary>
    public ImmutableArray<string> Grounds { get; init; } = [];

    /// <summary>Plain text that is written in the workflow and is used instead of a template.</summary>
    public PaperWording? Wording { get; init; }

    /// <summary>The text of its template, as reworded in the workflow. It replaces the text of <see cref="Template"/> for this paper.</summary>
    public string? Html { get; init; }

    /// <summary>A value for <see cref="Grounds"/>: the paper cites the row of the competence table.</summary>
    public const string ByCompetence = "competence";

    /// <summary>A value for <see cref="Issuer"/>: the organisation whose body voted.</summary>
    public const string Body = "body";

    /// <summary>Returns the template text that the workflow itself holds; null if the paper uses a template of the office.</summary>
    public string? InlineTemplateIn(Definition definition) =>
        Wording?.ToTemplate(PaperWording.FieldsOf(definition, this)) ?? Html;

    /// <summary>Finds the same paper in another version of its procedure.</summary>
    public PrintedPaper? FindInVersion(Definition version) =>
        version.Papers.FirstOrDefault(other =>
            other.Code == Code && other.Of.SequenceEqual(Of) && other.Outcomes.SequenceEqual(Outcomes)
        );

    /// <summary>Whether a form has the value that the paper <see cref="Needs"/>.</summary>
    public bool HasContentIn(JsonElement form) => Needs is null || !Value.GetValue(form, Needs).IsEmpty;

    public bool IsOf(string step, string outcome) =>
        Of.Contains(step) && (Outcomes.IsEmpty || Outcomes.Contains(outcome));
}
