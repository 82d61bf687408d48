using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Finds, before anything is typed, what blocks a form and which fields it will require.</summary>
internal sealed class FormObstacles(Run run) : RunPart(run)
{
    internal static readonly Field LateReason = new(
        "breachReason",
        FieldType.LongText,
        new("Lý do quá hạn", "Reason for the delay")
    );

    internal ImmutableArray<Obstacle> List(HumanStep step, JsonElement form)
    {
        if (step.Outcomes is not [var mainOutcome, ..])
            return [];
        var doneToday = JsonObject.Create(form)!;
        if (step.EventDate is { } eventDate)
            doneToday[eventDate] = Value.Of(Today).ToJson();
        var values = Values(step, JsonSerializer.SerializeToElement(doneToday), mainOutcome.Id);
        var conditions = ChecksOfMainOutcome(step).Select(check => (That: check.EffectiveCondition, check.Sentence));
        if (mainOutcome is { When: { } when, Otherwise: { } otherwise })
            conditions = conditions.Append((when, otherwise));
        var unmet = conditions
            .Where(condition => FieldsReadBy(condition.That.References, step).All(field => field == step.EventDate))
            .Where(condition => !condition.That.Holds(values) && !MayHoldOnOwnDay(condition.That))
            .Select(condition => new Obstacle(
                Merge.Fill(condition.Sentence, condition.That.ValuesAtFailure(values)),
                CasesAwaitedBy(condition.That)
            ));
        var missing = Run.Dossier.GoneMissing(values).Select(paper => new Obstacle(paper.Sentence, []));
        return [.. unmet, .. missing, .. TooEarly(step, values).Take(1)];

        // the step may have happened on another day: the one in its form, or in a late entry one that is still to be typed
        bool MayHoldOnOwnDay(Condition condition) =>
            StepDay.Find(form, step) is not null
                ? condition.Holds(Values(step, form, mainOutcome.Id))
                : FieldsReadBy(condition.References, step).Any() && Run.LateEntry.IsInProgress;
    }

    /// <summary>
    /// Finds date fields that cannot be filled in yet: they allow no future date, but their earliest allowed day is still to come.
    /// </summary>
    private IEnumerable<Obstacle> TooEarly(HumanStep step, IValues values) =>
        from field in step.Fields
        where
            field is { Type: FieldType.Date, Required: true, Future: false } && field.ShownWhen?.Holds(values) != false
        from bound in field.NotBefore
        where !FieldsReadBy(bound.References, step).Any()
        let first = bound.Evaluate(values).Day
        where first > Today
        orderby first descending
        let name = DayNames.Describe(bound, values, step.Fields)
        select new Obstacle(
            new(
                $"Việc này ghi được từ {first.Print()} ({name.Vi}).",
                $"This can be recorded from {first.Print()} ({name.En})."
            ),
            []
        );

    /// <summary>Finds the fields in which a check refuses the case's own organisation, whatever else is typed.</summary>
    internal IEnumerable<string> FieldsThatRefuseOwnOrganisation(HumanStep step) =>
        from field in step.Fields
        where field is { Type: FieldType.Organisation, ReadOnly: false }
        from check in ChecksOfMainOutcome(step)
        where check.Path == field.Id
        where FieldsReadBy(check.That.References, step).Distinct().SequenceEqual([field.Id])
        let form = JsonSerializer.SerializeToElement(new JsonObject { [field.Id] = State.Organisation.Value })
        where !check.EffectiveCondition.Holds(Values(step, form, step.Outcomes.FirstOrDefault()?.Id))
        select field.Id;

    private static IEnumerable<OutcomeCheck> ChecksOfMainOutcome(HumanStep step) =>
        step.Checks.Where(check =>
            !check.Warns
            && (check.Outcomes.IsEmpty || step.Outcomes is [var first, ..] && check.Outcomes.Contains(first.Id))
        );

    /// <summary>The fields of the step that people type and these references read.</summary>
    private IEnumerable<string> FieldsReadBy(IEnumerable<Reference> references, HumanStep step) =>
        PathsReadBy(references)
            .Select(path => path is [var head, var field, ..] && head == step.Id ? field : path[0])
            .Where(id => (step.IsOutside ? step : Definition.Step(step.Id)).Field(id) is { ReadOnly: false });

    /// <summary>
    /// Returns the paths that the references read, split into segments. A named term is expanded to everything that it reads.
    /// </summary>
    internal IEnumerable<string[]> PathsReadBy(IEnumerable<Reference> references)
    {
        var seen = new HashSet<string>();
        var waiting = new Queue<Reference>(references);
        while (waiting.TryDequeue(out var reference))
        {
            if (reference.IsRule || !seen.Add(reference.Name))
                continue;
            var path = reference.Name.Split('.');
            yield return path;
            if (path is ["terms", var name] && Definition.Terms.TryGetValue(name, out var term))
            {
                foreach (var inner in term.References)
                    waiting.Enqueue(inner);
            }
        }
    }

    private ImmutableArray<CaseId> CasesAwaitedBy(Condition condition)
    {
        var awaited =
            from path in PathsReadBy(condition.References)
            from related in Definition.Related
            where path is ["related", var id, ..] && id == related.Id
            from other in Facts.Related(Run.Related.FactOf(related) with { WithStates = true })
            where other is { IsOpen: true, Case: not null } && Run.Related.Matches(related, other)
            where
                path is not [_, _, Campaigns.Related.Without, var milestone]
                || Run.Related.MilestoneDayOf(other, milestone).Reached is null
            select other.Case!.Id;
        return [.. awaited.Distinct()];
    }

    /// <summary>A late step asks for the reason, also where the workflow has no field for it.</summary>
    internal static HumanStep WithLateReason(HumanStep step) =>
        step.Field(LateReason.Id) is null ? step with { Fields = step.Fields.Add(LateReason) } : step;

    /// <summary>The fields and columns that a check of the step's first outcome reads, and so may require.</summary>
    internal IEnumerable<string> CheckedFields(HumanStep step) =>
        from check in ChecksOfMainOutcome(step)
        from path in PathsReadBy(check.That.References)
        let repeat = check.Path.Split('[')[0]
        from field in new[] { path[^1], $"{repeat}.{path[^1]}" }
        select field;
}
