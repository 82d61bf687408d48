namespace Procedures.Organisations.Matching;

/// <summary>Builds the rows that an imported list adds to a person's history, and the rows that undo the import.</summary>
public static class FollowedHistory
{
    /// <summary>
    /// Changes the record from a day on. Later days that already have another value keep it: a list from June does not undo a move in
    /// November.
    /// </summary>
    /// <param name="rows">in the order in which they were written</param>
    public static ImmutableArray<MemberRow> ApplyFrom(
        IReadOnlyList<MemberRow> rows,
        MemberRecord oldRecord,
        MemberRecord newRecord,
        DateOnly from,
        Instant at,
        string cause
    )
    {
        // before the first known day there is nothing to change
        var start = rows.Min(row => row.ValidFrom) is var first && first > from ? first : from;
        return BuildRows(rows, start, null, record => ApplyChanges(oldRecord, newRecord, record), at, cause);
    }

    /// <summary>
    /// Returns rows that undo a change: they restore the earlier values for the days that the change affected.
    /// </summary>
    public static ImmutableArray<MemberRow> Undo(
        IReadOnlyList<MemberRow> rows,
        string causeToUndo,
        Instant at,
        string cause
    )
    {
        var before = rows.Where(row => row.Cause != causeToUndo).ToArray();
        var touched = rows.Where(row => row.Cause == causeToUndo).ToArray();
        if (touched.Length == 0)
            return [];
        return before.Length == 0
            ?
            [
                touched[0] with
                {
                    Record = touched[0].Record with { State = MemberStates.Out },
                    RecordedAt = at,
                    Cause = cause,
                },
            ]
            : BuildRows(
                before,
                touched.Min(row => row.ValidFrom),
                touched.Any(row => row.ValidTo is null) ? null : touched.Max(row => row.ValidTo),
                record => record,
                at,
                cause
            );
    }

    private static ImmutableArray<MemberRow> BuildRows(
        IReadOnlyList<MemberRow> rows,
        DateOnly from,
        DateOnly? until,
        Func<MemberRecord, MemberRecord> change,
        Instant at,
        string cause
    )
    {
        var result = ImmutableArray.CreateBuilder<MemberRow>();
        var periods = MemberHistory.Stretches(rows, from, new Instant(long.MaxValue), until);
        foreach (var (record, first, last) in periods.TakeWhile(period => !(period.From > until)))
            MemberHistory.AddOrExtend(result, new MemberRow(change(record), first, last, at, cause));
        return result.ToImmutable();
    }

    /// <summary>Applies the changes between two records to a third record, in the fields where it still has the old value.</summary>
    private static MemberRecord ApplyChanges(MemberRecord oldRecord, MemberRecord newRecord, MemberRecord record) =>
        MemberField
            .DifferingFields(oldRecord, newRecord)
            .Where(field => Equals(field.Read(record), field.Read(oldRecord)))
            .Aggregate(record, (changed, field) => field.Take(changed, newRecord));
}
