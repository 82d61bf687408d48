using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Net.Http.Headers;
using Npgsql;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Serves Prometheus metrics at /metrics to callers who have the key Metrics:Key. Sends metrics and traces to the collector that
/// OTEL_EXPORTER_OTLP_ENDPOINT names. Without either setting, nothing is measured and the route does not exist.
/// </summary>
internal static class Telemetry
{
    private const string KeySetting = "Metrics:Key",
        CollectorSetting = "OTEL_EXPORTER_OTLP_ENDPOINT",
        Address = "/metrics";
    private const int MinKeyLength = 16;

    public static void AddTelemetry(this WebApplicationBuilder builder)
    {
        var key = builder.Configuration[KeySetting];
        var hasCollector = builder.Configuration[CollectorSetting] is { Length: > 0 };
        if (key is { Length: > 0 and < MinKeyLength })
            throw new ConfigurationFaultException(
                $"{KeySetting}: đề nghị ghi khóa dài ít nhất {MinKeyLength} ký tự.",
                $"{KeySetting}: the key must be at least {MinKeyLength} characters long."
            );
        RefusePlainText(builder.Configuration);
        if (string.IsNullOrEmpty(key) && !hasCollector)
            return;
        builder.Services.AddSingleton<OutboxGauge>().AddSingleton<HealthGauges>();
        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService("procedures"));
        telemetry.WithMetrics(metrics =>
        {
            metrics.AddMeter(StorageMetrics.Meter, "Npgsql").AddAspNetCoreInstrumentation().AddRuntimeInstrumentation();
            if (key is { Length: > 0 })
                metrics.AddPrometheusExporter();
            if (hasCollector)
                metrics.AddOtlpExporter();
        });
        if (!hasCollector)
            return;
        telemetry.WithTracing(traces =>
            traces
                // record only the route, because the full URL may contain private data
                .AddAspNetCoreInstrumentation(options =>
                    options.EnrichWithHttpResponse = (activity, _) =>
                        activity.SetTag("url.path", null).SetTag("url.query", null)
                )
                .AddNpgsql()
                .AddOtlpExporter()
        );
    }

    public static void RefusePlainText(IConfiguration configuration)
    {
        string[] settings =
        [
            CollectorSetting,
            "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT",
            "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
        ];
        foreach (var setting in settings)
            if (
                Uri.TryCreate(configuration[setting], UriKind.Absolute, out var address)
                && !PublicAddress.IsProtected(address)
            )
                throw new ConfigurationFaultException(
                    $"{setting}: đề nghị ghi địa chỉ https://; http:// chỉ dùng trên cùng máy.",
                    $"{setting}: use an https:// address. http:// is allowed only on the same machine."
                );
    }

    public static void MapMetrics(this WebApplication app)
    {
        app.Services.GetService<OutboxGauge>();
        app.Services.GetService<HealthGauges>();
        if (app.Configuration[KeySetting] is not { Length: > 0 } key)
        {
            app.MapGet(Address, () => TypedResults.NotFound()).AllowAnonymous().ExcludeFromDescription();
            return;
        }
        var expectedHeader = Encoding.UTF8.GetBytes("Bearer " + key);
        app.MapPrometheusScrapingEndpoint(Address)
            .RequireAuthorization(policy =>
                policy.RequireAssertion(context =>
                    context.Resource is HttpContext http
                    && CryptographicOperations.FixedTimeEquals(
                        Encoding.UTF8.GetBytes(http.Request.Headers[HeaderNames.Authorization].ToString()),
                        expectedHeader
                    )
                )
            );
    }

    /// <summary>Counts the queued emails whenever the metrics are read.</summary>
    private sealed class OutboxGauge
    {
        // the query blocks only the reader of the metrics, not the host
        public OutboxGauge(IMeterFactory meters, Outbox outbox) =>
            meters
                .Create(StorageMetrics.Meter)
                .CreateObservableGauge(
                    "procedures.mails.waiting",
                    () => outbox.CountWaitingAsync().GetAwaiter().GetResult(),
                    description: "Emails waiting to be sent."
                );
    }
}
