using Procedures.Api.OfficeFiles.Isolation;
using UglyToad.PdfPig.Exceptions;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>Why the text of an undamaged file is of no use.</summary>
public enum TextFault
{
    MarkedSecret,
    TooLong,

    /// <summary>The file is a scan.</summary>
    NoText,
    HasPassword,

    /// <summary>A Word file has another file in place of a part of its text.</summary>
    HoldsOtherFile,
}

/// <summary>Ends the reading of a file.</summary>
internal sealed class TextFaultException(TextFault fault) : Exception($"The text is of no use: {fault}.")
{
    public TextFault Fault => fault;
}

/// <param name="Pages">empty if there is a fault</param>
public sealed record DocumentText(TextFault? Fault, IReadOnlyList<TextPage> Pages);

/// <summary>Reads all pages of a PDF or a Word file.</summary>
public sealed record TextJob(byte[] File, bool IsPdf) : ParserJob<DocumentText>
{
    private const int MaxLetters = 5_000_000;

    /// <summary>A page with fewer letters holds a picture, and at most a stamp or a page number.</summary>
    private const int MinLettersOnPage = 200;
    private const int PagesToTry = 10;

    internal override DocumentText Run()
    {
        try
        {
            return new(Fault: null, ReadAndCheck(IsPdf ? PdfText.Read(File) : WordText.Read(File)));
        }
        catch (TextFaultException exception)
        {
            return new(exception.Fault, []);
        }
        catch (PdfDocumentEncryptedException)
        {
            return new(TextFault.HasPassword, []);
        }
    }

    private static List<TextPage> ReadAndCheck(IEnumerable<TextPage> read)
    {
        var pages = new List<TextPage>();
        var letters = 0;
        foreach (var page in read)
        {
            pages.Add(page);
            letters += LettersOn(page);
            if ((page.Total ?? pages.Count) > TextPage.MaxPages || letters > MaxLetters)
                throw new TextFaultException(TextFault.TooLong);
        }
        var hasText = pages.Take(PagesToTry).Any(page => LettersOn(page) >= MinLettersOnPage);
        return hasText ? pages : throw new TextFaultException(TextFault.NoText);
    }

    private static int LettersOn(TextPage page) => page.Lines.Sum(line => line.Text.Length);
}
