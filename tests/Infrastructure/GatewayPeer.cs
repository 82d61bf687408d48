using System.Text.Json;

namespace Procedures.Tests;

/// <summary>An SMS gateway, or another system, that verifies what it gets with the npm package standardwebhooks.</summary>
public sealed class GatewayPeer(ChildProcess process, int port) : IAsyncDisposable
{
    private static readonly string Secret = $"whsec_{Convert.ToBase64String("a secret that only the tests use"u8)}";

    private int commandsSent;

    public int Port => port;

    public static Dictionary<string, string?> Settings(int port) =>
        new()
        {
            ["Gateway:Url"] = $"http://127.0.0.1:{port}/messages",
            ["Gateway:Secret"] = Secret,
            ["Gateway:Timeout"] = "00:00:05",
        };

    public static Dictionary<string, string?> AsConnection(int port) =>
        new()
        {
            ["Connections:archive:Name"] = "Kho lưu trữ",
            ["Connections:archive:Url"] = $"http://127.0.0.1:{port}/hooks",
            ["Connections:archive:Secret"] = Secret,
        };

    public static async Task<GatewayPeer> StartAsync(int port)
    {
        var process = ChildProcess.Start("node", [Path.Combine(Repository.Peers, "gateway.mjs"), $"{port}", Secret]);
        await process.LinesAsync(line => line == "ready");
        return new(process, port);
    }

    /// <param name="answer">an HTTP status, which the value of Retry-After may follow; or "slow"</param>
    public async Task AnswerAsync(string answer)
    {
        await process.WriteLineAsync(answer);
        await process.LinesAsync(line => line == "heard", ++commandsSent);
    }

    /// <summary>It forgets the requests so far, and takes the next ones.</summary>
    public async Task ResetAsync()
    {
        await AnswerAsync("204");
        process.TakeLines();
        commandsSent = 0;
    }

    /// <summary>Waits for so many requests. Each has an id, and a payload where the signature was right.</summary>
    public async Task<JsonElement[]> RequestsAsync(int count) =>
        [.. (await process.LinesAsync(line => line.StartsWith('{'), count)).Select(line => JsonElement.Parse(line))];

    /// <summary>All requests so far that name this id.</summary>
    public async Task<JsonElement[]> RequestsAsync(string id)
    {
        // the reply to a line comes after all that the peer has written before
        await AnswerAsync("");
        return
        [
            .. process
                .Lines.Where(line => line.Contains($"\"{id}\"", StringComparison.Ordinal))
                .Select(line => JsonElement.Parse(line)),
        ];
    }

    /// <summary>The header webhook-signature, as the npm package makes it.</summary>
    public async Task<string> SignAsync(string id, DateTimeOffset at, string body)
    {
        await AnswerAsync(
            JsonSerializer.Serialize(
                new
                {
                    id,
                    at,
                    body,
                }
            )
        );
        return process.Lines.Last(line => line.StartsWith("v1,", StringComparison.Ordinal));
    }

    public ValueTask DisposeAsync() => process.DisposeAsync();
}
