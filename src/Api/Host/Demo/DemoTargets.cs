using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>Gives every committee of the demo a target for this year's admissions. The full demo also has targets for last year.</summary>
internal sealed class DemoTargets(
    MemberBookCache members,
    ReferenceDataCache referenceData,
    IDatabase database,
    CaseClock clock,
    DemoMode demo
)
{
    private const int PercentOfMembers = 8;

    /// <summary>About the percentage that the register of the whole province admitted last year.</summary>
    private const int PercentInWholeProvince = 3;
    public const string Source = "Nghị quyết mẫu về nhiệm vụ năm";

    public async Task SetAsync(CancellationToken cancel)
    {
        var tree = referenceData.Current.Directory;
        var day = clock.FirstDay;
        var year = FigurePeriod.Year(day.Year);
        var secretary = tree.Holders(Roles.CommitteeSecretary, tree.Root, day)[0].Person;
        var cells = (await members.CurrentAsync(cancel)).ForPeriod(year).Cells;
        var percent = demo.Full ? PercentInWholeProvince : PercentOfMembers;
        // a unit of the small demo admits too few people for last year's result to be judged
        FigurePeriod[] years = demo.Full ? [year.YearBefore, year] : [year];
        var entries =
            from cell in cells
            from committee in tree.AncestorsAt(cell.Cell, day)
            group cell.Members by committee into sizes
            let target = Math.Max(1, sizes.Sum() * percent / 100)
            from targetYear in years
            select FigureEntryStore.BuildAddCall(
                sizes.Key,
                new(FigureEntry.Target, Figure.Admitted, targetYear, target, Source),
                clock.Now,
                secretary
            );
        await database.WriteAsync([.. entries], cancel);
    }
}
