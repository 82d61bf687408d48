using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>
/// The register's data about a person over a range of days, as far as figures need it. A whole province fits into memory.
/// </summary>
/// <param name="To">the last day; <see cref="DateOnly.MaxValue"/>: it still holds</param>
public sealed record CountedMember(PersonId Person, DateOnly From, DateOnly To, string State, OrganisationId Cell)
{
    public string Sex { get; init; } = "";
    public string Ethnicity { get; init; } = "";
    public DateOnly? BirthDate { get; init; }
    public KnownPart BirthKnown { get; init; }
    public DateOnly? JoinDate { get; init; }
    public KnownPart JoinKnown { get; init; }
    public DateOnly? DecisionDate { get; init; }
    public bool Exempt { get; init; }
    public bool TemporaryHere { get; init; }
    internal CountedDetails? Details { get; init; }

    /// <summary>True if the person had an earlier membership that ended.</summary>
    public bool Readmitted { get; init; }

    /// <summary>Whether the person counts as a member. A member counts in their own cell, not where they are temporarily active.</summary>
    public bool Counts => MemberStates.IsMember(State) && !TemporaryHere;

    public bool Covers(DateOnly day) => From <= day && day <= To;

    /// <summary>The day of the ceremony as far as it is known.</summary>
    public KnownDay? Joined => JoinDate is { } first ? new KnownDay(first, JoinKnown) : null;

    /// <summary>Full years on a day; where only the year of birth is known, year minus year.</summary>
    public int? AgeOn(DateOnly day)
    {
        if (BirthDate is not { } born)
            return null;
        var isBeforeBirthday =
            (BirthKnown == KnownPart.Day && (day.Month, day.Day).CompareTo((born.Month, born.Day)) < 0)
            || (BirthKnown == KnownPart.Month && day.Month < born.Month);
        return day.Year - born.Year - (isBeforeBirthday ? 1 : 0);
    }

    /// <summary>Returns a person's history as it is known at a moment, in the order of days.</summary>
    /// <param name="rows">in the order in which they were written</param>
    public static IEnumerable<CountedMember> ListFromHistory(IReadOnlyList<MemberRow> rows, Instant at)
    {
        if (rows.Count == 1)
            return [FromRecord(rows[0].Record, rows[0].ValidFrom, rows[0].ValidTo, false)];
        var periods = new List<CountedMember>();
        // the date of the latest admission, and whether that membership has ended
        var joined = (DateOnly?)null;
        var hasEnded = false;
        var isReadmitted = false;
        foreach (var (record, from, to) in MemberHistory.KnownStretches(rows, at))
        {
            if (record.IsMember)
            {
                if (hasEnded)
                    isReadmitted = record.JoinDate != joined;
                joined = record.JoinDate;
                hasEnded = false;
            }
            else if (joined is not null)
                hasEnded |= MemberStates.HasEnded(record.State);
            var next = FromRecord(record, from, to, record.IsMember && isReadmitted);
            if (
                periods.Count > 0
                && periods[^1] is var last
                && last.To.AddDays(1) == next.From
                && last with { From = next.From, To = next.To } == next
            )
                periods[^1] = last with { To = next.To };
            else
                periods.Add(next);
        }
        return periods;
    }

    private static CountedMember FromRecord(MemberRecord record, DateOnly from, DateOnly? to, bool isReadmitted) =>
        new(record.Id, from, to ?? DateOnly.MaxValue, string.Intern(record.State), record.Cell)
        {
            Sex = string.Intern(record.Sex),
            Ethnicity = string.Intern(record.Ethnicity),
            BirthDate = record.BirthDate,
            BirthKnown = record.BirthKnown,
            JoinDate = record.JoinDate,
            JoinKnown = record.JoinKnown,
            DecisionDate = record.DecisionDate,
            Exempt = record.Exempt,
            TemporaryHere = record.TemporaryHere,
            Details = CountedDetails.From(record.Details),
            Readmitted = isReadmitted,
        };
}
