using System.Text.Json;

namespace Procedures.Tests;

/// <summary>An SMS gateway that verifies what it gets with the npm package standardwebhooks.</summary>
public sealed class GatewayPeer(ChildProcess process) : IAsyncDisposable
{
    private static readonly string Secret = $"whsec_{Convert.ToBase64String("a secret that only the tests use"u8)}";

    private int told;

    public static Dictionary<string, string?> Settings(int port) =>
        new()
        {
            ["Gateway:Url"] = $"http://127.0.0.1:{port}/messages",
            ["Gateway:Secret"] = Secret,
            ["Gateway:Timeout"] = "00:00:05",
        };

    public static async Task<GatewayPeer> StartAsync(int port)
    {
        var process = ChildProcess.Start("node", [Path.Combine(Repository.Peers, "gateway.mjs"), $"{port}", Secret]);
        await process.LinesAsync(line => line == "ready");
        return new(process);
    }

    /// <param name="answer">an HTTP status, or "slow"</param>
    public async Task AnswerAsync(string answer)
    {
        await process.TellAsync(answer);
        await process.LinesAsync(line => line == "heard", ++told);
    }

    /// <summary>Waits for so many requests. Each has an id, and a payload where the signature was right.</summary>
    public async Task<JsonElement[]> RequestsAsync(int count) =>
        [.. (await process.LinesAsync(line => line.StartsWith('{'), count)).Select(line => JsonElement.Parse(line))];

    public ValueTask DisposeAsync() => process.DisposeAsync();
}
