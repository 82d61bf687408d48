using System.Text.Json.Serialization;
using Procedures.Deadlines;
using Procedures.Rules;

namespace Procedures.Digests;

/// <summary>The consequence of leaving work undone. The most serious comes first, which is the order of a digest.</summary>
[JsonConverter(typeof(EnumNameConverter<Consequence>))]
public enum Consequence
{
    [JsonStringEnumMemberName("statutory-late")]
    StatutoryLate,

    [JsonStringEnumMemberName("internal-late")]
    InternalLate,

    [JsonStringEnumMemberName("due-soon")]
    DueSoon,

    [JsonStringEnumMemberName("parked")]
    Parked,
}

/// <summary>A running deadline, or a case with a parked token, on one morning.</summary>
/// <param name="Deadline">the deadline's id in its case; 0 for a parked case</param>
/// <param name="Secret">restricted: only its assignees are notified, and they get only the case number</param>
/// <param name="UnitPath">the path from the province to the case's organisation</param>
/// <param name="Places">the organisations in which the assignees hold their posts</param>
/// <param name="Handlers">the assignees</param>
/// <param name="Calendar">the working days of the case's organisation</param>
/// <param name="RepeatEvery">the working days after which a late item is reported again</param>
public sealed record DigestItem(
    CaseId Case,
    string CaseNumber,
    int Deadline,
    bool IsParked,
    bool Statutory,
    DateOnly Due,
    bool Secret,
    string UnitPath,
    ImmutableArray<OrganisationId> Places,
    ImmutableArray<PersonId> Handlers,
    WorkingCalendar Calendar,
    int RepeatEvery
)
{
    /// <summary>
    /// True for an internal deadline of a case that opened automatically for a month or quarter. Its own reminder schedule decides who is reminded.
    /// Other people see it only in an email that has other news.
    /// </summary>
    public bool ComesRound { get; init; }

    /// <summary>Returns the item's consequence, or null if there is nothing to report yet.</summary>
    /// <param name="dueSoonDays">an item counts as due soon this many working days before its due date</param>
    public Consequence? ConsequenceOn(DateOnly today, int dueSoonDays)
    {
        if (IsParked)
            return Consequence.Parked;
        if (today > Due)
            return Statutory ? Consequence.StatutoryLate : Consequence.InternalLate;
        return Calendar.WorkingDaysBetween(today, Due) <= dueSoonDays ? Consequence.DueSoon : null;
    }

    /// <summary>Returns the working days late, or 0 if the item is not late. If only days off have passed, it is one day late.</summary>
    public int DaysLate(DateOnly today) =>
        !IsParked && today > Due ? Math.Max(1, Calendar.WorkingDaysBetween(Due, today)) : 0;

    /// <summary>Working days left; 0 on the due date and after it.</summary>
    public int DaysLeft(DateOnly today) => IsParked || today >= Due ? 0 : Calendar.WorkingDaysBetween(today, Due);
}

/// <summary>What was last reported to a person about a deadline.</summary>
public sealed record ReportedDeadline(CaseId Case, int Deadline, Consequence Consequence, DateOnly Due, DateOnly On);

/// <summary>A line of somebody's digest.</summary>
/// <param name="Told">what was last reported to the reader; null if nothing</param>
/// <param name="IsNews">true if the line is worth reporting this morning</param>
public sealed record DigestLine(DigestItem Item, Consequence Consequence, ReportedDeadline? Told, bool IsNews);
