using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems.FromPaper;

/// <summary>Turns the engine's plan for an entry from paper into one form, its errors and its commands. Pure.</summary>
internal sealed class PaperEntryForm(CaseState @case, Definition definition, PaperEntryRequest request, PaperPlan plan)
{
    private const string StepsPath = "steps",
        PapersPath = "papers",
        DossierPrefix = "dossier.";

    private static readonly Text NotOnPath = new(
        "Với nội dung đã nhập, hồ sơ không đi đến bước này. Đề nghị chọn lại bước cuối đã làm.",
        "With these entries the case does not reach this step. Choose the last step again."
    );

    private static readonly Text PapersUnchecked = new(
        "Các bước này cần đủ giấy tờ. Đề nghị kiểm rồi xác nhận.",
        "These steps need all their papers. Check them and confirm."
    );

    private static readonly Text ChooseAuthor = new("Đề nghị chọn người đã làm bước này.", "Choose who did this step.");

    private static readonly Text ChooseOutcome = new(
        "Đề nghị chọn một trong các kết quả của bước này.",
        "Choose one of this step's outcomes."
    );

    private JsonElement Papers => request.Papers ?? CaseJson.Empty;

    private IEnumerable<PaperStep> DoneSteps => plan.Steps.Where(step => step.Command is not null);

    public PaperEntryView ToView(bool withExamples, ViewContext context) =>
        new(
            CaseViews.Reference(@case, definition, context),
            [.. plan.Steps.Select(step => ViewOf(step, withExamples, context))],
            FieldViews.Build(PaperFields(), FormSources.None with { Values = Papers }, context),
            Errors()
                .ToDictionary(error => error.Key, error => (IReadOnlyList<string>)[.. error.Value.Select(context.Say)])
        );

    /// <summary>Returns the errors in the order of the form. Unchecked papers are reported once, not at each step.</summary>
    public OrderedDictionary<string, ImmutableArray<Text>> Errors()
    {
        var errors = new OrderedDictionary<string, ImmutableArray<Text>>();
        var coveredPapers = plan.Papers.Select(line => DossierPrefix + line.Code).ToHashSet();
        // a refused step may hide the later steps, so the path is checked only when no step is refused
        if (plan.Steps.All(step => step.Refusal is null) && DoneSteps.All(step => step.Item.Step != request.Until))
            errors["until"] = [NotOnPath];
        foreach (var step in plan.Steps)
        {
            foreach (var (field, sentence) in MissingAnswers(step))
                errors[$"{StepsPath}.{step.Item.Step}.{field}"] = [sentence];
            if (step.Refusal is not { } refusal)
                continue;
            var stepPath = $"{StepsPath}.{step.Item.Step}";
            if (refusal.Errors.IsEmpty)
                errors[stepPath] = [refusal.Sentence];
            foreach (var (path, sentences) in refusal.Errors)
            {
                if (!path.StartsWith(DossierPrefix, StringComparison.Ordinal))
                    errors[$"{stepPath}.{path}"] = sentences;
                // the checkbox confirms only the papers that this form lists, so any other missing paper is an error of
                // the step
                else if (coveredPapers.Add(path))
                    errors[stepPath] = [.. errors.GetValueOrDefault(stepPath, []), .. sentences];
            }
        }
        if (!plan.Papers.IsEmpty && Value.GetValue(Papers, PaperEntryRequest.Checked).YesNo != true)
            errors[$"{PapersPath}.{PaperEntryRequest.Checked}"] = [PapersUnchecked];
        return errors;
    }

    /// <summary>
    /// The plan suggests the first person and the first outcome. If there are several, the officer must still choose
    /// one.
    /// </summary>
    private IEnumerable<(string Field, Text Sentence)> MissingAnswers(PaperStep step)
    {
        if (step.Command is null)
            yield break;
        var typed = (request.Steps ?? CaseJson.Empty).Property(step.Item.Step) ?? CaseJson.Empty;
        if (step.Offer.Options[PaperEntry.DoneBy].Length > 1 && Value.GetValue(typed, PaperEntry.DoneBy).Whole is null)
            yield return (PaperEntry.DoneBy, ChooseAuthor);
        var outcomes = step
            .Offer.Step!.Field(PaperEntry.Outcome)!
            .Options.Where(option => option.Id != PaperEntry.NotDone);
        var isAnswered = Value.TextAt(typed, PaperEntry.Outcome) is { Length: > 0 } outcome
            ? outcomes.Any(option => option.Id == outcome)
            : outcomes.Count() == 1;
        if (!isAnswered)
            yield return (PaperEntry.Outcome, ChooseOutcome);
    }

    /// <summary>Returns the completions in their order, and then the scans.</summary>
    public IEnumerable<Command> Commands(Actor officer)
    {
        var scans =
            from line in ScannedLines()
            let files = Value.GetValue(Papers, ScanFieldId(line)).Items.Select(file => file.Print()).ToImmutableArray()
            where !files.IsEmpty
            select new AddScans(new(line.Code), files) { By = officer };
        return DoneSteps.Select(step => (Command)step.Command!).Concat(scans);
    }

    private PaperStepView ViewOf(PaperStep step, bool withExamples, ViewContext context)
    {
        // the officer fills in the form in place of its assignees, and so sees its private fields
        var officer = new Assignee(context.Viewer.Person, context.Viewer.Name, "", @case.Organisation, Holder.OnBehalf);
        var item = step.Item with { Assignees = [officer], ClaimedBy = null };
        var draft = new FormDraft(step.Form, null, null, null, 0, item.Version);
        var task = WorkItemViews.Build(
            step.Case,
            item,
            definition,
            step.Offer,
            draft,
            withExamples,
            definition.SecretSteps(),
            context
        );
        var outcome = Value.TextAt(step.Form, PaperEntry.Outcome);
        var fields = task
            .Form.Fields.Where(field => (field.OnlyWith ?? outcome) == outcome)
            .Select(field => AdaptToPaperEntry(field, step, context));
        return new(
            task.Step,
            [.. fields],
            step.Result?.In(context.Language) ?? task.Vote?.Words,
            step.Refusal is null ? task.Warnings : []
        );
    }

    /// <summary>A value that an earlier step of this entry will give need not be typed again.</summary>
    private FieldView AdaptToPaperEntry(FieldView field, PaperStep step, ViewContext context)
    {
        field = field with
        {
            OnlyWith = null,
            Follows = false,
            Fields = field.Fields?.Select(WithoutEmptyChoice).ToArray(),
            Required = field.Required || field is { OnlyWith: not null, RequiredWithIt: true },
        };
        var source = (step.Offer.Step!.Field(field.Id)?.Prefill as PathTerm)?.Path.Split('.');
        var earlier = plan
            .Steps.TakeWhile(other => other != step)
            .FirstOrDefault(other => other.Item.Step == source?[0]);
        if (
            field.Value is not null
            || source is not [_, var id]
            || earlier?.Offer.Step!.Field(id) is not { Required: true }
        )
            return field;
        var name = earlier.Offer.Step.Label;
        return field with
        {
            Required = false,
            IsExpected = false,
            Help = context.Say($"Để trống: như ở “{name.Vi}”.", $"Leave empty to use that of “{name.En}”."),
        };
    }

    /// <summary>A choice among the rows of an earlier step has no options until those rows were checked.</summary>
    private static FieldView WithoutEmptyChoice(FieldView column) =>
        column is { Type: FieldType.Choice, Options: null or [] } ? column with { Shown = false } : column;

    private ImmutableArray<Field> PaperFields()
    {
        var scans = ScannedLines().Select(line => new Field(ScanFieldId(line), FieldType.File, line.Name));
        if (plan.Papers.IsEmpty)
            return [.. scans];
        var question = new Text(
            $"Đã kiểm đủ {plan.Papers.Length} giấy sau",
            $"All {plan.Papers.Length} of these papers were checked"
        );
        var names = new Text(
            string.Join("; ", plan.Papers.Select(line => line.Name.Vi)),
            string.Join("; ", plan.Papers.Select(line => line.Name.En))
        );
        return
        [
            new Field(PaperEntryRequest.Checked, FieldType.YesNo, question) { Required = true, Help = names },
            .. scans,
        ];
    }

    private IEnumerable<DossierLine> ScannedLines() =>
        from line in definition.Dossier
        where !line.Class.IsNeedToKnow()
        where
            DoneSteps.Any(step =>
                step.Offer.Step!.Dossier.Any(needed => needed.Code == line.Code)
                && !step.Offer.PapersNotNeeded.Contains(line.Code)
            )
        select line;

    /// <summary>
    /// Uses the paper's position, because its code has characters that are not allowed in a field path.
    /// </summary>
    private string ScanFieldId(DossierLine line) => $"scan{definition.Dossier.IndexOf(line)}";
}
