using Procedures.Api.Application.Cases.Forms;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems.RowFiles;

/// <summary>The value of a column as people read it.</summary>
public static class CellWords
{
    public static string Describe(FieldView column, JsonElement? value, Language language) =>
        value switch
        {
            null => "",
            { ValueKind: JsonValueKind.Array } list => string.Join(
                "; ",
                list.EnumerateArray().Select(item => Describe(column, item, language))
            ),
            { ValueKind: JsonValueKind.True } => new Text("Có", "Yes").In(language),
            { ValueKind: JsonValueKind.False } => new Text("Không", "No").In(language),
            { } number when column.IsNumeric => FormNumbers.ToInput(number, language),
            { } cell => column.Choices.FirstOrDefault(option => option.Id == cell.ToString())?.Label
                ?? Value.From(cell).Print(),
        };
}
