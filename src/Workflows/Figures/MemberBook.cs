using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>Everybody whom the register has ever known, day after day: what was true on any day is read from it, and so is who came and who went.</summary>
public sealed class MemberBook
{
    /// <summary>So many changed people are kept beside the others before all of it is laid anew.</summary>
    private const int Beside = 2_000;

    /// <summary>So many periods are remembered: a board asks for two of them, for one organisation after the other.</summary>
    private const int Remembered = 24;

    // stretches of one person lie together, in the order of their days
    private readonly ImmutableArray<CountedMember> settled,
        newer;
    private readonly ImmutableHashSet<PersonId> changed;
    private readonly Lazy<FrozenDictionary<OrganisationId, DateOnly>> begins;
    private readonly ConcurrentDictionary<FigurePeriod, PeriodMembers> periods = new();

    public static readonly MemberBook Empty = new([], [], []);

    private MemberBook(
        ImmutableArray<CountedMember> settled,
        ImmutableHashSet<PersonId> changed,
        ImmutableArray<CountedMember> newer
    )
    {
        (this.settled, this.changed, this.newer) = (settled, changed, newer);
        begins = new(FindBeginnings);
    }

    /// <param name="stretches">those of one person together, in the order of their days</param>
    public static MemberBook Of(IEnumerable<CountedMember> stretches) => new([.. stretches], [], []);

    /// <summary>The same where some people's histories have changed.</summary>
    /// <param name="people">whose</param>
    /// <param name="stretches">their whole histories now</param>
    public MemberBook With(IReadOnlyCollection<PersonId> people, IEnumerable<CountedMember> stretches)
    {
        if (people.Count == 0)
            return this;
        var known = people.ToHashSet();
        ImmutableArray<CountedMember> beside = [.. newer.Where(member => !known.Contains(member.Person)), .. stretches];
        var all = changed.Union(known);
        return all.Count <= Beside
            ? new(settled, all, beside)
            : new([.. settled.Where(member => !all.Contains(member.Person)), .. beside], [], []);
    }

    /// <summary>Everybody who is a member on a day, once.</summary>
    public IEnumerable<CountedMember> On(DateOnly day) =>
        Stretches().Where(member => member.Covers(day) && member.Counts);

    /// <summary>What happened in a period, and what there is at its end.</summary>
    public PeriodMembers In(FigurePeriod period)
    {
        if (periods.TryGetValue(period, out var known))
            return known;
        if (periods.Count >= Remembered)
            periods.Clear();
        return periods[period] = PeriodMembers.Of(this, period);
    }

    /// <summary>The first day on which the register knows the official members of any of these cells; null: of none. Of the days before nobody can say how many there were.</summary>
    public DateOnly? Begins(IEnumerable<OrganisationId> cells)
    {
        DateOnly? first = null;
        foreach (var cell in cells)
            if (begins.Value.TryGetValue(cell, out var day) && !(first <= day))
                first = day;
        return first;
    }

    /// <summary>Who came and who went, in no order. Whom the first list of his cell brought did neither; who was on a later one has arrived, unless he was admitted in these days.</summary>
    public ImmutableArray<MemberMove> Moves(FigurePeriod period)
    {
        var moves = ImmutableArray.CreateBuilder<MemberMove>();
        AddMoves(settled, changed, period, moves);
        AddMoves(newer, [], period, moves);
        return moves.ToImmutable();
    }

    /// <summary>Whose admission was decided in these days, in the cell that counted him first.</summary>
    public IEnumerable<(CountedMember Who, DateOnly Day)> Decided(FigurePeriod period)
    {
        var last = default((PersonId, DateOnly));
        foreach (var one in Stretches())
        {
            // between the decision and the ceremony he is still an applicant
            var awaitsCeremony = one.State == MemberStates.Applicant && one.To == DateOnly.MaxValue;
            if (
                !(one.Counts || awaitsCeremony)
                || one.DecisionDate is not { } day
                || !period.Covers(day)
                || last == (one.Person, day)
            )
                continue;
            last = (one.Person, day);
            yield return (one, day);
        }
    }

    private IEnumerable<CountedMember> Stretches() =>
        changed.IsEmpty ? settled : settled.Where(member => !changed.Contains(member.Person)).Concat(newer);

    private FrozenDictionary<OrganisationId, DateOnly> FindBeginnings()
    {
        var first = new Dictionary<OrganisationId, DateOnly>();
        foreach (var member in Stretches())
            if (
                member.State == MemberStates.Official
                && member.Counts
                && (!first.TryGetValue(member.Cell, out var day) || member.From < day)
            )
                first[member.Cell] = member.From;
        return first.ToFrozenDictionary();
    }

    private void AddMoves(
        ImmutableArray<CountedMember> stretches,
        ImmutableHashSet<PersonId> without,
        FigurePeriod period,
        ImmutableArray<MemberMove>.Builder moves
    )
    {
        var all = stretches.AsSpan();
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
        // as whom he was counted the last time
        CountedMember? last = null;
        for (var at = 0; at < history.Length; at++)
        {
            var (now, before) = (history[at], at > 0 ? history[at - 1] : (CountedMember?)null);
            if (now.Counts)
            {
                if (last is not { } was || was.JoinDate != now.JoinDate && before?.Counts == false)
                    Came(now, last is not null, period, moves);
                else if (before?.Counts == false)
                    Add(
                        new(
                            now,
                            now.From,
                            MemberStates.HasEnded(before.Value.State) || before.Value.State == MemberStates.Out
                                ? MemberMoves.Restored
                                : MemberMoves.Arrived,
                            null,
                            now.Cell
                        )
                    );
                else if (was.Cell != now.Cell)
                    Add(new(now, now.From, MemberMoves.Moved, was.Cell, now.Cell));
                last = now;
            }
            else if (before is { Counts: true } gone)
                Add(new(gone, now.From, MemberMoves.Going(now), gone.Cell, null));
        }

        void Add(MemberMove move)
        {
            if (period.Covers(move.Day))
                moves.Add(move);
        }
    }

    /// <summary>Somebody is counted for the first time, or anew after he has joined once more.</summary>
    private void Came(CountedMember now, bool again, FigurePeriod period, ImmutableArray<MemberMove>.Builder moves)
    {
        var joined = now.Joined ?? new KnownDay(now.From);
        // of a ceremony of which the year alone is known nobody can say in which half of it it was
        if (period.Covers(joined.First) && period.Covers(joined.Last))
            moves.Add(new(now, joined.First, MemberMoves.Admitted, null, now.Cell));
        else if (
            joined.Last < now.From
            && period.Covers(now.From)
            && (again || begins.Value.GetValueOrDefault(now.Cell, now.From) < now.From)
        )
            moves.Add(new(now, now.From, MemberMoves.Arrived, null, now.Cell));
    }
}
