namespace Procedures.Organisations;

/// <summary>
/// One row of a person's history: what was true from one day to another (both included), as it was known from the moment it was recorded.
/// Rows are only ever added; a correction is a newer row over the same days.
/// </summary>
/// <param name="Cause">Where it comes from: an event of a case, an import, a correction.</param>
public sealed record MemberRow(
    MemberRecord Record,
    DateOnly ValidFrom,
    DateOnly? ValidTo,
    Instant RecordedAt,
    string Cause
)
{
    /// <summary>The prefix of the cause of a row that was added by an import or a manual change.</summary>
    public const string ActPrefix = "act ";

    public PersonId Person => Record.Id;
    public OrganisationId Cell => Record.Cell;

    /// <summary>The cause of the rows that an entry of a case writes.</summary>
    public static string CauseOf(CaseId @case, int entry) => $"{@case}/{entry}";

    public bool Covers(DateOnly on) => ValidFrom <= on && (ValidTo is null || on <= ValidTo);
}

/// <summary>Reads and extends the bitemporal history of one person. Rows come in the order in which they were written.</summary>
public static class MemberHistory
{
    /// <summary>
    /// Returns the record for a day as it was known at a moment, or null if nothing was known about that day. If several rows cover the
    /// day, the one recorded last applies. Of two rows recorded in the same millisecond, the one written last applies.
    /// </summary>
    public static MemberRecord? AsOf(IEnumerable<MemberRow> rows, DateOnly validOn, Instant recordedAt) =>
        RowAsOf(rows, validOn, recordedAt)?.Record;

    /// <summary>Returns the record that holds after all recorded changes, also those of coming days. Null if there are no rows.</summary>
    public static MemberRecord? Final(IEnumerable<MemberRow> rows) =>
        AsOf(rows, DateOnly.MaxValue, new Instant(long.MaxValue));

    /// <summary>Returns the first fault that added rows bring to the record of any day.</summary>
    public static MemberFault? FaultOf(
        IReadOnlyList<MemberRow> rows,
        IEnumerable<MemberRow> added,
        MemberRules rules,
        Instant now
    ) => MemberTimeline.From([.. rows, .. added], now).FaultSince(MemberTimeline.From(rows, now), rules);

    /// <summary>As <see cref="AsOf"/>, with the row's own dates and cause.</summary>
    public static MemberRow? RowAsOf(IEnumerable<MemberRow> rows, DateOnly validOn, Instant recordedAt)
    {
        MemberRow? latest = null;
        foreach (var row in rows)
            if (
                row.RecordedAt <= recordedAt
                && row.Covers(validOn)
                && (latest is null || row.RecordedAt >= latest.RecordedAt)
            )
                latest = row;
        return latest;
    }

    /// <summary>Returns the cell that counted the member before their cell of the given day. Null if there was no other cell.</summary>
    public static OrganisationId? FormerCell(IReadOnlyList<MemberRow> rows, DateOnly on, Instant at)
    {
        var counted = KnownStretches(rows, at)
            .Where(period => period.From <= on && period.Record.IsMember)
            .Select(period => period.Record.Cell)
            .ToArray();
        return counted.Select(cell => (OrganisationId?)cell).LastOrDefault(cell => cell != counted[^1]);
    }

    /// <summary>
    /// Returns the rows that an effect adds. The change applies from the effect's day on. Later days may already have other values, such as
    /// a move that was entered before an earlier-dated recognition. Each such stretch gets its own row, so that neither change is lost.
    /// </summary>
    public static ImmutableArray<MemberRow> BuildEffectRows(
        IReadOnlyList<MemberRow> rows,
        MemberEffect effect,
        Instant recordedAt,
        string cause
    )
    {
        var from = effect.From;
        var known = rows.Where(row => row.RecordedAt <= recordedAt).ToArray();
        // Before the first known day there is nothing to change: a person who is first entered today may have applied
        // earlier.
        var start =
            RowAsOf(known, from, recordedAt) is null
            && known.Length > 0
            && known.Min(row => row.ValidFrom) is var first
            && first > from
                ? first
                : from;
        var added = ImmutableArray.CreateBuilder<MemberRow>();
        MemberRecord? recordBeforeChange = null;
        foreach (var (record, begins, ends) in Stretches(known, start, recordedAt, effect.Last))
        {
            if (begins > effect.Last)
                break;
            // a change that is dated too early holds from the first day on which it is possible
            var isTooEarly = recordBeforeChange is null && effect.FindRefusal(record) is not null;
            if (isTooEarly)
                continue;
            var changed = recordBeforeChange is null
                ? effect.Apply(record)
                : effect.ApplyToLaterPeriod(record, recordBeforeChange);
            recordBeforeChange ??= record;
            // A new state may start before the first known day (the person applied earlier). A change of a detail, such
            // as the mentor, does
            // not extend the state backwards. Nor does a recognition: nothing says that this cell counted the member then.
            var staysMember = record.IsMember && changed.IsMember;
            var startsEarlier = begins == start && changed.State != record.State && !staysMember;
            AddOrExtend(added, new MemberRow(changed, startsEarlier ? from : begins, ends, recordedAt, cause));
        }
        return added.Count > 0
            ? added.ToImmutable()
            : throw new InvalidOperationException(
                $"The person changed by {effect.GetType().Name} is not in the register."
            );
    }

    /// <summary>
    /// Returns the rows that an edit adds. On each day that has the <paramref name="seen"/> value, the <paramref name="wanted"/> value
    /// replaces it. With a start day the edit is a change from that day; without one it corrects all days. A later day with a different
    /// value keeps it. Empty if nothing changes.
    /// </summary>
    public static ImmutableArray<MemberRow> BuildEditRows(
        IReadOnlyList<MemberRow> rows,
        MemberRecord seen,
        MemberRecord wanted,
        DateOnly? from,
        Instant recordedAt,
        string cause
    )
    {
        var fields = MemberField.DifferingFields(seen, wanted);
        var added = ImmutableArray.CreateBuilder<MemberRow>();
        if (rows.Count == 0 || fields.IsEmpty)
            return [];
        foreach (var (record, begins, ends) in Stretches(rows, from ?? rows.Min(row => row.ValidFrom), recordedAt))
        {
            var changed = fields
                .Where(field => Equals(field.Read(record), field.Read(seen)))
                .Aggregate(record, (result, field) => field.Take(result, wanted));
            if (changed != record)
                AddOrExtend(added, new MemberRow(changed, begins, ends, recordedAt, cause));
        }
        return added.ToImmutable();
    }

    /// <summary>Returns the rows that move a person along with the mergers of their cells, also for days that were entered earlier.</summary>
    public static ImmutableArray<MemberRow> FollowMergers(
        IReadOnlyList<MemberRow> rows,
        OrganisationDirectory directory,
        Instant now,
        string cause
    )
    {
        var before = MemberTimeline.From(rows, now);
        return before.FollowingMergers(directory).RowsSince(before, now, cause);
    }

    /// <summary>Returns the rows that move a person back from the successor to the cell that had ended.</summary>
    public static ImmutableArray<MemberRow> LeaveSuccessor(
        IReadOnlyList<MemberRow> rows,
        Organisation ended,
        Instant now,
        string cause
    )
    {
        var before = MemberTimeline.From(rows, now);
        if (ended.Dissolved is not { } lastDay || before.On(lastDay)?.Cell != ended.Id)
            return [];
        return before
            .Change(
                lastDay.AddDays(1),
                record => record.Cell == ended.Successor,
                record => record with { Cell = ended.Id }
            )
            .RowsSince(before, now, cause);
    }

    /// <summary>Checks whether a cell counts the person on at least one day from the given date on.</summary>
    public static bool IsCountedSince(IReadOnlyList<MemberRow> rows, OrganisationId cell, DateOnly day, Instant now) =>
        KnownStretches(rows, now).Any(known => known.Record.IsMember && known.Record.Cell == cell && !(known.To < day));

    /// <summary>
    /// Returns all stretches of a person's history in date order. Days without a record are left out.
    /// </summary>
    internal static IEnumerable<(MemberRecord Record, DateOnly From, DateOnly? To)> KnownStretches(
        IReadOnlyList<MemberRow> rows,
        Instant at
    ) => rows.Count == 0 ? [] : Stretches(rows, rows.Min(row => row.ValidFrom), at);

    /// <summary>Returns the stretches from a start day on. A stretch is a run of days with the same record.</summary>
    /// <param name="last">an additional border: a new stretch begins after this day</param>
    internal static IEnumerable<(MemberRecord Record, DateOnly From, DateOnly? To)> Stretches(
        IReadOnlyCollection<MemberRow> known,
        DateOnly start,
        Instant recordedAt,
        DateOnly? last = null
    )
    {
        var borders = known
            .SelectMany(row => row.ValidTo is { } to ? new[] { row.ValidFrom, to.AddDays(1) } : [row.ValidFrom])
            .Concat(last is { } end ? [end.AddDays(1)] : [])
            .Where(day => day > start)
            .Append(start)
            .Distinct()
            .Order()
            .ToArray();
        for (var i = 0; i < borders.Length; i++)
            if (AsOf(known, borders[i], recordedAt) is { } record)
                yield return (record, borders[i], i + 1 < borders.Length ? borders[i + 1].AddDays(-1) : null);
    }

    /// <summary>Adds a row, or extends the previous row if it is adjacent and has the same record.</summary>
    internal static void AddOrExtend(ImmutableArray<MemberRow>.Builder added, MemberRow row)
    {
        if (
            added.Count > 0
            && added[^1].Record == row.Record
            && added[^1].ValidTo is { } end
            && end.AddDays(1) == row.ValidFrom
        )
            added[^1] = added[^1] with { ValidTo = row.ValidTo };
        else
            added.Add(row);
    }
}
