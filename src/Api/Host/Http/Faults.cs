using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Turns an unexpected exception into a plain message without details. The log gets the details, but no form data.
/// </summary>
internal sealed class Faults(ILogger<Faults> log) : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(HttpContext http, Exception exception, CancellationToken cancel)
    {
        if (exception is OperationCanceledException && http.RequestAborted.IsCancellationRequested)
            return true;
        var refusal = RefusalOf(exception, BodyLimit.Find(http));
        if (refusal == Refusals.Unexpected || DatabaseFaults.IsUnavailable(exception))
            log.LogError(
                exception,
                "{Method} {Route} failed",
                http.Request.Method,
                (http.Features.Get<IExceptionHandlerFeature>()?.Endpoint as RouteEndpoint)?.RoutePattern.RawText
            );
        // Request.Path is already the error page's path here, so use the original path
        if (!ApiCalls.IsApi(http.Features.Get<IExceptionHandlerPathFeature>()?.Path ?? http.Request.Path))
            return false;
        await Problems.Create(refusal, http).ExecuteAsync(http);
        return true;
    }

    public static Refusal RefusalOf(Exception exception, long? bodyLimit = null) =>
        exception switch
        {
            BadHttpRequestException { StatusCode: StatusCodes.Status413PayloadTooLarge } => Refusals.TooLarge(
                bodyLimit
            ),
            BadHttpRequestException { StatusCode: StatusCodes.Status415UnsupportedMediaType } => Problems.WrongType,
            BadHttpRequestException { InnerException: HalfCharacterException } => WholeTextJson.Refusal,
            BadHttpRequestException { InnerException: JsonException { Path: { Length: > 1 } path } } => Unreadable(
                path
            ),
            BadHttpRequestException => Refusals.BadRequest,
            RefusedQueryException refused => refused.Refusal,
            DraftTooLargeException => Refusals.TooLarge(Draft.MaxBytes),
            _ when DatabaseFaults.IsOutcomeUnknown(exception) => Refusals.OutcomeUnknown,
            _ when DatabaseFaults.IsUnavailable(exception) => Refusals.DatabaseUnavailable,
            _ => Refusals.Unexpected,
        };

    /// <param name="path">where the JSON is broken or has a value of the wrong type, such as "$.version"</param>
    private static Refusal Unreadable(string path) =>
        new(
            Refusals.BadRequest.Code,
            $"Không đọc được nội dung gửi lên, tại {path}. Đề nghị kiểm tra lại.",
            $"The request could not be read at {path}. Check the type of that value."
        );
}

public static class FaultRegistration
{
    public static IServiceCollection AddProblems(this IServiceCollection services)
    {
        services.AddProblemDetails(options =>
            options.CustomizeProblemDetails = context => context.ProblemDetails.Extensions.Remove("traceId")
        );
        services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = true);
        return services.AddExceptionHandler<Faults>();
    }

    /// <summary>
    /// After an error, API calls get a problem response, and pages show <paramref name="errorPage"/>.
    /// </summary>
    public static WebApplication UseProblems(this WebApplication app, string errorPage)
    {
        app.UseExceptionHandler(
            new ExceptionHandlerOptions
            {
                ExceptionHandlingPath = errorPage,
                AllowStatusCode404Response = true,
                StatusCodeSelector = fault => Problems.StatusOf(Faults.RefusalOf(fault).Code),
                // without a new scope, the failed page's state would be rendered again and would fail again
                CreateScopeForErrors = true,
            }
        );
        app.UseWhen(
            http => http.IsApi(),
            api =>
                api.UseStatusCodePages(status =>
                    Problems
                        .Create(Problems.RefusalForStatus(status.HttpContext), status.HttpContext)
                        .ExecuteAsync(status.HttpContext)
                )
        );
        // The error page has no form, so a refused POST is re-executed as a GET.
        app.Use(
            (http, next) =>
            {
                if (
                    http.Features.Get<IStatusCodeReExecuteFeature>() is not null
                    || http.Features.Get<IExceptionHandlerFeature>() is not null
                )
                {
                    http.Request.Method = HttpMethods.Get;
                    http.Features.Set<IAntiforgeryValidationFeature>(null);
                }
                return next(http);
            }
        );
        return app;
    }
}
