using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Reports;

/// <summary>The reports of procedures over HTTP. Every user gets the counts of the cases that they may see.</summary>
internal static class StatisticsEndpoints
{
    /// <summary>The parameters of <c>GET /api/statistics/cases</c>.</summary>
    public sealed record CaseReportRequest(
        string Procedure,
        string? Version = null,
        int? Organisation = null,
        string? Period = null,
        string? Filters = null,
        string? Columns = null,
        string? Group = null,
        string? Cursor = null,
        int? Size = null
    )
    {
        public ReportQuery ToQuery(string? words)
        {
            var parameters = new Dictionary<string, string?>
            {
                ["procedure"] = Procedure,
                ["view"] = ReportQuery.CasesView,
                ["version"] = Version,
                ["period"] = Period,
                ["filters"] = Filters,
                ["columns"] = Columns,
                ["group"] = Group,
                [ListFilter.SearchParameter] = words,
            };
            return ReportQuery.Read(new ListFilter(parameters)) with { Unit = Organisation };
        }
    }

    /// <param name="Q">the words that the report's filter <c>contains</c> looks for</param>
    public sealed record ReportSearchRequest(CaseReportRequest Report, string? Q = null);

    public static void MapStatistics(this IEndpointRouteBuilder routes)
    {
        var statistics = routes
            .MapGroup("/api/statistics")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Figures")
            .RefusesUnknownParameters();

        statistics
            .MapGet("columns", ListColumns)
            .Describe("ListReportColumns", "List the columns of a procedure's report");
        statistics
            .MapGet("cases", GetCaseReport)
            .Describe("GetCaseReport", "Count, sum or list the cases of a procedure");
        statistics.MapPost("search", Search).Describe("SearchCaseReport", "Get a report that is filtered by a text");
        statistics
            .MapGet("steps", GetStepStatistics)
            .Describe("GetStepStatistics", "Get processing times for a procedure's steps");
        statistics
            .MapGet("step-totals", (string procedure, Caller caller, StepTotals totals) =>
                totals.ListAsync(procedure, caller.Aborted)
            )
            .RequireAuthorization(Policies.Administrator)
            .Describe("GetStepTotals", "Get times and overdue counts by step, across all of a procedure's cases");
        statistics
            .MapGet("discipline", async (Caller caller, DisciplineFigures figures) =>
                new Page<DisciplineHalfYear>(
                    await figures.ListForProvinceAsync(caller.Viewer, caller.Language, caller.Aborted),
                    null
                )
            )
            .Describe("GetDisciplineFigures", "Get the province's sanctions by half-year");
        statistics.MapSavedViews();
    }

    private static Results<Ok<Page<ReportColumn>>, ProblemHttpResult> ListColumns(
        string procedure,
        Caller caller,
        ReportSelector selector
    )
    {
        var columns = selector.ColumnsOf(caller.Viewer, procedure, caller.Language);
        return caller.OkOrRefuse(columns.Map(found => new Page<ReportColumn>(found, null)));
    }

    /// <summary>
    /// A filter is <c>column:test:value</c>, with a percent-encoded value. Numbers and dates take <c>lt</c>, <c>le</c>,
    /// <c>is</c>, <c>ge</c> and <c>gt</c>. Choices take <c>is</c> and <c>not</c>. Every column takes <c>filled</c> and
    /// <c>empty</c>. For <c>contains</c>, use <c>POST /api/statistics/search</c>, so that no name is in a URL.
    ///
    /// A report is never partial. While many changes wait to be counted, it is refused with <c>still-counting</c>: try again
    /// later. If one of its cases is damaged, it is refused with <c>case-unreadable</c>.
    /// </summary>
    /// <param name="version">the id of a version; by default, all versions</param>
    /// <param name="period">when the cases were opened: 2026, 2026-H1, 2026-01-01..2026-03-31, this-year, this-month or last-month</param>
    /// <param name="filters">conditions, joined by commas: <c>age:lt:30,result:is:admitted</c></param>
    /// <param name="columns">ids of columns, joined by commas; by default, the procedure's amounts</param>
    /// <param name="group">unit (the default), the id of a choice such as month or result, or none to list the cases</param>
    private static Task<Results<Ok<CaseTableView>, ProblemHttpResult>> GetCaseReport(
        string procedure,
        string? version,
        int? organisation,
        string? period,
        string? filters,
        string? columns,
        string? group,
        string? cursor,
        int? size,
        Caller caller,
        ReportSelector selector,
        CaseTables tables
    )
    {
        var request = new CaseReportRequest(
            procedure,
            version,
            organisation,
            period,
            filters,
            columns,
            group,
            cursor,
            size
        );
        return Search(new(request), caller, selector, tables);
    }

    private static async Task<Results<Ok<CaseTableView>, ProblemHttpResult>> Search(
        ReportSearchRequest request,
        Caller caller,
        ReportSelector selector,
        CaseTables tables
    )
    {
        var report = request.Report;
        var query = report.ToQuery(request.Q);
        var selection = await selector.SelectAsync(caller.Viewer, query, caller.Language, caller.Aborted);
        if (selection.IsRefused)
            return caller.Refuse(selection.Refusal);
        var size = report.Size ?? CaseTables.PageSize;
        return TypedResults.Ok(await tables.BuildAsync(selection.Value, report.Cursor, size, caller.Aborted));
    }

    /// <summary>Without <c>version</c>, it counts the version in use. <c>all</c> counts every version.</summary>
    private static async Task<Results<Ok<StepStatisticsView>, ProblemHttpResult>> GetStepStatistics(
        string procedure,
        string? version,
        int? organisation,
        string? period,
        string? filters,
        Caller caller,
        ReportSelector selector
    )
    {
        var request = new CaseReportRequest(
            procedure,
            version ?? ReportQuery.VersionInUse,
            organisation,
            period,
            filters
        );
        var query = request.ToQuery(words: null) with { View = ReportQuery.WaitsView };
        var selection = await selector.SelectAsync(caller.Viewer, query, caller.Language, caller.Aborted);
        return caller.OkOrRefuse(selection.Map(selected => StepStatistics.Build(selected)));
    }
}
