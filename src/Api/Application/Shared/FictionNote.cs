using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.Application.Shared;

/// <summary>Files and emails leave the demo and look real, so their footers say that they are fictional. Outside a demo, it adds nothing.</summary>
[Singleton]
public sealed class FictionNote(DemoMode? demo = null)
{
    private static readonly Text NoteText = new(
        "Bản dùng thử: tên và số liệu đều là hư cấu.",
        "Demo: all names and figures are fictional."
    );

    private readonly bool isShown = demo is { MarksFiction: true };

    /// <summary>Papers are always in Vietnamese.</summary>
    public WordPaper AddTo(WordPaper paper)
    {
        if (!isShown)
            return paper;
        return paper with
        {
            Footer = string.IsNullOrEmpty(paper.Footer) ? NoteText.Vi : $"{paper.Footer} – {NoteText.Vi}",
        };
    }

    public string AddTo(string footer, Language language) => isShown ? $"{footer} {NoteText.In(language)}" : footer;
}
