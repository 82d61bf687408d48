using System.Collections.Concurrent;
using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>The history of everybody who was ever in the register. It gives the members on any day, and who joined and left.</summary>
public sealed class MemberBook
{
    /// <summary>Up to this many changed people are kept in a separate list before the whole book is rebuilt.</summary>
    private const int MaxPendingChanges = 2_000;

    /// <summary>The number of cached periods. A board asks for two periods, for one organisation after another.</summary>
    private const int MaxCachedPeriods = 24;

    // `newer` has the histories of the `changed` people, and replaces theirs in `settled`. In both arrays, the spans of
    // one person are adjacent and in date order.
    private readonly ImmutableArray<CountedMember> settled,
        newer;
    private readonly ImmutableHashSet<PersonId> changed;
    private readonly Lazy<FrozenDictionary<OrganisationId, DateOnly>> firstDayByCell;
    private readonly ConcurrentDictionary<FigurePeriod, PeriodMembers> periods = new();

    public static readonly MemberBook Empty = new([], [], []);

    private MemberBook(
        ImmutableArray<CountedMember> settled,
        ImmutableHashSet<PersonId> changed,
        ImmutableArray<CountedMember> newer
    )
    {
        this.settled = settled;
        this.changed = changed;
        this.newer = newer;
        firstDayByCell = new(FindFirstDayByCell);
    }

    /// <param name="spans">the spans of one person must be adjacent and in date order</param>
    public static MemberBook From(IEnumerable<CountedMember> spans) => new([.. spans], [], []);

    /// <summary>Returns the book with new histories for some people.</summary>
    /// <param name="people">the people whose histories changed</param>
    /// <param name="spans">their whole histories now</param>
    public MemberBook WithHistories(IReadOnlyCollection<PersonId> people, IEnumerable<CountedMember> spans)
    {
        if (people.Count == 0)
            return this;
        var updatedPeople = people.ToHashSet();
        ImmutableArray<CountedMember> pending =
        [
            .. newer.Where(member => !updatedPeople.Contains(member.Person)),
            .. spans,
        ];
        var allChanged = changed.Union(updatedPeople);
        return allChanged.Count <= MaxPendingChanges
            ? new(settled, allChanged, pending)
            : new([.. settled.Where(member => !allChanged.Contains(member.Person)), .. pending], [], []);
    }

    /// <summary>Everybody who is a member on a day, once.</summary>
    public IEnumerable<CountedMember> On(DateOnly day) => AllSpans().Where(span => span.Covers(day) && span.Counts);

    /// <summary>Returns the membership changes in a period, and the members at its end.</summary>
    public PeriodMembers ForPeriod(FigurePeriod period)
    {
        if (periods.TryGetValue(period, out var known))
            return known;
        if (periods.Count >= MaxCachedPeriods)
            periods.Clear();
        return periods[period] = PeriodMembers.From(this, period);
    }

    /// <summary>
    /// Returns the first day on which the register has full members of any of these cells, or null. Earlier numbers are unknown.
    /// </summary>
    public DateOnly? FirstKnownDay(IEnumerable<OrganisationId> cells)
    {
        DateOnly? first = null;
        foreach (var cell in cells)
            if (firstDayByCell.Value.TryGetValue(cell, out var day) && !(first <= day))
                first = day;
        return first;
    }

    /// <summary>
    /// Returns the moves of a period, in no order. People on their cell's first list do not count as arrivals. People who first appear on a
    /// later list do, unless they were admitted in the period.
    /// </summary>
    public ImmutableArray<MemberMove> Moves(FigurePeriod period)
    {
        var moves = ImmutableArray.CreateBuilder<MemberMove>();
        AddMoves(settled, changed, period, moves);
        AddMoves(newer, [], period, moves);
        return moves.ToImmutable();
    }

    /// <summary>Returns the people whose admission was decided in the period, each in the cell that counted them first.</summary>
    public IEnumerable<(CountedMember Who, DateOnly Day)> Decided(FigurePeriod period)
    {
        var last = default((PersonId, DateOnly));
        foreach (var span in AllSpans())
        {
            // between the decision and the ceremony the person is still an applicant
            var awaitsCeremony = span.State == MemberStates.Applicant && span.To == DateOnly.MaxValue;
            if (
                !(span.Counts || awaitsCeremony)
                || span.DecisionDate is not { } day
                || !period.Covers(day)
                || last == (span.Person, day)
            )
                continue;
            last = (span.Person, day);
            yield return (span, day);
        }
    }

    /// <summary>Returns the probationary members who became full members in the period, as they were from that day.</summary>
    public IEnumerable<CountedMember> MadeFull(FigurePeriod period)
    {
        CountedMember? before = null;
        foreach (var span in AllSpans())
        {
            var wasProbationary = before?.Person == span.Person && before.State == MemberStates.Probationary;
            if (wasProbationary && span is { State: MemberStates.Official, Counts: true } && period.Covers(span.From))
                yield return span;
            before = span;
        }
    }

    private IEnumerable<CountedMember> AllSpans() =>
        changed.IsEmpty ? settled : settled.Where(member => !changed.Contains(member.Person)).Concat(newer);

    private FrozenDictionary<OrganisationId, DateOnly> FindFirstDayByCell()
    {
        var first = new Dictionary<OrganisationId, DateOnly>();
        foreach (var member in AllSpans())
            if (
                member.State == MemberStates.Official
                && member.Counts
                && (!first.TryGetValue(member.Cell, out var day) || member.From < day)
            )
                first[member.Cell] = member.From;
        return first.ToFrozenDictionary();
    }

    private void AddMoves(
        ImmutableArray<CountedMember> spans,
        ImmutableHashSet<PersonId> without,
        FigurePeriod period,
        ImmutableArray<MemberMove>.Builder moves
    )
    {
        var all = spans.AsSpan();
        for (var at = 0; at < all.Length; )
        {
            var end = at + 1;
            while (end < all.Length && all[end].Person == all[at].Person)
                end++;
            if (without.IsEmpty || !without.Contains(all[at].Person))
                AddMovesOf(all[at..end], period, moves);
            at = end;
        }
    }

    private void AddMovesOf(
        ReadOnlySpan<CountedMember> history,
        FigurePeriod period,
        ImmutableArray<MemberMove>.Builder moves
    )
    {
        // the last span in which the person was counted
        CountedMember? last = null;
        for (var at = 0; at < history.Length; at++)
        {
            var current = history[at];
            var before = at > 0 ? history[at - 1] : null;
            if (current.Counts)
            {
                if (last is not { } previous || previous.JoinDate != current.JoinDate && before?.Counts == false)
                    AddArrival(current, last is not null, period, moves);
                else if (before?.Counts == false)
                    Add(
                        new(
                            current,
                            current.From,
                            MemberStates.HasEnded(before.State) || before.State == MemberStates.Out
                                ? MemberMoves.Restored
                                : MemberMoves.Arrived,
                            null,
                            current.Cell
                        )
                    );
                else if (previous.Cell != current.Cell)
                    Add(new(current, current.From, MemberMoves.Moved, previous.Cell, current.Cell));
                last = current;
            }
            else if (before is { Counts: true } leaver)
                Add(new(leaver, current.From, MemberMoves.KindOfDeparture(current), leaver.Cell, null));
        }

        void Add(MemberMove move)
        {
            if (period.Covers(move.Day))
                moves.Add(move);
        }
    }

    /// <summary>Adds the move for a person who is counted for the first time, or again after a new admission.</summary>
    private void AddArrival(
        CountedMember current,
        bool isReadmitted,
        FigurePeriod period,
        ImmutableArray<MemberMove>.Builder moves
    )
    {
        var joined = current.Joined ?? new KnownDay(current.From);
        // if only the year of the ceremony is known, it cannot be assigned to a half-year
        if (period.Covers(joined.First) && period.Covers(joined.Last))
            moves.Add(new(current, joined.First, MemberMoves.Admitted, null, current.Cell));
        else if (
            joined.Last < current.From
            && period.Covers(current.From)
            && (isReadmitted || firstDayByCell.Value.GetValueOrDefault(current.Cell, current.From) < current.From)
        )
            moves.Add(new(current, current.From, MemberMoves.Arrived, null, current.Cell));
    }
}
