using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>Health checks, metrics and traces, as an operator sees them.</summary>
[Trait("group", "slow")]
[Collection<WithShippedProcedures>]
public sealed class MonitoringTests(AHost host)
{
    private const string Key = "a key of this test",
        Applicant = "Người xin vào Đảng Qxw";

    [Fact]
    public async Task Metrics_need_the_key_and_contain_no_names()
    {
        await using var app = await AppProcess.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Metrics:Key"] = Key }
        );
        using var http = app.Client();
        await OpenACaseAsync(http);
        (await http.GetAsync("/metrics")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", "another key of this test");
        (await http.GetAsync("/metrics")).IsSuccessStatusCode.ShouldBeFalse();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Key);
        var metrics = await http.GetStringAsync("/metrics");
        foreach (
            var name in (string[])
                [
                    "procedures_step_duration_seconds_count",
                    "procedures_mails_waiting",
                    "procedures_backup_age_seconds",
                    "check=\"backup\"} 2",
                    "http_server_request_duration_seconds_count",
                ]
        )
            metrics.ShouldContain(name);
        metrics.ShouldContain("http_route=\"/api/cases");
        metrics.ShouldNotContain("Qxw");
    }

    [Fact]
    public async Task Metrics_are_not_served_unless_configured() =>
        (await host.Anonymous.GetAsync("/metrics")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

    [Fact, Trait("group", "server")]
    public async Task A_collector_is_sent_metrics_and_traces_without_addresses_and_names()
    {
        await using var collector = ACollector.Start();
        await using var app = await AppProcess.StartAsync(
            new Dictionary<string, string?>
            {
                ["Demo:Enabled"] = "true",
                ["OTEL_EXPORTER_OTLP_ENDPOINT"] = collector.Url,
                ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf",
                ["OTEL_BSP_SCHEDULE_DELAY"] = "200",
                ["OTEL_METRIC_EXPORT_INTERVAL"] = "500",
            }
        );
        using var http = app.Client();
        var @case = await OpenACaseAsync(http);
        await collector.WaitForAsync("/v1/metrics", "procedures.step.duration");
        await collector.WaitForAsync("/v1/traces", "/api/cases/{id}");
        var all = collector.Everything;
        all.ShouldNotContain(Applicant);
        all.ShouldNotContain(@case);
    }

    [Fact]
    public async Task A_host_with_a_full_disk_reports_that_it_is_not_ready()
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?>
            {
                ["Health:LeastFreeMegabytes"] = int.MaxValue.ToString(
                    System.Globalization.CultureInfo.InvariantCulture
                ),
            }
        );
        using var http = app.Client();
        using var ready = await http.GetAsync("/health/ready");
        ready.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        (await ready.Content.ReadAsStringAsync()).ShouldBe("disk full");
    }

    [Fact]
    public async Task Behind_a_proxy_that_speaks_HTTPS_cookies_are_for_HTTPS_alone()
    {
        await using var app = await AppHost.StartAsync(new Dictionary<string, string?>());
        (await CookieAsync(app, "http")).ShouldNotContain("secure");
        (await CookieAsync(app, "https")).ShouldContain("secure");
    }

    /// <summary>What a browser gets on its first visit.</summary>
    private static async Task<string> CookieAsync(AppHost app, string scheme)
    {
        using var http = app.Client();
        http.DefaultRequestHeaders.Add("X-Forwarded-Proto", scheme);
        using var answer = await http.GetAsync("/sign-in");
        return answer
            .Headers.GetValues("Set-Cookie")
            .First(cookie => cookie.StartsWith("form=", StringComparison.Ordinal));
    }

    private static async Task<string> OpenACaseAsync(HttpClient http)
    {
        var officials = new Officials(http);
        var account = (await officials.AccountsAsync())[0];
        var opened = await (
            await officials.SendAsync(
                Officials.Opening(
                    account.Text("userName"),
                    "admission",
                    account.GetProperty("organisation").GetProperty("id").GetInt32(),
                    Applicant
                )
            )
        ).JsonAsync();
        await officials.GetAsync(account.Text("userName"), $"/api/cases/{opened.Text("id")}");
        return opened.Text("id");
    }

    /// <summary>A fake OpenTelemetry collector that records what it receives.</summary>
    private sealed class ACollector : IAsyncDisposable
    {
        private readonly HttpListener listener = new();
        private readonly ConcurrentQueue<(string Path, string Body)> received = new();
        private readonly Task listening;

        private ACollector(string url)
        {
            Url = url;
            listener.Prefixes.Add(url + "/");
            listener.Start();
            listening = ListenAsync();
        }

        public string Url { get; }
        public string Everything => string.Concat(received.Select(request => request.Body));

        public static ACollector Start() => new($"http://127.0.0.1:{Repository.FreePort()}");

        public async Task WaitForAsync(string path, string words)
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));
            while (
                !received.Any(request => request.Path == path && request.Body.Contains(words, StringComparison.Ordinal))
            )
                await Task.Delay(50, timeout.Token);
        }

        public async ValueTask DisposeAsync()
        {
            listener.Close();
            await listening;
        }

        private async Task ListenAsync()
        {
            while (listener.IsListening)
            {
                try
                {
                    var call = await listener.GetContextAsync();
                    using var body = new StreamReader(call.Request.InputStream, Encoding.UTF8);
                    received.Enqueue((call.Request.Url!.AbsolutePath, await body.ReadToEndAsync()));
                    call.Response.Close();
                }
                catch (Exception closed) when (closed is HttpListenerException or ObjectDisposedException)
                {
                    return;
                }
            }
        }
    }
}
