using PdfSharp.Pdf;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>
/// Writes printed papers as a PDF/A-2b file. It is laid out from the paragraphs, tables and styles of
/// <see cref="WordFile"/>, so both look alike. Two files of the same paper differ in their ids and times, so a caller
/// that needs the same bytes again must store them.
/// </summary>
/// <remarks>
/// MigraDocCore 1.3.67 is not used, because it printed only 480 of 5,000 words in a table cell. A host writes one
/// PDF at a time, in memory.
/// </remarks>
public static class PdfFile
{
    public const string ContentType = "application/pdf";

    /// <summary>PDFsharp shares its fonts among all documents, and does not promise that threads may use them at once.</summary>
    private static readonly Lock WriteLock = new();

    /// <summary>Each paper begins on a new page and counts its pages from 1.</summary>
    /// <param name="papers">at least one</param>
    public static void Write(Stream to, IReadOnlyList<WordPaper> papers, string title) =>
        Save(to, title, (file, typeface) =>
        {
            foreach (var paper in papers)
                new PaperPages(paper, typeface).AddTo(file);
        });

    /// <summary>Writes the papers after a table of contents. Each has a bookmark, and a footer counts the pages of the whole file.</summary>
    /// <param name="contents">prints the table of contents, given the first page of each paper</param>
    public static void WriteWithContents(
        Stream to,
        IReadOnlyList<(string Name, WordPaper Paper)> papers,
        Func<IReadOnlyList<int>, WordPaper> contents,
        string title
    ) => Save(to, title, (file, typeface) =>
        {
            var parts = papers.Select(named => new PaperPages(named.Paper, typeface)).ToList();
            var front = LayOutContents(parts, firstPages => new PaperPages(contents(firstPages), typeface));
            var total = front.Count + parts.Sum(part => part.Count);
            front.AddTo(file, Footer);
            foreach (var (at, part) in parts.Index())
            {
                part.AddTo(file, Footer);
                file.Outlines.Add(papers[at].Name, file.Pages[file.PageCount - part.Count]);
            }

            string Footer(int page) => $"{title} – trang {page}/{total}";
        });

    /// <summary>The page numbers in a table of contents depend on its own length.</summary>
    private static PaperPages LayOutContents(
        List<PaperPages> parts,
        Func<IReadOnlyList<int>, PaperPages> contents,
        int length = 1
    )
    {
        var firstPages = new List<int>();
        var page = length + 1;
        foreach (var part in parts)
        {
            firstPages.Add(page);
            page += part.Count;
        }
        var front = contents(firstPages);
        return front.Count > length ? LayOutContents(parts, contents, front.Count) : front;
    }

    private static void Save(Stream to, string title, Action<PdfDocument, Typeface> fill)
    {
        lock (WriteLock)
        {
            using var typeface = new Typeface();
            using var file = new PdfDocument { Language = "vi-VN" };
            file.Info.Creator = "Procedures";
            file.Options.CompressContentStreams = true;
            fill(file, typeface);
            ArchiveFormat.Save(file, title, to);
        }
    }
}
