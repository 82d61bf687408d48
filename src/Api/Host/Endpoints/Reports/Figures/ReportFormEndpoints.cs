using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Figures.Locks;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Endpoints.Reports.Exports;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Figures;

namespace Procedures.Api.Host.Endpoints.Reports.Figures;

/// <summary>The report forms for the level above, over HTTP. Every user sees their own organisation and those below.</summary>
internal static class ReportFormEndpoints
{
    public static void MapReportForms(this IEndpointRouteBuilder routes)
    {
        var forms = routes
            .MapGroup("/api/figures/forms")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Figures")
            .RefusesUnknownParameters();
        forms.MapGet("", Get).Describe("GetReportForms", "Get the report forms for a period");
        forms.MapPost("excel", ExportForApi).Describe("ExportReportForms", "Export the report forms to Excel");
        forms
            .MapGet("word", DownloadReport)
            .Describe("DownloadHalfYearReport", "Download the report to the level above as a Word file");
        forms
            .MapGet("pdf", DownloadReport)
            .WithMetadata(PaperFormat.Pdf)
            .Describe("DownloadHalfYearReportAsPdf", "Download the report to the level above as a PDF");
        forms.MapPost("lock", Lock).Describe("LockFigures", "Lock the figures for a period").Idempotent();
        forms.MapPost("reopen", Reopen).Describe("ReopenFigures", "Unlock figures").Idempotent();
        // each download is logged, so it needs a POST: a link that a browser prefetches must download nothing
        routes
            .MapPost("/figures/forms/file", ExportForPage)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        var report = routes
            .MapGroup("/figures/report")
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        report.MapGet("file", DownloadReport);
        report.MapGet("pdf", DownloadReport).WithMetadata(PaperFormat.Pdf);
    }

    /// <param name="Unit">an organisation; the default is your own</param>
    /// <param name="Period">2026, 2026-H1, 2026-01-01..2026-11-20</param>
    /// <param name="ForThoseBelow">also lock subordinate organisations that have not locked their own figures</param>
    public sealed record FormLockRequest(int? Unit, string Period, bool ForThoseBelow = false);

    public sealed record FormFileRequest(int? Unit = null, string? Period = null);

    public sealed record ReopenRequest(int? Unit, string Period, [Required] string? Reason);

    /// <param name="Organisations">how many were locked</param>
    public sealed record LockAnswer(int Organisations);

    private static async Task<Results<Ok<FormsView>, ProblemHttpResult>> Get(
        int? unit,
        string? period,
        Caller caller,
        FormQueries forms
    ) =>
        ResolveScope(unit, period, caller, forms) is var (organisation, reportPeriod)
        && await forms.FindAsync(caller.Viewer, organisation, reportPeriod, caller.Language, caller.Aborted)
            is { } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusals.NotFound);

    private static Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExportForApi(
        FormFileRequest request,
        Caller caller,
        FormQueries forms,
        FormFiles files
    ) => ExportAsync(request.Unit, request.Period, caller, forms, files);

    private static Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExportForPage(
        [FromForm] int? unit,
        [FromForm] string? period,
        Caller caller,
        FormQueries forms,
        FormFiles files
    ) => ExportAsync(unit, period, caller, forms, files);

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExportAsync(
        int? unit,
        string? period,
        Caller caller,
        FormQueries forms,
        FormFiles files
    )
    {
        if (ResolveScope(unit, period, caller, forms) is not var (organisation, reportPeriod))
            return caller.Refuse(Refusals.NotFound);
        caller.Http.Response.Headers.CacheControl = "private, no-store";
        var file = await WorkbookResponses.DownloadAsync(stream =>
            files.WriteAsync(caller.Viewer, organisation, reportPeriod, stream, caller.Aborted)
        );
        return file.IsRefused ? caller.Refuse(file.Refusal) : file.Value;
    }

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> DownloadReport(
        int? unit,
        string? period,
        Caller caller,
        FormQueries forms,
        UpwardReports reports
    )
    {
        var reported = period is null
            ? UpwardPeriod.From(FormPeriods.Current(caller.Viewer.Today))
            : UpwardPeriod.Parse(period);
        if (reported is null)
            return caller.Refuse(Refusals.NotFound);
        unit ??= forms.UnitOf(caller.Viewer, reported.Days)?.Value;
        return await reports.DraftAsync(caller.Viewer, unit, reported, caller.Aborted) is { } report
            ? PaperFiles.Download(caller.Http, report.Title, [new(report.Html)])
            : caller.Refuse(Refusals.NotFound);
    }

    private static async Task<Results<Ok<LockAnswer>, ProblemHttpResult>> Lock(
        FormLockRequest request,
        Caller caller,
        FormQueries forms,
        LockCommands commands
    )
    {
        if (ResolveScope(request.Unit, request.Period, caller, forms) is not var (organisation, reportPeriod))
            return caller.Refuse(Refusals.NotFound);
        var units = await commands.LockAsync(
            caller.Viewer,
            organisation,
            reportPeriod,
            request.ForThoseBelow,
            caller.Idempotency(),
            caller.Aborted
        );
        return caller.OkOrRefuse(units.Map(count => new LockAnswer(count)));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Reopen(
        ReopenRequest request,
        Caller caller,
        FormQueries forms,
        LockCommands commands
    )
    {
        if (ResolveScope(request.Unit, request.Period, caller, forms) is not var (organisation, reportPeriod))
            return caller.Refuse(Refusals.NotFound);
        var refusal = await commands.ReopenAsync(
            caller.Viewer,
            organisation,
            reportPeriod,
            request.Reason,
            caller.Idempotency()
        );
        return caller.NoContentOrRefuse(refusal);
    }

    /// <summary>Resolves the requested organisation and period. Returns null if there are no such forms.</summary>
    private static (OrganisationId Unit, FigurePeriod Period)? ResolveScope(
        int? unit,
        string? period,
        Caller caller,
        FormQueries forms
    )
    {
        if (
            (period is null ? FormPeriods.Current(caller.Viewer.Today) : FormPeriods.Parse(period))
            is not { } reportPeriod
        )
            return null;
        if (unit is { } id)
            return (new(id), reportPeriod);
        return forms.UnitOf(caller.Viewer, reportPeriod) is { } viewerUnit ? (viewerUnit, reportPeriod) : null;
    }
}
