using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Figures.Statistics;

namespace Procedures.Api.Portal.Figures;

/// <summary>A page about the processing times of the cases that its URL selects.</summary>
public abstract class StatisticsPageBase : PortalPage
{
    [Inject]
    internal StepStatistics Statistics { get; set; } = default!;

    [Inject]
    internal ProcedureQueries Catalogue { get; set; } = default!;

    [SupplyParameterFromQuery]
    internal string? Procedure { get; set; }

    [SupplyParameterFromQuery]
    internal string? Version { get; set; }

    [SupplyParameterFromQuery]
    internal int? Organisation { get; set; }

    [SupplyParameterFromQuery]
    internal string? Period { get; set; }

    private protected StatisticsQuery Query { get; private set; } = default!;

    /// <summary>Defaults to the first procedure if the URL has none.</summary>
    private protected Task<StepStatisticsView?> ReadAsync()
    {
        var procedure = Procedure ?? Catalogue.List(Viewer, Language).Select(row => row.Id).FirstOrDefault("");
        Query = new(procedure, Version ?? StatisticsQuery.AllVersions, Organisation, Period.NullIfEmpty());
        return Statistics.OfAsync(Viewer, Query, Language, Http.RequestAborted);
    }
}
