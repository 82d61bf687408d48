using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Examples of a form, for demos and automated tests.</summary>
internal sealed class ExampleForms(Run run) : RunPart(run)
{
    /// <summary>Fills the rest of a begun form with examples. The given answers and the outcome decide which other fields are asked.</summary>
    internal JsonElement FillByExample(WorkItem item, JsonElement typed, string? outcome)
    {
        var step = Run.Outside.StepOf(item);
        var context = new StepContext(Run, step, item);
        context = context with { Typed = Run.Offers.WithReadOnly(context.Step, typed) };
        var currentStep = Run.Offers.Offer(item, typed, isRepeatedRow: true).Step!;
        var directory = new RunDirectory(Run, step.DayOfEvent(context));
        var stepKindExample = step.Example(context);
        var data = JsonObject.Create(context.Typed)!;
        // the form's reader drops empty rows, so an example must not count them
        foreach (var rows in data.Select(field => field.Value).OfType<JsonArray>())
            rows.RemoveAll(row => row is JsonObject { Count: 0 });
        outcome ??= step.Outcomes.FirstOrDefault()?.Id;
        // an example's counts fit only the example's own way of voting, so its choices replace the typed ones
        foreach (
            var choice in currentStep.Fields.Where(field =>
                field.Type == FieldType.Choice && stepKindExample.ContainsKey(field.Id)
            )
        )
            data.Remove(choice.Id);
        foreach (var field in currentStep.Fields.Where(field => !field.ReadOnly && data[field.Id] is not JsonValue))
        {
            var values = Values(currentStep, JsonSerializer.SerializeToElement(data), outcome);
            if (!stepKindExample.TryGetPropertyValue(field.Id, out var example) && NeedsExample(field, values))
                example = FormExamples.CreateExample(field, new(values, Today, directory));
            if (example is not null)
                data[field.Id] = example.DeepClone();
        }
        StepContext.Try(() => Run.Scores.ScoreExample(currentStep, data), out _);
        return JsonSerializer.SerializeToElement(data);
    }

    /// <summary>Of the optional fields only texts are invented: people, days and choices could be refused.</summary>
    private static bool NeedsExample(Field field, IValues values) =>
        field.ShownWhen?.Holds(values) != false
        && (
            field is { Required: true } or { Example: not null } or { Type: FieldType.Text or FieldType.LongText }
            || field.Prefill?.Evaluate(values).IsEmpty == false
            || field.RequiredWhen?.Holds(values) == true
        );

    /// <summary>Builds an example of each field, overlaid with the example that the kind of step gives for the whole form.</summary>
    internal JsonElement Example(StepContext context, HumanStep currentStep, string? outcome, RunDirectory directory)
    {
        var usual = FormReader.Example(currentStep, outcome, Values(currentStep, CaseJson.Empty), Today, directory);
        var stepKindExample = currentStep.IsOutside ? [] : Definition.Step(currentStep.Id).Example(context);
        if (stepKindExample.Count == 0 && currentStep.Fields.All(field => field.Scores is null))
            return usual;
        var data = JsonObject.Create(usual)!;
        StepContext.Try(() => Run.Scores.ScoreExample(currentStep, data), out _);
        foreach (var (field, value) in stepKindExample)
            if (value is null)
                data.Remove(field);
            else
                data[field] = value.DeepClone();
        if (
            currentStep.IsConfirmed
            && !Run.Confirmations.IsOnPaper(currentStep, JsonSerializer.SerializeToElement(data))
        )
            data.Remove(PaperConfirmation.Id);
        return JsonSerializer.SerializeToElement(data);
    }
}
