using System.Net;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>A typed value with the label of its field, or a paragraph with the number of its paper.</summary>
public sealed record CasePassage(TextKind Kind, Text Label, string Words);

/// <summary>The texts of a case that every reader of the case may see. Nothing else enters the search index.</summary>
internal sealed partial class CaseTexts(
    CaseState state,
    IReadOnlyList<CaseEntry> history,
    DefinitionCatalogue definitions
)
{
    private static readonly ConditionalWeakTable<HumanStep, StepFields> FieldsByStep = [];

    private readonly Definition[] versions =
    [
        .. Redaction.VersionsOf(state, definitions).Select(version => version.ForCase(state)),
    ];

    /// <param name="Path">"step.field", or "step.field.column"</param>
    private sealed record EnteredValue(string Path, Field Field, JsonElement Value);

    private sealed record StepFields(Field[] WithText, Field[] WithPrivate);

    /// <summary>
    /// A quick test of whether a case may have texts, used when a step is stored. It ignores who may read the texts.
    /// </summary>
    public static bool MayExistIn(CaseState state, Definition definition) =>
        !state.Papers.IsEmpty || ValuesOf(state, definition.ForCase(state)).Any(IsTyped);

    public CasePassage[] Read(IEnumerable<FrozenPaper> papers)
    {
        var isHidden = state.Class.IsNeedToKnow() || state.Circle is not null || state.Outcome == CaseEnds.Discarded;
        if (isHidden || versions is not [.., var latestVersion])
            return [];
        var redacted = Redaction.ApplyFor(state, versions, reader: default);
        var privateValues = PrivateValues().ToArray();
        var hiddenPaths = privateValues.Select(entered => entered.Path).ToHashSet();
        var typed =
            from entered in ValuesOf(redacted, latestVersion)
            where IsTyped(entered) && !entered.Field.HoldsPrivate() && !hiddenPaths.Contains(entered.Path)
            select new CasePassage(TextKind.Typed, entered.Field.Label, entered.Value.GetString()!);
        if (!privateValues.All(IsRecognisableInPrint))
            return [.. typed];
        return [.. typed, .. ListForPapers(redacted, papers, [.. privateValues.SelectMany(AsPrinted)])];
    }

    /// <summary>A list is left out, because most readers may see only some of its rows.</summary>
    private IEnumerable<CasePassage> ListForPapers(
        CaseState redacted,
        IEnumerable<FrozenPaper> papers,
        string[] privateTexts
    ) =>
        from frozen in papers.OrderBy(paper => paper.Paper, StringComparer.Ordinal)
        where frozen is { IsOpen: true, Listed: 0 }
        let numbers = string.Join(", ", ValidNumbers(frozen, redacted))
        where numbers.Length > 0
        from paragraph in ParagraphsOf(frozen)
        // the whole paragraph is left out: removing only the value would reveal it, and removing "không" (not) would
        // reverse the sentence
        where !privateTexts.Any(value => paragraph.Contains(value, StringComparison.OrdinalIgnoreCase))
        select new CasePassage(TextKind.Paper, new($"Số {numbers}", $"No. {numbers}"), paragraph);

    /// <summary>The key of a frozen paper begins with its code and ends with its entry.</summary>
    private IEnumerable<string> ValidNumbers(FrozenPaper frozen, CaseState redacted) =>
        from entry in history
        from issued in entry.Events.OfType<PaperIssued>()
        where frozen.Paper.StartsWith($"{issued.Paper.Code} ", StringComparison.Ordinal)
        where frozen.Paper.EndsWith($" {entry.Number}", StringComparison.Ordinal)
        where redacted.Papers.Any(paper => !paper.Lapsed && (paper == issued.Paper || issued.Corrects(paper)))
        select issued.Paper.Number;

    /// <summary>Whatever was ever entered into a field that any version of the workflow makes private.</summary>
    private IEnumerable<EnteredValue> PrivateValues()
    {
        var events = history.SelectMany(entry => entry.Events);
        var forms = state
            .Visits.Select(visit => (Step: visit.Key, visit.Value.Data))
            .Concat(events.OfType<WorkItemCompleted>().Select(done => (done.Step, done.Data)))
            .Concat(events.OfType<StepCorrected>().Select(corrected => (corrected.Step, corrected.Data)));
        return from form in forms
            from version in versions
            from entered in ValuesOf(form.Step, FieldsOf(form.Step, version).WithPrivate, form.Data)
            where entered.Field.HoldsPrivate() && entered.Value.ValueKind != JsonValueKind.Null
            select entered;
    }

    /// <summary>
    /// Only texts and dates can be found in a printed paper. A template prints other values in different words: a name
    /// for a member, or a whole sentence for a choice.
    /// </summary>
    private static bool IsRecognisableInPrint(EnteredValue entered) =>
        entered.Field.Type is FieldType.Text or FieldType.LongText or FieldType.Date;

    /// <summary>The lines in which a template prints a text or a date.</summary>
    private static IEnumerable<string> AsPrinted(EnteredValue entered)
    {
        var value = Value.From(entered.Value);
        var printed = value.Day?.Print() ?? value.Print();
        return printed.Split('\n').Select(SingleSpaced).Where(line => line.Length > 0);
    }

    private static IEnumerable<string> ParagraphsOf(FrozenPaper paper) =>
        EndOfParagraph()
            .Split(JsonElement.Parse(paper.Content).GetProperty("html").GetString()!)
            .Select(html => SingleSpaced(WebUtility.HtmlDecode(Tag().Replace(html, " "))))
            .Where(text => text.Length > 0);

    private static string SingleSpaced(string text) => Spaces().Replace(text, " ").Trim();

    private static IEnumerable<EnteredValue> ValuesOf(CaseState state, Definition definition) =>
        state.Visits.SelectMany(visit =>
            ValuesOf(visit.Key, FieldsOf(visit.Key, definition).WithText, visit.Value.Data)
        );

    private static IEnumerable<EnteredValue> ValuesOf(string path, IEnumerable<Field> fields, JsonElement form)
    {
        if (form.ValueKind == JsonValueKind.Array)
            return form.EnumerateArray().SelectMany(row => ValuesOf(path, fields, row));
        return form.ValueKind == JsonValueKind.Object ? fields.SelectMany(OfField) : [];

        IEnumerable<EnteredValue> OfField(Field field)
        {
            if (!form.TryGetProperty(field.Id, out var value))
                return [];
            if (field.Fields.IsEmpty)
                return [new($"{path}.{field.Id}", field, value)];
            var columns = field.Fields.Select(column => field.Private ? column with { Private = true } : column);
            return ValuesOf($"{path}.{field.Id}", columns, value);
        }
    }

    private static StepFields FieldsOf(string step, Definition definition) =>
        definition.Nodes.GetValueOrDefault(step) is HumanStep human
            ? FieldsByStep.GetValue(human, Classify)
            : new([], []);

    private static StepFields Classify(HumanStep step) =>
        new([.. step.Fields.Where(HoldsText)], [.. step.Fields.Where(field => field.HoldsPrivate())]);

    private static bool HoldsText(Field field) =>
        field is { Type: FieldType.Text or FieldType.LongText, ReadOnly: false } || field.Fields.Any(HoldsText);

    private static bool IsTyped(EnteredValue entered) =>
        HoldsText(entered.Field) && entered.Value.ValueKind == JsonValueKind.String;

    [GeneratedRegex("</(?:p|li|tr|div|h[1-6])>")]
    private static partial Regex EndOfParagraph();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
