namespace Procedures.Organisations;

/// <summary>Finds dates on which a member belongs to no existing cell.</summary>
public static class Counted
{
    /// <summary>The first day up to today on which no cell counts a member; null when there is none.</summary>
    /// <param name="rows">the member's history, in the order in which it was written</param>
    public static DateOnly? FirstDayWithoutCell(
        IReadOnlyList<MemberRow> rows,
        OrganisationDirectory directory,
        Instant now
    )
    {
        DateOnly? countedUntil = null;
        foreach (var (record, from, to) in MemberHistory.KnownStretches(rows, now))
        {
            if (from > now.Day)
                break;
            // a gap in the history between two periods of membership
            if (record.IsMember && countedUntil is { } last && last.AddDays(1) < from)
                return last.AddDays(1);
            countedUntil = record.IsMember ? to ?? now.Day : null;
            if (
                record.IsMember
                && FindDayWithoutCell(record.Cell, from, to < now.Day ? to.Value : now.Day, directory) is { } day
            )
                return day;
        }
        return null;
    }

    private static DateOnly? FindDayWithoutCell(
        OrganisationId cell,
        DateOnly from,
        DateOnly to,
        OrganisationDirectory directory
    )
    {
        if (directory.Find(cell) is not { } found)
            return from;
        if (found.Dissolved < to)
            return found.Dissolved.Value.AddDays(1) is var after && after > from ? after : from;
        return OrganisationTypes.IsCell(directory.TypeAt(cell, to)) ? null : to;
    }
}
