using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>What the units have entered about the admissions of a year.</summary>
/// <param name="Reported">the numbers that somebody typed or locked. They take precedence over the register, as on the
/// board</param>
internal sealed record AdmissionEntries(
    FigurePeriod Year,
    IReadOnlyDictionary<OrganisationId, long> Targets,
    IReadOnlyDictionary<OrganisationId, (long? Number, Text Source)> Reported
);

/// <summary>The figures of a unit and of each unit below it, from the register and the cases. They are the same for every viewer.</summary>
internal sealed class UnitMetrics(RegisterFigures register, DateOnly today)
{
    /// <summary>A shared cache. It is valid while the register caches the period and the tree is unchanged.</summary>
    private static readonly ConditionalWeakTable<PeriodMembers, Ceremonies> CeremonyCache = [];

    private readonly ConcurrentDictionary<OrganisationId, UnitFigure[]> figures = [];

    private readonly ConcurrentDictionary<OrganisationId, UnitFigure> lastYearFigures = [];

    private readonly ConcurrentDictionary<OrganisationId, double?[]> monthlyAdmissions = [];

    private readonly ConcurrentDictionary<OrganisationId, DateOnly?> registerStarts = [];

    public required MeetingMetrics Meetings { get; init; }

    public required Thresholds Thresholds { get; init; }

    public required AdmissionEntries ThisYear { get; init; }

    public required AdmissionEntries LastYear { get; init; }

    /// <summary>The open proposals of the last twelve months, by each unit's path.</summary>
    public required ByUnit<FigureCase> OpenProposals { get; init; }

    public required UnitRatings Ratings { get; init; }

    private OrganisationDirectory Tree => register.Tree;

    private FigurePeriod YearSoFar => FigurePeriod.YearTo(today);

    public UnitFigure Find(OrganisationId unit, string figure) => List(unit).First(found => found.Id == figure);

    public IReadOnlyList<UnitFigure> List(OrganisationId unit) => figures.GetOrAdd(unit, CountAll);

    /// <summary>Last year's admissions against last year's target.</summary>
    public UnitFigure AdmittedLastYear(OrganisationId unit) => lastYearFigures.GetOrAdd(unit, AgainstTarget, LastYear);

    /// <summary>The dates of the admission ceremonies. A cell counts where it belonged on that date.</summary>
    public IEnumerable<DateOnly> Admissions(OrganisationId unit, FigurePeriod period) => AdmissionsByUnit(period)[unit];

    /// <param name="count">the number of admissions, if the caller has counted them already</param>
    public UnitFigure Admitted(OrganisationId unit, FigurePeriod period, int? count = null)
    {
        var registerStart = RegisterStartOf(unit);
        var days = period.Until(today);
        var number = FigureNumber.FromEvents(count ?? Admissions(unit, days).Count(), days, registerStart);
        var isPartial = number.IsKnown && registerStart > period.First;
        return new(
            Figure.Admitted,
            Figure.Find(Figure.Admitted)!.Name,
            number,
            FigureQueries.ListAddress(Figure.Admitted, unit, period)
        )
        {
            Direction = 1,
            Period = $"{period.First.Year}",
            IsPartial = isPartial,
            Note = isPartial
                ? new Text(
                    $"có thể thiếu: sổ đảng viên có từ {registerStart.Print()}",
                    $"may be incomplete: the register begins on {registerStart.Print()}"
                )
                : null,
        };
    }

    /// <summary>The admissions of each of the last twelve whole months, the earliest first. Null before the register begins.</summary>
    public IReadOnlyList<double?> AdmittedByMonth(OrganisationId unit) =>
        monthlyAdmissions.GetOrAdd(unit, CountByMonth);

    public IEnumerable<OrganisationId> WithoutSecretary(OrganisationId unit) =>
        from id in Tree.WithinAt(unit, today)
        let role = OrganisationTypes.IsCell(Tree.TypeAt(id, today)) ? Roles.CellSecretary : Roles.CommitteeSecretary
        where Tree.Get(id).Exists(today) && !Tree.PostAt(id, role, today).Any()
        select id;

    private DateOnly? RegisterStartOf(OrganisationId unit) =>
        registerStarts.GetOrAdd(unit, id => register.FirstKnownDay(id, YearSoFar));

    private double?[] CountByMonth(OrganisationId unit)
    {
        var ceremonies = Admissions(unit, LastYear.Year).Concat(Admissions(unit, YearSoFar));
        var counts = ceremonies.CountBy(day => (day.Year, day.Month)).ToDictionary();
        return
        [
            .. from month in Meetings.Months
            let start = month.Start.AddMonths(-1)
            select RegisterStartOf(unit) <= start ? counts.GetValueOrDefault((start.Year, start.Month)) : (double?)null,
        ];
    }

    private UnitFigure[] CountAll(OrganisationId unit) =>
        [
            Meetings.Met(unit, Meetings.LastCompleteMonth),
            Meetings.OverdueFigure(unit),
            Meetings.PausedFigure(unit),
            AgainstTarget(unit, ThisYear),
            Ratings.BestOf(unit, Tree.PathAt(unit, today)),
            Proposals(unit),
            NoSecretary(unit),
            VacantSeats(unit),
        ];

    private UnitFigure AgainstTarget(OrganisationId unit, AdmissionEntries entries)
    {
        var year = entries.Year.First.Year;
        var figure = Admitted(unit, entries.Year);
        if (entries.Reported.TryGetValue(unit, out var reported))
            figure = figure with
            {
                Number = new(reported.Number),
                Note = reported.Source,
                Address = null,
                IsPartial = false,
            };
        var target = entries.Targets.GetValueOrDefault(unit);
        return figure with
        {
            Name = new($"Kết nạp năm {year}", $"Admitted in {year}"),
            Number = new(figure.Number.N, target > 0 ? target : null),
        };
    }

    private UnitFigure Proposals(OrganisationId unit)
    {
        var list = FigureQueries.ListAddress(Figure.Proposals, unit, new(Meetings.Months[0].Start, today));
        var count = OpenProposals[Tree.PathAt(unit, today)].Count;
        return new(
            UnitFigure.OpenProposals,
            new("Kiến nghị chưa trả lời", "Unanswered proposals"),
            new(count),
            $"{list}&missing=true"
        );
    }

    private UnitFigure NoSecretary(OrganisationId unit) =>
        new(
            UnitFigure.NoSecretary,
            new("Tổ chức khuyết bí thư", "Organisations without a secretary"),
            new(WithoutSecretary(unit).Count()),
            $"/figures/list/{UnitFigure.NoSecretary}?unit={unit}"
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
        var members = register.Members.ForPeriod(period);
        if (CeremonyCache.TryGetValue(members, out var cached) && cached.Tree == Tree)
            return cached.Days;
        var days = members
            .Moves.Where(move => move.Kind == MemberMoves.Admitted && Tree.Find(move.Cell) is not null)
            .SelectMany(
                move => Tree.AncestorsAt(move.Cell, move.Day).Prepend(move.Cell),
                (move, unit) => (unit, move.Day)
            )
            .ToLookup(pair => pair.unit, pair => pair.Day);
        CeremonyCache.AddOrUpdate(members, new(Tree, days));
        return days;
    }

    private sealed record Ceremonies(OrganisationDirectory Tree, ILookup<OrganisationId, DateOnly> Days);
}
