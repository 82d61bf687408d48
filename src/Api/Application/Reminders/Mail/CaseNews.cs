using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Digests;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>A reminder or notice to one person, together with the current state of its case.</summary>
/// <param name="Id">its row in the outbox</param>
/// <param name="At">when the case caused it</param>
/// <param name="Context">the case and the recipient on the morning of the email</param>
internal sealed record CaseNews(long Id, Instant At, MailModel Model, MailContext Context)
{
    public CaseState Case => Context.Case;

    public bool IsRestricted => Context.IsRestricted || Case.Class.IsNeedToKnow();

    /// <summary>Null for a notice.</summary>
    public ReminderMail? Reminder => Model as ReminderMail;

    /// <summary>The limit that a reminder is about. Null for a notice, and once the deadline has ended.</summary>
    public TimeLimit? Limit => Deadline is null ? null : WorkLimits.LimitOf(Deadline);

    /// <summary>The reminder is about a date that needs no action, such as the end of a probation.</summary>
    public bool IsOfWatchedDay => Span?.ComesByItself == true;

    /// <summary>True for a statutory reminder, or one added in the designer. These come before the others.</summary>
    public bool IsImportant => Reminder?.IsDesigned == true || (Limit?.Statutory == true && !IsOfWatchedDay);

    public bool IsUrgent => IsImportant && Reminder!.DaysLeft <= 0;

    /// <summary>Why a reminder is no longer true, as one of <see cref="MailReasons"/>. Null if it still is.</summary>
    public string? WhyOutdated
    {
        get
        {
            if (Reminder is null)
                return null;
            if (Deadline is null || (Case.IsClosed && !IsOfWatchedDay))
                return MailReasons.Ended;
            return Deadline.Due != Reminder.Due || Deadline.RestingWith is not null ? MailReasons.Moved : null;
        }
    }

    /// <summary>
    /// The opening line of the morning email, if this news is the reason for sending it. It omits the days left,
    /// because another deadline may be earlier.
    /// </summary>
    public MorningCause Cause => new(Case.Id, Heading);

    public Text Heading =>
        this switch
        {
            { Reminder: null } => new("Thông báo", "Notice"),
            { Limit.Statutory: true, IsOfWatchedDay: false } => new("Nhắc hạn pháp định", "Statutory deadline"),
            _ => new("Nhắc hạn", "Reminder"),
        };

    /// <summary>The open work items to which the reminder's deadline applies.</summary>
    public IEnumerable<WorkItem> Work =>
        Case.WorkItems.Values.Where(item =>
            item.Id == Deadline?.WorkItem || Span?.Covers(item.Step, Context.Definition!) == true
        );

    private Deadline? Deadline => Reminder is null ? null : Case.Deadlines.GetValueOrDefault(Reminder.Deadline);

    private Span? Span =>
        Context.Definition?.Spans.FirstOrDefault(span => Deadline?.IsSpan == true && span.Id == Deadline.Of);

    public bool IsAbout(OwnWork task) => task.Case == Case.Id && Work.Any(item => item.Id == task.Item);
}
