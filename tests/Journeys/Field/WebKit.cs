using System.Text;
using System.Text.Json;

namespace Procedures.Journeys.Field;

/// <summary>Debian's WebKit, driven over WebDriver. Playwright drives only its own build of that engine.</summary>
internal sealed class WebKit(ChildProcess driver, HttpClient http) : IAsyncDisposable
{
    private string session = "session";

    public static async Task<WebKit> StartAsync()
    {
        var port = Repository.FreePort();
        // the screen ends with the driver, and both end with this shell
        var script = $"setsid xvfb-run -a WebKitWebDriver --port={port} & trap 'kill -- -$!' TERM; wait";
        var driver = ChildProcess.StartGuarded("bash", ["-c", script]);
        var webKit = new WebKit(driver, new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") });
        await Eventually.TrueAsync(webKit.IsListeningAsync);
        var started = await webKit.PostAsync("", new { capabilities = new { } });
        webKit.session = $"session/{started.GetProperty("sessionId")}";
        return webKit;
    }

    public Task OpenAsync(string url) => PostAsync("/url", new { url });

    public Task SetCookieAsync(string name, string value) =>
        PostAsync(
            "/cookie",
            new
            {
                cookie = new
                {
                    name,
                    value,
                    path = "/",
                },
            }
        );

    public async Task ClickAsync(string selector)
    {
        var element = await FindAsync(selector);
        await RunAsync("document.querySelector(arguments[0]).scrollIntoView({ block: 'center' })", selector);
        await PostAsync($"{element}/click", new { });
    }

    /// <param name="text">for a file input, the path of the file</param>
    public async Task TypeAsync(string selector, string text) =>
        await PostAsync($"{await FindAsync(selector)}/value", new { text });

    public Task WaitForAsync(string words) => FindAsync($"//main[contains(., '{words}')]", "xpath");

    private Task<JsonElement> RunAsync(string script, params string[] args) =>
        PostAsync("/execute/sync", new { script, args });

    public async ValueTask DisposeAsync()
    {
        using (http)
            (await http.DeleteAsync(new Uri(session, UriKind.Relative))).Dispose();
        await driver.DisposeAsync();
    }

    /// <summary>Polls for an element, because a navigation ends the driver's own wait.</summary>
    private async Task<string> FindAsync(string selector, string strategy = "css selector")
    {
        JsonElement element = default;
        await Eventually.TrueAsync(
            async () =>
            {
                element = await TryPostAsync("/element", new { @using = strategy, value = selector });
                return !IsError(element);
            },
            selector
        );
        return $"/element/{element.EnumerateObject().Single().Value}";
    }

    private async Task<bool> IsListeningAsync()
    {
        try
        {
            using var response = await http.GetAsync(new Uri("status", UriKind.Relative));
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static bool IsError(JsonElement value) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty("error", out _);

    private async Task<JsonElement> PostAsync(string command, object body)
    {
        var value = await TryPostAsync(command, body);
        IsError(value).ShouldBeFalse($"{command}: {value}\n{string.Join('\n', driver.Lines)}");
        return value;
    }

    private async Task<JsonElement> TryPostAsync(string command, object body)
    {
        using var content = new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json");
        using var response = await http.PostAsync(new Uri(session + command, UriKind.Relative), content);
        return (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("value");
    }
}
