namespace Procedures.Organisations.Matching;

/// <summary>Builds the rows that an imported list adds to a person's history, and the rows that undo the import.</summary>
public static class FollowedHistory
{
    /// <summary>
    /// Changes the record from a day on. Later days that already have another value keep it: a list from June does not undo a move in
    /// November.
    /// </summary>
    /// <param name="rows">in the order in which they were written</param>
    public static ImmutableArray<MemberRow> Follow(
        IReadOnlyList<MemberRow> rows,
        MemberRecord was,
        MemberRecord now,
        DateOnly from,
        Instant at,
        string cause
    )
    {
        // before the first known day there is nothing to change
        var start = rows.Min(row => row.ValidFrom) is var first && first > from ? first : from;
        return BuildRows(rows, start, null, record => ApplyChanges(was, now, record), at, cause);
    }

    /// <summary>Returns rows that restore the values from before an act, for the days that the act changed.</summary>
    public static ImmutableArray<MemberRow> TakeBack(
        IReadOnlyList<MemberRow> rows,
        string act,
        Instant at,
        string cause
    )
    {
        var before = rows.Where(row => row.Cause != act).ToArray();
        var touched = rows.Where(row => row.Cause == act).ToArray();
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
        var stretches = MemberHistory.Stretches(rows, from, new Instant(long.MaxValue), until);
        foreach (var (record, first, last) in stretches.TakeWhile(stretch => !(stretch.From > until)))
            MemberHistory.Add(result, new MemberRow(change(record), first, last, at, cause));
        return result.ToImmutable();
    }

    /// <summary>Applies the changes between two records to a third record, in the fields where it still has the old value.</summary>
    private static MemberRecord ApplyChanges(MemberRecord was, MemberRecord now, MemberRecord record)
    {
        T Merge<T>(Func<MemberRecord, T> value) =>
            EqualityComparer<T>.Default.Equals(value(record), value(was)) ? value(now) : value(record);
        var born = Merge(member => member.Born);
        var joined = Merge(member => member.Joined);
        return record with
        {
            Name = Merge(member => member.Name),
            BirthDate = born?.First,
            BirthKnown = born?.Part ?? KnownPart.Day,
            Sex = Merge(member => member.Sex),
            Ethnicity = Merge(member => member.Ethnicity),
            State = Merge(member => member.State),
            Cell = Merge(member => member.Cell),
            JoinDate = joined?.First,
            JoinKnown = joined?.Part ?? KnownPart.Day,
            DecisionDate = Merge(member => member.DecisionDate),
            ProbationEnd = Merge(member => member.ProbationEnd),
            OfficialDate = Merge(member => member.OfficialDate),
            VotingFrom = Merge(member => member.VotingFrom),
            MemberNumber = Merge(member => member.MemberNumber),
            TemporaryElsewhere = Merge(member => member.TemporaryElsewhere),
            TemporaryHere = Merge(member => member.TemporaryHere),
            Exempt = Merge(member => member.Exempt),
            Suspended = Merge(member => member.Suspended),
            TransferPending = Merge(member => member.TransferPending),
        };
    }
}
