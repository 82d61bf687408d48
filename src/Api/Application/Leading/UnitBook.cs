using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Api.Application.Figures;
using Procedures.Api.Storage.Figures;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Application.Leading;

/// <summary>The figures of a unit and of each unit below it, from the register and the cases. They are the same for every viewer.</summary>
internal sealed class UnitBook(RegisterFigures register, DateOnly today)
{
    /// <summary>A cache that all books share. It is valid while the register caches the period and the tree is unchanged.</summary>
    private static readonly ConditionalWeakTable<PeriodMembers, Ceremonies> Kept = [];

    private readonly ConcurrentDictionary<OrganisationId, UnitFigure[]> figures = [];

    private readonly ConcurrentDictionary<OrganisationId, DateOnly?> beginnings = [];

    /// <summary>When it was counted.</summary>
    public required Instant At { get; init; }

    public required UnitMeetingBook Meetings { get; init; }

    /// <summary>This year's targets for admissions.</summary>
    public required IReadOnlyDictionary<OrganisationId, long> Targets { get; init; }

    /// <summary>This year's admissions where somebody typed or locked them. They win over the register, as on the board.</summary>
    public required IReadOnlyDictionary<OrganisationId, (long? Number, Text Source)> Reported { get; init; }

    /// <summary>The open proposals of the last twelve months, by each unit's path.</summary>
    public required ILookup<string, FigureCase> OpenProposals { get; init; }

    public required UnitRatings Ratings { get; init; }

    private OrganisationDirectory Tree => register.Tree;

    private FigurePeriod YearSoFar => FigurePeriod.YearTo(today);

    public UnitFigure Find(OrganisationId unit, string figure) => Of(unit).First(found => found.Id == figure);

    public IReadOnlyList<UnitFigure> Of(OrganisationId unit) => figures.GetOrAdd(unit, CountAll);

    /// <summary>The days of the ceremonies. A cell counts where it belonged on that day.</summary>
    public IEnumerable<DateOnly> Admissions(OrganisationId unit, FigurePeriod period) => AdmissionsByUnit(period)[unit];

    /// <param name="count">the number of admissions, if the caller has counted them already</param>
    public UnitFigure Admitted(OrganisationId unit, FigurePeriod period, int? count = null)
    {
        var begins = beginnings.GetOrAdd(unit, id => register.Begins(id, YearSoFar));
        var days = period.Until(today);
        var number = FigureNumber.OfEvents(count ?? Admissions(unit, days).Count(), days, begins);
        return new(
            Figure.Admitted,
            Figure.Find(Figure.Admitted)!.Name,
            number,
            FigureQueries.ListAddress(Figure.Admitted, unit, period)
        )
        {
            Direction = 1,
            Period = $"{period.First.Year}",
            Note = number.IsKnown && begins > period.First ? FigureNumber.Partial : null,
        };
    }

    public IEnumerable<OrganisationId> WithoutSecretary(OrganisationId unit) =>
        from id in Tree.WithinAt(unit, today)
        let role = OrganisationTypes.IsCell(Tree.TypeAt(id, today)) ? Roles.CellSecretary : Roles.CommitteeSecretary
        where Tree.Get(id).Exists(today) && !Tree.PostAt(id, role, today).Any()
        select id;

    private UnitFigure[] CountAll(OrganisationId unit) =>
        [
            Meetings.Met(unit, Meetings.LastMonth),
            Meetings.PausedFigure(unit),
            AgainstTarget(unit),
            Ratings.BestOf(unit, Tree.PathAt(unit, today)),
            Proposals(unit),
            NoSecretary(unit),
            VacantSeats(unit),
        ];

    private UnitFigure AgainstTarget(OrganisationId unit)
    {
        var figure = Admitted(unit, YearSoFar.TargetYear);
        if (Reported.TryGetValue(unit, out var reported))
            figure = figure with { Number = new(reported.Number), Note = reported.Source, Address = null };
        var target = Targets.GetValueOrDefault(unit);
        return figure with
        {
            Name = new($"Kết nạp năm {today.Year}", $"Admitted in {today.Year}"),
            Number = new(figure.Number.N, target > 0 ? target : null),
        };
    }

    private UnitFigure Proposals(OrganisationId unit)
    {
        var list = FigureQueries.ListAddress(Figure.Proposals, unit, new(Meetings.Months[0].Start, today));
        var count = OpenProposals[Tree.PathAt(unit, today)].Count();
        return new(
            UnitFigure.OpenProposals,
            new("Kiến nghị chưa trả lời", "Proposals without an answer"),
            new(count),
            $"{list}&missing=true"
        );
    }

    private UnitFigure NoSecretary(OrganisationId unit) =>
        new(
            UnitFigure.NoSecretary,
            new("Tổ chức khuyết bí thư", "Organisations without a secretary"),
            new(WithoutSecretary(unit).Count()),
            $"/units/{unit}/lists/{UnitFigure.NoSecretary}"
        );

    private UnitFigure VacantSeats(OrganisationId unit)
    {
        var isKnown = Tree.WithinAt(unit, today).Any(register.Seats.ContainsKey);
        var number = isKnown ? new(register.Vacancies(unit, today).Count()) : FigureNumber.Unknown;
        return new(
            Figure.VacantSeats,
            Figure.Find(Figure.VacantSeats)!.Name,
            number,
            FigureQueries.ListAddress(Figure.VacantSeats, unit, YearSoFar.TargetYear)
        );
    }

    private ILookup<OrganisationId, DateOnly> AdmissionsByUnit(FigurePeriod period)
    {
        var members = register.Members.In(period);
        if (Kept.TryGetValue(members, out var kept) && kept.Tree == Tree)
            return kept.Days;
        var days = members
            .Moves.Where(move => move.Kind == MemberMoves.Admitted && Tree.Find(move.Cell) is not null)
            .SelectMany(
                move => Tree.AncestorsAt(move.Cell, move.Day).Prepend(move.Cell),
                (move, unit) => (unit, move.Day)
            )
            .ToLookup(pair => pair.unit, pair => pair.Day);
        Kept.AddOrUpdate(members, new(Tree, days));
        return days;
    }

    private sealed record Ceremonies(OrganisationDirectory Tree, ILookup<OrganisationId, DateOnly> Days);
}
