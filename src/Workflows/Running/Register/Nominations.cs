using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>A person whom a form names for an office.</summary>
/// <param name="Path">the field, as an error names it</param>
internal sealed record Nomination(string Path, PersonId Person, Purpose Purpose);

/// <summary>
/// Finds whom a form names for an office. It follows the workflow's elections, posts and seats back to the fields from
/// which they take their people, so no workflow has to mark those fields.
/// </summary>
internal static class Nominations
{
    private const string MemberColumn = "member";

    public static IEnumerable<Nomination> List(Definition definition, HumanStep step, JsonElement form)
    {
        if (!step.Fields.Any(NamesPeople))
            return [];
        var nominations =
            from node in definition.Nodes.Values
            where node.Id != step.Id
            from origin in OriginsOf(node)
            from path in PathsOf(origin.People, definition, [])
            from named in PeopleAt(path, origin.Column, step, form)
            orderby origin.Purpose
            select new Nomination(named.Path, named.Person, origin.Purpose);
        return nominations.Distinct();
    }

    private static bool NamesPeople(Field field) => field.Type == FieldType.Member || field.Fields.Any(NamesPeople);

    /// <param name="Column">the column that names them, if <paramref name="People"/> is a repeat</param>
    private sealed record Origin(Term People, Purpose Purpose, string Column = MemberColumn);

    private static IEnumerable<Origin> OriginsOf(Node node)
    {
        if (node is Election { Proposed: { } proposed })
            yield return new(new PathTerm(proposed), Purpose.Election);
        var effects = (node as HumanStep)?.Effects ?? (node as RegisterChange)?.Effects ?? [];
        foreach (var origin in effects.Select(OriginOf).OfType<Origin>())
            yield return origin;
    }

    private static Origin? OriginOf(Effect effect)
    {
        if (effect.Kind == "seats-set" && effect.Values.TryGetValue("rows", out var rows))
            return new(rows, Purpose.Seat);
        if (effect.Kind != "post-given" || !effect.Values.TryGetValue("of", out var holder))
            return null;
        var role = (effect.Values.GetValueOrDefault("role") as LiteralTerm)?.Value.Print();
        var leads =
            role
            is Roles.CellSecretary
                or Roles.CellDeputy
                or Roles.CommitteeSecretary
                or Roles.StandingDeputySecretary;
        var purpose = leads || effect.Values.ContainsKey("body") ? Purpose.Seat : Purpose.Post;
        return effect.Each is { } each && holder is PathTerm column && !column.Path.Contains('.')
            ? new(new PathTerm(each), purpose, column.Path)
            : new(holder, purpose);
    }

    /// <summary>Returns the paths whose value a term can pass on unchanged.</summary>
    private static IEnumerable<string> PathsOf(Term term, Definition definition, ImmutableHashSet<string> seen) =>
        term switch
        {
            PathTerm named when named.Path.Split('.') is ["terms", var name] => !seen.Contains(name)
            && definition.Terms.TryGetValue(name, out var inner)
                ? PathsOf(inner, definition, seen.Add(name))
                : [],
            PathTerm plain => [plain.Path],
            LatestTerm latest => latest.Paths,
            FirstTerm first => first.Cases.SelectMany(@case => PathsOf(@case.Is, definition, seen)),
            _ => [],
        };

    private static IEnumerable<(string Path, PersonId Person)> PeopleAt(
        string path,
        string defaultColumn,
        HumanStep step,
        JsonElement form
    )
    {
        if (path.Split('.') is not [var head, var id, .. var rest] || head != step.Id)
            yield break;
        var field = step.Field(id);
        if (IsEditableMemberField(field) && Value.GetValue(form, id).Whole is { } person)
            yield return (id, new PersonId(person));
        var column = rest.FirstOrDefault() ?? defaultColumn;
        if (!IsEditableMemberField(field?.Fields.FirstOrDefault(candidate => candidate.Id == column)))
            yield break;
        foreach (var (index, row) in form.ItemsOf(id).Index())
            if (Value.GetValue(row, column).Whole is { } inRow)
                yield return ($"{id}[{index}].{column}", new PersonId(inRow));
    }

    /// <summary>Read-only fields are skipped, because the user could not fix an error in them.</summary>
    private static bool IsEditableMemberField(Field? field) => field is { Type: FieldType.Member, ReadOnly: false };
}
