using Procedures.Api.Storage.Reports.Leading;
using Procedures.Deadlines;
using Procedures.Digests;
using Procedures.Running;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>What an outbox row is about.</summary>
public static class MailKinds
{
    public const string Reminder = "reminder",
        Notice = "notice",
        Digest = "digest",
        Morning = "morning",
        Brief = "brief",
        FollowUp = "urging",
        Question = "question",
        MovedWork = "moved-work",
        Message = "message",
        Restricted = "restricted",
        Invitation = "invitation",
        AccessRequest = "access-request",
        VoteBase = "vote-base",
        Password = "password",
        Account = "account",
        Health = "health",
        Campaign = "campaign",
        CampaignWeek = "campaign-week";
}

/// <summary>The content of an email.</summary>
public abstract record MailModel;

/// <summary>One reminder of a deadline's schedule. The email's text is built when it is sent, from this and the case's state at that time.</summary>
/// <param name="As">handler, head, or the role and place that the schedule names</param>
public sealed record ReminderMail(int Deadline, string Of, int Rung, DateOnly On, DateOnly Due, int DaysLeft, string As)
    : MailModel
{
    /// <summary>The office's own sentence.</summary>
    public Text? Note { get; init; }

    /// <summary>An administrator has added this reminder to the step. It does not come from a preset.</summary>
    public bool IsDesigned { get; init; }

    public static ReminderMail From(Reminded reminded, Recipient to) =>
        new(reminded.Deadline, reminded.Of, reminded.Rung, reminded.On, reminded.Due, reminded.DaysLeft, to.As)
        {
            Note = reminded.Note,
            IsDesigned = reminded.IsDesigned,
        };
}

/// <summary>The key that makes a reminder go out once per schedule row and person. If the deadline moves to another day, it goes out again.</summary>
internal static class ReminderKey
{
    public static string Create(CaseId @case, Reminded reminded, PersonId to)
    {
        // another version of the procedure may have another reminder at the same position
        var day = reminded.IsDesigned ? reminded.On.ToString(".yyyyMMdd", CultureInfo.InvariantCulture) : "";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{@case}/{reminded.Deadline}/{reminded.Rung}{day}/{reminded.Due:yyyyMMdd}/{to}"
        );
    }

    /// <summary>Returns a SQL pattern that matches all reminders, to anybody, about one due date of a deadline.</summary>
    public static string PatternForDeadline(CaseId @case, int deadline, DateOnly due) =>
        string.Create(CultureInfo.InvariantCulture, $"{@case}/{deadline}/%/{due:yyyyMMdd}/%");
}

/// <summary>A notice of a step; its text was filled when the step was taken.</summary>
public sealed record NoticeMail(string Step, string As, Text Subject, Text Body) : MailModel;

/// <summary>
/// News of an upcoming meeting. It is sent at once, not with the morning email, so that the receiver's calendar is up
/// to date.
/// </summary>
/// <param name="Sequence">grows with each update of the same meeting</param>
public sealed record InvitationMail(MeetingCalled Called, int Sequence, Instant SentAt) : MailModel;

/// <summary>
/// A colleague has asked the receiver a question, or has answered one. The email is sent at once, because somebody is
/// waiting.
/// </summary>
/// <param name="From">the colleague's name</param>
public sealed record QuestionMail(string? Step, string From, bool IsAnswer) : MailModel;

/// <summary>A leader's digest of a morning. Names are put in when it is sent.</summary>
/// <param name="More">lines that did not fit</param>
/// <param name="Known">lines that were emailed before and are not due to be repeated</param>
public sealed record DigestMail(DateOnly Day, ImmutableArray<DigestMailLine> Lines, int More, int Known) : MailModel;

/// <param name="Of">step or span; empty for a parked case</param>
/// <param name="Days">working days late, or left</param>
/// <param name="Secret">the email says the number of the case and nothing else</param>
public sealed record DigestMailLine(
    CaseId Case,
    int Deadline,
    string Of,
    int? WorkItem,
    Consequence Consequence,
    DateOnly Due,
    int Days,
    bool Secret
);

/// <summary>The one email of a working morning. Names are put in when it is sent, and what is done by then is left out.</summary>
/// <param name="Tasks">the receiver's own work, the most urgent first</param>
/// <param name="MoreTasks">the number of the receiver's own tasks that did not fit</param>
/// <param name="Units">the overdue work below the receiver, by unit, the most overdue first</param>
/// <param name="Notices">what the receiver must know but need not act on</param>
/// <param name="Parked">cases stopped by a fault, for administrators</param>
public sealed record MorningMail(
    DateOnly Day,
    ImmutableArray<MorningTask> Tasks,
    int MoreTasks,
    ImmutableArray<MorningUnit> Units,
    ImmutableArray<MorningNotice> Notices,
    ImmutableArray<CaseId> Parked
) : MailModel
{
    /// <summary>Overdue work in all units, also in those that did not fit. Null in emails of earlier releases.</summary>
    public int? LateInAll { get; init; }

    /// <summary>The statutory limits that other people's work is unlikely to meet, for a leader.</summary>
    public IReadOnlyList<MorningWarning> Warnings { get; init; } = [];

    /// <summary>At the beginning of a week, a leader reads this in place of the tasks and the units.</summary>
    public Brief? Brief { get; init; }

    /// <summary>Why the email is sent today. Its subject begins with this.</summary>
    public MorningCause? Cause { get; init; }

    /// <summary>The tasks that have gone to other people; null if there are none.</summary>
    public LostTasks? Lost { get; init; }
}

/// <param name="Count">the number of lost tasks that the receiver may still know of</param>
/// <param name="Named">the first few of those tasks</param>
/// <param name="OfFormerPost">tasks of an ended post have gone too; they are neither named nor counted</param>
public sealed record LostTasks(int Count, ImmutableArray<MorningTask> Named, bool OfFormerPost);

/// <param name="News">what has happened, such as "Vừa quá hạn" (just became overdue)</param>
public sealed record MorningCause(CaseId Case, Text News);

/// <param name="Assignees">who has the work that the limit covers; empty while the case only waits</param>
public sealed record MorningWarning(
    CaseId Case,
    int Deadline,
    LimitRisk Risk,
    ImmutableArray<MorningAssignee> Assignees
);

public sealed record MorningAssignee(PersonId Person, string Step);

/// <summary>A leader follows up with the receiver about some work.</summary>
public sealed record FollowUpMail(FollowUp Urging, int Count) : MailModel
{
    /// <summary>None of the work is overdue yet.</summary>
    public bool IsAhead { get; init; }
}

/// <param name="News">whether the task is new or returned; null if the receiver already knows of it</param>
public sealed record MorningTask(
    CaseId Case,
    int Item,
    string Step,
    DateOnly? Due,
    WorkNews? News,
    Instant? Came = null
)
{
    /// <summary>All time limits that apply to it. Null in emails of earlier releases.</summary>
    public WorkLimits? Limits { get; init; }

    /// <summary>The office's own sentences from this morning's reminders about it.</summary>
    public IReadOnlyList<Text> Notes { get; init; } = [];

    /// <summary>The shared sheet whose rows this line stands for. Null for a single task.</summary>
    public MorningSheet? Sheet { get; init; }
}

/// <param name="Key">the sheet's key in URLs</param>
public sealed record MorningSheet(string Key, int Rows);

/// <summary>Why an email mentions a task.</summary>
[System.Text.Json.Serialization.JsonConverter(typeof(System.Text.Json.Serialization.JsonStringEnumConverter<WorkNews>))]
public enum WorkNews
{
    New,
    Returned,
}

/// <param name="Days">by how many working days the most overdue work is late</param>
/// <param name="Holders">the assignees who have most of the overdue tasks</param>
public sealed record MorningUnit(OrganisationId Unit, int Late, int Days, ImmutableArray<PersonId> Holders)
{
    /// <summary>How many of the overdue tasks the assignee has. Null in emails of earlier releases.</summary>
    public int? Held { get; init; }

    /// <summary>Only the unit's own cases are counted.</summary>
    public bool Itself { get; init; }

    /// <summary>The work is counted where it waits. Earlier releases counted it at the unit of its case.</summary>
    public bool WhereHeld { get; init; }

    /// <summary>The cases are the unit's, but the work waits at a higher level.</summary>
    public bool HeldAbove { get; init; }
}

/// <param name="Passing">it is about a deadline, so it is valid only on its morning</param>
/// <param name="Kind">the heading under which many similar notices share one line</param>
public sealed record MorningNotice(CaseId Case, Text Title, Text Words, bool Passing, Text? Kind = null)
{
    /// <summary>When the case caused it. Null in emails of earlier releases.</summary>
    public Instant? At { get; init; }

    /// <summary>For a reminder: the first sentence of an email that is sent because of it.</summary>
    public Text? Lead { get; init; }

    /// <summary>For a reminder: the office's own sentences.</summary>
    public IReadOnlyList<Text> Notes { get; init; } = [];

    /// <summary>The receiver's own task that it is about.</summary>
    public int? Item { get; init; }

    /// <summary>The receiver holds no post, so the page of the case may be closed to them.</summary>
    public bool IsToMember { get; init; }
}

/// <summary>Work of a restricted case: its email says how much there is and nothing else.</summary>
public sealed record RestrictedMail(DateOnly Day, int Count) : MailModel
{
    /// <summary>The number of reminders and notices about cases in which the receiver has no task.</summary>
    public int Notices { get; init; }
}

/// <summary>A request waits for a second person, or has its answer.</summary>
public sealed record AccessRequestMail(int Number, Text News, Text Title) : MailModel;

/// <summary>Somebody has changed who votes in bodies that the recipient heads.</summary>
/// <param name="Lines">one for each body, with the first day of the change</param>
public sealed record VoteBaseMail(string ByName, Text Title, OrganisationId Organisation, ImmutableArray<Text> Lines)
    : MailModel;

/// <summary>A one-time password. It is made when the email is sent, so the outbox never holds it.</summary>
/// <param name="Stamp">the account's stamp; the email is not sent once the account has another</param>
public sealed record PasswordMail(string Stamp, DateOnly LastDay) : MailModel;

/// <summary>The sign-in methods of the recipient's account have changed.</summary>
public sealed record AccountMail(Text News) : MailModel;

/// <summary>Checks of the installation have begun to fail.</summary>
public sealed record HealthMail(ImmutableArray<HealthMailLine> Lines) : MailModel;

public sealed record HealthMailLine(Text State, Text Remedy);

/// <summary>The parts of a campaign that a unit has not completed.</summary>
/// <param name="IsAhead">nothing of it is late yet</param>
public sealed record CampaignMail(
    CaseId Id,
    string Campaign,
    OrganisationId UnitId,
    string Unit,
    ImmutableArray<CampaignMailLine> Lines,
    string? Note,
    bool IsAhead
) : MailModel;

public sealed record CampaignMailLine(Text Words, int Count, DateOnly? Due);

/// <summary>What has changed in a campaign since the last weekly email.</summary>
/// <param name="Units">all units, because the next email is compared with them</param>
public sealed record CampaignWeekMail(
    CaseId Id,
    string Campaign,
    DateOnly Day,
    string Fraction,
    string Percent,
    Text Counted,
    ImmutableArray<CampaignWeekUnit> Units,
    ImmutableArray<OrganisationId> Changed
) : MailModel;

public sealed record CampaignWeekUnit(OrganisationId Unit, string Name, int Scope, int Done, int Late);

/// <summary>Converts an email's content to and from JSON. The outbox stores it for emails that no entry of a case describes.</summary>
public static class MailJson
{
    public static string Write(MailModel content) => JsonSerializer.Serialize<object>(content, CaseJson.Options);

    public static MailModel? Read(string kind, string json) =>
        kind switch
        {
            MailKinds.Reminder => JsonSerializer.Deserialize<ReminderMail>(json, CaseJson.Options),
            MailKinds.Notice => JsonSerializer.Deserialize<NoticeMail>(json, CaseJson.Options),
            MailKinds.Digest => JsonSerializer.Deserialize<DigestMail>(json, CaseJson.Options),
            MailKinds.FollowUp => JsonSerializer.Deserialize<FollowUpMail>(json, CaseJson.Options),
            MailKinds.Message => JsonSerializer.Deserialize<ShortMessage>(json, CaseJson.Options),
            MailKinds.Morning or MailKinds.Brief or MailKinds.MovedWork => JsonSerializer.Deserialize<MorningMail>(
                json,
                CaseJson.Options
            ),
            MailKinds.AccessRequest => JsonSerializer.Deserialize<AccessRequestMail>(json, CaseJson.Options),
            MailKinds.VoteBase => JsonSerializer.Deserialize<VoteBaseMail>(json, CaseJson.Options),
            MailKinds.Password => JsonSerializer.Deserialize<PasswordMail>(json, CaseJson.Options),
            MailKinds.Account => JsonSerializer.Deserialize<AccountMail>(json, CaseJson.Options),
            MailKinds.Health => JsonSerializer.Deserialize<HealthMail>(json, CaseJson.Options),
            MailKinds.Restricted => JsonSerializer.Deserialize<RestrictedMail>(json, CaseJson.Options),
            MailKinds.CampaignWeek => JsonSerializer.Deserialize<CampaignWeekMail>(json, CaseJson.Options),
            MailKinds.Campaign => JsonSerializer.Deserialize<CampaignMail>(json, CaseJson.Options),
            _ => null,
        };
}
