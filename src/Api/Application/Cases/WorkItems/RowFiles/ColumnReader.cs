using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems.RowFiles;

/// <summary>
/// Turns cells into what a user would have typed into a column. A cell that cannot be read stays text, which the form then refuses.
/// </summary>
internal sealed class ColumnReader(FieldView column, DateOnly today)
{
    private const int YearsAhead = 50;
    private static readonly string[] YesWords = ["co", "x", "1", "yes", "y", "true", "dung"];
    private static readonly string[] NoWords = ["khong", "0", "no", "n", "false", "sai"];

    private readonly ILookup<string, OptionView> options = column.Choices.ToLookup(option =>
        CellText.Key(option.Label)
    );

    public JsonNode? Read(Cell cell)
    {
        var text = TextOf(cell);
        if (text is "" or "-" or "–")
            return null;
        return column.Type switch
        {
            FieldType.Date when DayOf(cell) is { } day => day.ToIso(),
            FieldType.YesNo when YesWords.Contains(CellText.Key(text)) => true,
            FieldType.YesNo when NoWords.Contains(CellText.Key(text)) => false,
            FieldType.Choice or FieldType.Member or FieldType.Organisation => ReadChoice(text),
            FieldType.MultiChoice => ReadMultiChoice(text),
            // a number cell has a decimal comma, and only a text cell is written in the reader's language
            _ when column.IsNumeric && cell.Kind == CellKind.Number => AsNumber(text),
            _ when column.IsNumeric => FormNumbers.ToSend(text, column.Language, column.Whole),
            _ => text,
        };
    }

    /// <summary>The text stays as the cell shows it, unless the page would then read it as another number.</summary>
    private JsonValue AsNumber(string text)
    {
        var isNumber = decimal.TryParse(text, NumberStyles.Float, Vietnamese.Culture, out var number);
        var wouldBeMisread = isNumber && TypedNumber.Read(text, column.Language, column.Whole) != number;
        return wouldBeMisread ? JsonValue.Create(number) : JsonValue.Create(text);
    }

    private DateOnly? DayOf(Cell cell) => DayCells.Read(cell, column.Future ? today.AddYears(YearsAhead) : today);

    private string TextOf(Cell cell) =>
        cell.Kind switch
        {
            CellKind.Number when column.Type is FieldType.Text or FieldType.LongText => NumberCells.Text(cell),
            CellKind.Number => NumberCells.Amount(cell),
            CellKind.Day => DayOf(cell) is { } day ? day.Print() : $"{cell.Text}?",
            CellKind.Text or CellKind.Error or CellKind.Empty => cell.Text.TrimStart('\''),
        };

    private JsonArray? ReadMultiChoice(string text)
    {
        if (FindOptionId(text) is { } only)
            return new(only);
        if (NoWords.Contains(CellText.Key(text)))
            return null;
        var parts = text.Split(
            [";", ", ", "+"],
            StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
        );
        return new([.. parts.Select(part => JsonValue.Create(ReadChoice(part)))]);
    }

    /// <summary>
    /// An unknown "12" gets a question mark, so that the form does not read it as the id of a member or row.
    /// </summary>
    private string ReadChoice(string text) => FindOptionId(text) ?? (text.Any(char.IsLetter) ? text : $"{text}?");

    /// <summary>Finds an option by its label. Accents and case matter only between options that differ in nothing else.</summary>
    private string? FindOptionId(string text)
    {
        if (!options.Contains(CellText.Key(text)) && TypedNumber.Read(text, column.Language) is { } number)
            text = Value.Of(number).Print();
        var matches = options[CellText.Key(text)].ToArray();
        if (matches.Length > 1)
            matches = [.. matches.Where(option => option.Label.Equals(text, StringComparison.OrdinalIgnoreCase))];
        return matches is [var only] ? only.Id : null;
    }
}
