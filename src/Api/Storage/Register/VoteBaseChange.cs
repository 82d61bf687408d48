using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>A change, from a given day, in who votes in a body or in an organisation's powers.</summary>
/// <param name="Body">null: the organisation's competence changes</param>
public sealed record VoteBaseChange(OrganisationId Organisation, string? Body, DateOnly From)
{
    private static readonly string[] CompetenceFlags =
    [
        OrganisationFlags.DelegatedToAdmit,
        OrganisationFlags.NoStandingCommittee,
    ];

    /// <summary>The bases that change when rows are added to a person's history.</summary>
    /// <param name="firstLists">without them, a cell's votes on days before its first list are left out</param>
    public static VoteBaseChange[] ListForMember(
        IReadOnlyCollection<MemberRow> history,
        IReadOnlyCollection<MemberRow> added,
        OrganisationDirectory directory,
        Instant now,
        FirstLists? firstLists = null
    )
    {
        if (added.Count == 0)
            return [];
        List<MemberRow> before = [.. history];
        List<MemberRow> after = [.. history, .. added];
        BodyMember[] seats = [.. directory.AllSeatsOf(after[0].Person)];
        var firstDay = after.Min(row => row.ValidFrom);
        var changes = new List<VoteBaseChange>();
        foreach (var day in DaysToCount(after, seats, directory))
        {
            // a vote on an earlier day reads the first record, so that is the day from which the register changes
            var since = day < firstDay ? firstDay : day;
            var cells = VoterChanges.FindAffectedCells(RecordForRoll(before, day), RecordForRoll(after, day), day);
            changes.AddRange(cells.Select(cell => new VoteBaseChange(cell, Bodies.CellMeeting, since)));
            changes.AddRange(
                from seat in seats
                where
                    seat.Covers(day)
                    && VoterChanges.AffectsCommittee(seat, RecordForSeat(before, day), RecordForSeat(after, day))
                select new VoteBaseChange(seat.Organisation, seat.Body, day)
            );
        }
        return Earliest(changes);

        MemberRecord? RecordForRoll(List<MemberRow> rows, DateOnly day) =>
            MemberHistory.AsOf(rows, day, now) ?? firstLists?.RecordOf(rows, day, directory, now);

        MemberRecord? RecordForSeat(List<MemberRow> rows, DateOnly day) => DaysBeforeRegister.KnownOn(rows, day, now);
    }

    /// <summary>
    /// Returns the days on which the person's right to vote may change. Between two of them, every vote counts the
    /// person in the same way.
    /// </summary>
    private static IEnumerable<DateOnly> DaysToCount(
        List<MemberRow> rows,
        BodyMember[] seats,
        OrganisationDirectory directory
    )
    {
        var periods = rows.Select(row => (row.ValidFrom, row.ValidTo))
            .Concat(seats.Select(seat => (seat.From, seat.To)));
        var dates = rows.SelectMany(row =>
            new[]
            {
                row.Record.JoinDate,
                row.Record.OfficialDate,
                row.Record.VotingFrom,
                directory.Find(row.Cell)?.Founded,
            }
        );
        return BoundaryDays(periods).Union(dates.OfType<DateOnly>());
    }

    /// <param name="seats">each is new, or replaces the seat that begins on the same day</param>
    public static VoteBaseChange[] ListForSeats(IEnumerable<BodyMember> seats, OrganisationDirectory before)
    {
        var changes = new List<VoteBaseChange>();
        foreach (var holding in seats.GroupBy(seat => (seat.Organisation, seat.Body, seat.Person)))
        {
            var (organisation, body, person) = holding.Key;
            BodyMember[] held =
            [
                .. before.SeatsAt(organisation).Where(seat => seat.Body == body && seat.Person == person),
            ];
            BodyMember[] wanted = [.. holding.Reverse().UnionBy(held, seat => seat.From)];
            var days = BoundaryDays(held.Concat(wanted).Select(seat => (seat.From, seat.To)))
                .Where(day => held.Any(seat => seat.Covers(day)) != wanted.Any(seat => seat.Covers(day)));
            changes.AddRange(days.Select(day => new VoteBaseChange(organisation, body, day)));
        }
        return Earliest(changes);
    }

    /// <summary>
    /// Returns the changes that are caused by moves, mergers, and changes of type or powers. A new organisation changes
    /// no vote.
    /// </summary>
    public static VoteBaseChange[] ListForTree(OrganisationDirectory before, OrganisationDirectory after)
    {
        var changes = new List<VoteBaseChange>();
        foreach (var updated in after.All)
        {
            if (before.Find(updated.Id) is not { } old || ReferenceEquals(old, updated))
                continue;

            var days = BoundaryDays(PeriodsOf(old).Concat(PeriodsOf(updated)));
            foreach (var day in days.Where(day => old.Exists(day) || updated.Exists(day)))
            {
                if (PowersOf(before, old.Id, day) != PowersOf(after, old.Id, day))
                    changes.Add(new(old.Id, Body: null, day));
            }
            if (old.Successor == updated.Successor)
                continue;

            var merged = updated.Successor is null ? old : updated;
            var firstDay = merged.Dissolved!.Value.AddDays(1);
            changes.Add(new(old.Id, Body: null, firstDay));
            if (OrganisationTypes.IsCell(after.TypeAt(merged.Successor!.Value, firstDay)))
                changes.Add(new(merged.Successor.Value, Bodies.CellMeeting, firstDay));
        }
        return Earliest(changes);
    }

    /// <summary>Keeps only the earliest change for each body.</summary>
    public static VoteBaseChange[] Earliest(IEnumerable<VoteBaseChange> changes) =>
        [.. changes.OrderBy(change => change.From).DistinctBy(change => (change.Organisation, change.Body))];

    private static (OrganisationId? Parent, string Type, string Flags) PowersOf(
        OrganisationDirectory directory,
        OrganisationId organisation,
        DateOnly day
    ) =>
        (
            directory.ParentAt(organisation, day),
            directory.TypeAt(organisation, day),
            string.Join(',', CompetenceFlags.Where(flag => directory.HasFlag(organisation, flag, day)))
        );

    private static IEnumerable<(DateOnly From, DateOnly? To)> PeriodsOf(Organisation organisation) =>
        [
            .. organisation.Parents.Select(row => (row.From, row.To)),
            .. organisation.Types.Concat(organisation.Flags).Select(row => (row.From, row.To)),
        ];

    /// <summary>The days on which a period begins, or no longer holds.</summary>
    private static IEnumerable<DateOnly> BoundaryDays(IEnumerable<(DateOnly From, DateOnly? To)> periods) =>
        periods
            .SelectMany(period => new[] { period.From, period.To < DateOnly.MaxValue ? period.To?.AddDays(1) : null })
            .OfType<DateOnly>()
            .Distinct();
}
