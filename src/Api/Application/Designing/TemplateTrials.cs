using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Printing;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Own;
using Procedures.Papers;

namespace Procedures.Api.Application.Designing;

/// <summary>A field that a template may merge.</summary>
/// <param name="Mark">what is put into the text</param>
/// <param name="Example">its value in the trial case; null if it has none, or if the field is only used in conditions</param>
/// <param name="Columns">for a field with rows: the columns, by their names within a row</param>
public sealed record TemplateFieldView(
    string Path,
    string Name,
    string Group,
    string Mark,
    string? Example,
    IReadOnlyDictionary<string, string>? Columns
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
public sealed class TemplateTrials(
    ReferenceDataCache referenceData,
    PaperQueries papers,
    SimulatedPapers simulated,
    CaseStore cases,
    PaperPress press,
    CaseClock clock
)
{
    private const int MostCases = 20,
        MostStories = 3,
        LongestExample = 80;

    /// <param name="key">null for a new template</param>
    /// <param name="text">the text that is being edited; null: the stored text</param>
    /// <param name="on">a case that has a paper with this template; null: use a simulated case</param>
    public async Task<TemplateTrialView> OfAsync(
        Viewer viewer,
        string? key,
        string? text,
        CaseId? on,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = referenceData.Current.ContextOn(clock.Today);
        var now = press.On(referenceData.Current.Own, clock.Today);
        var name = key ?? "";
        text ??= now.Texts[name] ?? "";
        var tried = now.Texts.With(name, text);
        var uses = TemplateKind.UsesOf(name, tried, context.Drawn).ToArray();
        var faults = TemplateKind.Faults(name, text, TemplateEngine.Compiling(context));
        var (paper, words, number) = await WordsAsync(viewer, uses, on, cancel);
        var fields = PaperFields.Of(uses, context.Rules);
        words ??= Labelled(fields);
        // A shared part is previewed on a paper that includes it.
        var printed = paper?.Template ?? (uses.Length == 0 ? name : TemplateTexts.Plain);
        var (html, unprinted) = faults.IsEmpty ? new TemplateEngine(tried).Print(printed, words) : default;
        if (unprinted is not null)
            faults = [unprinted];
        return new(
            html,
            number,
            [.. faults.Select(fault => fault.Sentence.In(language))],
            [.. fields.Select(field => View(field, words, language))]
        );
    }

    /// <summary>
    /// Returns the latest cases that may have such a paper. Need-to-know procedures are left out, because editing a template is no reason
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
                (await cases.ListAsync(viewer.ForReads(), new CaseFilter(procedure.Id, Size: MostCases), cancel)).Items
            );
        var states = await cases.StatesAsync(viewer.ForReads(), [.. found.Select(row => row.Id)], cancel);
        var steps = uses.SelectMany(use => use.Paper.Of).ToHashSet();
        return
        [
            .. found
                .Where(row => states.TryGetValue(row.Id, out var state) && state.Written.Keys.Any(steps.Contains))
                .OrderByDescending(row => row.OpenedAt.Milliseconds)
                .Take(MostCases)
                .Select(row => new TrialCaseView(row.Id.ToString(), $"{row.Number} · {row.SubjectName}")),
        ];
    }

    /// <summary>The shared parts that templates can include.</summary>
    public IReadOnlyList<(string Key, string Name)> Parts(Language language) =>
        [
            .. Called(referenceData.Current, clock.Today)
                .Where(call => call.Key[0] == TemplateKind.Part)
                .Select(call => (call.Key, call.Name.In(language))),
        ];

    /// <summary>The templates by which a paper may be printed, by their names.</summary>
    public static IEnumerable<WordView> Named(ReferenceData current, DateOnly today) =>
        Called(current, today)
            .Where(call => call.Key[0] != TemplateKind.Part)
            .Select(call => new WordView(call.Key, call.Name))
            .OrderBy(word => word.Label.Vi, StringComparer.InvariantCultureIgnoreCase);

    private static IEnumerable<(string Key, Text Name)> Called(ReferenceData current, DateOnly today) =>
        current
            .ContextOn(today)
            .All(Templates)
            .Select(thing => (thing.Key, Templates.NameOf(thing.Key, thing.Shown(today).Content)));

    /// <summary>What the template is called.</summary>
    public string NameOf(string key, Language language) =>
        Called(referenceData.Current, clock.Today)
            .Where(call => call.Key == key)
            .Select(call => call.Name.In(language))
            .FirstOrDefault()
        ?? key;

    /// <summary>The text that comes with the program; null: the office made the template itself.</summary>
    public string? Shipped(string key) => referenceData.Current.Shipped.Templates.GetValueOrDefault(key);

    private static OwnKind Templates => OwnKinds.Find(TemplateKind.Kind)!;

    private (Definition Definition, PrintedPaper Paper)[] UsesOf(string key) =>
        [
            .. TemplateKind.UsesOf(
                key,
                press.On(referenceData.Current.Own, clock.Today).Texts,
                referenceData.Current.ContextOn(clock.Today).Drawn
            ),
        ];

    private async Task<(PrintedPaper? Paper, Dictionary<string, object?>? Words, string? Number)> WordsAsync(
        Viewer viewer,
        (Definition Definition, PrintedPaper Paper)[] uses,
        CaseId? on,
        CancellationToken cancel
    )
    {
        var codes = uses.Select(use => (use.Paper.Code, use.Paper.Template)).ToHashSet();
        if (
            on is { } id
            && await papers.WordsAsync(viewer, id, paper => codes.Contains((paper.Code, paper.Template)))
                is var (real, words, number)
        )
            return (real, words, number);
        foreach (var (definition, paper) in uses.Take(MostStories))
            if (await simulated.WordsAsync(definition, paper, clock.Today, cancel) is { } invented)
                return (paper, invented, null);
        return (uses.Select(use => use.Paper).FirstOrDefault(), null, null);
    }

    /// <summary>If no simulation reaches the paper, each field prints its own name.</summary>
    internal static Dictionary<string, object?> Labelled(IEnumerable<PaperField> fields)
    {
        var words = new Dictionary<string, object?>();
        foreach (var field in fields)
            PaperWriter.Put(
                words,
                field.Path,
                field.IsAsked ? true
                    : field.Columns.IsEmpty ? $"[{field.Label.Vi}]"
                    : new List<object>
                    {
                        field.Columns is [{ Path: "this" } only] ? $"[{only.Label.Vi}]" : Labelled(field.Columns),
                    }
            );
        return words;
    }

    internal static TemplateFieldView View(PaperField field, Dictionary<string, object?> words, Language language) =>
        new(
            field.Path,
            field.Label.In(language),
            field.Group.In(language),
            field.Mark,
            Example(field, words),
            field.Columns.IsEmpty
                ? null
                : field
                    .Columns.DistinctBy(column => column.Path)
                    .ToDictionary(column => column.Path, column => column.Label.In(language))
        );

    private static string? Example(PaperField field, object? words)
    {
        foreach (var name in field.Path.Split('.'))
            words = (words as Dictionary<string, object?>)?.GetValueOrDefault(name);
        return words is null or bool or Dictionary<string, object?> or System.Collections.IList ? null
            : Convert.ToString(words, CultureInfo.InvariantCulture) is { } said
                ? said.Length > LongestExample ? said[..LongestExample] + "…"
                    : said
            : null;
    }
}
