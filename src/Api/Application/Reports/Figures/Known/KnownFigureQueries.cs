using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Meetings;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Figures.Known;

/// <summary>Gives the <see cref="KnownFigure"/>s of an organisation and its units, as the report forms and the dashboard count them.</summary>
[Singleton]
public sealed class KnownFigureQueries(
    FormReports forms,
    MemberBookCache members,
    FigureStore figureStore,
    MeetingStore meetings,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private delegate FigureNumber Counter(KnownFigure figure, OrganisationId unit);

    /// <summary>The figures that are available for a period.</summary>
    public ImmutableArray<KnownFigure> Catalogue(FigurePeriod period)
    {
        var current = referenceData.Current;
        return KnownFigure.All(
            FormBands.ReadFromRules(current.Rules, period.Last, current.Province),
            FormReports.Grades(current, period)
        );
    }

    /// <summary>Returns null if the viewer may not see the organisation.</summary>
    /// <param name="ids">those that the period's catalogue does not have are left out</param>
    /// <param name="units">null: the units directly below. Units outside the organisation are left out</param>
    public async Task<KnownFiguresView?> FindAsync(
        Viewer viewer,
        OrganisationId organisation,
        FigurePeriod period,
        IEnumerable<string> ids,
        Language language,
        IEnumerable<OrganisationId>? units = null,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        return FigureQueries.UnitOf(viewer, organisation.Value, context) is null
            ? null
            : await ReadUncheckedAsync(organisation, period, ids, units, context, cancel);
    }

    /// <summary>
    /// Reads the figures without checking the viewer's access. The caller shows only the values of units that the
    /// viewer sees.
    /// </summary>
    internal async Task<KnownFiguresView> ReadUncheckedAsync(
        OrganisationId organisation,
        FigurePeriod period,
        IEnumerable<string> ids,
        IEnumerable<OrganisationId>? units,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var tree = context.Organisations;
        var on = period.Last < context.Today ? period.Last : context.Today;
        var catalogue = Catalogue(period);
        KnownFigure[] figures = [.. ids.SelectMany(id => catalogue.Where(figure => figure.Id == id))];
        var book = figures.Length == 0 ? MemberBook.Empty : await members.CurrentAsync(cancel);
        var counters = new Dictionary<FigureSource, Counter>();
        foreach (var source in figures.Select(figure => figure.Source).Distinct())
            counters[source] = await CounterAsync(source, organisation, period, book, context, cancel);

        units ??= tree.ChildrenAt(organisation, on)
            .Where(child => tree.Get(child).Exists(on))
            .Order(TreePosition.OrderIn(tree, on));
        return new(
            context.Organisation(organisation),
            on,
            [
                .. figures.Select(figure => new KnownFigureView(
                    figure.Id,
                    context.Say(figure.Name),
                    context.Say(WhenOf(figure, period, on)),
                    ValueOf(figure, organisation)
                )),
            ],
            [
                .. units
                    .Where(unit => tree.Find(unit) is not null && IsWithin(unit))
                    .Select(unit => new KnownUnitView(
                        context.Organisation(unit),
                        [.. figures.Select(figure => ValueOf(figure, unit))]
                    )),
            ]
        );

        bool IsWithin(OrganisationId unit) =>
            tree.IsWithin(unit, organisation, on) || tree.IsWithin(unit, organisation, context.Today);

        KnownValue ValueOf(KnownFigure figure, OrganisationId unit)
        {
            var number = period.First <= on ? counters[figure.Source](figure, unit) : FigureNumber.Unknown;
            var isOfMeetings = figure.Source is FigureSource.Meetings or FigureSource.Attendance;
            if (context.IsNotInUse(isOfMeetings ? Figure.Rhythm : figure.Id, number.N, unit))
                return new(null, null, context.Say(FiguresInUse.NotInUse)) { NotInUse = true };
            var isOfEvents = figure.IsFlow && !isOfMeetings && number.IsKnown;
            return new(number.N, number.Of, context.Say(number.Words))
            {
                IsPartial = isOfEvents && book.FirstKnownDay(tree.WithinAt(unit, on)) > period.First,
            };
        }
    }

    private static Text WhenOf(KnownFigure figure, FigurePeriod period, DateOnly on) =>
        figure switch
        {
            { IsOfRatings: true } => FigurePeriod.Year(RatingForm.YearOf(period)).Name,
            { IsFlow: true } => period.Until(on).Name,
            _ => new($"ngày {on.Print()}", $"on {on.Print()}"),
        };

    private async Task<Counter> CounterAsync(
        FigureSource source,
        OrganisationId top,
        FigurePeriod period,
        MemberBook book,
        ViewContext context,
        CancellationToken cancel
    ) =>
        source switch
        {
            FigureSource.Forms => await FormsCounterAsync(period, cancel),
            FigureSource.Cells => CellsCounter(period.Until(context.Today).Last, context.Organisations),
            FigureSource.MadeFull => MadeFullCounter(book, period.Until(context.Today), context.Organisations),
            FigureSource.Meetings => await MeetingsCounterAsync(top, period, context),
            FigureSource.Attendance => await AttendanceCounterAsync(top, period, context, cancel),
        };

    private async Task<Counter> FormsCounterAsync(FigurePeriod period, CancellationToken cancel)
    {
        var reports = await forms.ReadAsync(period, cancel);
        return (figure, unit) =>
        {
            var lines = reports.GetFigures(unit);
            var sum = new FormRow(null, figure.Name) { Sum = figure.Lines }.GetNumber(lines);
            return figure.SubtractedLine is { } less ? new(sum.DifferenceSince(lines.GetValueOrDefault(less))) : sum;
        };
    }

    private static Counter CellsCounter(DateOnly on, OrganisationDirectory tree) =>
        (_, unit) =>
            tree.Get(unit).Exists(on)
                ? TreeCounts.Count(unit, tree, on, ImmutableDictionary<OrganisationId, CellProfile>.Empty)[Figure.Cells]
                : FigureNumber.Unknown;

    private static Counter MadeFullCounter(MemberBook book, FigurePeriod days, OrganisationDirectory tree)
    {
        var madeFull = new ByUnit<CountedMember>(book.MadeFull(days), member => tree.PathAt(member.Cell, member.From));
        return (_, unit) =>
            FigureNumber.FromEvents(
                madeFull[tree.PathAt(unit, days.Last)].Count,
                days,
                book.FirstKnownDay(tree.WithinAt(unit, days.Last))
            );
    }

    /// <summary>Counts the monthly meetings that were held, out of those that the cells had to hold.</summary>
    private async Task<Counter> MeetingsCounterAsync(OrganisationId top, FigurePeriod period, ViewContext context)
    {
        var tree = context.Organisations;
        var today = context.Today;
        var owed = await figureStore.OwedAsync(tree.PathPrefixAt(top, today), PeriodsIn(period, months: 1), today);
        return (_, unit) =>
            FigureNumber.Sum(
                from month in owed.Values
                from meeting in month[tree.PathAt(unit, today)]
                select new FigureNumber(meeting.IsHeld ? 1 : 0, 1)
            );
    }

    /// <summary>Counts the members present, out of those expected, over the monthly and thematic meetings.</summary>
    private async Task<Counter> AttendanceCounterAsync(
        OrganisationId top,
        FigurePeriod period,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var tree = context.Organisations;
        var definitions = referenceData.Current.Definitions;
        var found = await meetings.ListAsync(
            (context.Viewer with { HidesRestricted = true }).ForReads(),
            tree.PathPrefixAt(top, context.Today),
            [
                .. definitions.ProceduresFeeding(FigureFeed.RegularMeetings),
                .. definitions.ProceduresFeeding(FigureFeed.ThematicMeetings),
            ],
            [.. PeriodsIn(period, months: 1).Concat(PeriodsIn(period, months: 3)).Select(owed => owed.Id)],
            cancel
        );
        var held = new ByUnit<PeriodMeeting>(found.Where(meeting => meeting.Expected > 0), meeting =>
            tree.PathAt(meeting.Cell, context.Today)
        );
        return (_, unit) =>
            FigureNumber.Sum(
                held[tree.PathAt(unit, context.Today)]
                    .Select(meeting => new FigureNumber(meeting.Attended, meeting.Expected))
            );
    }

    /// <summary>Returns the months that begin in the period, or the quarters that lie wholly in it.</summary>
    private static IEnumerable<Period> PeriodsIn(FigurePeriod period, int months)
    {
        for (var start = new DateOnly(period.First.Year, 1, 1); start <= period.Last; start = start.AddMonths(months))
        {
            var candidate = MeetingPeriods.GetPeriod(start, months);
            if (period.Covers(start) && (months == 1 || period.Covers(candidate.End)))
                yield return candidate;
        }
    }
}
