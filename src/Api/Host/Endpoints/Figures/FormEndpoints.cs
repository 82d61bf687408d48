using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Figures.Forms;
using Procedures.Api.Application.Figures.Locks;
using Procedures.Api.Host.Endpoints.Exports;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;
using Procedures.Figures;

namespace Procedures.Api.Host.Endpoints.Figures;

/// <summary>The report forms for the level above, over HTTP. Every user sees their own organisation and those below.</summary>
internal static class FormEndpoints
{
    public static void MapForms(this IEndpointRouteBuilder routes)
    {
        var forms = routes.MapGroup("/api/figures/forms").RequireAuthorization(Policies.SignedIn).WithTags("Figures");
        forms.MapGet("", One).Describe("GetReportForms", "The report forms of a period");
        forms.MapPost("excel", ExcelOfApi).Describe("ExportReportForms", "The report forms as a workbook");
        forms.MapGet("word", Report).Describe("DownloadHalfYearReport", "The figures of a half-year as a Word file");
        forms
            .MapGet("pdf", Report)
            .WithMetadata(PaperFormat.Pdf)
            .Describe("DownloadHalfYearReportAsPdf", "The figures of a half-year as a PDF file");
        forms.MapPost("lock", Lock).Describe("LockFigures", "Lock the figures of a period").Idempotent();
        forms.MapPost("reopen", Reopen).Describe("ReopenFigures", "Reopen locked figures").Idempotent();
        // each download is logged, so it needs a POST: a link that a browser prefetches must download nothing
        routes
            .MapPost("/figures/forms/file", ExcelOfPage)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        var halfYear = routes
            .MapGroup("/figures/half-year")
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        halfYear.MapGet("file", Report);
        halfYear.MapGet("pdf", Report).WithMetadata(PaperFormat.Pdf);
    }

    /// <param name="Unit">an organisation; none: one's own</param>
    /// <param name="Period">2026, 2026-H1, 2026-01-01..2026-11-20</param>
    /// <param name="ForThoseBelow">also lock the organisations below that have not locked their own figures</param>
    public sealed record FormLockRequest(int? Unit, string Period, bool ForThoseBelow = false);

    public sealed record FormFileRequest(int? Unit = null, string? Period = null);

    public sealed record ReopenRequest(int? Unit, string Period, [Required] string? Reason);

    /// <param name="Organisations">how many were locked</param>
    public sealed record LockAnswer(int Organisations);

    private static async Task<Results<Ok<FormsView>, ProblemHttpResult>> One(
        int? unit,
        string? period,
        Asking asking,
        FormQueries forms
    ) =>
        Asked(unit, period, asking, forms) is var (at, of)
        && await forms.OfAsync(asking.Viewer, at, of, asking.Language, asking.Aborted) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExcelOfApi(
        FormFileRequest request,
        Asking asking,
        FormQueries forms,
        FormFiles files
    ) => ExcelAsync(request.Unit, request.Period, asking, forms, files);

    private static Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExcelOfPage(
        [FromForm] int? unit,
        [FromForm] string? period,
        Asking asking,
        FormQueries forms,
        FormFiles files
    ) => ExcelAsync(unit, period, asking, forms, files);

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExcelAsync(
        int? unit,
        string? period,
        Asking asking,
        FormQueries forms,
        FormFiles files
    )
    {
        if (Asked(unit, period, asking, forms) is not var (at, of))
            return asking.Refuse(Refusals.NotFound);
        asking.Http.Response.Headers.CacheControl = "private, no-store";
        var (file, refusal) = await SheetAnswers.DownloadAsync(to =>
            files.WriteAsync(asking.Viewer, at, of, to, asking.Aborted)
        );
        return file is not null ? file : asking.Refuse(refusal!);
    }

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> Report(
        int? unit,
        string? period,
        Asking asking,
        FormQueries forms,
        HalfYearPapers papers
    ) =>
        Asked(unit, period, asking, forms) is var (at, of)
        && await papers.PrintAsync(asking.Viewer, at, of, asking.Aborted) is { } html
            ? PaperFiles.Download(asking.Http, $"Số liệu {of.Name.Vi}", [new(html)])
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<LockAnswer>, ProblemHttpResult>> Lock(
        FormLockRequest request,
        Asking asking,
        FormQueries forms,
        LockCommands acts
    )
    {
        if (Asked(request.Unit, request.Period, asking, forms) is not var (at, of))
            return asking.Refuse(Refusals.NotFound);
        var (units, refusal) = await acts.LockAsync(
            asking.Viewer,
            at,
            of,
            request.ForThoseBelow,
            asking.Idempotency(),
            asking.Aborted
        );
        return refusal is null ? TypedResults.Ok(new LockAnswer(units)) : asking.Refuse(refusal);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Reopen(
        ReopenRequest request,
        Asking asking,
        FormQueries forms,
        LockCommands acts
    ) =>
        Asked(request.Unit, request.Period, asking, forms) is not var (at, of) ? asking.Refuse(Refusals.NotFound)
        : await acts.ReopenAsync(asking.Viewer, at, of, request.Reason, asking.Idempotency()) is { } refusal
            ? asking.Refuse(refusal)
        : TypedResults.NoContent();

    /// <summary>Resolves the requested organisation and period. Returns null if there are no such forms.</summary>
    private static (OrganisationId Unit, FigurePeriod Period)? Asked(
        int? unit,
        string? period,
        Asking asking,
        FormQueries forms
    )
    {
        if ((period is null ? FormPeriods.Current(asking.Viewer.Today) : FormPeriods.Parse(period)) is not { } of)
            return null;
        return unit is { } given ? (new(given), of)
            : forms.UnitOf(asking.Viewer, of) is { } own ? (own, of)
            : null;
    }
}
