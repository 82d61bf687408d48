using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Figures;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>Selects the unit, period and grouping of the board.</summary>
/// <param name="Unit">null: the highest unit that the viewer may see</param>
/// <param name="Period">2027, 2027-H1, 2027-01-01..2027-11-20; null or invalid: this year</param>
/// <param name="By">how the members are split: one of <see cref="FigureSplit.Dimensions"/></param>
public sealed record FigureQuery(int? Unit = null, string? Period = null, string? By = null);

/// <summary>Reads an organisation's figures. It shows only what viewers could count in their own lists.</summary>
[Singleton]
public sealed class FigureQueries(BoardFigures board, FigureEntries entries, FigureLockStore locks, ViewContexts views)
{
    /// <returns>null if the viewer may not see that unit</returns>
    public async Task<FigureBoardView?> BoardAsync(
        Viewer viewer,
        FigureQuery query,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        if (UnitOf(viewer, query.Unit, context) is not { } unit)
            return null;
        var period = PeriodOf(query.Period, context.Today);
        var unitFigures = await board.UnitAsync(unit, period, cancel);
        var (lockedBelow, reportingBelow) = await locks.CountLockedBelowAsync(unit, period, cancel);
        var grouping = QueryValues.OneOf("by", query.By, FigureSplit.Dimensions) ?? FigureSplit.ByUnit;
        FigureLineView[] lines =
        [
            .. unitFigures
                .Lines(Figure.All)
                .Where(line => IsNotInUse(line) || IsShown(line, unit, context))
                .Select(line =>
                    IsNotInUse(line) ? NotInUseView(line, context) : ToLineView(line, unit, period, context)
                ),
        ];
        if (GrowthOf(unitFigures, context) is { } growth)
            lines = [lines[0], growth, .. lines[1..]];
        return new(
            context.Organisation(unit),
            period.First,
            period.Last,
            context.Say(period.Name),
            period.Until(context.Today).Last,
            context.Now.InVietnam,
            unitFigures.Lock?.At.InVietnam,
            lockedBelow,
            reportingBelow,
            entries.CanEnter(viewer, unit),
            [.. lines.Where(line => !IsCellKindLine(line))],
            [.. lines.Where(IsCellKindLine)],
            grouping,
            await PartsAsync(unitFigures.Register, grouping, unit, period, context, cancel),
            lines.Any(line => line is { Id: Figure.Admitted, NotInUse: true })
                ? []
                : MonthlyTotals(unitFigures, period, context.Today)
        );

        // a typed or locked number is always shown
        bool IsNotInUse(FigureLine line) =>
            unitFigures.Lock is null && line.Source is null && context.IsNotInUse(line.Figure.Id, line.Now.N, unit);
    }

    /// <summary>The unit's ancestors that the viewer may see, the highest first.</summary>
    public IEnumerable<OrganisationReference> VisibleAncestors(Viewer viewer, int unit, Language language)
    {
        var context = views.Context(viewer, language);
        return context
            .Organisations.AncestorsAt(new(unit), context.Today)
            .Reverse()
            .Where(above => viewer.Sees(context.Organisations.PathPrefixAt(above, context.Today)))
            .Select(context.Organisation);
    }

    /// <summary>Returns the requested organisation, or by default the highest that the viewer sees; null if the viewer may not see it.</summary>
    public static OrganisationId? UnitOf(Viewer viewer, int? requested, ViewContext context)
    {
        if (requested is { } id)
        {
            var isVisible =
                context.Organisations.Find(new(id)) is not null
                && viewer.Sees(context.Organisations.PathPrefixAt(new(id), context.Today));
            return isVisible ? new OrganisationId(id) : null;
        }
        return viewer
            .Posts.Where(post => context.Organisations.Find(post.Organisation) is not null)
            .OrderBy(post => post.Path.Length)
            .ThenBy(post => post.Organisation)
            .Select(post => (OrganisationId?)post.Organisation)
            .FirstOrDefault();
    }

    public OrganisationId? UnitOf(Viewer viewer, int? requested, Language language) =>
        UnitOf(viewer, requested, views.Context(viewer, language));

    public static FigurePeriod PeriodOf(string? requested, DateOnly today)
    {
        if (string.IsNullOrEmpty(requested))
            return FigurePeriod.Year(today.Year);
        return FormPeriods.Parse(requested) is { } period && period.Last.AddYears(-10) < period.First
            ? period
            : throw RefusedQueryException.WrongValue("period", FormPeriods.Examples);
    }

    private static bool IsCellKindLine(FigureLineView line) =>
        line.Id.StartsWith(Figure.KindPrefix, StringComparison.Ordinal);

    /// <summary>How much the number of members has grown since the base year; null if nobody has entered a base year.</summary>
    private static FigureLineView? GrowthOf(UnitFigures unitFigures, ViewContext context)
    {
        if (
            FigureEntry.FindBaseline(unitFigures.Known.Period, unitFigures.Entries) is not { } baseEntry
            || unitFigures
                .Known.Resolve(Figure.Members, unitFigures.Entries)
                .Number.GrowthSince(new(baseEntry.Number), context.Language)
                is not { } growth
        )
            return null;
        var year = baseEntry.Period.First.Year;
        return new(
            Figure.Growth,
            context.Say($"Đảng viên so với năm {year}", $"Members compared with {year}"),
            context.Say(
                $"cuối năm {year} có {FigureNumber.FormatVietnamese(baseEntry.Number!.Value)}",
                $"{Numbers.Format(baseEntry.Number.Value).En} at the end of {year}"
            ),
            growth,
            null,
            null,
            null,
            null,
            baseEntry.Source,
            null
        );
    }

    /// <summary>Whether the register covers the members of a unit in a period. If not, their numbers are typed in.</summary>
    public async Task<bool> IsKnownAsync(OrganisationId unit, FigurePeriod period, CancellationToken cancel) =>
        (await board.MembersAsync(cancel)).IsKnown(unit, period);

    /// <inheritdoc cref="RegisterFigures.PartialNote"/>
    public async Task<Text?> PartialNoteAsync(OrganisationId unit, FigurePeriod period, CancellationToken cancel) =>
        (await board.MembersAsync(cancel)).PartialNote(unit, period);

    /// <summary>
    /// Hides a kind without cells, and figures for which the unit has no data. Below the province, also hides discipline from viewers who
    /// may not see sanctions.
    /// </summary>
    private static bool IsShown(FigureLine line, OrganisationId unit, ViewContext context) =>
        line.Figure.Id switch
        {
            _ when line.Figure.IsOfKind => line.Now.N > 0,
            Figure.VacantSeats
            or Figure.Congresses
            or Figure.Rhythm
            or Figure.Informed
            or Figure.Proposals
            or Figure.Tasks
            or Figure.TasksInTime
            or Figure.LateTransfers => line.Now.IsKnown || line.Before.IsKnown,
            Figure.Disciplined => unit == context.Organisations.Root || MaySeeSanctions(unit, context),
            _ => true,
        };

    private static bool MaySeeSanctions(OrganisationId unit, ViewContext context) =>
        context.Viewer.SanctionsAt(unit, context.Organisations, context.Today) != SanctionVisibility.Nothing;

    private static FigureLineView NotInUseView(FigureLine line, ViewContext context) =>
        new(
            line.Figure.Id,
            context.Say(line.Figure.Name),
            context.Say(line.Figure.Counts),
            context.Say(FiguresInUse.NotInUse),
            Percent: null,
            Before: line.Before.N > 0 ? context.Say(line.Before.Words) : null,
            Change: null,
            Later: null,
            Source: null,
            List: null
        )
        {
            NotInUse = true,
        };

    private static FigureLineView ToLineView(
        FigureLine line,
        OrganisationId unit,
        FigurePeriod period,
        ViewContext context
    )
    {
        var figure = line.Figure;
        var partial = line.PartialNote is { } note ? $" ({context.Say(note)})" : "";
        var partialBefore = line.IsBeforePartial ? $" ({context.Say(FigureNumber.Partial)})" : "";
        var view = new FigureLineView(
            figure.Id,
            context.Say(figure.Name),
            context.Say(figure.Counts) + partial,
            context.Say(line.Now.Words),
            line.Now.PercentIn(context.Language),
            line.Before.IsKnown ? context.Say(line.Before.Words) + partialBefore : null,
            line.Change is { } change ? context.Say(change) : null,
            line.Later is { } later ? context.Say(later) : null,
            line.Source ?? line.TargetSource,
            ListAddressOf(line, unit, period, context.Today)
        )
        {
            N = line.Now.N,
            Of = line.Now.Of,
        };
        if (figure.Id != Figure.Disciplined || MaySeeSanctions(unit, context))
            return view;
        // The province's published figure shows no small number, and no number from which a small one could be derived.
        var minGroupSize = context.Rules.GetValue(GuardedOverrides.SmallGroupRule, context.Today).Count;
        string FormatMasked(FigureNumber number) =>
            context.Say(
                number.N is { } n ? DisciplineFigures.Masked((int)n, minGroupSize).Describe(minGroupSize) : number.Words
            );
        bool CanDisclose(FigureNumber number) => number.N is null or 0 || number.N >= minGroupSize;
        return CanDisclose(line.Now) && CanDisclose(line.Before)
            ? view
            : view with
            {
                Number = FormatMasked(line.Now),
                N = CanDisclose(line.Now) ? line.Now.N : null,
                Before = line.Before.IsKnown ? FormatMasked(line.Before) : null,
                Change = null,
            };
    }

    /// <summary>The page that lists what a number counts.</summary>
    private static string? ListAddressOf(FigureLine line, OrganisationId unit, FigurePeriod period, DateOnly today)
    {
        if (line.Now.N is null || line.Source is not null || line.Figure.IsTyped)
            return null;
        return line.Figure.Id == Figure.Members && period.Last >= today
            ? Addresses.WithQuery("/members", ("organisation", unit.ToString()))
            : ListAddress(line.Figure.Id, unit, period);
    }

    public static string ListAddress(string figure, OrganisationId unit, FigurePeriod period) =>
        Addresses.WithQuery($"/figures/list/{figure}", ("unit", unit.ToString()), ("period", FormPeriods.IdOf(period)));

    private async Task<IReadOnlyList<FigurePartView>> PartsAsync(
        RegisterFigures register,
        string grouping,
        OrganisationId unit,
        FigurePeriod period,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var targets =
            grouping == FigureSplit.ByUnit
                ? await entries.TargetsAsync(Figure.Admitted, period.TargetYear, cancel)
                : ImmutableDictionary<OrganisationId, long>.Empty;
        var parts = FigureSplit.Split(grouping, register, unit, period.Until(context.Today));
        var partViews = parts.Select(part =>
        {
            var id =
                grouping == FigureSplit.ByUnit
                    ? new OrganisationId(int.Parse(part.Id, CultureInfo.InvariantCulture))
                    : (OrganisationId?)null;
            long? target = id is { } partUnit && targets.TryGetValue(partUnit, out var entered) ? entered : null;
            return new FigurePartView(
                part.Id,
                context.Say(part.Name),
                id?.Value,
                part.Cells,
                part.Now.Members,
                part.Now.Admitted,
                part.Before?.Admitted,
                part.Now.StruckOff,
                target,
                new FigureNumber(part.Now.Admitted, target).PercentIn(context.Language)
            )
            {
                AdmissionNotInUse = context.IsNotInUse(Figure.Admitted, part.Now.Admitted, id ?? unit),
            };
        });
        return grouping == FigureSplit.ByUnit
            ?
            [
                .. partViews.OrderBy(
                    part => new OrganisationId(part.Unit!.Value),
                    TreePosition.OrderIn(context.Organisations, context.Today)
                ),
            ]
            : [.. partViews.OrderByDescending(part => part.Members).ThenBy(part => part.Id, StringComparer.Ordinal)];
    }

    /// <summary>Returns the running totals by month. Future months stay empty.</summary>
    private static FigureMonthView[] MonthlyTotals(UnitFigures unitFigures, FigurePeriod period, DateOnly today)
    {
        var months = new List<FigureMonthView>();
        var sum = 0;
        var sumBefore = 0;
        var monthCount = (period.Last.Year - period.First.Year) * 12 + period.Last.Month - period.First.Month + 1;
        if (
            monthCount is < 2 or > 12
            || !unitFigures.Known.Resolve(Figure.Admitted, unitFigures.Entries).Number.IsKnown
        )
            return [];
        for (var month = 0; month < monthCount; month++)
        {
            var start = new DateOnly(period.First.Year, period.First.Month, 1).AddMonths(month);
            var end = start.AddMonths(1).AddDays(-1);
            if (month < unitFigures.AdmittedByMonth.Length)
                sum += unitFigures.AdmittedByMonth[month];
            if (month < unitFigures.AdmittedByMonthBefore.Length)
                sumBefore += unitFigures.AdmittedByMonthBefore[month];
            months.Add(
                new(
                    end < period.Last ? end : period.Last,
                    start <= today ? sum : null,
                    month < unitFigures.AdmittedByMonthBefore.Length ? sumBefore : null
                )
            );
        }
        return [.. months];
    }
}
