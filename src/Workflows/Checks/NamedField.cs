using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds the form field that a path names, if it names one.</summary>
internal static class NamedField
{
    /// <param name="rows">the repeats whose rows are in scope there, outermost first</param>
    /// <returns>null: the path names no field</returns>
    public static Field? Find(Definition definition, Mention mention, string path, ImmutableArray<string> rows) =>
        Find(definition, mention, path, rows, []);

    private static Field? Find(
        Definition definition,
        Mention mention,
        string path,
        ImmutableArray<string> rows,
        ImmutableHashSet<string> terms
    )
    {
        if (path.StartsWith("terms.", StringComparison.Ordinal))
            return
                !terms.Contains(path)
                && definition.Terms.TryGetValue(path["terms.".Length..], out var term)
                && term is PathTerm alias
                ? Find(definition, mention, alias.Path, rows, terms.Add(path))
                : null;
        var names = path.StartsWith("row.", StringComparison.Ordinal)
            ? path["row.".Length..].Split('.')
            : path.Split('.');
        foreach (var repeat in rows.Reverse())
            if (
                Find(definition, mention, repeat, [], terms) is { Type: FieldType.Repeat } repeatField
                && Inside(repeatField.Fields, names) is { } column
            )
                return column;
        return Inside(mention.Fields, names)
            ?? (names.Length > 1 ? Inside(FormOf(definition, names[0]), names.AsSpan(1)) : null);
    }

    /// <summary>Finds a field by its id, and then its columns by the further names.</summary>
    public static Field? Inside(ImmutableArray<Field> fields, ReadOnlySpan<string> names)
    {
        Field? found = null;
        foreach (var name in names)
        {
            found = fields.FirstOrDefault(field => field.Id == name) ?? ColumnTotals.ColumnOf(fields, name);
            if (found is null)
                return null;
            fields = found.Fields;
        }
        return found;
    }

    /// <summary>The fields of a step, or of the first interrupt with this id.</summary>
    public static ImmutableArray<Field> FormOf(Definition definition, string step) =>
        definition.Nodes.GetValueOrDefault(step) is HumanStep human ? human.Fields
        : definition.Interrupts.FirstOrDefault(interrupt => interrupt.Id == step) is { } interrupt
            ? Mentions.FieldsOf(interrupt)
        : [];
}
