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
        return Say(rows, start, null, record => Carry(was, now, record), at, cause);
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
            : Say(
                before,
                touched.Min(row => row.ValidFrom),
                touched.Any(row => row.ValidTo is null) ? null : touched.Max(row => row.ValidTo),
                record => record,
                at,
                cause
            );
    }

    private static ImmutableArray<MemberRow> Say(
        IReadOnlyList<MemberRow> rows,
        DateOnly from,
        DateOnly? until,
        Func<MemberRecord, MemberRecord> change,
        Instant at,
        string cause
    )
    {
        DateOnly[] borders =
        [
            .. rows.SelectMany(row => row.ValidTo is { } to ? new[] { row.ValidFrom, to.AddDays(1) } : [row.ValidFrom])
                .Where(day => day > from && !(day > until))
                .Append(from)
                .Distinct()
                .Order(),
        ];
        var said = ImmutableArray.CreateBuilder<MemberRow>();
        for (var i = 0; i < borders.Length; i++)
        {
            if (MemberHistory.AsOf(rows, borders[i], new Instant(long.MaxValue)) is not { } record)
                continue;
            var changed = change(record);
            var to = i + 1 < borders.Length ? borders[i + 1].AddDays(-1) : until;
            if (
                said.Count > 0
                && said[^1].Record == changed
                && said[^1].ValidTo is { } end
                && end.AddDays(1) == borders[i]
            )
                said[^1] = said[^1] with { ValidTo = to };
            else
                said.Add(new MemberRow(changed, borders[i], to, at, cause));
        }
        return said.ToImmutable();
    }

    /// <summary>Applies the changes between two records to a third record, in the fields where it still has the old value.</summary>
    private static MemberRecord Carry(MemberRecord was, MemberRecord now, MemberRecord record)
    {
        T Then<T>(Func<MemberRecord, T> value) =>
            EqualityComparer<T>.Default.Equals(value(record), value(was)) ? value(now) : value(record);
        var born = Then(member => member.Born);
        var joined = Then(member => member.Joined);
        return record with
        {
            Name = Then(member => member.Name),
            BirthDate = born?.First,
            BirthKnown = born?.Part ?? KnownPart.Day,
            Sex = Then(member => member.Sex),
            Ethnicity = Then(member => member.Ethnicity),
            State = Then(member => member.State),
            Cell = Then(member => member.Cell),
            JoinDate = joined?.First,
            JoinKnown = joined?.Part ?? KnownPart.Day,
            DecisionDate = Then(member => member.DecisionDate),
            ProbationEnd = Then(member => member.ProbationEnd),
            OfficialDate = Then(member => member.OfficialDate),
            VotingFrom = Then(member => member.VotingFrom),
            MemberNumber = Then(member => member.MemberNumber),
            TemporaryElsewhere = Then(member => member.TemporaryElsewhere),
            TemporaryHere = Then(member => member.TemporaryHere),
            Exempt = Then(member => member.Exempt),
            Suspended = Then(member => member.Suspended),
            TransferPending = Then(member => member.TransferPending),
        };
    }
}
