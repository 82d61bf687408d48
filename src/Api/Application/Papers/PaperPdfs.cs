using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.Application.Papers;

/// <param name="Title">what the file is called</param>
public sealed record PaperPdf(string Title, byte[] Bytes);

/// <summary>Makes PDF files from the frozen papers of cases. A reader gets the same content as on the papers' pages.</summary>
[Singleton]
public sealed class PaperPdfs(PaperQueries papers, FictionNote fiction)
{
    /// <summary>
    /// Returns one file in which each paper starts on a new page. Papers that the reader may not see are left out, and a list that several
    /// cases share appears once. Null if no paper is left.
    /// </summary>
    public async Task<byte[]?> CombineAsync(
        Viewer viewer,
        IEnumerable<(CaseId Case, string Paper)> wanted,
        string title
    )
    {
        var found = new List<PrintedPaperView>();
        foreach (var (@case, paper) in wanted)
            if (await papers.FindAsync(viewer, @case, paper, Language.Vietnamese) is { } printed)
                found.AddRange(printed.WithCorrections());
        var sheets = found.DistinctBy(printed => printed.Sheet).Select(printed => printed.ForFile());
        return found.Count > 0 ? FileOf(sheets, title) : null;
    }

    /// <summary>
    /// Returns all papers of a case after a table of contents. A correction follows the paper that it corrects. Null if the reader may see
    /// no paper.
    /// </summary>
    public async Task<PaperPdf?> CaseFileAsync(Viewer viewer, CaseId @case)
    {
        var all = (await papers.AllAsync(viewer, @case, Language.Vietnamese))
            .SelectMany(printed => printed.WithCorrections())
            .DistinctBy(printed => (printed.CaseId, printed.Paper.Id))
            .ToList();
        if (all.Count == 0)
            return null;
        var title = $"Hồ sơ {all[0].CaseNumber}";
        using var file = new MemoryStream();
        PdfFile.WriteWithContents(
            file,
            [.. all.Select(printed => (printed.Paper.Name, fiction.AddTo(printed.ForFile())))],
            firstPages => fiction.AddTo(new WordPaper(TableOfContents.Print(title, all, firstPages))),
            title
        );
        return new(title, file.ToArray());
    }

    /// <summary>Returns papers as they were issued, to be signed: without notices and corrections.</summary>
    internal byte[] Render(IEnumerable<PrintedPaperView> printed, string title) =>
        FileOf(printed.Select(paper => new WordPaper(paper.Html, paper.Code)), title);

    private byte[] FileOf(IEnumerable<WordPaper> sheets, string title)
    {
        using var file = new MemoryStream();
        PdfFile.Write(file, [.. sheets.Select(fiction.AddTo)], title);
        return file.ToArray();
    }
}
