using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Deadlines;
using Procedures.Mails;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>The one email of a working morning: the reader's own work, reminders, who is delaying what, then notices.</summary>
/// <param name="lateUnits">the lines about overdue work in the units below the reader</param>
internal sealed class MorningContent(MorningMail mail, MorningItems items, ImmutableArray<MailItem> lateUnits)
{
    private readonly MailWords words = items.ReferenceData.Words(MailKinds.Morning, mail.Day, items.Language);

    /// <summary>The weekly brief shows these too.</summary>
    public ImmutableArray<MailSection> Sections()
    {
        var reminders = mail.Notices.Where(notice => notice.Passing).ToArray();
        var notices = mail.Notices.Where(notice => !notice.Passing).ToArray();
        var parked = mail.Parked.Where(items.Cases.ContainsKey).ToArray();
        var taskSection = Section("tasks", mail.Tasks.Length + mail.MoreTasks, mail.Tasks.Select(items.DescribeTask));
        var reminderSection = Section("reminders", reminders.Length, items.DescribeNotices(reminders, MainReminder));
        var warnings = mail.Warnings.Where(warning => items.Cases.ContainsKey(warning.Case)).ToArray();
        var warningSection = Section("at-risk", warnings.Length, warnings.Select(items.DescribeWarning));
        // the section that the subject line refers to comes first
        MailSection[] leadingSections =
            MainReminder is not null ? [reminderSection, taskSection, warningSection]
            : warnings.Any(warning => warning.Case == mail.Cause?.Case) ? [warningSection, taskSection, reminderSection]
            : [taskSection, reminderSection, warningSection];
        MailSection[] sections =
        [
            .. leadingSections,
            Section("late", mail.LateInAll ?? mail.Units.Sum(unit => unit.Late), lateUnits),
            LostSection(),
            Section("notices", notices.Length, items.DescribeNotices(notices)),
            Section("trouble", parked.Length, parked.Select(items.DescribeParked)),
        ];
        return [.. sections.Where(section => !section.Items.IsEmpty)];
    }

    /// <returns>null if nothing in the email is true any more</returns>
    public MailContent? Build()
    {
        var sections = Sections();
        if (sections.IsEmpty)
            return null;
        var greeting = words.Format("greeting", ("day", mail.Day.Describe(items.Language)));
        var hasMore = mail.Tasks.Length > 0 && mail.MoreTasks > 0;
        return new MailContent
        {
            Language = items.Language,
            Subject = Subject(sections),
            Greeting = greeting.UpperFirst(),
            Lead = MainReminder?.Lead?.In(items.Language) ?? Cause,
            Sections = sections,
            Paragraphs = hasMore
                ? [words.Format("more", ("count", mail.MoreTasks), ("address", items.Addresses.OfWork))]
                : [],
            Footer = words.Format("footer", ("address", items.Addresses.OfDigest)),
        };
    }

    /// <summary>The reminder that triggered the email, if it has a separate line.</summary>
    public MorningNotice? MainReminder =>
        mail.Notices.FirstOrDefault(notice => notice.Lead is not null && notice.Case == mail.Cause?.Case);

    private string Cause =>
        mail.Cause is { } cause && items.Cases.TryGetValue(cause.Case, out var summary)
            ? $"{cause.News.In(items.Language)}: {items.NameOf(summary)} ({summary.Number})."
            : "";

    private string Subject(ImmutableArray<MailSection> sections)
    {
        // skip a task with several limits: a subject with only the step's days left would hide a reminder of a later
        // limit
        if (
            mail.Tasks is [{ Sheet: null, Limits: not { All: [{ Kind: LimitKind.Step }, _, ..] } } task]
            && sections is [{ Items: [{ State.Length: > 0 } only] }]
        )
            return words.Format(
                "subject",
                ("step", only.Lead),
                ("case", items.NameOf(items.Cases[task.Case])),
                ("state", only.State)
            );
        var counts = string.Join(", ", sections.Select(section => section.Title));
        return MainReminder?.Title.In(items.Language) ?? $"{Cause} {counts}".TrimStart();
    }

    private MailSection LostSection()
    {
        var count = mail.Lost is { OfFormerPost: false } ? $" ({mail.Lost.Count})" : "";
        return new(
            items.Language.Say("Việc đã chuyển cho người khác", "Tasks that have gone to others") + count,
            mail.Lost is null ? [] : [.. items.DescribeLost(mail.Lost)]
        );
    }

    private MailSection Section(string titleKey, int count, IEnumerable<MailItem> lines) =>
        new(words.Format(titleKey, ("count", count)), [.. lines]);
}
