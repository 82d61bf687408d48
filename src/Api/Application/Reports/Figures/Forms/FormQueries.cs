using Procedures.Api.Application.Reports.Figures.Locks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>
/// Shows the report forms to whoever sees the organisation. Expulsions are shown only where the number cannot identify a person.
/// </summary>
[Singleton]
public sealed class FormQueries(
    FormReports reports,
    FigureLockStore locks,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private const string SmallGroupRule = GuardedOverrides.SmallGroupRule;

    /// <summary>Returns the organisation whose forms the viewer sees by default; null if none of the viewer's organisations has forms.</summary>
    public OrganisationId? UnitOf(Viewer viewer, FigurePeriod period) =>
        viewer
            .Posts.OrderBy(post => post.Path.Length)
            .ThenBy(post => post.Organisation.Value)
            .Select(post => post.Organisation)
            .Where(unit => ReportingUnits.IsReportingUnit(unit, referenceData.Current.Directory, period.Last))
            .Select(unit => (OrganisationId?)unit)
            .FirstOrDefault();

    /// <returns>null if there is no such organisation, or the viewer may not see it</returns>
    public async Task<FormsView?> FindAsync(
        Viewer viewer,
        OrganisationId unit,
        FigurePeriod period,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        var tree = context.Organisations;
        if (
            tree.Find(unit) is null
            || !viewer.Sees(tree.PathAt(unit, context.Today))
            || !ReportingUnits.IsReportingUnit(unit, tree, period.Last)
        )
            return null;
        var report = await reports.ReadAsync(period, cancel);
        var reportBefore = await reports.ReadAsync(period.YearBefore, cancel);
        var locked = await locks.FindAsync(unit, period, cancel);
        var locksByUnit = await locks.AllAsync(period, cancel);
        var mayEdit = ReportingUnits.MayMaintainFigures(unit, viewer.Person, tree, context.Today);
        var balance = MovementBalance.Build(report.GetFigures(unit));
        return new(
            context.Organisation(unit),
            FormPeriods.IdOf(period),
            context.Say(period.Name),
            period.First,
            period.Last,
            context.Now.InVietnam,
            DueLocks.DueDateOf(unit, period, context),
            locked?.At.InVietnam,
            locked is null ? null : context.NameOf(locked.By),
            [
                .. report
                    .Below(unit)
                    .Select(organisation => new ReportingUnitView(
                        context.Organisation(organisation),
                        report.IsLocked(organisation),
                        locksByUnit.GetValueOrDefault(organisation)?.At.InVietnam
                    ))
                    .OrderBy(child => child.IsLocked),
            ],
            context.Say(balance.Words),
            balance.Off == 0,
            mayEdit,
            BuildForms(report, reportBefore, unit, period, context, mayEdit)
        );
    }

    private ImmutableArray<ReportFormView> BuildForms(
        ReportBook report,
        ReportBook reportBefore,
        OrganisationId unit,
        FigurePeriod period,
        ViewContext context,
        bool mayEdit
    )
    {
        var figures = report.GetFigures(unit);
        var figuresBefore = reportBefore.GetFigures(unit);
        var layout = new ReportFormContext(
            FormBands.ReadFromRules(context.Rules, period.Last, referenceData.Current.Province),
            FormReports.Grades(referenceData.Current, period),
            figures
                .Concat(figuresBefore)
                .Where(pair => pair.Value.N is not (null or 0))
                .Select(pair => pair.Key)
                .ToHashSet()
        );
        var minGroupSize = context.Rules.GetValue(SmallGroupRule, context.Today, referenceData.Current.Province).Count;
        var seesSanctions =
            context.Viewer.SanctionsAt(unit, context.Organisations, context.Today) != SanctionVisibility.Nothing;
        return
        [
            .. ReportForm.All.Select(form => new ReportFormView(
                form.Number,
                form.Code,
                context.Say(form.Name),
                [.. form.Rows(layout).Select(ToLineView)]
            )),
        ];

        FormLineView ToLineView(FormRow row)
        {
            var number = row.GetNumber(figures);
            var numberBefore = row.GetNumber(figuresBefore);
            // For a viewer who may not know of expulsions, a small number gets the same neutral name as in the list of members.
            var name =
                row.Figure == MovementForm.Expelled
                && !seesSanctions
                && (number.N ?? 0) < minGroupSize
                && (numberBefore.N ?? 0) < minGroupSize
                    ? MemberStates.LabelOf(MemberStates.Out)
                    : row.Name;
            return new(
                row.Figure,
                row.Mark,
                context.Say(name),
                row.Level,
                DisplayValue(row, number),
                DisplayValue(row, numberBefore),
                row.IsMean || row.Figure is null ? null : PercentOfYearBefore(number, numberBefore),
                row is { Figure: { } figure, IsMean: false, Sum.IsEmpty: true }
                    ? report.ChangeSinceLocking(unit, figure)
                    : null,
                row.Figure is { } typed ? report.FindManualEntry(unit, typed)?.Source : null
            )
            {
                IsMean = row.IsMean,
                MayType = mayEdit && MayType(report, unit, row),
                MayTypeBefore = mayEdit && MayType(reportBefore, unit, row),
            };
        }
    }

    /// <summary>A number may be typed where the register cannot know it, because the register began later or has no such data.</summary>
    internal static bool MayType(ReportBook book, OrganisationId unit, FormRow row) =>
        row is { Figure: { } figure, IsMean: false, IsRare: false, Sum.IsEmpty: true }
        && !book.IsLocked(unit)
        && (
            !book.Register.Count(unit).GetValueOrDefault(figure).IsKnown
            || MovementForm.IsPartOfBalance(figure)
                && !book.Register.Count(unit).GetValueOrDefault(MovementForm.Opening).IsKnown
        );

    private static decimal? DisplayValue(FormRow row, FigureNumber number) =>
        !number.IsKnown ? null
        : !row.IsMean ? number.N
        : number.Of is > 0 and var divisor ? decimal.Truncate(number.N!.Value * 10m / divisor) / 10
        : null;

    private static string? PercentOfYearBefore(FigureNumber now, FigureNumber before) =>
        (now.N, before.N) switch
        {
            (null, _) or (_, null) => null,
            (_, 0) => "–",
            ({ } part, { } whole) => Percent.FormatWithDecimals(part, whole),
        };
}
