using System.Text.Json;

namespace Procedures.Tests;

/// <summary>A certified OpenID provider (npm oidc-provider) with two people who share one email address.</summary>
public sealed class OidcPeer : IAsyncDisposable
{
    public const string First = "dang-vien-0123",
        Second = "dang-vien-0456";

    /// <summary>This person's many groups make the id_token longer than 3,000 characters.</summary>
    public const string InManyGroups = "dang-vien-0789";

    private readonly ChildProcess _process;

    private OidcPeer(ChildProcess process, int port) => (_process, Issuer) = (process, $"http://127.0.0.1:{port}");

    public string Issuer { get; }

    /// <param name="callback">Where the provider may send browsers back to.</param>
    public static async Task<OidcPeer> StartAsync(string callback, string clientAuthentication = "client_secret_basic")
    {
        var process = ChildProcess.Start(
            "node",
            [Path.Combine(Repository.Peers, "oidc.mjs"), callback, clientAuthentication]
        );
        var ready = (await process.LinesAsync(line => line.StartsWith("{\"ready\"", StringComparison.Ordinal)))[0];
        return new(process, JsonElement.Parse(ready).GetProperty("ready").GetInt32());
    }

    /// <summary>The settings with which the host signs people in here.</summary>
    public Dictionary<string, string?> Settings =>
        new()
        {
            ["OpenIdConnect:Authority"] = Issuer,
            ["OpenIdConnect:ClientId"] = "procedures",
            ["OpenIdConnect:ClientSecret"] = "a-secret-for-tests-0123456789-0123456789",
        };

    /// <summary>It signs with new keys from now on, and knows the old ones no more.</summary>
    public Task ChangeKeysAsync() => SendCommandAsync("keys");

    /// <summary>Its token endpoint gives everybody the tokens that it gave out last.</summary>
    public Task RepeatTokensAsync() => SendCommandAsync("repeat");

    /// <summary>Its token endpoint takes the signature off.</summary>
    public Task UnsignTokensAsync() => SendCommandAsync("unsign");

    /// <summary>Its token endpoint refuses, with a description that has an email address.</summary>
    public Task RefuseTokensAsync() => SendCommandAsync("refuse");

    public Task RestoreTokensAsync() => SendCommandAsync("honest");

    /// <summary>Returns a token of any content with a true signature of the provider.</summary>
    public Task<string> SignAsync(object header, object claims) =>
        NextAsync("signed", () =>
            _process.WriteLineAsync($"sign {JsonSerializer.Serialize(new[] { header, claims })}")
        );

    /// <summary>Returns the logout token that the provider has for the host after this sign-out.</summary>
    public Task<string> LogoutTokenAsync(Func<Task> signOut) => NextAsync("logout", signOut);

    private async Task<string> NextAsync(string property, Func<Task> cause)
    {
        bool HasProperty(string line) => line.StartsWith($"{{\"{property}\"", StringComparison.Ordinal);
        var before = _process.Lines.Count(HasProperty);
        await cause();
        var lines = await _process.LinesAsync(HasProperty, before + 1);
        return JsonElement.Parse(lines[before]).GetProperty(property).GetString()!;
    }

    private async Task SendCommandAsync(string command)
    {
        var before = _process.Lines.Count(line => line == command);
        await _process.WriteLineAsync(command);
        await _process.LinesAsync(line => line == command, before + 1);
    }

    public ValueTask DisposeAsync() => _process.DisposeAsync();
}
