using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>A numbered paper that states a wrong value, and what its correcting paper would say.</summary>
/// <param name="Changes">empty if only private fields change, which no correcting paper may print</param>
public sealed record AffectedPaper(CasePaper Paper, IReadOnlyList<FormChange> Changes)
{
    public string Wrong => CorrectedWords.From(Changes).Wrong;
    public string Right => CorrectedWords.From(Changes).Right;
}

/// <summary>Finds the numbered papers that would disagree with their case after a correction.</summary>
[Singleton]
public sealed class AffectedPapers(PaperPrinter printer, CorrectionQueries queries, ViewContexts views)
{
    /// <summary>A paper is left out once a correcting paper has given the right values.</summary>
    internal async Task<List<AffectedPaper>> ListAsync(CorrectionProposed proposal, FoundCase found, Viewer viewer)
    {
        var correction = proposal.Correction;
        var context = views.Context(viewer, Language.Vietnamese);
        var papers = CasePapers.List(found.Entries, found.Definition, context);
        var issuedSince = papers.Where(paper =>
            paper is { Number: not null, LapsedOn: null, Correction: null } && paper.Entry >= correction.Entry
        );
        var print = new CorrectedPrint(printer, found, viewer);
        var affected = new List<AffectedPaper>();
        foreach (var paper in issuedSince)
        {
            if (await print.DifferenceAsync(paper, correction, found.State, proposal.Effects) is not { } difference)
                continue;
            var changes = await ChangesInAsync(paper, difference, correction, found, context);
            var amendments = AmendmentsOf(paper, papers);
            if (changes.Length == 0 || !changes.All(change => CorrectedWords.AlreadyCover(amendments, change)))
                affected.Add(new(paper, changes));
        }
        return affected;
    }

    private static List<CorrectedWords> AmendmentsOf(CasePaper paper, IEnumerable<CasePaper> papers) =>
        [
            .. papers
                .Where(later => later.LapsedOn is null && later.Correction?.Original.Id == paper.Id)
                .Select(later => later.Correction!.Amendment)
                .OfType<PaperAmendment>()
                .Select(amendment => new CorrectedWords(amendment.Wrong, amendment.Right)),
        ];

    /// <summary>
    /// Returns the changes whose values appear in the paper, or all changes if the paper words them differently. If the
    /// changes belong to another step and their labels are ambiguous, each label also names that step.
    /// </summary>
    private async Task<FormChange[]> ChangesInAsync(
        CasePaper paper,
        CorrectedWords difference,
        StepCorrected correction,
        FoundCase found,
        ViewContext context
    )
    {
        var asPrinted = correction with { Before = WithFilledBlanks(correction, paper, found) };
        var changes = await queries.ChangesAsync(asPrinted, found, context, withPrivate: false);
        var stated = changes.Where(difference.States).ToArray();
        if (stated.Length == 0)
            stated = [.. changes];

        var isSecret = found.Definition.SecretStepsIn(found.State).Contains(correction.Step);
        if (paper.Step == correction.Step || isSecret || !IsAmbiguous(correction, found.Definition))
            return stated;
        var step = CaseLabels.Step(correction.Step, found.Definition, context).Name;
        return [.. stated.Select(change => change with { Label = $"{step} – {change.Label}" })];
    }

    /// <summary>
    /// A number or a table is always named with its step. Any other field is named with its step only if another step
    /// has the same label.
    /// </summary>
    private static bool IsAmbiguous(StepCorrected correction, Definition definition)
    {
        var changed = FormFields.FindDifferingIds(correction.Before, correction.Data);
        var fields = PrivateFields.FieldsOf(correction.Step, definition).Where(field => changed.Contains(field.Id));
        var otherLabels =
            from step in definition.HumanSteps
            where step.Id != correction.Step
            from field in step.Fields
            where !field.ReadOnly
            select field.Label.Vi;
        return fields.Any(field =>
            field.Type.Kind.IsNumeric || field.Type == FieldType.Repeat || otherLabels.Contains(field.Label.Vi)
        );
    }

    /// <summary>Where a text was left empty and then typed into the paper's blank, the paper states what was typed.</summary>
    private static JsonElement WithFilledBlanks(StepCorrected correction, CasePaper paper, FoundCase found)
    {
        var typed = TypedTexts.For(paper, found.Entries, PaperPrinter.StateAfterEntry(found.Entries, paper.Entry));
        var blankIdPrefix =
            paper.Step == correction.Step ? TypedTexts.StepPrefix : $"{BlankIds.Prefix}{correction.Step}.";
        var filled =
            from field in found.Definition.Step(correction.Step).Fields
            where field.Type is FieldType.Text or FieldType.LongText
            where
                Value.GetValue(correction.Before, field.Id).IsEmpty
                && !Value.GetValue(correction.Data, field.Id).IsEmpty
            let words = typed.GetValueOrDefault(blankIdPrefix + field.Id)
            where words is not null && words != BlankIds.LeftBlank
            select KeyValuePair.Create(field.Id, words);
        return FormFields.Overlay(correction.Before, JsonSerializer.SerializeToElement(filled.ToDictionary()));
    }
}
