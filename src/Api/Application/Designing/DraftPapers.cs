using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>A paper of a workflow that need not be saved yet.</summary>
/// <param name="Template">the office's template in force, from which a rewording starts</param>
/// <param name="Html">the paper of a simulated case; null if its text cannot be printed</param>
public sealed record DraftPaperView(string Template, string? Html, IReadOnlyList<TemplateFieldView> Fields);

/// <summary>Previews the papers of a draft workflow while the administrator edits their text. Nothing is written.</summary>
[Singleton]
public sealed class DraftPapers(
    Simulations simulations,
    SimulatedPapers simulated,
    DraftChecks checks,
    TemplateCatalogue catalogue,
    CaseClock clock
)
{
    /// <param name="step">the step that issues the paper; null for one of the procedure's printed papers</param>
    /// <param name="index">its place among those printed papers</param>
    /// <returns>null if the workflow has no such paper</returns>
    public async Task<DraftPaperView?> PreviewAsync(
        WorkflowDocument document,
        string? step,
        int index,
        Language language,
        CancellationToken cancel
    )
    {
        var draft = document.ToDefinition() with { VersionId = "draft" };
        if (FindPaper(draft, step, index) is not { } paper)
            return null;
        var data = simulations.DataFor(draft);
        var templates = catalogue.On(data.Overrides, clock.Today);
        var templateInForce = templates.TextOf(paper.Template);
        var text = paper.InlineTemplateIn(draft) ?? templateInForce;
        var fields = PaperFields.Build([(draft, paper)], data.Rules);

        var canRun = checks.Errors(document).All(error => error.Check is "unknown-template" or "unknown-bracket");
        var values = canRun ? await simulated.SimulateAsync(draft, paper, clock.Today, cancel) : null;
        // The letterhead prints paper.congress instead of the issuer, so that field gets no placeholder.
        values ??= TemplatePreviews.PlaceholderValues([.. fields.Where(field => field.Path != "paper.congress")]);
        TemplateFieldView[] views = [.. fields.Select(field => TemplatePreviews.View(field, values, language))];
        NameEmptyFields(views, text, values);

        var engine = new TemplateEngine(templates.Texts.With(TemplateTexts.DefaultTemplate, text));
        var html = TemplateKind.IsPlainHtml(text) ? engine.Print(TemplateTexts.DefaultTemplate, values).Html : null;
        return new(templateInForce, html, views);
    }

    private static PrintedPaper? FindPaper(Definition draft, string? step, int index)
    {
        var issuedCount = draft.HumanSteps.Count(issuing => issuing.Issues is not null);
        return step is null
            ? draft.Papers.Skip(issuedCount).ElementAtOrDefault(index)
            : draft.Papers.Take(issuedCount).FirstOrDefault(paper => paper.Of.Contains(step));
    }

    /// <summary>
    /// The simulated case leaves optional fields empty, so they print their names. A field of a step that the case has not
    /// passed keeps its dotted line, as it will on a real paper.
    /// </summary>
    private static void NameEmptyFields(TemplateFieldView[] fields, string text, Dictionary<string, object?> values)
    {
        foreach (var field in fields.Where(field => field.Example is null))
        {
            var isPrinted = text.Contains("{{" + field.Path + "}}", StringComparison.Ordinal);
            var isInCondition = text.Contains($" {field.Path}}}", StringComparison.Ordinal);
            if (isPrinted && !isInCondition && values.ContainsKey(field.Path.Split('.')[0]))
                MergeFieldBuilder.Put(values, field.Path, $"[{field.Name}]");
        }
    }
}
