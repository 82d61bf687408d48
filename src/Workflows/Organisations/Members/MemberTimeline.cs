namespace Procedures.Organisations;

/// <summary>A range of dates, both included, in which a person's record does not change.</summary>
internal sealed record MemberStretch(MemberRecord Record, DateOnly From, DateOnly? To);

/// <summary>
/// A person's history as the register knows it now, day after day. A correction changes the timeline, checks it as a whole,
/// and then writes the days that differ as new rows.
/// </summary>
internal sealed class MemberTimeline(ImmutableArray<MemberStretch> periods)
{
    public ImmutableArray<MemberStretch> Stretches => periods;

    public static MemberTimeline From(IReadOnlyList<MemberRow> rows, Instant now) =>
        new([
            .. MemberHistory
                .KnownStretches(rows, now)
                .Select(known => new MemberStretch(known.Record, known.From, known.To)),
        ]);

    public MemberRecord? On(DateOnly day) =>
        periods.FirstOrDefault(period => period.From <= day && !(period.To < day))?.Record;

    /// <summary>Returns the days on which a value changed, earliest first.</summary>
    public IEnumerable<(DateOnly Day, MemberRecord Before, MemberRecord After)> Changes<T>(
        Func<MemberRecord, T> value
    ) =>
        periods
            .Zip(periods.Skip(1))
            .Where(pair => !Equals(value(pair.First.Record), value(pair.Second.Record)))
            .Select(pair => (pair.Second.From, pair.First.Record, pair.Second.Record));

    /// <summary>Returns the timeline split so that a stretch begins on each of these days.</summary>
    public MemberTimeline SplitAt(IEnumerable<DateOnly> days)
    {
        var split = periods.ToList();
        foreach (var day in days)
        {
            var at = split.FindIndex(period => period.From < day && !(period.To < day));
            if (at < 0)
                continue;
            split.Insert(at + 1, split[at] with { From = day });
            split[at] = split[at] with { To = day.AddDays(-1) };
        }
        return new([.. split]);
    }

    /// <summary>Changes the record from a day on, up to the first day on which <paramref name="applies"/> does not hold.</summary>
    public MemberTimeline Change(
        DateOnly from,
        Func<MemberRecord, bool> applies,
        Func<MemberRecord, MemberRecord> change
    )
    {
        var split = SplitAt([from]).Stretches;
        var changing = split
            .Where(period => period.From >= from)
            .TakeWhile(period => applies(period.Record))
            .ToHashSet();
        return new([
            .. split.Select(period =>
                changing.Contains(period) ? period with { Record = change(period.Record) } : period
            ),
        ]);
    }

    public MemberTimeline Change(DateOnly from, Func<MemberRecord, MemberRecord> change) =>
        Change(from, _ => true, change);

    /// <summary>Returns the timeline in which the person belongs to the successor of a merged cell from the day of the merger.</summary>
    public MemberTimeline FollowingMergers(OrganisationDirectory directory)
    {
        var mergers = periods
            .Select(period => period.Record.Cell)
            .Distinct()
            .SelectMany(cell => MergersOf(cell, directory));
        return new([.. SplitAt(mergers).Stretches.Select(MoveToSuccessor)]);

        MemberStretch MoveToSuccessor(MemberStretch period) =>
            !MemberStates.HasEnded(period.Record.State)
            && directory.SuccessorAt(period.Record.Cell, period.From) is { } successor
                ? period with
                {
                    Record = period.Record with { Cell = successor },
                }
                : period;
    }

    private static IEnumerable<DateOnly> MergersOf(OrganisationId cell, OrganisationDirectory directory)
    {
        var seen = new HashSet<OrganisationId>();
        while (seen.Add(cell) && directory.Find(cell) is { Dissolved: { } lastDay, Successor: { } successor })
        {
            yield return lastDay.AddDays(1);
            cell = successor;
        }
    }

    /// <summary>
    /// Returns why no existing cell would count the member on some day, or null if a cell does on every day. A day that already had the
    /// problem before the change is no reason to refuse.
    /// </summary>
    public Text? FaultSince(MemberTimeline before, OrganisationDirectory directory)
    {
        foreach (var period in SplitAt(before.Stretches.Select(known => known.From)).Stretches)
        {
            var record = period.Record;
            var wasInCell = before.On(period.From) is { IsMember: true } earlier && earlier.Cell == record.Cell;
            if (record.IsMember && !wasInCell && FaultOfCell(period, directory) is { } fault)
                return fault;
            var wasMember = before.On(period.From) is { IsMember: true };
            if (record.IsMember && !wasMember && period.From < record.JoinDate)
                return BeforeAdmissionMessage(record);
        }
        return null;
    }

    /// <summary>Returns the first fault that the change brings to the record of any day.</summary>
    public MemberFault? FaultSince(MemberTimeline before, MemberRules rules) =>
        SplitAt(before.Stretches.Select(known => known.From))
            .Stretches.SelectMany(period => rules.FaultsOf(before.On(period.From), period.Record))
            .FirstOrDefault();

    internal static Text BeforeAdmissionMessage(MemberRecord record) =>
        new(
            $"{record.Name} vào Đảng ngày {record.Joined}; trước ngày đó chưa tính là đảng viên.",
            $"{record.Name} was admitted on {record.Joined} and is not counted as a member before that date."
        );

    private static Text? FaultOfCell(MemberStretch period, OrganisationDirectory directory)
    {
        if (directory.Find(period.Record.Cell) is not { } cell)
            return null;
        if (period.From < cell.Founded)
            return TreeCheck.DescribeFounding(cell);
        if (cell.Dissolved < (period.To ?? DateOnly.MaxValue))
            return TreeCheck.DescribeEnd(cell);
        var wasNoCell = cell.Types.Any(type =>
            !OrganisationTypes.IsCell(type.Value) && !(type.To < period.From) && !(period.To < type.From)
        );
        return wasNoCell
            ? new(
                $"{cell.Name} có lúc không phải là chi bộ trong thời gian này.",
                $"{cell.NameEn} was not a cell for part of this period."
            )
            : null;
    }

    /// <summary>The rows that turn an earlier timeline into this one.</summary>
    public ImmutableArray<MemberRow> RowsSince(MemberTimeline before, Instant now, string cause)
    {
        var rows = ImmutableArray.CreateBuilder<MemberRow>();
        foreach (var period in SplitAt(before.Stretches.Select(known => known.From)).Stretches)
            if (before.On(period.From) != period.Record)
                MemberHistory.AddOrExtend(rows, new(period.Record, period.From, period.To, now, cause));
        return rows.ToImmutable();
    }
}
