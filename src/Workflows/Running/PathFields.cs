using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Describes the value at a path as a field, so that it can be printed by its type.</summary>
internal static class PathFields
{
    /// <summary>Named terms that refer to each other are followed this far.</summary>
    private const int MaxDepth = 8;

    /// <param name="step">the step whose fields may be named without it</param>
    /// <returns>null if the value prints well without a field</returns>
    public static Field? Find(Definition definition, string path, string? step, Roles roles, int depth = 0)
    {
        if (SystemPaths.Find(path, roles) is { } system)
            return FindForRegister(system.Type);
        var stepFields = step is null ? [] : NamedField.FormOf(definition, step);
        return path.Split('.') switch
        {
            ["terms", var name] => FindForTerm(definition.Terms.GetValueOrDefault(name)),
            ["previous" or "row", .. var rest] => FindAt(string.Join('.', rest)),
            ["from", var name] => definition
                .HumanSteps.Select(earlier => earlier.Field(name))
                .FirstOrDefault(field => field is not null),
            ["outcome"] when step is not null => FindAt($"{step}.outcome"),
            [var head, .. var rest] when rest.Length > 0 && FindForStep(definition, head, rest) is { } found => found,
            var names => NamedField.FindIn(stepFields, names)
                ?? NamedField.FindIn([.. stepFields.SelectMany(table => table.Fields)], names),
        };

        Field? FindAt(string other) => depth < MaxDepth ? Find(definition, other, step, roles, depth + 1) : null;

        Field? FindForTerm(Term? term) =>
            term switch
            {
                PathTerm alias => FindAt(alias.Path),
                LatestTerm { Paths: [var first, ..] } => FindAt(first),
                ValuesTerm { Column: { } column } rows => FindAt($"{rows.Path}.{column}"),
                ComputedTerm { Parts: [var first, ..] } and (Sum or Least or Greatest or DistinctTerm) => FindForTerm(
                    first
                ),
                _ => null,
            };
    }

    private static Field? FindForStep(Definition definition, string id, string[] names)
    {
        var step = definition.Nodes.GetValueOrDefault(id) as HumanStep;
        if (step is not null && names is ["outcome"])
            return new("outcome", FieldType.Choice, step.Label)
            {
                Options = [.. step.Outcomes.Select(outcome => new FieldOption(outcome.Id, outcome.Label))],
            };
        if (names is ["handler"])
            return FindForRegister(RecordPath.Organisation);
        return NamedField.FindIn(NamedField.FormOf(definition, id), names)
            ?? FindForRegister(TypeOfResult(step, string.Join('.', names)));
    }

    private static string? TypeOfResult(HumanStep? step, string path)
    {
        var results = step?.Paths ?? [];
        var columns = results.SelectMany(rows =>
            rows.Columns.Select(column => column with { Path = $"{rows.Path}.{column.Path}" })
        );
        return results.Concat(columns).FirstOrDefault(result => result.Path == path)?.Type;
    }

    private static Field? FindForRegister(string? type) =>
        type switch
        {
            RecordPath.Member => new(type, FieldType.Member, new("")),
            RecordPath.Organisation => new(type, FieldType.Organisation, new("")),
            _ => null,
        };
}
