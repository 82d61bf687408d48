using System.Diagnostics;
using System.Net;

namespace Procedures.Benchmarks.Hour;

/// <summary>The host has said that it is busy.</summary>
internal sealed class BusyException : Exception;

/// <summary>A browser's tab during one visit. It times every request.</summary>
/// <param name="nextHost">the hosts take turns, as behind a proxy</param>
/// <param name="arrivedAt">the first request counts from here, also when the benchmark itself is late</param>
internal sealed class Tab(Func<Uri> nextHost, Tally tally, long? arrivedAt = null)
{
    // the hosts live on another day, so a cookie container would throw their cookies away
    private static readonly HttpClient OverNetwork = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
        }
    )
    {
        Timeout = TimeSpan.FromMinutes(2),
    };

    public HttpClient Http { get; init; } = OverNetwork;

    public string Cookies { get; set; } = "";

    public Tally Tally => tally;

    public async Task<string> OpenAsync(string name, string address)
    {
        using var response = await SendAsync(name, address, form: null);
        return response.StatusCode == HttpStatusCode.Redirect
            ? await OpenAsync(name, TargetOf(response))
            : await response.Content.ReadAsStringAsync();
    }

    /// <returns>the address to which the answer leads</returns>
    public async Task<string> PostAsync(string name, string address, Dictionary<string, string> fields)
    {
        using var form = new FormUrlEncodedContent(fields);
        using var response = await SendAsync(name, address, form);
        return TargetOf(response);
    }

    private static string TargetOf(HttpResponseMessage redirect) =>
        new Uri(redirect.RequestMessage!.RequestUri!, redirect.Headers.Location!).PathAndQuery;

    private async Task<HttpResponseMessage> SendAsync(string name, string address, HttpContent? form)
    {
        var started = arrivedAt ?? Stopwatch.GetTimestamp();
        arrivedAt = null;
        using var request = new HttpRequestMessage(
            form is null ? HttpMethod.Get : HttpMethod.Post,
            new Uri(nextHost(), address)
        );
        request.Content = form;
        request.Headers.TryAddWithoutValidation("Cookie", Cookies);
        var response = await Http.SendAsync(request);

        if (response is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter: not null })
        {
            tally.NoteRefusal(started);
            throw new BusyException();
        }
        var isPage = form is null && response.StatusCode == HttpStatusCode.OK;
        var isRedirect =
            response.StatusCode == HttpStatusCode.Redirect
            && !TargetOf(response).StartsWith("/sign-in", StringComparison.Ordinal);
        if (!isPage && !isRedirect)
            throw new HttpRequestException($"{name} was answered with {response.StatusCode}.");

        tally.NoteAnswer(name, started);
        if (response.Headers.TryGetValues("Set-Cookie", out var cookies))
            Cookies += string.Concat(cookies.Select(cookie => $"{cookie.Split(';')[0]}; "));
        return response;
    }
}
