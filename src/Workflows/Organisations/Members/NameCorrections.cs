namespace Procedures.Organisations;

/// <summary>
/// Distinguishes the correction of a name from a change of name. After a change, the earlier name is still right for
/// the earlier days.
/// </summary>
public static class NameCorrections
{
    /// <summary>
    /// Returns the row that corrects the name that was known at a moment. Returns null if that name was right.
    /// </summary>
    /// <param name="isByCase">
    /// whether a case wrote a row; a case only corrects names, though not before its first day
    /// </param>
    public static MemberRow? FindCorrectionSince(
        IReadOnlyList<MemberRow> rows,
        Instant knownAt,
        Func<MemberRow, bool> isByCase
    )
    {
        if (MemberHistory.RowAsOf(rows, knownAt.Day, knownAt) is not { } first)
            return null;
        var latest = first;
        foreach (var moment in rows.Select(row => row.RecordedAt).Where(at => at > knownAt).Distinct())
        {
            var name = latest.Record.Name;
            var next = MemberHistory.RowAsOf(rows, knownAt.Day, moment)!;
            if (next.Record.Name == name)
                continue;
            var oldNameStillAppliesEarlier = rows.Any(row =>
                row.ValidFrom < next.ValidFrom && MemberHistory.AsOf(rows, row.ValidFrom, moment)?.Name == name
            );
            if (oldNameStillAppliesEarlier && !isByCase(next))
                break;
            latest = next;
        }
        return latest.Record.Name == first.Record.Name ? null : latest;
    }
}
