using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Deadlines;
using Procedures.Figures;
using Procedures.Figures.Locks;

namespace Procedures.Api.Application.Reports.Figures.Locks;

/// <summary>A period's figures that the viewer still has to lock.</summary>
/// <param name="Address">the page on which they are locked</param>
/// <param name="Below">how many lower units have locked, and how many there are</param>
public sealed record DueLockView(
    OrganisationReference Unit,
    string Period,
    DateOnly LockBy,
    bool IsLate,
    string Address,
    (int Locked, int All) Below
);

/// <summary>Finds the report that the viewer still has to lock, if one is due.</summary>
[Singleton]
public sealed class DueLocks(FigureLockStore locks, ViewContexts views)
{
    private const string HalfYearRule = "figures.lock",
        YearRule = "figures.year-lock";

    public async Task<DueLockView?> FindAsync(Viewer viewer, Language language, CancellationToken cancel = default)
    {
        var context = views.Context(viewer, language);
        if (FormPeriods.Due(context.Today) is not { } period)
            return null;
        var tree = context.Organisations;
        var viewerUnit = viewer
            .Posts.OrderBy(post => post.Path.Length)
            .Select(post => (OrganisationId?)post.Organisation)
            .FirstOrDefault(unit =>
                ReportingUnits.IsReportingUnit(unit!.Value, tree, period.Last)
                && ReportingUnits.MayMaintainFigures(unit.Value, viewer.Person, tree, context.Today)
            );
        if (viewerUnit is not { } unit || await locks.FindAsync(unit, period, cancel) is not null)
            return null;
        var day = DueDateOf(unit, period, context);
        return new(
            context.Organisation(unit),
            context.Say(period.Name),
            day,
            context.Today > day,
            $"/figures?tab=forms&unit={unit.Value}&period={FormPeriods.IdOf(period)}",
            await locks.CountLockedBelowAsync(unit, period, cancel)
        );
    }

    /// <summary>The last day on which the figures of a period are locked in time.</summary>
    public static DateOnly DueDateOf(OrganisationId unit, FigurePeriod period, ViewContext context) =>
        DeadlineArithmetic.Due(
            period.Last,
            context.Rules.GetValue(period.IsYear ? YearRule : HalfYearRule, period.Last).Duration.Duration,
            context.CalendarOf(unit)
        );
}
