using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using System.Text.Unicode;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Operation;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Operation.Backup;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Sets up what all requests share: settings that must be valid before the first request, JSON, problems, headers and the caller.
/// </summary>
internal static class Hosting
{
    /// <summary>An ordinary body is small; files have a limit of their own.</summary>
    private const long MaxBodyBytes = 2 * 1024 * 1024;

    private static readonly string[] DesignerDataPaths =
    [
        "/api/designer/vocabulary",
        "/elsa/api/descriptors/activities",
        "/elsa/api/workflow-definitions/by-definition-id",
    ];

    public static void AddHost(this WebApplicationBuilder builder)
    {
        var demo = DemoMode.Read(builder.Configuration);
        if (demo.On && builder.Configuration["Clock:Start"] is null or "")
            builder.Configuration["Clock:Start"] = DemoMode.DefaultStart;
        builder.Services.AddSingleton(demo);
        // generating a demo's past would log one anchor per night, which nobody needs
        if (demo.LivedIn)
            builder.Logging.AddFilter(typeof(DailyAnchor).FullName, LogLevel.Warning);
        // URLs can contain search terms, including people's names. So requests are not logged, only failures.
        builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
        // our exception handler already logs each failure
        builder.Logging.AddFilter("Microsoft.AspNetCore.Diagnostics.ExceptionHandlerMiddleware", LogLevel.None);
        builder.Logging.AddFilter("Quartz", LogLevel.Warning);
        // The keys are in the database, encrypted if Database:Key is set. This hides the framework's warning that they have no certificate.
        builder.Logging.AddFilter("Microsoft.AspNetCore.DataProtection", LogLevel.Error);
        builder.Services.AddSingleton<LoggerFactory>().AddSingleton<ILoggerFactory, OutageLog>();
        builder.WebHost.ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.Limits.MaxRequestBodySize = MaxBodyBytes;
        });
        builder.WebHost.ConfigureKestrel(UseSiteCertificate);
        builder.Services.AddDataProtection().SetApplicationName("procedures").AddKeysFromStorage();
        builder.Services.AddResponseCompression(options => options.EnableForHttps = true);
        builder.Services.AddSystemd();
        builder.Services.AddProxies(builder.Configuration);
        builder.Services.AddHsts(options => options.MaxAge = TimeSpan.FromDays(365));
        builder.Services.AddSingleton<Readiness>();
        builder.Services.AddSingleton<IListeningAddress, ServerAddress>();
        builder.Services.AddApiDescription();
        builder.Services.AddProblems();
        builder.Services.AddSingleton<RefusalLog>();
        builder.Services.ConfigureHttpJsonOptions(options =>
        {
            options.SerializerOptions.Encoder = JavaScriptEncoder.Create(UnicodeRanges.All);
            options.SerializerOptions.NumberHandling = JsonNumberHandling.Strict;
            options.SerializerOptions.Converters.Add(new WholeTextJson());
            options.SerializerOptions.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower));
        });
    }

    /// <summary>
    /// The host compresses only these large responses. They do not echo any input, so their size reveals no secret (the
    /// BREACH attack).
    /// </summary>
    private static bool IsDesignerData(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method)
        && DesignerDataPaths.Any(path =>
            context.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)
        );

    private static void UseSiteCertificate(KestrelServerOptions server)
    {
        var certificate = server.ApplicationServices.GetRequiredService<SiteCertificate>();
        if (certificate.Own is null)
            return;
        server.ConfigureHttpsDefaults(https =>
        {
            https.ServerCertificate = certificate.Own;
            https.ServerCertificateChain = certificate.Chain;
        });
    }

    public static void UseHost(this WebApplication app)
    {
        app.UseForwardedHeaders();
        app.UseHsts();
        app.UseSecurityHeaders();
        app.UseWhen(IsDesignerData, designer => designer.UseResponseCompression());
        app.UseProblems("/status/500");
        app.UseEntryGuards();
        app.UseAuthentication();
        app.UseAnonymousSignInPages();
        app.UseMiddleware<RefusalLog>();
        app.UseMiddleware<RequestLimiter>();
        app.UseAuthorization();
        app.UseLargeBodies();
        app.Use(new Overload(app.Configuration).InvokeAsync);
        app.UseAntiforgery();
        app.UseApiAntiforgery();
        app.UseJsonThrottle();
        app.UseIdempotencyKeys();
    }

    /// <summary>
    /// Runs the command "verify", which replays every case and compares the result with the stored data. Returns the
    /// exit code: 0 if everything matches.
    /// </summary>
    public static async Task<int> VerifyAsync(this IServiceProvider services, TextWriter log)
    {
        var report = await services.GetRequiredService<Verification>().RunAsync(log);
        return report.IsWhole ? 0 : 1;
    }
}
