namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Keeps the subject of every email short, however long the names in it are.</summary>
internal static class MailSubjects
{
    public const int MaxLength = 90;

    private const int MaxEnding = 32;
    private const string Gap = "… ";

    /// <summary>Drops the last sentences, and then words from the middle, because the end has the case number or the days left.</summary>
    public static string Shorten(string subject)
    {
        if (subject.Length <= MaxLength)
            return subject;
        // an earlier full stop is an abbreviation, or leaves too little to go by
        if (subject.LastIndexOf(". ", StringComparison.Ordinal) is > MaxEnding and var stop)
            return Shorten(subject[..stop]);
        var ending = subject.IndexOf(' ', subject.Length - MaxEnding) is >= 0 and var space ? subject[(space + 1)..] : "";
        var room = MaxLength - Gap.Length - ending.Length;
        var beginning = subject.LastIndexOf(' ', room) is > 0 and var end ? subject[..end] : Spelling.Cut(subject, room);
        return (beginning.TrimEnd(',', ':', '–', ' ') + Gap + ending).TrimEnd();
    }
}
