using Procedures.Api.Application.Shared;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>The heading of every form: who issues it, and to whom.</summary>
/// <param name="Above">the parent committee; null if there is none</param>
/// <param name="Place">the place name in the date line</param>
public sealed record FormHeading(string? Above, string Issuer, string Place);

/// <summary>
/// Writes the forms as one workbook, a sheet for each, ready to be signed. Unknown numbers stay empty and yellow. When somebody fills one
/// in, a formula computes its percentage.
/// </summary>
internal sealed class FormWorkbook(Workbook book, Worksheet sheet, int lastColumn)
{
    private const int MarkColumn = 0,
        NameColumn = 1,
        NowColumn = 2,
        BeforeColumn = 3,
        ShareColumn = 4,
        LaterColumn = 5;
    private const int HeaderRow = 9;

    /// <summary>The column titles take two lines.</summary>
    private const double HeaderHeight = 34;

    private static readonly double[] Widths = [5.7, 52.7, 13.7, 13.7, 11.7, 13.7];
    private static readonly string[] Titles =
    [
        "TT",
        "Tiêu chí",
        "Kỳ này",
        "Cùng kỳ năm trước",
        "% so với cùng kỳ",
        "Nhập sau khi chốt",
    ];
    private static readonly CellStyle Centred = new()
    {
        Size = 12,
        Horizontal = "center",
        Wraps = true,
    };
    private static readonly CellStyle Bold = Centred with { Bold = true };
    private static readonly CellStyle Italic = Centred with { Italic = true };

    public static void Write(Stream to, FormsView forms, FormHeading heading)
    {
        using var book = new Workbook(to);
        foreach (var form in forms.Forms)
        {
            var lastColumn = form.Lines.Any(line => line.Later is not null) ? LaterColumn : ShareColumn;
            var sheet = book.Add($"Biểu {form.Number}", new(Widths, HeaderRow));
            new FormWorkbook(book, sheet, lastColumn).Write(form, forms, heading);
        }
    }

    /// <summary>A form is laid out like a paper: the issuer on the left, the Party's name and the date on the right.</summary>
    private void Write(ReportFormView form, FormsView forms, FormHeading heading)
    {
        var month = $"{(forms.At.Month < 3 ? "0" : "")}{forms.At.Month}";
        var date = $"{heading.Place}, ngày {forms.At.Day:00} tháng {month} năm {forms.At.Year}";
        WriteRow(Left(heading.Above?.ToUpperInvariant() ?? "", Centred), Right("ĐẢNG CỘNG SẢN VIỆT NAM", Bold));
        WriteRow(Left(heading.Issuer.ToUpperInvariant(), Bold), Right(date, Italic));
        WriteRow(Right(form.Code, Centred));
        WriteRow();
        WriteRow(FullWidth(form.Name.ToUpperInvariant(), Bold with { Size = 14 }));
        WriteRow(FullWidth($"{forms.Name[..1].ToUpperInvariant()}{forms.Name[1..]}", Italic));
        WriteRow(FullWidth(StateOf(forms), Italic));
        WriteRow();

        sheet.BeginRow(HeaderHeight);
        for (var column = MarkColumn; column <= lastColumn; column++)
            WriteCell(column, Titles[column], Bold with { Fill = "EDEDED", Vertical = "center", HasBorder = true });
        foreach (var line in form.Lines)
            Write(line);

        WriteRow();
        WriteRow(Left("NGƯỜI LẬP BIỂU", Bold), Right("T/M CẤP ỦY", Bold));
        WriteRow(Left("(ký, ghi rõ họ tên)", Italic), Right("(ký, ghi rõ họ tên)", Italic));
    }

    private static string StateOf(FormsView forms)
    {
        if (forms.LockedAt is { } at)
            return $"Số liệu đã chốt lúc {DisplayFormat.Timestamp(at)}";
        var below = forms.Below.Count == 0 ? "" : $"; {forms.LockedBelow}/{forms.Below.Count} đơn vị cấp dưới đã chốt";
        return $"Số liệu chưa chốt, tính đến {DisplayFormat.Timestamp(forms.At)}{below}";
    }

    private void Write(FormLineView line)
    {
        var style = new CellStyle
        {
            Size = 12,
            HasBorder = true,
            Bold = line.Level == 0,
        };
        sheet.BeginRow();
        WriteCell(MarkColumn, line.Mark, style with { Horizontal = "center" });
        WriteCell(NameColumn, line.Name, style with { Horizontal = "left", Indent = line.Level, Wraps = true });
        if (line.Figure is null)
        {
            for (var column = NowColumn; column <= lastColumn; column++)
                WriteCell(column, default, style);
            return;
        }
        var numberStyle = style with { Format = line.IsMean ? "#,##0.0" : "#,##0" };
        var missingStyle = numberStyle with { Fill = "FFF299" };
        WriteCell(NowColumn, line.Now, line.Now is null ? missingStyle : numberStyle);
        WriteCell(BeforeColumn, line.Before, line.Before is null ? missingStyle : numberStyle);
        if (line.IsMean)
            WriteCell(ShareColumn, default, style);
        else
            WriteShare(line, style with { Format = "#,##0.00", Horizontal = "right" });
        if (lastColumn == LaterColumn)
            WriteCell(LaterColumn, line.Later, style with { Format = "+#,##0;-#,##0" });
    }

    /// <summary>The share is truncated and never rounded, like every share that is printed.</summary>
    private void WriteShare(FormLineView line, CellStyle style)
    {
        var now = sheet.Address(NowColumn);
        var before = sheet.Address(BeforeColumn);
        var formula =
            $"IF(AND(ISNUMBER({now}),ISNUMBER({before})),IF({before}=0,\"–\",TRUNC({now}*10000/{before})/100),\"\")";
        SheetValue result = (line.Now, line.Before) switch
        {
            (not null, 0) => "–",
            ({ } part, { } whole) => (decimal?)(decimal.Truncate(part * 10000 / whole) / 100),
            _ => "",
        };
        sheet.WriteFormula(ShareColumn, formula, result, book.StyleIndexOf(style));
    }

    private void WriteCell(int column, SheetValue value, CellStyle style) =>
        sheet.Cell(column, value, book.StyleIndexOf(style));

    private static Span Left(string text, CellStyle style) => new(MarkColumn, NameColumn, text, style, LineLength: 45);

    private Span Right(string text, CellStyle style) => new(NowColumn, lastColumn, text, style, LineLength: 42);

    private Span FullWidth(string text, CellStyle style) => new(MarkColumn, lastColumn, text, style, LineLength: 95);

    private void WriteRow(params Span[] spans)
    {
        // a merged cell does not grow with its text
        var twoLineHeight = spans
            .Where(span => span.Text.Length > span.LineLength)
            .Max(span => (double?)span.Style.Size * 2.6);
        sheet.BeginRow(twoLineHeight);
        foreach (var span in spans)
        {
            WriteCell(span.First, span.Text, span.Style);
            sheet.Merge(span.First, span.Last);
        }
    }

    /// <param name="LineLength">how many characters fit in one line</param>
    private sealed record Span(int First, int Last, string Text, CellStyle Style, int LineLength);
}
