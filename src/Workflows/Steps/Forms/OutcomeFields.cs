using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Finds the fields that belong to one outcome of a step, such as the new date of a postponed meeting.</summary>
internal static class OutcomeFields
{
    /// <summary>Returns the form with only the fields of the chosen outcome.</summary>
    public static JsonElement Keep(StepContext context)
    {
        if (context.Typed.ValueKind != JsonValueKind.Object)
            return context.Typed;
        var outcomeFieldIds = List(context);
        return FormFields.Build(context.Typed.EnumerateObject().Where(typed => outcomeFieldIds.Contains(typed.Name)));
    }

    /// <summary>Returns the fields that are asked because of the chosen outcome, directly or through each other.</summary>
    public static IReadOnlySet<string> List(StepContext context)
    {
        var values = context.Values;
        HashSet<string> outcomeFieldIds = ["outcome", FormObstacles.LateReason.Id];
        while (
            context.Step.Fields.FirstOrDefault(field => !outcomeFieldIds.Contains(field.Id) && BelongsToOutcome(field))
                is { } found
        )
            outcomeFieldIds.Add(found.Id);
        return outcomeFieldIds;

        bool BelongsToOutcome(Field field) => IsAskedBy(field.ShownWhen) || IsAskedBy(field.RequiredWhen);

        bool IsAskedBy(Condition? condition) =>
            condition is not null && condition.References.Any(ReadsOutcomeField) && condition.Holds(values);

        bool ReadsOutcomeField(Reference path) =>
            !path.IsRule
            && outcomeFieldIds.Contains(path.Name.Replace($"{context.Step.Id}.", "", StringComparison.Ordinal));
    }
}
