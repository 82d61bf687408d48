namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>Writes a list as a workbook of one sheet: some lines of title, a header with a filter, and the rows.</summary>
public sealed class SheetWriter : IDisposable
{
    /// <summary>The maximum number of rows in an Excel sheet.</summary>
    public const int MaxRows = 1_048_576;

    /// <summary>Columns of at least this width wrap long texts, so that they are printed in full.</summary>
    private const double MinWrapWidth = 40;

    private static readonly CellStyle Body = new() { Vertical = "top" };
    private static readonly CellStyle Title = new() { Format = "@", Bold = true };
    private static readonly CellStyle Header = Title with { Fill = "EDEDED", Vertical = "center", Wraps = true };

    private readonly Workbook book;
    private readonly Worksheet sheet;
    private readonly int[] numberStyles;
    private readonly int[] textStyles;

    /// <param name="above">the lines above the header: title, filter, who exported it and when</param>
    public SheetWriter(Stream to, string name, IReadOnlyList<SheetColumn> columns, params IReadOnlyList<string> above)
    {
        book = new Workbook(to);
        sheet = book.Add(name, new([.. columns.Select(column => column.Width)], above.Count + 1) { IsList = true });
        numberStyles =
        [
            .. Enum.GetValues<SheetStyle>().Select(style => book.StyleIndexOf(Body with { Format = FormatOf(style) })),
        ];
        textStyles =
        [
            .. columns.Select(column =>
                book.StyleIndexOf(Body with { Format = "@", Wraps = column.Width >= MinWrapWidth })
            ),
        ];
        foreach (var line in above)
        {
            sheet.BeginRow();
            sheet.Cell(0, line, book.StyleIndexOf(Title));
        }
        sheet.BeginRow();
        foreach (var (i, column) in columns.Index())
            sheet.Cell(i, column.Title, book.StyleIndexOf(Header));
    }

    public void WriteRow(params ReadOnlySpan<SheetValue> values)
    {
        sheet.BeginRow();
        for (var column = 0; column < values.Length; column++)
        {
            var value = values[column];
            if (value.Number is not null)
                sheet.Cell(column, value, numberStyles[(int)value.Style]);
            else if (!string.IsNullOrEmpty(value.Text))
                sheet.Cell(column, value, textStyles[Math.Min(column, textStyles.Length - 1)]);
        }
    }

    public void Dispose() => book.Dispose();

    private static string FormatOf(SheetStyle style) =>
        style switch
        {
            SheetStyle.Plain => "General",
            SheetStyle.Day => "dd/mm/yyyy",
            SheetStyle.Moment => @"dd/mm/yyyy\ hh:mm",
        };
}
