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
        ImmutableHashSet<string> visitedTerms
    )
    {
        if (path.StartsWith("terms.", StringComparison.Ordinal))
            return
                !visitedTerms.Contains(path)
                && definition.Terms.TryGetValue(path["terms.".Length..], out var term)
                && term is PathTerm alias
                ? Find(definition, mention, alias.Path, rows, visitedTerms.Add(path))
                : null;
        var names = path.StartsWith("row.", StringComparison.Ordinal)
            ? path["row.".Length..].Split('.')
            : path.Split('.');
        foreach (var repeat in rows.Reverse())
            if (
                Find(definition, mention, repeat, [], visitedTerms) is { Type: FieldType.Repeat } repeatField
                && FindIn(repeatField.Fields, names) is { } column
            )
                return column;
        return FindIn(mention.Fields, names)
            ?? (names.Length > 1 ? FindIn(FormOf(definition, names[0]), names.AsSpan(1)) : null);
    }

    /// <summary>Finds a field by its id, and then its columns by the further names.</summary>
    public static Field? FindIn(ImmutableArray<Field> fields, ReadOnlySpan<string> names)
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

    /// <summary>
    /// Names a path by the labels of its step and fields: "Đề nghị › Các khoản chi › tổng số tiền". A part that names nothing, such as
    /// a deleted field, stays as it is written.
    /// </summary>
    public static Text LabelOf(Definition definition, string path)
    {
        if (path.Split('.', 2) is not [var step, var inside] || StepLabel(definition, step) is not { } label)
            return new(path);
        Text[] trail = [label, .. LabelsIn(FormOf(definition, step), inside)];
        return new(
            string.Join(" › ", trail.Select(part => part.Vi)),
            string.Join(" › ", trail.Select(part => part.En))
        );
    }

    /// <summary>The name of a step or an interrupt; null if there is none with this id.</summary>
    public static Text? StepLabel(Definition definition, string id) =>
        definition.Nodes.GetValueOrDefault(id)?.Label
        ?? definition.Interrupts.FirstOrDefault(interrupt => interrupt.Id == id)?.Name;

    private static Text[] LabelsIn(ImmutableArray<Field> fields, string path)
    {
        if (fields.FirstOrDefault(field => field.Id == path) is { } named)
            return [named.Label];
        if (path.EndsWith(ColumnTotals.Suffix, StringComparison.Ordinal))
        {
            var trail = LabelsIn(fields, path[..^ColumnTotals.Suffix.Length]);
            return [.. trail[..^1], new($"tổng {trail[^1].Vi.LowerFirst()}", $"total {trail[^1].En.LowerFirst()}")];
        }
        // formulas write "table.column", and papers write "table-column"
        var table = fields.FirstOrDefault(field =>
            path.StartsWith($"{field.Id}.", StringComparison.Ordinal)
            || (field.Type == FieldType.Repeat && path.StartsWith($"{field.Id}-", StringComparison.Ordinal))
        );
        return table is null ? [new(path)] : [table.Label, .. LabelsIn(table.Fields, path[(table.Id.Length + 1)..])];
    }

    /// <summary>The fields of a step, or of the first interrupt with this id.</summary>
    public static ImmutableArray<Field> FormOf(Definition definition, string step) =>
        definition.Nodes.GetValueOrDefault(step) is HumanStep human ? human.Fields
        : definition.Interrupts.FirstOrDefault(interrupt => interrupt.Id == step) is { } interrupt
            ? Mentions.FieldsOf(interrupt)
        : [];
}
