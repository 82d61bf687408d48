using System.IO.Compression;
using System.Xml.Linq;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>ClosedXML writes <c>x:row</c> where Excel writes <c>row</c>. Both are right, but readers such as exceljs know only Excel's way.</summary>
public static class ElementPrefixes
{
    /// <param name="workbook">all its parts are XML</param>
    public static void CopyWithout(Stream workbook, Stream to)
    {
        using var source = new ZipArchive(workbook, ZipArchiveMode.Read, leaveOpen: true);
        using var copy = new ZipArchive(to, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var entry in source.Entries)
        {
            using var read = entry.Open();
            var part = XDocument.Load(read, LoadOptions.PreserveWhitespace);
            part.Root!.Attribute(XNamespace.Xmlns + "x")?.Remove();
            part.Root.Attribute(XNamespace.Xmlns + "ap")?.Remove();
            using var written = copy.CreateEntry(entry.FullName).Open();
            part.Save(written, SaveOptions.DisableFormatting);
        }
    }
}
