using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>The input with which scenarios and the simulator complete a step: the example values, plus a few explicit values.</summary>
public sealed record ExampleWork
{
    public string? Outcome { get; init; }

    /// <summary>Overrides the examples, property by property. A null value removes the property.</summary>
    public JsonObject? Data { get; init; }

    /// <summary>The short form of the input for the step's kind. For a vote: <c>for</c>, <c>of</c> and any other values that differ.</summary>
    public JsonObject? Told { get; init; }

    /// <summary>Dossier lines that are not simply checked.</summary>
    public ImmutableSortedDictionary<string, DossierTick> Dossier { get; init; } =
        ImmutableSortedDictionary<string, DossierTick>.Empty;
    public string? Comment { get; init; }
    public string? ReturnTo { get; init; }

    /// <summary>False: only what is given is sent.</summary>
    public bool FromExamples { get; init; } = true;

    /// <summary>Examples fill only what the given answers and the outcome require. Other fields keep what the form begins with.</summary>
    public bool RequiredOnly { get; init; }

    private const string SampleFile = "00000000-0000-0000-0000-000000000001";

    internal const string SampleReason = "Lý do mẫu";

    /// <summary>The command that a person gives.</summary>
    public CompleteWorkItem BuildCommand(SimulatedProvince province, SimulatedCase @case, WorkItem item, Actor by)
    {
        var offer = province.PreviewTask(@case, item.Id, by);
        var step = offer.Step ?? @case.Definition.Step(item.Step);
        var outcome = Outcome
            ?? (offer.FindsOutcome ? null : offer.Outcomes.Select(offered => offered.Outcome.Id).FirstOrDefault());
        var chosen = step.Outcome(outcome ?? "");
        var data = FromExamples ? JsonNode.Parse(offer.Examples.GetRawText())!.AsObject() : [];
        ApplyOverrides(data, Data);
        if (RequiredOnly)
            AddRequired(province, @case, step, outcome, data);
        if (Told is { } shortForm)
            step.ApplyShortForm(data, shortForm);
        if (FromExamples)
            RemoveOptional(province, @case, step, chosen, data, offer.Prefill);
        var form = JsonSerializer.SerializeToElement(data);
        return new CompleteWorkItem(
            item.Id,
            item.Version,
            outcome,
            form,
            DossierTicks(province, @case, step, outcome, form),
            Comment ?? (chosen?.CommentRequired == true ? SampleReason : null),
            ReturnTo
        )
        {
            By = by,
        };
    }

    private static void ApplyOverrides(JsonObject data, JsonObject? overrides)
    {
        foreach (var (name, value) in overrides ?? [])
            if (value is null)
                data.Remove(name);
            else
                data[name] = value.DeepClone();
    }

    /// <summary>Adds what the usual example lacks: files, and fields that only this outcome or these answers bring.</summary>
    private static void AddRequired(
        SimulatedProvince province,
        SimulatedCase @case,
        HumanStep step,
        string? outcome,
        JsonObject data
    )
    {
        foreach (var field in step.Fields.Where(field => !data.ContainsKey(field.Id)))
        {
            if (field.Type == FieldType.File)
                data[field.Id] = new JsonArray(SampleFile);
            else if (
                field.ShownWhen is not null
                && province.Evaluate(@case, run => ExampleIfShown(field, run)) is { } example
            )
                data[field.Id] = example;
        }

        JsonNode? ExampleIfShown(Field field, Run run)
        {
            var values = run.Values(step, JsonSerializer.SerializeToElement(data), outcome);
            return field.ShownWhen!.Holds(values)
                ? FormExamples.CreateExample(field, new(values, run.Today, new RunDirectory(run, run.Today)))
                : null;
        }
    }

    /// <summary>Removes the fields that a person would leave empty: optional fields, and fields that only another outcome requires.</summary>
    private void RemoveOptional(
        SimulatedProvince province,
        SimulatedCase @case,
        HumanStep step,
        Outcome? outcome,
        JsonObject data,
        JsonElement prefill
    )
    {
        var form = JsonSerializer.SerializeToElement(data);
        foreach (var field in step.Fields)
        {
            if (
                !data.ContainsKey(field.Id)
                || field.Required
                // a meeting needs either this or the votes of its motions
                || (step is Meeting && field.Id == MeetingFields.AllInFavour)
                || (RequiredOnly ? !Value.GetValue(prefill, field.Id).IsEmpty : field.Example is not null)
                || Data?.ContainsKey(field.Id) == true
                || Told?.ContainsKey(field.Id) == true
            )
                continue;
            var isRequired = province.Evaluate(@case, step, form, outcome?.Id, values =>
                field.RequiredWhen?.Holds(values) == true
            );
            // A reason for being late is asked for by the deadline, not by the field.
            if (
                !isRequired
                && field.Id != step.Deadline?.BreachReason
                && @case.Definition.Spans.All(span => span.BreachReason != field.Id)
            )
            {
                data.Remove(field.Id);
                // a later field may be required because this one is empty
                form = JsonSerializer.SerializeToElement(data);
            }
        }
    }

    private ImmutableSortedDictionary<string, DossierTick> DossierTicks(
        SimulatedProvince province,
        SimulatedCase @case,
        HumanStep step,
        string? outcome,
        JsonElement data
    )
    {
        var lines = Dossier;
        foreach (
            var line in step.Dossier.Where(line =>
                outcome is not null && line.Outcomes.Contains(outcome) && !lines.ContainsKey(line.Code)
            )
        )
        {
            if (@case.State.Dossier.GetValueOrDefault(line.Code)?.State == DossierState.Checked)
                continue;
            if (
                @case.Definition.DossierLine(line.Code)?.When is { } condition
                && !province.Evaluate(@case, step, data, outcome, condition.Holds)
            )
                continue;
            lines = lines.Add(line.Code, new DossierTick(DossierState.Checked, null, null, null, null));
        }
        return lines;
    }
}

public sealed partial class SimulatedProvince
{
    /// <summary>Runs a function on the values that a form's conditions see.</summary>
    internal T Evaluate<T>(
        SimulatedCase @case,
        HumanStep step,
        JsonElement data,
        string? outcome,
        Func<IValues, T> read
    ) => Evaluate(@case, run => read(run.Values(step, data, outcome)));

    /// <summary>Runs a function on the engine's own view of a case.</summary>
    internal T Evaluate<T>(SimulatedCase @case, Func<Run, T> read) =>
        WithFacts(@case, facts => read(new Run(@case.State, @case.Definition, facts, Actor.Clock, Now)));

    /// <summary>What may be raised in a case now: withdrawal, moves, events.</summary>
    public ImmutableArray<Interrupt> Interrupts(SimulatedCase @case) =>
        @case.State.IsClosed
            ? []
            : WithFacts(@case, facts => OfferWork.Interrupts(@case.State, @case.Definition, facts, Actor.Clock, Now));

    /// <summary>
    /// Completes a step with example values, and confirms it as the second person if that is required.
    /// If the step has no open task, it is refused as already done.
    /// </summary>
    public Decision Complete(SimulatedCase @case, string step, ExampleWork? work = null, Actor? by = null)
    {
        if (@case.WorkItemOf(step) is not { } item)
            return Decision.Refuse(Refusal.AlreadyDone);
        if (work?.Data is null && @case.Definition.Step(step).AutomaticCommand(item, work?.Told) is { } command)
            return Handle(@case, command);
        if (by is null && item.Assignees.IsEmpty)
            return Decision.Refuse(
                new Refusal("no-assignee", "Không có ai nhận việc này.", "Nobody is assigned to this step.")
            );
        var actor = by
            ?? ActorOf(
                item.Assignees.FirstOrDefault(assignee => item.ClaimedBy is null || assignee.Person == item.ClaimedBy)
                    ?? item.Assignees[0]
            );
        var decision = Handle(@case, (work ?? new ExampleWork()).BuildCommand(this, @case, item, actor));
        if (decision is not Accepted { Answer.ConfirmWorkItem: { } confirm })
            return decision;
        return Handle(
            @case,
            new CompleteWorkItem(
                confirm,
                null,
                "confirm",
                CaseJson.Empty,
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                null,
                null
            )
            {
                By = ActorOf(@case.State.WorkItems[confirm].Assignees[0]),
            }
        );
    }

    /// <summary>
    /// Checks whether the system ends this work automatically.
    /// In a simulation, completing it without input ends it as if everything that it waits for were done.
    /// </summary>
    public static bool EndsByItself(SimulatedCase @case, WorkItem item) =>
        @case.Definition.Step(item.Step).AutomaticCommand(item, null) is not null;

    public static Actor ActorOf(Assignee assignee) =>
        new(assignee.Person, assignee.Name, assignee.Role, assignee.Organisation);
}
