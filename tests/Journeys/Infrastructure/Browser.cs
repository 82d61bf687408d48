using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.Playwright;
using Xunit.v3;

[assembly: AssemblyFixture(typeof(Procedures.Journeys.Browser))]
[assembly: Procedures.Journeys.ClosesBrowserContexts]

namespace Procedures.Journeys;

/// <summary>The system's Chromium, one for all journeys (assembly fixture). It starts with the first page.</summary>
public sealed class Browser : IAsyncDisposable
{
    // without a sandbox because the tests may run as root, which Chromium's sandbox refuses; the pages are our own
    private static readonly string[] Flags =
    [
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        // fewer processes and fewer collections: a page costs a quarter less
        "--in-process-gpu",
        "--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2",
        "--js-flags=--min-semi-space-size=16 --single-threaded-gc",
        // This replaces Playwright's own list, so it repeats that. RenderDocument builds a new frame for every page.
        "--disable-features=RenderDocument,AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,HttpsUpgrades,"
            + "HttpsFirstBalancedModeAutoEnable,LensOverlay,MediaRouter,PaintHolding,ThirdPartyStoragePartitioning,"
            + "AvoidCorsURLLoaderRestartOnRedirect,OptimizationHints,NetworkTimeServiceQuerying,AimEnabled,PreconnectToSearch",
    ];

    private static readonly string Chromium = Environment.GetEnvironmentVariable("CHROMIUM")
        ?? "/usr/bin/chromium-headless-shell";

    private static readonly string Fonts = Path.Combine(Repository.Root, "tests/Journeys/Infrastructure/fonts.conf");

    /// <summary>The timeout is generous because machines are busy. It does not slow a passing test.</summary>
    private const float TimeoutMilliseconds = 60_000;

    /// <summary>The open browser contexts, by test id.</summary>
    private static readonly ConcurrentDictionary<string, ConcurrentBag<IBrowserContext>> ContextsByTest = [];

    private readonly Lazy<Task<(IPlaywright, IBrowser)>> _running = new(StartAsync);

    /// <summary>Opens a page in a new browser context, without cookies.</summary>
    public async Task<IPage> NewPageAsync(string url, int width = 1280, bool javaScript = true, string locale = "vi-VN")
    {
        var (_, browser) = await _running.Value;
        var context = await browser.NewContextAsync(
            new()
            {
                BaseURL = url,
                // a proxy of the tests has a certificate that the tests have made
                IgnoreHTTPSErrors = url.StartsWith("https://127.0.0.1:", StringComparison.Ordinal),
                Locale = locale,
                TimezoneId = "Asia/Ho_Chi_Minh",
                JavaScriptEnabled = javaScript,
                ViewportSize = new() { Width = width, Height = 800 },
            }
        );
        await PrepareAsync(context);
        ContextsByTest.GetOrAdd(TestContext.Current.Test!.UniqueID, _ => []).Add(context);
        return await context.NewPageAsync();
    }

    /// <summary>Starts another Chromium, which keeps its storage in a folder. It has one page, and the caller closes it.</summary>
    public async Task<IBrowserContext> StartWithProfileAsync(string folder, string url, int width)
    {
        var (playwright, _) = await _running.Value;
        var context = await playwright.Chromium.LaunchPersistentContextAsync(
            folder,
            new()
            {
                ExecutablePath = Chromium,
                Args = Flags,
                Env = new Dictionary<string, string> { ["FONTCONFIG_FILE"] = Fonts },
                BaseURL = url,
                Locale = "vi-VN",
                TimezoneId = "Asia/Ho_Chi_Minh",
                ViewportSize = new() { Width = width, Height = 740 },
            }
        );
        await PrepareAsync(context);
        return context;
    }

    private static async Task PrepareAsync(IBrowserContext context)
    {
        context.SetDefaultTimeout(TimeoutMilliseconds);
        await context.AddInitScriptAsync(PageWaits.MarkSentForms);
    }

    /// <summary>Closes what a test has opened.</summary>
    internal static async Task CloseContextsAsync(string test)
    {
        if (!ContextsByTest.TryRemove(test, out var contexts))
            return;
        foreach (var context in contexts)
        {
            try
            {
                await context.CloseAsync();
            }
            catch (PlaywrightException)
            {
                // the browser has already closed
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (!_running.IsValueCreated)
            return;
        var (playwright, browser) = await _running.Value;
        await browser.DisposeAsync();
        playwright.Dispose();
    }

    private static async Task<(IPlaywright, IBrowser)> StartAsync()
    {
        Assertions.SetDefaultExpectTimeout(TimeoutMilliseconds);
        var playwright = await Playwright.CreateAsync();
        if (!File.Exists(Chromium))
            throw new InvalidOperationException(
                "The journeys need Chromium: install the package 'chromium-headless-shell', or set CHROMIUM to a browser's path."
            );
        return (
            playwright,
            await playwright.Chromium.LaunchAsync(
                new()
                {
                    ExecutablePath = Chromium,
                    Headless = true,
                    Args = Flags,
                    Env = new Dictionary<string, string> { ["FONTCONFIG_FILE"] = Fonts },
                }
            )
        );
    }
}

/// <summary>Closes a test's pages when it ends. Open pages keep running and slow down other journeys.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class ClosesBrowserContextsAttribute : BeforeAfterTestAttribute
{
    // not awaited: this may be the thread that reads the browser's responses
    public override void After(MethodInfo methodUnderTest, IXunitTest test) =>
        _ = Task.Run(() => Browser.CloseContextsAsync(test.UniqueID));
}
