using DocumentFormat.OpenXml;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>A paragraph, or a table whose rows are made one by one: a long table is never fully in memory.</summary>
internal readonly record struct Block(OpenXmlElement Element, IEnumerable<W.TableRow>? Rows = null)
{
    public void WriteTo(OpenXmlWriter file)
    {
        if (Rows is null)
        {
            file.WriteElement(Element);
            return;
        }
        file.WriteStartElement(Element);
        foreach (var child in Element.ChildElements)
            file.WriteElement(child);
        foreach (var row in Rows)
            file.WriteElement(row);
        file.WriteEndElement();
    }

    /// <summary>Returns the same block, set to keep its end on the same page as the next block.</summary>
    public Block KeptWithNext()
    {
        if (Rows is not null)
            return this with { Rows = WithLastKept(Rows) };
        Keep((W.Paragraph)Element);
        return this;
    }

    private static IEnumerable<W.TableRow> WithLastKept(IEnumerable<W.TableRow> rows)
    {
        W.TableRow? last = null;
        foreach (var row in rows)
        {
            if (last is not null)
                yield return last;
            last = row;
        }
        if (last is null)
            yield break;
        KeepWithNext(last);
        yield return last;
    }

    public static void KeepWithNext(W.TableRow row)
    {
        foreach (var paragraph in row.Descendants<W.Paragraph>())
            Keep(paragraph);
    }

    private static void Keep(W.Paragraph paragraph) => paragraph.ParagraphProperties!.KeepNext = new();

    /// <summary>Returns the complete element with all its rows, for use inside a cell.</summary>
    public OpenXmlElement ToCompleteElement()
    {
        if (Rows is not null)
            Element.Append(Rows);
        return Element;
    }
}
