using DocumentFormat.OpenXml;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>A paragraph, or a table whose rows are made one by one: a long one is never whole in memory.</summary>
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
        foreach (var about in Element.ChildElements)
            file.WriteElement(about);
        foreach (var row in Rows)
            file.WriteElement(row);
        file.WriteEndElement();
    }

    /// <summary>To stand within a cell.</summary>
    public OpenXmlElement Whole()
    {
        if (Rows is not null)
            Element.Append(Rows);
        return Element;
    }
}
