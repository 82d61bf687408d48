using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Digests;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>What one round writes for one person: the emails, and what becomes of each outbox row that waited.</summary>
public sealed record MorningBatch(PersonId Person, string Name)
{
    public List<WrittenMail> Mails { get; } = [];

    /// <summary>The short messages that go with the emails.</summary>
    public List<Call> Messages { get; } = [];

    /// <summary>The deadlines that now count as reported.</summary>
    public List<ReportedDeadline> Lines { get; } = [];

    /// <summary>The gains and losses of tasks that now count as reported to the person.</summary>
    public List<MovedWork> Moves { get; } = [];

    /// <summary>Rows that wait for a later email, each with one of <see cref="MailReasons"/>.</summary>
    public Dictionary<long, string> Postponed { get; } = [];

    /// <summary>Rows that will not be sent. A replaced email needs no reason.</summary>
    public Dictionary<long, string?> Dropped { get; } = [];
}

/// <param name="Tasks">the work that it names or counts</param>
/// <param name="Included">the outbox rows of the reminders and notices in it</param>
public sealed record WrittenMail(
    string Key,
    string Kind,
    MailModel Content,
    IReadOnlyList<OwnWork> Tasks,
    IReadOnlyList<long> Included
)
{
    public Confidentiality Class => Content is RestrictedMail ? NeedToKnow.LowestRestrictedClass : Confidentiality.B;
}
