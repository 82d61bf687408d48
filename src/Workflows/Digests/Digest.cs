namespace Procedures.Digests;

/// <summary>
/// Decides the content of a morning's digest: the order, what changed since it was last reported, and when late items are repeated.
/// </summary>
public static class Digest
{
    /// <summary>
    /// Returns all lines, the most serious consequence first, then the most overdue or the nearest due. A line is news if it was never
    /// reported, or if its consequence or due date has changed. A late or parked line is news again <see cref="DigestItem.RepeatEvery"/>
    /// working days after its last report. A line that is due soon is reported once.
    /// </summary>
    public static ImmutableArray<DigestLine> BuildLines(
        IEnumerable<DigestItem> items,
        IEnumerable<ReportedDeadline> reported,
        DateOnly today,
        int dueSoonDays
    )
    {
        var lastReports = reported.ToDictionary(line => (line.Case, line.Deadline));
        var lines =
            from item in items.DistinctBy(item => (item.Case, item.Deadline))
            let consequence = item.ConsequenceOn(today, dueSoonDays)
            where consequence is not null
            let lastReport = lastReports.GetValueOrDefault((item.Case, item.Deadline))
            select new DigestLine(
                item,
                consequence.Value,
                lastReport,
                IsNews(item, consequence.Value, lastReport, today)
            );
        return
        [
            .. lines
                .OrderBy(line => line.Consequence)
                .ThenByDescending(line => line.Item.DaysLate(today))
                .ThenBy(line => line.Item.Due)
                .ThenByDescending(line => line.Item.Statutory)
                .ThenBy(line => line.Item.CaseNumber, StringComparer.Ordinal)
                .ThenBy(line => line.Item.Deadline),
        ];
    }

    private static bool IsNews(DigestItem item, Consequence consequence, ReportedDeadline? last, DateOnly today) =>
        last is null
        || last.Consequence != consequence
        || last.Due != item.Due
        || (consequence != Consequence.DueSoon && item.Calendar.WorkingDaysBetween(last.On, today) >= item.RepeatEvery);
}
