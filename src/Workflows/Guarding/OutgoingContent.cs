using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Guarding;

/// <summary>Decides what may go to another system. A value is not sent unless this class allows it.</summary>
public static class OutgoingContent
{
    private static readonly ImmutableHashSet<string> SendablePaths =
    [
        "today",
        "case.number",
        "case.openedOn",
        "case.organisation",
        "case.organisationName",
        "subject.name",
        "subject.person",
        "subject.cell",
        "subject.birthDate",
        "subject.joinDate",
        "subject.probationEnd",
        "subject.officialDate",
        "subject.decisionDate",
        "period.name",
        "period.year",
        "period.start",
        "period.end",
        "place.cell",
        "place.grassroots",
        "place.grassroots.name",
    ];

    /// <summary>Whether the step may send nothing at all, because a message would itself reveal restricted information.</summary>
    public static bool IsRestrictedStep(Definition definition, string step) =>
        definition.Class.IsNeedToKnow()
        || definition.SecretSteps().Contains(step)
        || FollowsSecret(definition, step, []);

    /// <summary>Whether the workflow makes the value restricted or private.</summary>
    public static bool IsRestricted(Definition definition, string path)
    {
        if (PaperAt(path) is { } code)
            return definition.DossierLine(code)?.Class.IsNeedToKnow() == true
                || definition.HumanSteps.Any(step => step.Issues?.Code == code && SecretNames.HoldsSecret(step));
        return StepAt(definition, path) is { } source
            && (
                SecretNames.HoldsSecret(source) || FieldsAt(source, path).Any(field => field.Private || field.Identity)
            );
    }

    /// <summary>Checks whether the value is of a kind that can be sent. Computed values are not, because they may depend on anything.</summary>
    internal static bool IsSendable(Definition definition, string path)
    {
        if (SendablePaths.Contains(path) || PaperAt(path) is not null)
            return true;
        if (StepAt(definition, path) is not { } step || SystemPaths.All.Any(known => known.Path == path))
            return false;
        var fields = FieldsAt(step, path);
        return fields.Count > 0
            ? fields.TrueForAll(field => field.Type != FieldType.File)
            : path == $"{step.Id}.outcome" || path == $"{step.Id}.eventDate";
    }

    private static string? PaperAt(string path) =>
        path.Split('.') is ["document", .. var code, "number" or "date"] ? string.Join('.', code) : null;

    private static HumanStep? StepAt(Definition definition, string path) =>
        definition.Nodes.GetValueOrDefault(path.Split('.')[0]) as HumanStep;

    /// <summary>The fields along a path, and all fields inside the last of them.</summary>
    private static List<Field> FieldsAt(HumanStep step, string path)
    {
        var along = new List<Field>();
        var inside = step.Fields;
        foreach (var name in path.Split('.').Skip(1))
        {
            if (Checks.NamedField.FindIn(inside, [name]) is not { } found)
                return along;
            along.Add(found);
            inside = found.Fields;
        }
        return along.Count == 0 ? [] : [.. along, .. inside.SelectMany(WithNestedFields)];
    }

    private static IEnumerable<Field> WithNestedFields(Field field) =>
        field.Fields.SelectMany(WithNestedFields).Prepend(field);

    /// <summary>
    /// Whether a secret step, outcome or condition leads here with no ordinary human step in between.
    /// </summary>
    private static bool FollowsSecret(Definition definition, string step, HashSet<string> seen) =>
        seen.Add(step)
        && definition.Lines.Any(line =>
            line.To == step
            && definition.Nodes.GetValueOrDefault(line.From) switch
            {
                null => false,
                HumanStep before => SecretNames.HoldsSecret(before),
                var before => ReadsSecret(definition, before) || FollowsSecret(definition, before.Id, seen),
            }
        );

    private static bool ReadsSecret(Definition definition, Node node) =>
        node is not ISendingStep
        && new SecretNames([definition]).AppearIn(
            node.AllUses.OfType<ReferenceUse>().SelectMany(use => use.References)
        );
}
