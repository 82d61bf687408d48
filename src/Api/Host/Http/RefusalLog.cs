using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Diagnostics;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Logs requests that were refused for a missing permission, for too many tries, or for a forged form.
/// A line has the pattern of the route and the number of the sign-in in the audit log, so it names no person and no case.
/// </summary>
internal sealed class RefusalLog(TimeProvider clock, ILogger<RefusalLog> log) : IMiddleware
{
    /// <summary>Limits the lines that are logged, so that refused requests cannot fill the disk.</summary>
    public const int MaxPerMinute = 60;

    private readonly Lock gate = new();
    private long currentMinute;
    private int refusalsThisMinute;

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        await next(context);
        var isStatusPage = context.Features.Get<IStatusCodeReExecuteFeature>() is not null;
        if (isStatusPage || ReasonOf(context) is not { } reason || !TryReserveLine())
            return;
        var viewer = await context.RequestServices.GetRequiredService<CurrentViewer>().GetAsync();
        log.LogInformation(
            "Refused ({Reason}): {Method} {Route}, sign-in {SignIn}",
            reason,
            context.Request.Method,
            (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText,
            viewer?.Session?.AuditEntry
        );
    }

    /// <summary>Counts a refusal. Returns false if this minute's limit of log lines has been exceeded.</summary>
    public bool TryReserveLine()
    {
        var count = CountRefusal();
        if (count == MaxPerMinute + 1)
            log.LogWarning(
                "More than {Most} requests were refused within a minute. The rest are not logged.",
                MaxPerMinute
            );
        return count <= MaxPerMinute;
    }

    private static string? ReasonOf(HttpContext http)
    {
        if (http.Features.Get<IAntiforgeryValidationFeature>() is { IsValid: false })
            return "old or forged form";
        var redirectsToAccessDenied = http
            .Response.Headers.Location.ToString()
            .Contains("/status/403", StringComparison.Ordinal);
        if (http.Response.StatusCode == StatusCodes.Status403Forbidden || redirectsToAccessDenied)
            return "no right";
        return http.Response.StatusCode == StatusCodes.Status429TooManyRequests ? "too many tries" : null;
    }

    private int CountRefusal()
    {
        var now = clock.GetUtcNow().UtcTicks / TimeSpan.TicksPerMinute;
        lock (gate)
        {
            if (now != currentMinute)
                (currentMinute, refusalsThisMinute) = (now, 0);
            return ++refusalsThisMinute;
        }
    }
}
