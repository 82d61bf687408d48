using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>The total of a table's column. Its path is the column's with a suffix: <c>request.items.amount-total</c>.</summary>
public static class ColumnTotals
{
    public const string Suffix = "-total";

    /// <summary>Returns the column whose total a name means; null if it means none.</summary>
    internal static Field? ColumnOf(ImmutableArray<Field> columns, string name) =>
        columns.FirstOrDefault(column => column.HasTotal && column.Id + Suffix == name);

    /// <summary>Returns the total as it is stored, to be printed like a value of the column.</summary>
    public static JsonElement Sum(Field column, JsonElement rows) =>
        JsonSerializer.SerializeToElement(Value.GetValue(rows, column.Id + Suffix).Number ?? 0);

    /// <summary>Returns the label of a column's total, which names its table.</summary>
    public static Text LabelOf(Field table, Field column) =>
        new(
            $"{table.Label.Vi}: tổng {column.Label.Vi.LowerFirst()}",
            $"{table.Label.En}: total {column.Label.En.LowerFirst()}"
        );
}
