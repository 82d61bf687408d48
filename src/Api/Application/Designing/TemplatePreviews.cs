using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Papers;

namespace Procedures.Api.Application.Designing;

/// <summary>A field that a template may merge.</summary>
/// <param name="Mark">what is put into the text</param>
/// <param name="Example">its value in the trial case; null if it has none, or if the field is only used in conditions</param>
/// <param name="Columns">for a field with rows: the columns, by their names within a row</param>
/// <param name="Condition">for a flag, what is true when it is set</param>
public sealed record TemplateFieldView(
    string Path,
    string Name,
    string Group,
    string Mark,
    string? Example,
    IReadOnlyDictionary<string, string>? Columns,
    string? Condition
);

/// <summary>A template as it prints a paper.</summary>
/// <param name="Html">null while there are mistakes in it</param>
/// <param name="On">the case whose paper is printed; null for a simulated case</param>
/// <param name="Faults">each with its line and what to do</param>
public sealed record TemplateTrialView(
    string? Html,
    string? On,
    IReadOnlyList<string> Faults,
    IReadOnlyList<TemplateFieldView> Fields
);

/// <summary>A real case on which a template may be tried.</summary>
public sealed record TrialCaseView(string Id, string Name);

/// <summary>Tries the text of a template on a paper of a case that the viewer may see, or of a simulated case. Nothing is written.</summary>
[Singleton]
public sealed class TemplatePreviews(
    ReferenceDataCache referenceData,
    PaperQueries papers,
    SimulatedPapers simulated,
    CaseStore cases,
    TemplateCatalogue catalogue,
    CaseClock clock
)
{
    private const int MaxCases = 20,
        MaxSimulations = 3,
        MaxExampleLength = 80;

    /// <param name="key">null for a new template</param>
    /// <param name="text">the text that is being edited; null: the stored text</param>
    /// <param name="caseId">a case that has a paper with this template; null: use a simulated case</param>
    public async Task<TemplateTrialView> PreviewAsync(
        Viewer viewer,
        string? key,
        string? text,
        CaseId? caseId,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = referenceData.Current.ContextOn(clock.Today);
        var templates = catalogue.On(referenceData.Current.Overrides, clock.Today);
        var name = key ?? "";
        text ??= templates.Texts[name] ?? "";
        var edited = templates.Texts.With(name, text);
        var uses = TemplateKind.UsesOf(name, edited, context.Drawn).ToArray();
        var faults = TemplateKind.FindFaults(name, text, TemplateEngine.WithCompileCheck(context));
        var (paper, values, number) = await MergeValuesAsync(viewer, uses, caseId, cancel);
        var fields = PaperFields.Build(uses, context.Rules);
        values ??= PlaceholderValues(fields);
        // A shared part is previewed on a paper that includes it.
        var templateToPrint = paper?.Template ?? (uses.Length == 0 ? name : TemplateTexts.DefaultTemplate);
        var (html, printFault) = faults.IsEmpty ? new TemplateEngine(edited).Print(templateToPrint, values) : default;
        if (printFault is not null)
            faults = [printFault];
        return new(
            html,
            number,
            [.. faults.Select(fault => fault.Sentence.In(language))],
            [.. fields.Select(field => View(field, values, language))]
        );
    }

    /// <summary>
    /// Returns the latest cases that may have such a paper. Restricted procedures are left out, because editing a template is no reason
    /// to read their cases.
    /// </summary>
    public async Task<IReadOnlyList<TrialCaseView>> CasesAsync(
        Viewer viewer,
        string key,
        CancellationToken cancel = default
    )
    {
        var uses = UsesOf(key);
        var found = new List<CaseListRow>();
        foreach (
            var procedure in uses.Select(use => use.Definition)
                .DistinctBy(definition => definition.Id)
                .Where(definition => !definition.Class.IsNeedToKnow())
        )
            found.AddRange(
                (await cases.ListAsync(viewer.ForReads(), new CaseFilter(procedure.Id, Size: MaxCases), cancel)).Items
            );
        var states = await cases.StatesAsync(viewer.ForReads(), [.. found.Select(row => row.Id)], cancel);
        var steps = uses.SelectMany(use => use.Paper.Of).ToHashSet();
        return
        [
            .. found
                .Where(row => states.TryGetValue(row.Id, out var state) && state.Written.Keys.Any(steps.Contains))
                .OrderByDescending(row => row.OpenedAt.Milliseconds)
                .Take(MaxCases)
                .Select(row => new TrialCaseView(row.Id.ToString(), $"{row.Number} · {row.SubjectName}")),
        ];
    }

    /// <summary>The shared parts that templates can include.</summary>
    public IReadOnlyList<(string Key, string Name)> Parts(Language language) =>
        [
            .. TemplateNames(referenceData.Current, clock.Today)
                .Where(template => template.Key[0] == TemplateKind.SharedPartPrefix)
                .Select(template => (template.Key, template.Name.In(language))),
        ];

    /// <summary>The templates with which a paper may be printed, sorted by name.</summary>
    public static IEnumerable<WordView> PaperTemplates(ReferenceData current, DateOnly today) =>
        TemplateNames(current, today)
            .Where(template => template.Key[0] != TemplateKind.SharedPartPrefix)
            .Select(template => new WordView(template.Key, template.Name))
            .OrderBy(word => word.Label.Vi, StringComparer.InvariantCultureIgnoreCase);

    private static IEnumerable<(string Key, Text Name)> TemplateNames(ReferenceData current, DateOnly today) =>
        current
            .ContextOn(today)
            .All(Templates)
            .Select(item => (item.Key, Templates.NameOf(item.Key, item.PeriodToShow(today).Content)));

    /// <summary>What the template is called.</summary>
    public string NameOf(string key, Language language) =>
        TemplateNames(referenceData.Current, clock.Today)
            .Where(template => template.Key == key)
            .Select(template => template.Name.In(language))
            .FirstOrDefault()
        ?? key;

    /// <summary>The text that comes with the program; null: the office made the template itself.</summary>
    public string? ShippedText(string key) => referenceData.Current.Shipped.Templates.GetValueOrDefault(key);

    private static OverrideKind Templates => OverrideKinds.Find(TemplateKind.Kind)!;

    private (Definition Definition, PrintedPaper Paper)[] UsesOf(string key) =>
        [
            .. TemplateKind.UsesOf(
                key,
                catalogue.On(referenceData.Current.Overrides, clock.Today).Texts,
                referenceData.Current.ContextOn(clock.Today).Drawn
            ),
        ];

    private async Task<(PrintedPaper? Paper, Dictionary<string, object?>? Words, string? Number)> MergeValuesAsync(
        Viewer viewer,
        (Definition Definition, PrintedPaper Paper)[] uses,
        CaseId? caseId,
        CancellationToken cancel
    )
    {
        var codes = uses.Select(use => (use.Paper.Code, use.Paper.Template)).ToHashSet();
        if (
            caseId is { } id
            && await papers.MergeFieldsAsync(viewer, id, paper => codes.Contains((paper.Code, paper.Template)))
                is var (real, values, number)
        )
            return (real, values, number);
        foreach (var (definition, paper) in uses.Take(MaxSimulations))
            if (await simulated.MergeValuesAsync(definition, paper, clock.Today, cancel) is { } sampleValues)
                return (paper, sampleValues, null);
        return (uses.Select(use => use.Paper).FirstOrDefault(), null, null);
    }

    /// <summary>If no simulation reaches the paper, each field prints its own name.</summary>
    internal static Dictionary<string, object?> PlaceholderValues(IEnumerable<PaperField> fields)
    {
        var values = new Dictionary<string, object?>();
        foreach (var field in fields)
            MergeFieldBuilder.Put(
                values,
                field.Path,
                field switch
                {
                    { IsAsked: true } => true,
                    { Columns: [] } => $"[{field.Label.Vi}]",
                    { Columns: [{ Path: "this" } only] } => new List<object> { $"[{only.Label.Vi}]" },
                    _ => new List<object> { PlaceholderValues(field.Columns) },
                }
            );
        return values;
    }

    internal static TemplateFieldView View(PaperField field, Dictionary<string, object?> values, Language language) =>
        new(
            field.Path,
            field.Label.In(language),
            field.Group.In(language),
            field.Mark,
            Example(field, values),
            field.Columns.IsEmpty
                ? null
                : field
                    .Columns.DistinctBy(column => column.Path)
                    .ToDictionary(column => column.Path, column => column.Label.In(language)),
            field.Condition?.In(language)
        );

    private static string? Example(PaperField field, object? values)
    {
        foreach (var name in field.Path.Split('.'))
            values = (values as Dictionary<string, object?>)?.GetValueOrDefault(name);
        if (values is null or bool or Dictionary<string, object?> or System.Collections.IList)
            return null;
        var text = Convert.ToString(values, CultureInfo.InvariantCulture);
        return text?.Length > MaxExampleLength ? text[..MaxExampleLength] + "…" : text;
    }
}
