using System.Runtime.CompilerServices;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Checks that what a case has recorded would also be valid in a new version. A form is judged by that version and by
/// the one on which
/// it was filled in, and only what the new version adds counts. So a date that has become old since then is no obstacle.
/// </summary>
/// <param name="run">the case under the new version</param>
internal sealed class RecordedForms(Run run, Definition currentVersion)
{
    private static readonly ConditionalWeakTable<Definition, Mention[]> MentionCache = [];

    /// <summary>Something that a version requires of a form.</summary>
    /// <param name="Key">identifies the requirement across versions</param>
    private sealed record Demand(string Key, Refusal IfNew);

    /// <param name="Part">for an unfinished step: which of its parts are filled in</param>
    /// <param name="Entry">the entry that recorded it</param>
    private sealed record Form(
        string Step,
        JsonElement Data,
        string? Outcome,
        int Entry,
        Func<Part, bool>? Part = null
    );

    private CaseState State => run.State;

    /// <param name="placeOf">the step of the new version at which a token waits</param>
    public Refusal? FindObstacle(Func<Token, string> placeOf)
    {
        var dueAgain = State.WorkItems.Values.Select(item => placeOf(State.Tokens[item.Token])).ToHashSet();
        var done = State
            .Visits.Where(visit => !visit.Value.Lapsed && !dueAgain.Contains(visit.Key))
            .OrderBy(visit => visit.Value.Number)
            .Select(visit => new Form(visit.Key, visit.Value.Data, visit.Value.Outcome, visit.Value.Number));
        return done.Concat(State.WorkItems.Values.SelectMany(UnfinishedForms))
            .Select(ObstacleIn)
            .FirstOrDefault(obstacle => obstacle is not null);
    }

    /// <summary>The finished parts of a step, and the sheet that waits for its second person. Neither is checked again.</summary>
    private IEnumerable<Form> UnfinishedForms(WorkItem item)
    {
        var finished = State.PartsOf(item.Step).Where(part => part.Voided is null).Select(part => part.Part).ToArray();
        if (State.Parts?.GetValueOrDefault(item.Step)?.SoFar is { } soFar)
            yield return new(item.Step, soFar.Data, soFar.Outcome, soFar.Number, part => finished.Contains(part.Id));
        if (item.Pending is { } pending)
            yield return new(item.Step, JsonElement.Parse(pending.Data), pending.Outcome, State.Version, IsDue);

        bool IsDue(Part part) => item.Part is null || part.Id == item.Part;
    }

    private Refusal? ObstacleIn(Form form)
    {
        var oldVersion = VersionAt(form.Entry);
        if (StepOf(run.Definition, form) is not { } step || StepOf(oldVersion, form) is not { } oldStep)
            return null;
        if (
            oldVersion.Nodes.ContainsKey(step.Id)
            && !VersionDifferences.Between(oldVersion, run.Definition).ChangedNodes.Contains(step.Id)
        )
            return null;
        var oldRun = run.Under(oldVersion);
        var oldDemands = Demands(oldRun, oldStep, form).Select(demand => demand.Key).ToHashSet();
        return Demands(run, step, form).FirstOrDefault(demand => !oldDemands.Contains(demand.Key))?.IfNew
            ?? UnaskedField(step, AskedFields(oldRun, oldStep, form), form);
    }

    private Definition VersionAt(int entry)
    {
        var version = Migrations.After(entry, run.Facts.History()).LastOrDefault()?.From;
        return (version is null ? null : run.Facts.FindVersion?.Invoke(version)) ?? currentVersion;
    }

    /// <summary>The form of an interrupt is treated like that of a task.</summary>
    private static HumanStep? StepOf(Definition definition, Form form)
    {
        if (definition.Nodes.GetValueOrDefault(form.Step) is not HumanStep step)
            return definition.Interrupts.FirstOrDefault(interrupt => interrupt.Id == form.Step) is { } raised
                ? new TaskStep(raised.Id, raised.Name) { Fields = raised.Fields, Effects = raised.Effects }
                : null;
        if (form.Part is null || step.Parts.IsEmpty)
            return step;
        var fields = step.Parts.Where(form.Part).SelectMany(part => part.Fields);
        return step with { Fields = [.. fields.DistinctBy(field => field.Id)] };
    }

    private static IEnumerable<Demand> Demands(Run run, HumanStep step, Form form)
    {
        var outcome = form.Outcome is null ? null : step.Outcome(form.Outcome);
        var values = run.ValuesOnDayOf(step, form.Data, form.Outcome ?? "");
        var directory = new RunDirectory(run, run.EventDateOf(step, form.Data));
        foreach (var error in FormReader.Read(step, outcome, form.Data, values, run.Today, directory).Errors)
            if (step.Field(Errors.FieldOf(error.Path)) is { } field)
                yield return new($"field {error.Path}", MigrationRefusals.LacksValue(step, field));
        foreach (var (path, field) in FieldsWithColumns(step.Fields).Where(named => HasValue(form.Data, named.Path)))
            yield return new($"type {path} {StoredTypeOf(field)}", MigrationRefusals.LacksValue(step, field));

        var checks = step.Checks.Where(check => !check.Warns && Applies(check.Outcomes));
        foreach (var check in checks.Where(check => !check.EffectiveCondition.Holds(values)))
            yield return new($"check {check.Id}", MigrationRefusals.FailsCheck(step));
        if (outcome?.When?.Holds(values) == false)
            yield return new("outcome", MigrationRefusals.FailsCheck(step));
        if (form.Part is not null)
            yield break;

        foreach (var line in UncheckedPapers(run, step, form.Outcome ?? "", values))
            yield return new($"dossier {line.Code}", MigrationRefusals.LacksPaper(step, line));
        var effects = step.Effects.Where(effect => effect.On is null || effect.On == form.Outcome);
        var sequels = outcome?.Opens ?? [];
        string[] acts =
        [
            $"kind {step.Kind}",
            $"paper {step.Issues?.Code}",
            .. effects
                .Where(effect => effect.Each is not null || effect.When?.Holds(values) != false)
                .Select(effect => $"effect {effect.Kind}"),
            .. sequels
                .Where(sequel => sequel.Each is not null || sequel.When?.Holds(values) != false)
                .Select(sequel => $"opens {sequel.Procedure}"),
        ];
        foreach (var act in acts)
            yield return new(act, MigrationRefusals.DoesMore(step));

        bool Applies(ImmutableArray<string> outcomes) => outcomes.IsEmpty || outcomes.Contains(form.Outcome ?? "");
    }

    private static IEnumerable<DossierLine> UncheckedPapers(Run run, HumanStep step, string outcome, IValues values) =>
        step
            .Dossier.Where(line =>
                line.Outcomes.Contains(outcome) && !run.Definition.CreatesPaper(step, outcome, line.Code)
            )
            .Where(line => run.State.Dossier.GetValueOrDefault(line.Code)?.State != DossierState.Checked)
            .Select(line => run.Definition.DossierLine(line.Code))
            .OfType<DossierLine>()
            .Where(line => line.When?.Holds(values) != false);

    /// <summary>
    /// Finds a new optional field that the workflow reads. Nobody was asked for it, so an empty value is not a real
    /// answer.
    /// </summary>
    private Refusal? UnaskedField(HumanStep step, IEnumerable<(string Path, Field Field)> askedThen, Form form) =>
        AskedFields(run, step, form)
            .ExceptBy(askedThen.Select(named => named.Path), named => named.Path)
            .Where(named => IsRead(step.Id, named.Field.Id))
            .Select(named => MigrationRefusals.LacksValue(step, named.Field))
            .FirstOrDefault();

    /// <summary>The fields that the form shows with these values, and the columns of its tables that have rows.</summary>
    private static IEnumerable<(string Path, Field Field)> AskedFields(Run run, HumanStep step, Form form)
    {
        var values = run.ValuesOnDayOf(step, form.Data, form.Outcome ?? "");
        return FieldsWithColumns(step.Fields)
            .Where(named =>
                HasValue(form.Data, named.Path)
                || named.Path == named.Field.Id && named.Field.ShownWhen?.Holds(values) != false
            );
    }

    /// <summary>A term or a row may name a field without its step, so only a path that names another step is left out.</summary>
    private bool IsRead(string step, string field) =>
        MentionCache
            .GetValue(run.Definition, definition => [.. Mentions.ListInDefinition(definition)])
            .Where(mention => mention.Node != step || !mention.Path.StartsWith("fields", StringComparison.Ordinal))
            .SelectMany(mention => mention.References.Where(reference => !reference.IsRule))
            .Select(reference => reference.Name.Split('.'))
            .Any(names => names.Contains(field) && (names[0] == step || !run.Definition.Nodes.ContainsKey(names[0])));

    private static IEnumerable<(string Path, Field Field)> FieldsWithColumns(ImmutableArray<Field> fields) =>
        fields.SelectMany(field =>
            FieldsWithColumns(field.Fields)
                .Select(column => ($"{field.Id}.{column.Path}", column.Field))
                .Prepend((field.Id, field))
        );

    /// <summary>A column has a value if its table has rows.</summary>
    private static bool HasValue(JsonElement form, string path) => !Value.GetValue(form, Errors.FieldOf(path)).IsEmpty;

    private static FieldType StoredTypeOf(Field field) => field.Type.Kind.StoredLike ?? field.Type;
}
