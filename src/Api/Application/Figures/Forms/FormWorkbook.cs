using System.Globalization;
using ClosedXML.Excel;
using Procedures.Api.Application.Shared;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Figures.Forms;

/// <summary>The heading of every form: who issues it, and to whom.</summary>
/// <param name="Above">null: nobody is above</param>
/// <param name="Place">where it is dated</param>
public sealed record FormHeading(string? Above, string Issuer, string Place);

/// <summary>
/// Writes the forms as one workbook, a sheet for each, ready to be signed. Unknown numbers stay empty and yellow. When somebody fills one
/// in, a formula computes its percentage.
/// </summary>
internal static class FormWorkbook
{
    private const int Mark = 1,
        Name = 2,
        Now = 3,
        Before = 4,
        Share = 5,
        Later = 6,
        Header = 9;

    /// <summary>Its titles take two lines.</summary>
    private const double HeaderHeight = 34;
    private const string Font = "Times New Roman";
    private static readonly XLColor Missing = XLColor.FromArgb(0xFF, 0xF2, 0x99),
        Grey = XLColor.FromArgb(0xED, 0xED, 0xED);

    public static void Write(Stream to, FormsView forms, FormHeading heading)
    {
        using var book = new XLWorkbook();
        book.Style.Font.FontName = Font;
        book.Style.Font.FontSize = 12;
        book.Properties.Author = "";
        foreach (var form in forms.Forms)
            Write(book.AddWorksheet($"Biểu {form.Number}"), form, forms, heading);
        using var saved = new MemoryStream();
        book.SaveAs(saved, new SaveOptions { EvaluateFormulasBeforeSaving = true });
        ElementPrefixes.CopyWithout(saved, to);
    }

    private static void Write(IXLWorksheet sheet, ReportFormView form, FormsView forms, FormHeading heading)
    {
        var last = form.Lines.Any(line => line.Later is not null) ? Later : Share;
        foreach (
            var (column, width) in new[] { (Mark, 5.0), (Name, 52), (Now, 13), (Before, 13), (Share, 11), (Later, 13) }
        )
            sheet.Column(column).Width = width;
        Above(sheet, form, forms, heading, last);
        Row(Header, ["TT", "Tiêu chí", "Kỳ này", "Cùng kỳ năm trước", "% so với cùng kỳ", "Nhập sau khi chốt"]);
        var row = Header;
        foreach (var line in form.Lines)
            Write(sheet, line, ++row, last);

        var table = sheet.Range(Header, Mark, row, last);
        table.Style.Border.OutsideBorder = table.Style.Border.InsideBorder = XLBorderStyleValues.Thin;
        Signatures(sheet, row + 2, last);
        sheet.SheetView.FreezeRows(Header);
        var page = sheet.PageSetup;
        page.PaperSize = XLPaperSize.A4Paper;
        page.PagesWide = 1;
        page.SetRowsToRepeatAtTop(Header, Header);
        page.Footer.Center.AddText(XLHFPredefinedText.PageNumber);
        (page.Margins.Left, page.Margins.Right, page.Margins.Top, page.Margins.Bottom) = (0.8, 0.4, 0.6, 0.6);

        void Row(int at, string[] titles)
        {
            foreach (var (column, title) in titles.Take(last).Index())
                Text(sheet.Cell(at, column + 1), title);
            var head = sheet.Range(at, Mark, at, last).Style;
            (head.Font.Bold, head.Fill.BackgroundColor, head.Alignment.WrapText) = (true, Grey, true);
            (head.Alignment.Horizontal, head.Alignment.Vertical) = (
                XLAlignmentHorizontalValues.Center,
                XLAlignmentVerticalValues.Center
            );
            sheet.Row(at).Height = HeaderHeight;
        }
    }

    private static void Above(IXLWorksheet sheet, ReportFormView form, FormsView forms, FormHeading heading, int last)
    {
        // Laid out like a paper: the issuer on the left, the Party's name and the date on the right.
        Line(1, Mark, Name, heading.Above?.ToUpperInvariant() ?? "", false);
        Line(2, Mark, Name, heading.Issuer.ToUpperInvariant(), true);
        Line(1, Now, last, "ĐẢNG CỘNG SẢN VIỆT NAM", true);
        Line(
            2,
            Now,
            last,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{heading.Place}, ngày {forms.At:dd} tháng {(forms.At.Month < 3 ? "0" : "")}{forms.At.Month} năm {forms.At.Year}"
            ),
            false
        );
        Line(3, Now, last, form.Code, false);
        Line(5, Mark, last, form.Name.ToUpperInvariant(), true, 14);
        Line(6, Mark, last, $"{forms.Name[..1].ToUpperInvariant()}{forms.Name[1..]}", false);
        Line(
            7,
            Mark,
            last,
            forms.LockedAt is { } at
                ? $"Số liệu đã chốt lúc {Written.Moment(at)}"
                : $"Số liệu chưa chốt, tính đến {Written.Moment(forms.At)}{(forms.Below.Count == 0 ? "" : $"; {forms.LockedBelow}/{forms.Below.Count} đơn vị cấp dưới đã chốt")}",
            false
        );
        sheet.Range(2, Now, 2, last).Style.Font.Italic = sheet.Range(6, Mark, 7, last).Style.Font.Italic = true;

        void Line(int row, int from, int to, string text, bool bold, double size = 12)
        {
            var cells = sheet.Range(row, from, row, to).Merge();
            Text(cells.FirstCell(), text);
            (
                cells.Style.Font.Bold,
                cells.Style.Font.FontSize,
                cells.Style.Alignment.Horizontal,
                cells.Style.Alignment.WrapText
            ) = (bold, size, XLAlignmentHorizontalValues.Center, true);
            // a merged cell does not grow with its text
            if (
                text.Length
                > (
                    to == Name ? 45
                    : to - from > 3 ? 95
                    : 42
                )
            )
                sheet.Row(row).Height = Math.Max(sheet.Row(row).Height, size * 2.6);
        }
    }

    private static void Write(IXLWorksheet sheet, FormLineView line, int row, int last)
    {
        Text(sheet.Cell(row, Mark), line.Mark);
        Text(sheet.Cell(row, Name), line.Name);
        sheet.Cell(row, Mark).Style.Alignment.Horizontal = XLAlignmentHorizontalValues.Center;
        (sheet.Cell(row, Name).Style.Alignment.Indent, sheet.Cell(row, Name).Style.Alignment.WrapText) = (
            line.Level,
            true
        );
        if (line.Level == 0)
            sheet.Range(row, Mark, row, last).Style.Font.Bold = true;
        if (line.Figure is null)
            return;
        Number(sheet.Cell(row, Now), line.Now, line.IsMean);
        Number(sheet.Cell(row, Before), line.Before, line.IsMean);
        if (!line.IsMean)
        {
            var (now, before) = (sheet.Cell(row, Now).Address, sheet.Cell(row, Before).Address);
            // cut off and never rounded, like every share that is printed
            sheet.Cell(row, Share).FormulaA1 =
                $"IF(AND(ISNUMBER({now}),ISNUMBER({before})),IF({before}=0,\"–\",TRUNC({now}*10000/{before})/100),\"\")";
            (sheet.Cell(row, Share).Style.NumberFormat.Format, sheet.Cell(row, Share).Style.Alignment.Horizontal) = (
                "#,##0.00",
                XLAlignmentHorizontalValues.Right
            );
        }
        if (line.Later is { } later)
        {
            sheet.Cell(row, Later).Value = later;
            sheet.Cell(row, Later).Style.NumberFormat.Format = "+#,##0;-#,##0";
        }
    }

    private static void Number(IXLCell cell, decimal? number, bool mean)
    {
        if (number is { } known)
            cell.Value = known;
        else
            cell.Style.Fill.BackgroundColor = Missing;
        cell.Style.NumberFormat.Format = mean ? "#,##0.0" : "#,##0";
    }

    private static void Signatures(IXLWorksheet sheet, int row, int last)
    {
        foreach (var (from, to, title) in new[] { (Mark, Name, "NGƯỜI LẬP BIỂU"), (Now, last, "T/M CẤP ỦY") })
        foreach (var (at, text) in new[] { title, "(ký, ghi rõ họ tên)" }.Index())
        {
            var cells = sheet.Range(row + at, from, row + at, to).Merge();
            Text(cells.FirstCell(), text);
            (cells.Style.Font.Bold, cells.Style.Font.Italic, cells.Style.Alignment.Horizontal) = (
                at == 0,
                at == 1,
                XLAlignmentHorizontalValues.Center
            );
        }
    }

    /// <summary>
    /// Writes a value as text. Without the quote prefix, Excel turns a text that starts like a formula into one at the next edit.
    /// </summary>
    private static void Text(IXLCell cell, string text)
    {
        if (text.Length == 0)
            return;
        cell.Value = text;
        if (text[0] is '=' or '+' or '-' or '@' or '\t' or '\r')
            cell.Style.IncludeQuotePrefix = true;
    }
}
