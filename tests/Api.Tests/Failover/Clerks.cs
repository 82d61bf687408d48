using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Endpoints;
using Procedures.Api.Tests.Faults;
using Procedures.Api.Tests.Timers;

namespace Procedures.Api.Tests.Failover;

/// <summary>Clerks who open and finish cases on two hosts. What a host does not confirm, they send to the other with the same key.</summary>
internal sealed class Clerks : IAsyncDisposable
{
    private const int Count = 3;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    private readonly HttpClient[] hosts;
    private readonly Secretary secretary;
    private readonly Task working;
    private volatile bool isStopping;
    private volatile bool isAbandoned;
    private int cases;

    public Clerks(IEnumerable<string> urls, Secretary secretary)
    {
        hosts = [.. urls.Select(url => new HttpClient { BaseAddress = new(url), Timeout = TimeSpan.FromSeconds(25) })];
        this.secretary = secretary;
        working = Task.WhenAll(Enumerable.Range(0, Count).Select(_ => Task.Run(WorkAsync)));
    }

    /// <summary>Every act that was answered with success: which host answered, and when the successful try was sent.</summary>
    public ConcurrentQueue<(ClusterNode Host, long SentAt)> Acknowledged { get; } = [];

    public ConcurrentQueue<string> FinishedCases { get; } = [];

    /// <summary>The codes of the answers with status 503.</summary>
    public ConcurrentQueue<string> Refusals { get; } = [];

    /// <summary>Any other answer is a fault, such as a case that is gone after it was acknowledged.</summary>
    public ConcurrentQueue<string> Faults { get; } = [];

    /// <summary>Lets each clerk finish the case in hand.</summary>
    public Task StopAsync()
    {
        isStopping = true;
        return working.WaitAsync(TimeSpan.FromMinutes(2));
    }

    public async ValueTask DisposeAsync()
    {
        isAbandoned = true;
        foreach (var host in hosts)
            host.Dispose();
        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task WorkAsync()
    {
        while (!isStopping)
        {
            var name = $"Người xin vào Đảng {Interlocked.Increment(ref cases):00000}";
            var opened = await ActAsync(Officials.Opening(secretary.User, SmallProcedures.Due, secretary.Cell, name));
            var id = opened.Text("id");
            var (read, _) = await UntilAnsweredAsync(office =>
                office.SendAsync(HttpMethod.Get, secretary.User, $"/api/cases/{id}")
            );
            var path = $"/api/work-items/{read.Items("openWorkItems")[0].Text("id")}/complete";
            await ActAsync(new(secretary.User, path, """{"outcome":"done","data":{}}""", "task", "look"));
            FinishedCases.Enqueue(id);
        }
    }

    private async Task<JsonElement> ActAsync(Act act)
    {
        var (answer, attempt) = await UntilAnsweredAsync(office => office.SendAsync(act));
        Acknowledged.Enqueue(attempt);
        return answer;
    }

    private async Task<(JsonElement Answer, (ClusterNode Host, long SentAt) Attempt)> UntilAnsweredAsync(
        Func<Officials, Task<HttpResponseMessage>> send
    )
    {
        for (var host = ClusterNode.Host(Random.Shared.Next(1, 3)); !isAbandoned; host = host.Other)
        {
            await Task.Delay(Pause);
            var sentAt = Stopwatch.GetTimestamp();
            try
            {
                using var answer = await send(secretary.At(hosts[host.Machine - 1]));
                var text = await answer.Content.ReadAsStringAsync();
                if (answer.IsSuccessStatusCode)
                    return (JsonElement.Parse(text), (host, sentAt));
                if (answer.StatusCode == HttpStatusCode.ServiceUnavailable)
                    Refusals.Enqueue(JsonElement.Parse(text).Text("code"));
                else
                    Faults.Enqueue($"{host}, {answer.RequestMessage!.RequestUri!.AbsolutePath}: {text}");
            }
            catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
            {
                // the host is dead or silent
            }
        }
        throw new OperationCanceledException();
    }
}

/// <summary>A cell's secretary who is signed in.</summary>
internal sealed record Secretary(string User, int Cell, string Token)
{
    public Officials At(HttpClient host) => new(host, new() { [User] = Token });
}
