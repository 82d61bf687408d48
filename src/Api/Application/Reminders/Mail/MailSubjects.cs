namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Keeps the subject of every email short, however long the names in it are.</summary>
internal static class MailSubjects
{
    public const int MaxLength = 90;

    private const int MinSentenceLength = 32;
    private const int MaxEndingLength = 50;
    private const string Ellipsis = "… ";

    private static readonly string[] Separators = [" – ", ", ", ": "];

    /// <summary>Drops the last sentences, and then words from the middle, because the end has the case or the days left.</summary>
    public static string Shorten(string subject)
    {
        if (subject.Length <= MaxLength)
            return subject;
        // a full stop nearer the start ends an abbreviation, or leaves a subject that is too short to understand
        if (subject.LastIndexOf(". ", StringComparison.Ordinal) is > MinSentenceLength and var stop)
            return Shorten(subject[..stop]);
        var ending = EndingOf(subject);
        var room = MaxLength - Ellipsis.Length - ending.Length;
        var beginning = subject.LastIndexOf(' ', room) is > 0 and var end
            ? subject[..end]
            : Spelling.Truncate(subject, room);
        return (beginning.TrimEnd(',', ':', '–', ' ') + Ellipsis + ending).TrimEnd();
    }

    /// <summary>Returns the last parts that fit whole, so that no name loses its beginning.</summary>
    private static string EndingOf(string subject)
    {
        var starts =
            from separator in Separators
            let at = subject.IndexOf(
                separator,
                subject.Length - MaxEndingLength - separator.Length,
                StringComparison.Ordinal
            )
            where at >= 0
            select at + separator.Length;
        return subject[starts.DefaultIfEmpty(subject.Length).Min()..];
    }
}
