using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Reports;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Portal.Reports;

/// <summary>A page about the cases that the report in its URL selects.</summary>
public abstract class StatisticsPageBase : PortalPage
{
    [Inject]
    internal ReportSelector Selector { get; set; } = default!;

    [Inject]
    internal ProcedureQueries Catalogue { get; set; } = default!;

    /// <summary>The report in the URL. If the URL names no procedure, the first one is used.</summary>
    private protected ReportQuery Query
    {
        get => field ??= ReadQuery();
        set;
    }

    private protected ReportSelection Selection { get; private set; } = default!;

    /// <summary>Selects the cases, or shows why there are none.</summary>
    private protected async Task<bool> SelectAsync()
    {
        if (await TrySelectAsync() is not { } refusal)
            return true;
        if (refusal != Refusals.NotFound)
            throw new RefusedQueryException(refusal);
        ShowNotFound();
        return false;
    }

    private protected async Task<Refusal?> TrySelectAsync()
    {
        var (selection, refusal) = await Selector.SelectAsync(Viewer, Query, Language, Http.RequestAborted);
        Selection = selection!;
        return refusal;
    }

    private ReportQuery ReadQuery()
    {
        var query = ReportQuery.Read(Http.Request.Query.FilterOf(SearchProtector)) with { SealedWords = SealedSearch };
        if (query.Procedure.Length > 0)
            return query;
        return query with { Procedure = Catalogue.Names(Language).Select(row => row.Id).FirstOrDefault("") };
    }
}
