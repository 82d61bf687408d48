using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Tests;

namespace Procedures.Benchmarks.Running;

/// <summary>The published build of the product in a process of its own, as an installation runs it.</summary>
internal sealed partial class PublishedProgram : IAsyncDisposable
{
    private static Lazy<string> published = new(() => Publish().Path);

    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(20);

    private readonly ChildProcess process;
    private readonly Uri url;

    private PublishedProgram(ChildProcess process, Uri url) => (this.process, this.url) = (process, url);

    public Uri Url => url;

    public long Resident => Machine.Resident(Machine.ChildOf(process.Id));

    /// <summary>The most memory that it has held since <see cref="ResetPeak"/>.</summary>
    public long Peak => Machine.Peak(Machine.ChildOf(process.Id));

    public TimeSpan Cpu => Machine.CpuOfTree(process.Id);

    /// <summary>Of the build that is measured.</summary>
    public static string Folder => published.Value;

    public static void PublishOnce() => _ = published.Value;

    /// <summary>Takes a build that is there already.</summary>
    public static void Use(string folder) => published = new(folder);

    /// <summary>Starts it and waits until it is ready.</summary>
    /// <param name="settings">further settings</param>
    public static Task<PublishedProgram> StartAsync(
        Database database,
        IReadOnlyDictionary<string, string?>? settings = null,
        string? folder = null
    ) =>
        StartAsync(
            database,
            ["--Demo:Enabled=true", $"--Clock:Start={Host.Start}", .. ArgumentsOf(settings)],
            folder ?? published.Value,
            environment: null
        );

    /// <summary>Starts it as an office runs it: no demo, and Quartz ticks. libfaketime gives the process the date of the data.</summary>
    /// <param name="folder">of another build</param>
    public static Task<PublishedProgram> StartLiveAsync(
        Database database,
        Instant now,
        IReadOnlyDictionary<string, string?>? settings = null,
        string? folder = null
    )
    {
        folder ??= published.Value;
        var library = Directory
            .EnumerateDirectories("/usr/lib")
            .Select(place => Path.Combine(place, "faketime", "libfaketimeMT.so.1"))
            .FirstOrDefault(File.Exists)
            ?? throw new InvalidOperationException("This measure needs the package 'faketime'.");
        var environment = new Dictionary<string, string?>
        {
            ["LD_PRELOAD"] = library,
            ["FAKETIME"] = $"{(now.InVietnam - TimeProvider.System.GetUtcNow()).TotalSeconds:+0;-0}",
            ["FAKETIME_DONT_FAKE_MONOTONIC"] = "1",
            ["FAKETIME_FORCE_MONOTONIC_FIX"] = "0",
        };
        return StartAsync(database, ArgumentsOf(settings), folder, environment);
    }

    private static IEnumerable<string> ArgumentsOf(IReadOnlyDictionary<string, string?>? settings) =>
        settings?.Select(setting => $"--{setting.Key}={setting.Value}") ?? [];

    private static async Task<PublishedProgram> StartAsync(
        Database database,
        IEnumerable<string> arguments,
        string folder,
        Dictionary<string, string?>? environment
    )
    {
        var url = new Uri($"http://127.0.0.1:{Repository.FreePort()}");
        var process = ChildProcess.StartGuarded(
            "dotnet",
            [
                "Procedures.Api.dll",
                "--urls",
                url.ToString(),
                $"--{database.Setting}={database.Connection}",
                .. arguments,
            ],
            folder,
            environment
        );
        var program = new PublishedProgram(process, url);
        using var http = new HttpClient { BaseAddress = url };
        for (var started = Stopwatch.GetTimestamp(); ; await Task.Delay(10))
        {
            try
            {
                using var response = await http.GetAsync(new Uri("/health/ready", UriKind.Relative));
                if (response.IsSuccessStatusCode)
                    return program;
            }
            catch (HttpRequestException) when (!process.HasEnded && Stopwatch.GetElapsedTime(started) < MaxWait)
            {
                // it does not listen yet
            }
        }
    }

    public void ResetPeak() => Machine.ResetPeak(Machine.ChildOf(process.Id));

    /// <summary>Waits until the program has finished its work in the background.</summary>
    public async Task IdleAsync()
    {
        for (var before = TimeSpan.Zero; Cpu - before > TimeSpan.FromMilliseconds(100); await Task.Delay(2_000))
            before = Cpu;
    }

    public HttpClient Anonymous() =>
        new(new HttpClientHandler { AllowAutoRedirect = false }) { BaseAddress = url, Timeout = MaxWait };

    /// <summary>A browser in which somebody has signed in.</summary>
    /// <param name="opensFirstPage">false: it follows no redirect, so the sign-in opens no page</param>
    public async Task<HttpClient> BrowserAsync(string userName, bool opensFirstPage = true)
    {
        var browser = new HttpClient(new HttpClientHandler { AllowAutoRedirect = opensFirstPage })
        {
            BaseAddress = url,
        };
        var page = await browser.GetStringAsync(new Uri("/sign-in", UriKind.Relative));
        var form = page[page.IndexOf("action=\"/sign-in\"", StringComparison.Ordinal)..];
        var fields = Hidden()
            .Matches(form[..form.IndexOf("</form>", StringComparison.Ordinal)])
            .ToDictionary(match => match.Groups[1].Value, match => match.Groups[2].Value);
        (fields["userName"], fields["password"]) = (userName, "demo");
        using var content = new FormUrlEncodedContent(fields);
        using var response = await browser.PostAsync(new Uri("/sign-in", UriKind.Relative), content);
        if (response.Headers.Location is not null)
            return browser;
        response.EnsureSuccessStatusCode();
        return response.RequestMessage!.RequestUri!.AbsolutePath == "/sign-in"
            ? throw new InvalidOperationException($"{userName} could not sign in.")
            : browser;
    }

    /// <summary>A client of the API.</summary>
    public async Task<HttpClient> ClientAsync(string userName)
    {
        var client = Anonymous();
        using var response = await client.PostAsJsonAsync(
            new Uri("/api/sign-in", UriKind.Relative),
            new { userName, password = "demo" }
        );
        var token = (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>())
            .GetProperty("accessToken")
            .GetString();
        client.DefaultRequestHeaders.Authorization = new("Bearer", token);
        return client;
    }

    public ValueTask DisposeAsync() => process.DisposeAsync();

    private static TemporaryFolder Publish()
    {
        var folder = TemporaryFolder.OnDisk();
        AppDomain.CurrentDomain.ProcessExit += (_, _) => folder.Dispose();
        using var publish = Process.Start(
            new ProcessStartInfo(
                "dotnet",
                ["publish", "src/Api/Host/Host.csproj", "-c", "Release", "-o", folder.Path, "-v", "q", "-nologo"]
            )
            {
                WorkingDirectory = Repository.Root,
                RedirectStandardOutput = true,
            }
        )!;
        var output = publish.StandardOutput.ReadToEnd();
        publish.WaitForExit();
        return publish.ExitCode == 0 ? folder : throw new InvalidOperationException(output);
    }

    [GeneratedRegex("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"")]
    private static partial Regex Hidden();
}
