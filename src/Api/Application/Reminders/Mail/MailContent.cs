using System.Text;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// The content of an email in one language, before rendering. HTML and plain text are both made from it, so they say
/// the same.
/// </summary>
public sealed record MailContent
{
    public required Language Language { get; init; }
    public required string Subject { get; init; }

    /// <summary>The subject as it is sent.</summary>
    public string ShortSubject => MailSubjects.Shorten(Subject);

    /// <summary>For a notice: the step that sent it.</summary>
    public string? Kind { get; init; }
    public required string Greeting { get; init; }

    /// <summary>The main message, in one sentence.</summary>
    public required string Lead { get; init; }
    public ImmutableArray<MailLine> Lines { get; init; } = [];

    /// <summary>Lists of things that need attention, the most serious group first.</summary>
    public ImmutableArray<MailSection> Sections { get; init; } = [];

    /// <summary>What to do, or the text of a notice.</summary>
    public ImmutableArray<string> Paragraphs { get; init; } = [];

    /// <summary>Links to other pages, shown after the paragraphs.</summary>
    public ImmutableArray<MailButton> Links { get; init; } = [];
    public MailButton? Button { get; init; }
    public required string Footer { get; init; }

    /// <summary>The meeting to send to the recipient's calendar.</summary>
    internal CalendarMeeting? Calendar { get; init; }

    public string ToPlainText()
    {
        var text = new StringBuilder();
        AppendParagraph(Greeting);
        if (Lead.Length > 0)
            AppendParagraph(Lead);
        if (!Lines.IsEmpty)
        {
            foreach (var line in Lines)
                text.Append(line.Label).Append(": ").AppendLine(line.Value);
            text.AppendLine();
        }
        foreach (var section in Sections)
        {
            text.AppendLine(section.Title);
            foreach (var item in section.Items)
            {
                foreach (var line in new[] { item.Lead, item.Text, item.State })
                    if (line is { Length: > 0 })
                        text.AppendLine(line);
                text.Append(item.Button.Label).Append(": ").AppendLine(item.Button.Address).AppendLine();
            }
        }
        foreach (var paragraph in Paragraphs)
            AppendParagraph(paragraph);
        foreach (var link in Links)
            AppendParagraph($"{link.Label}: {link.Address}");
        if (Button is { } button)
            AppendParagraph($"{button.Label}: {button.Address}");
        text.AppendLine("--").AppendLine(Footer);
        return text.ToString().ReplaceLineEndings("\n");

        void AppendParagraph(string words) => text.AppendLine(words).AppendLine();
    }
}

/// <summary>A row of the small table: "Hạn", "thứ Sáu 03/04/2026".</summary>
public sealed record MailLine(string Label, string Value);

/// <summary>A group of a list: "Quá hạn pháp định (2)".</summary>
public sealed record MailSection(string Title, ImmutableArray<MailItem> Items);

/// <summary>One thing that needs attention, with its button.</summary>
/// <param name="State">its status: "Còn 3 ngày"</param>
/// <param name="Pressing">it is late, or due today</param>
public sealed record MailItem(string Lead, string Text, MailButton Button, string? State = null, bool Pressing = false);

/// <summary>The one button of an email, or of an item. The address leads back to the same place after signing in.</summary>
public sealed record MailButton(string Label, string Address);
