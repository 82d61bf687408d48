using Procedures.Api.OfficeFiles.Isolation;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>Why the text of an undamaged file is of no use.</summary>
public enum TextFault
{
    MarkedSecret,
    TooLong,

    /// <summary>The file is a scan.</summary>
    NoText,
}

/// <param name="Pages">empty if there is a fault</param>
public sealed record DocumentText(TextFault? Fault, IReadOnlyList<TextPage> Pages);

/// <summary>Reads all pages of a PDF or a Word file.</summary>
public sealed record TextJob(byte[] File, bool IsPdf) : ParserJob<DocumentText>
{
    private const int MaxLetters = 5_000_000;

    /// <summary>A page with fewer letters holds a picture, and at most a stamp or a page number.</summary>
    private const int LeastLettersOnPage = 200;
    private const int PagesToTry = 10;

    internal override DocumentText Run()
    {
        var pages = new List<TextPage>();
        var letters = 0;
        foreach (var page in IsPdf ? PdfText.Read(File) : WordText.Read(File))
        {
            if (page.IsMarkedSecret)
                return new(TextFault.MarkedSecret, []);
            pages.Add(page);
            letters += LettersOn(page);
            if ((page.Total ?? pages.Count) > TextPage.MaxPages || letters > MaxLetters)
                return new(TextFault.TooLong, []);
        }
        var hasText = pages.Take(PagesToTry).Any(page => LettersOn(page) >= LeastLettersOnPage);
        return hasText ? new(Fault: null, pages) : new(TextFault.NoText, []);
    }

    private static int LettersOn(TextPage page) => page.Lines.Sum(line => line.Text.Length);
}
