using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>One thing that a correction changes, in words.</summary>
public sealed record FormChange(string Label, string Was, string Now)
{
    /// <summary>The id of the form's field. Null if the change is not in the form.</summary>
    internal string? FieldId { get; init; }
}

/// <summary>
/// Describes a correction as old → new. A table gives only the cells that changed. Rows about members, such as a roll, are compared member by
/// member.
/// </summary>
internal static class FormChanges
{
    /// <param name="context">knows the names of the members in both forms</param>
    public static IReadOnlyList<FormChange> Describe(
        StepCorrected correction,
        Definition definition,
        bool seesPrivate,
        ViewContext context
    ) =>
        [
            .. ChangedFields(correction, definition, seesPrivate)
                .SelectMany(
                    field => CompareByCell(field, correction.Before, correction.Data, context),
                    (field, change) => change with { FieldId = field.Id }
                )
                .Where(change => change.Was != change.Now),
            .. CompareItems(correction, context),
        ];

    /// <summary>The results and names that a meeting's correction takes over from the cases on its agenda.</summary>
    public static IEnumerable<FormChange> CompareItems(StepCorrected correction, ViewContext context)
    {
        foreach (var (was, now) in correction.Items ?? [])
        {
            if (was.Name != now.Name)
                yield return new(
                    context.Say($"Tên hồ sơ {now.Number}", $"Title of case {now.Number}"),
                    was.Name,
                    now.Name
                );
            if (was.Result?.Words != now.Result?.Words)
                yield return new(
                    context.Say($"Kết quả biểu quyết hồ sơ {now.Number}", $"Result of the vote on case {now.Number}"),
                    context.Say((was.Result ?? ItemResult.NotCalled).Words),
                    context.Say((now.Result ?? ItemResult.NotCalled).Words)
                );
        }
    }

    /// <summary>The non-private changes as the first revision of the merge fields prints them. Never change its output.</summary>
    public static IReadOnlyList<FormChange> CompareWholeRows(
        StepCorrected correction,
        Definition definition,
        ViewContext context
    ) =>
        [
            .. ChangedFields(correction, definition, seesPrivate: false)
                .SelectMany(field => CompareByRow(field, correction.Before, correction.Data, context))
                .Where(change => change.Was != change.Now),
        ];

    /// <summary>Returns the members who appear in a correction and are not in the directory.</summary>
    public static IReadOnlyCollection<PersonId> UnnamedMembers(
        StepCorrected correction,
        Definition definition,
        ViewContext context
    )
    {
        var fields = PrivateFields.FieldsOf(correction.Step, definition);
        return FormMembers.WithoutKnownName([(fields, correction.Before), (fields, correction.Data)], context);
    }

    private static IEnumerable<Field> ChangedFields(StepCorrected correction, Definition definition, bool seesPrivate)
    {
        var changed = FormFields.FindDifferingIds(correction.Before, correction.Data);
        return PrivateFields
            .Visible(PrivateFields.FieldsOf(correction.Step, definition), seesPrivate)
            .Where(field => changed.Contains(field.Id))
            .Select(field => SanctionWords.WithNeutralLabel(field, definition));
    }

    private static IEnumerable<FormChange> CompareByCell(
        Field field,
        JsonElement before,
        JsonElement after,
        ViewContext context
    )
    {
        if (field.Fields is [{ Type: FieldType.Member } memberColumn, ..])
            return CompareMembers(
                field,
                RowsByMember(field, memberColumn, before),
                RowsByMember(field, memberColumn, after),
                context
            );

        var label = context.Say(field.Label);
        var was = RowsOf(field, before);
        var now = RowsOf(field, after);
        if (field.Type != FieldType.Repeat || was.Length != now.Length)
            return [new(label, PrintValues([field], before, context), PrintValues([field], after, context))];
        return from index in Enumerable.Range(0, was.Length)
            let row = LabelOfRow(index)
            from column in field.Fields
            select CompareCell(CellLabel(row, column, context), column, was[index], now[index], context);

        // a row that begins with a choice, such as a grade, is labelled with that choice
        string LabelOfRow(int index)
        {
            var first = field.Fields[0];
            var name = PrintValues([first], was[index], context);
            var isNamedByChoice = first.Type == FieldType.Choice && name == PrintValues([first], now[index], context);
            return isNamedByChoice
                ? $"{label}: {name}"
                : context.Say($"{label}, dòng {index + 1}", $"{label}, row {index + 1}");
        }
    }

    private static IEnumerable<FormChange> CompareMembers(
        Field field,
        ILookup<PersonId, JsonElement> was,
        ILookup<PersonId, JsonElement> now,
        ViewContext context
    )
    {
        var columns = field.Fields[1..];
        foreach (var member in was.Concat(now).Select(rows => rows.Key).Distinct())
        {
            var label = $"{context.Say(field.Label)}: {context.NameOf(member)}";
            if (was[member].ToArray() is not [var oldRow] || now[member].ToArray() is not [var newRow])
            {
                yield return new(label, DescribeRows(was[member]), DescribeRows(now[member]));
                continue;
            }
            foreach (var column in columns)
            {
                var cell = NeedsColumnName(column) ? CellLabel(label, column, context) : label;
                yield return CompareCell(cell, column, oldRow, newRow, context);
            }
        }

        // a choice right after the name, such as "present", needs no column name
        bool NeedsColumnName(Field column) => column.Id != columns[0].Id || column.Type != FieldType.Choice;

        string DescribeRows(IEnumerable<JsonElement> rows)
        {
            if (!rows.Any())
                return context.Say("Không có tên", "Not listed");
            var cells =
                from row in rows
                from column in columns
                where !Value.GetValue(row, column.Id).IsEmpty
                let words = PrintValues([column], row, context)
                select NeedsColumnName(column) ? $"{context.Say(column.Label)}: {words}" : words;
            return string.Join("; ", cells.DefaultIfEmpty(context.Say("Có tên", "Listed")));
        }
    }

    private static string CellLabel(string row, Field column, ViewContext context) =>
        context.Say($"{row}, cột “{column.Label.Vi}”", $"{row}, column “{column.Label.En}”");

    private static FormChange CompareCell(
        string label,
        Field column,
        JsonElement was,
        JsonElement now,
        ViewContext context
    ) => new(label, PrintValues([column], was, context), PrintValues([column], now, context));

    private static JsonElement[] RowsOf(Field field, JsonElement form) =>
        [.. Value.GetValue(form, field.Id).Items.OfType<ObjectValue>().Select(row => row.Json)];

    private static IEnumerable<FormChange> CompareByRow(
        Field field,
        JsonElement before,
        JsonElement after,
        ViewContext context
    )
    {
        var label = context.Say(field.Label);
        if (field.Fields is not [{ Type: FieldType.Member } memberColumn, ..])
            return [new(label, PrintValues([field], before, context), PrintValues([field], after, context))];

        var was = RowsByMember(field, memberColumn, before);
        var now = RowsByMember(field, memberColumn, after);
        var members = was.Concat(now).Select(rows => rows.Key).Distinct();
        return members.Select(member => new FormChange(
            $"{label}: {context.NameOf(member)}",
            DescribeRows(was[member]),
            DescribeRows(now[member])
        ));

        string DescribeRows(IEnumerable<JsonElement> rows)
        {
            if (!rows.Any())
                return context.Say("Không có tên", "Not listed");
            return field.Fields.Length == 1
                ? context.Say("Có tên", "Listed")
                : string.Join("; ", rows.Select(row => PrintValues(field.Fields[1..], row, context)));
        }
    }

    private static ILookup<PersonId, JsonElement> RowsByMember(Field field, Field memberColumn, JsonElement form) =>
        RowsOf(field, form).ToLookup(row => new PersonId(Value.GetValue(row, memberColumn.Id).Whole ?? 0));

    private static string PrintValues(ImmutableArray<Field> fields, JsonElement values, ViewContext context)
    {
        var views = FieldViews.Build(fields, FormSources.None with { Values = values }, context);
        var words = string.Join(", ", views.Select(view => view.ValueWords).Where(text => !string.IsNullOrEmpty(text)));
        return words.Length > 0 ? words : context.Say("(để trống)", "(empty)");
    }
}
