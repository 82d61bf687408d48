using DocumentFormat.OpenXml;
using static Procedures.Api.OfficeFiles.Word.PaperLayout;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>One style for each element of a template. Changing a style in Word changes all those elements.</summary>
internal static class WordStyles
{
    public const string Body = "Normal",
        Head = "Head",
        PartyName = "Nation",
        Title = "PaperTitle",
        About = "About",
        Dashes = "Dashes",
        Letter = "Letter",
        LegalBasis = "Ground",
        Act = "Act",
        Section = "Section",
        Restricted = "Restricted",
        Void = "Void",
        Footer = "PaperFooter",
        Recipients = "Recipients",
        Recipient = "Recipient",
        Sign = "Sign",
        Room = "Room",
        SignRoom = "SignRoom",
        Item = "ListItem",
        Rule = "Rule",
        Spacer = "Between",
        Cell = "Cell",
        CellHead = "CellHead",
        SmallCell = "SmallCell",
        SmallCellHead = "SmallCellHead",
        Columns = "Columns",
        BorderedTable = "Values",
        PageNumber = "Header",
        Placeholder = "PlaceholderText";

    private const string Typeface = "Times New Roman";

    public sealed record ParagraphStyle(string Id, string Name)
    {
        public int Size { get; init; } = BodyFontSize;
        public bool Bold { get; init; }
        public bool Italic { get; init; }
        public bool Capitals { get; init; }
        public bool Underlined { get; init; }
        public W.JustificationValues Alignment { get; init; } = W.JustificationValues.Both;
        public int FirstLine { get; init; }
        public int Left { get; init; }
        public int Right { get; init; }
        public int Before { get; init; }
        public int After { get; init; }
        public int Height { get; init; } = LineHeight;
        public bool StaysWithNext { get; init; }
    }

    private static readonly ParagraphStyle[] Paragraphs =
    [
        new(Body, "Normal") { FirstLine = Indent, After = ParagraphSpacing },
        new(Head, "Đầu văn bản") { Alignment = Centre },
        new(Title, "Tên loại văn bản")
        {
            Alignment = Centre,
            Size = TitleFontSize,
            Bold = true,
            Capitals = true,
            Before = 240,
            Height = 440,
            StaysWithNext = true,
        },
        new(About, "Trích yếu")
        {
            Alignment = Centre,
            Bold = true,
            StaysWithNext = true,
        },
        new(Dashes, "Gạch dưới trích yếu")
        {
            Alignment = Centre,
            After = 240,
            StaysWithNext = true,
        },
        new(Letter, "Trích yếu công văn")
        {
            Alignment = Centre,
            Size = SmallFontSize,
            Italic = true,
            Height = 300,
            Right = TextWidth - LetterheadLeftWidth,
            After = 240,
        },
        new(LegalBasis, "Căn cứ")
        {
            Italic = true,
            FirstLine = Indent,
            After = ParagraphSpacing,
        },
        new(Act, "Quyết nghị")
        {
            Alignment = Centre,
            Bold = true,
            Capitals = true,
            Before = ParagraphSpacing,
            After = 240,
            StaysWithNext = true,
        },
        new(Section, "Đề mục")
        {
            Alignment = W.JustificationValues.Left,
            Bold = true,
            Before = ParagraphSpacing,
            After = ParagraphSpacing,
            StaysWithNext = true,
        },
        new(Restricted, "Dấu hạn chế")
        {
            Alignment = W.JustificationValues.Right,
            Bold = true,
            After = ParagraphSpacing,
        },
        new(Void, "Hết hiệu lực")
        {
            Alignment = Centre,
            Bold = true,
            Capitals = true,
            After = 240,
        },
        new(Footer, "Ghi chú cuối trang")
        {
            Alignment = Centre,
            Size = FooterFontSize,
            Bold = true,
            Height = FooterLineHeight,
            After = FooterOffset - EdgeOffset,
        },
        new(Recipients, "Nơi nhận") { Alignment = W.JustificationValues.Left, Underlined = true },
        new(Recipient, "Dòng nơi nhận")
        {
            Alignment = W.JustificationValues.Left,
            Size = SmallFontSize,
            Height = 300,
        },
        new(Sign, "Người ký") { Alignment = Centre },
        new(SignRoom, "Chỗ ký")
        {
            Alignment = Centre,
            Italic = true,
            After = SignatureHeight,
        },
        new(Room, "Chỗ ghi tay")
        {
            Italic = true,
            FirstLine = Indent,
            After = SignatureHeight,
        },
        new(Item, "Danh sách") { Left = 2 * Indent, After = ParagraphSpacing },
        new(Rule, "Đường kẻ") { Height = 120, After = 240 },
        new(WordStyles.Spacer, "Khoảng cách sau bảng") { Size = 2, Height = 120 },
        new(Cell, "Ô của bảng") { Alignment = W.JustificationValues.Left },
        new(CellHead, "Đầu bảng") { Alignment = Centre, Bold = true },
        new(SmallCell, "Ô của bảng nhiều cột")
        {
            Alignment = W.JustificationValues.Left,
            Size = SmallFontSize,
            Height = 300,
        },
        new(SmallCellHead, "Đầu bảng nhiều cột")
        {
            Alignment = Centre,
            Bold = true,
            Size = SmallFontSize,
            Height = 300,
        },
    ];

    private static W.JustificationValues Centre => W.JustificationValues.Center;

    public static ParagraphStyle StyleOf(string style) => Paragraphs.First(paragraph => paragraph.Id == style);

    public static W.Styles BuildAll()
    {
        var styles = new W.Styles(
            new W.DocDefaults(
                new W.RunPropertiesDefault(
                    new W.RunPropertiesBaseStyle(
                        new W.RunFonts
                        {
                            Ascii = Typeface,
                            HighAnsi = Typeface,
                            ComplexScript = Typeface,
                            EastAsia = Typeface,
                        },
                        new W.FontSize { Val = $"{BodyFontSize}" },
                        new W.FontSizeComplexScript { Val = $"{BodyFontSize}" },
                        new W.Languages { Val = "vi-VN" }
                    )
                ),
                new W.ParagraphPropertiesDefault()
            )
        );
        styles.Append(Paragraphs.Select(Paragraph));
        styles.Append(
            new W.Style(
                new W.StyleName { Val = "header" },
                new W.BasedOn { Val = Body },
                new W.StyleParagraphProperties(
                    new W.SpacingBetweenLines
                    {
                        Before = $"{PageNumberOffset - EdgeOffset}",
                        After = "0",
                        Line = "240",
                        LineRule = W.LineSpacingRuleValues.Auto,
                    },
                    new W.Indentation { FirstLine = "0" },
                    new W.Justification { Val = Centre }
                )
            )
            {
                Type = W.StyleValues.Paragraph,
                StyleId = PageNumber,
            },
            new W.Style(
                new W.StyleName { Val = "Tiêu đề trên cùng" },
                new W.StyleRunProperties(
                    new W.Bold(),
                    new W.FontSize { Val = $"{PartyNameFontSize}" },
                    new W.Underline { Val = W.UnderlineValues.Single }
                )
            )
            {
                Type = W.StyleValues.Character,
                StyleId = PartyName,
                CustomStyle = true,
            },
            new W.Style(
                new W.StyleName { Val = "Placeholder Text" },
                new W.StyleRunProperties(new W.Color { Val = "595959" })
            )
            {
                Type = W.StyleValues.Character,
                StyleId = Placeholder,
            },
            Table(Columns, "Các cột không kẻ", 0, []),
            Table(
                BorderedTable,
                "Bảng",
                Padding,
                [
                    ThinBorder<W.TopBorder>(),
                    ThinBorder<W.LeftBorder>(),
                    ThinBorder<W.BottomBorder>(),
                    ThinBorder<W.RightBorder>(),
                    ThinBorder<W.InsideHorizontalBorder>(),
                    ThinBorder<W.InsideVerticalBorder>(),
                ]
            )
        );
        return styles;
    }

    private static W.Style Paragraph(ParagraphStyle paragraph)
    {
        var font = new W.StyleRunProperties();
        if (paragraph.Bold)
            font.Append(new W.Bold());
        if (paragraph.Italic)
            font.Append(new W.Italic());
        if (paragraph.Capitals)
            font.Append(new W.Caps());
        if (paragraph.Size != BodyFontSize)
            font.Append(
                new W.FontSize { Val = $"{paragraph.Size}" },
                new W.FontSizeComplexScript { Val = $"{paragraph.Size}" }
            );
        if (paragraph.Underlined)
            font.Append(new W.Underline { Val = W.UnderlineValues.Single });

        var layout = new W.StyleParagraphProperties();
        if (paragraph.StaysWithNext)
            layout.Append(new W.KeepNext());
        layout.Append(new W.WidowControl());
        if (paragraph.Id is Void or Rule)
            layout.Append(Border(paragraph.Id));
        layout.Append(
            new W.SpacingBetweenLines
            {
                Before = $"{paragraph.Before}",
                After = $"{paragraph.After}",
                Line = $"{paragraph.Height}",
                LineRule = W.LineSpacingRuleValues.Exact,
            },
            paragraph.Id == Item
                ? new W.Indentation { Left = $"{paragraph.Left}", Hanging = $"{Indent}" }
                : new W.Indentation { FirstLine = $"{paragraph.FirstLine}", Right = $"{paragraph.Right}" },
            new W.Justification { Val = paragraph.Alignment }
        );

        var isBody = paragraph.Id == Body;
        var style = new W.Style(new W.StyleName { Val = paragraph.Name })
        {
            Type = W.StyleValues.Paragraph,
            StyleId = paragraph.Id,
            Default = isBody ? true : null,
            CustomStyle = isBody ? null : true,
        };
        if (!isBody)
            style.Append(new W.BasedOn { Val = Body });
        style.Append(new W.PrimaryStyle(), layout, font);
        return style;
    }

    /// <summary>
    /// Returns the borders: a frame for the notice on a lapsed paper, or the bottom edge of an empty paragraph for a horizontal rule.
    /// </summary>
    private static W.ParagraphBorders Border(string styleId) =>
        styleId == Rule
            ? new(ThinBorder<W.BottomBorder>())
            : new(
                ThinBorder<W.TopBorder>(),
                ThinBorder<W.LeftBorder>(),
                ThinBorder<W.BottomBorder>(),
                ThinBorder<W.RightBorder>()
            );

    private static T ThinBorder<T>()
        where T : W.BorderType, new() =>
        new()
        {
            Val = W.BorderValues.Single,
            Size = 4,
            Space = 0,
            Color = "000000",
        };

    private static W.Style Table(string id, string name, int padding, OpenXmlElement[] edges)
    {
        var properties = new W.StyleTableProperties();
        if (edges.Length > 0)
            properties.Append(new W.TableBorders(edges));
        var above = padding == 0 ? "0" : $"{VerticalPadding}";
        properties.Append(
            new W.TableCellMarginDefault(
                new W.TopMargin { Width = above, Type = W.TableWidthUnitValues.Dxa },
                new W.TableCellLeftMargin { Width = (short)padding, Type = W.TableWidthValues.Dxa },
                new W.BottomMargin { Width = above, Type = W.TableWidthUnitValues.Dxa },
                new W.TableCellRightMargin { Width = (short)padding, Type = W.TableWidthValues.Dxa }
            )
        );
        return new W.Style(new W.StyleName { Val = name }, properties)
        {
            Type = W.StyleValues.Table,
            StyleId = id,
            CustomStyle = true,
        };
    }
}
