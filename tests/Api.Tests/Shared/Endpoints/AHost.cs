using System.Net.Http.Headers;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc.Testing;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>
/// The real application in demo mode, on its own SQLite file. Its clock starts on 5-1-2026 and only the test moves it.
/// </summary>
public class AHost : IAsyncLifetime
{
    private readonly TemporaryFolder folder = new();
    private readonly Dictionary<string, string> tokens = [];
    private ProgramFactory? factory;

    public WebApplicationFactory<Program> Factory => factory!;
    public HttpClient Anonymous { get; private set; } = null!;
    public JsonElement[] Accounts { get; private set; } = [];

    protected virtual IReadOnlyDictionary<string, string?> Settings => new Dictionary<string, string?>();

    /// <summary>Whether launches and emails run in the background. Only tests of background work need it.</summary>
    protected virtual bool RunsBackgroundWork => false;

    protected virtual void AddServices(IServiceCollection services) { }

    protected virtual Task PrepareDatabaseAsync(IReadOnlyDictionary<string, string?> settings) =>
        PreparedDatabases.FillAsync(settings);

    public async ValueTask InitializeAsync()
    {
        var settings = new Dictionary<string, string?>(Settings);
        settings.TryAdd("Database:Sqlite", folder.File("procedures.db"));
        settings.TryAdd("Demo:Enabled", "true");
        // the tests check papers and emails as a real installation writes them
        settings.TryAdd("Demo:MarksFiction", "false");
        settings.TryAdd("Clock:Start", "2026-01-05T08:00");
        await PrepareDatabaseAsync(settings);
        factory = new ProgramFactory(settings, services =>
        {
            if (!RunsBackgroundWork)
                services.RemoveTickingWork();
            AddServices(services);
        });
        Anonymous = factory.NewClient();
        if (settings["Demo:Enabled"] == "false")
            return;
        Accounts =
        [
            .. (await Anonymous.GetFromJsonAsync<JsonElement>("/api/demo/accounts"))
                .GetProperty("items")
                .EnumerateArray(),
        ];
    }

    public virtual async ValueTask DisposeAsync()
    {
        Anonymous.Dispose();
        await factory!.DisposeAsync();
        // the test runner keeps its fixtures until the last test has ended
        factory = null;
        Anonymous = null!;
        folder.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>The sign-in name of the first account with a role, at an organisation when it is named.</summary>
    public string UserWith(string role, int? organisation = null, int? notAt = null) =>
        Accounts
            .First(account =>
                account.GetProperty("role").GetString() == role
                && (
                    organisation is null
                    || account.GetProperty("organisation").GetProperty("id").GetInt32() == organisation
                )
                && (notAt is null || account.GetProperty("organisation").GetProperty("id").GetInt32() != notAt)
            )
            .GetProperty("userName")
            .GetString()!;

    /// <summary>The user name of the main cell's secretary.</summary>
    public string Secretary => Accounts[0].GetProperty("userName").GetString()!;
    public int Cell => Accounts[0].GetProperty("organisation").GetProperty("id").GetInt32();

    /// <summary>A client signed in by bearer token.</summary>
    public async Task<HttpClient> AsAsync(string userName)
    {
        if (!tokens.TryGetValue(userName, out var token))
        {
            var answer = await Anonymous.PostAsJsonAsync("/api/sign-in", new { userName, password = "demo" });
            answer.IsSuccessStatusCode.ShouldBeTrue(await answer.Content.ReadAsStringAsync());
            tokens[userName] = token = (await answer.Content.ReadFromJsonAsync<JsonElement>())
                .GetProperty("accessToken")
                .GetString()!;
        }
        var client = factory!.NewClient();
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return client;
    }
}

/// <summary>The same on PostgreSQL.</summary>
public sealed class APostgresHost(PostgresServer server) : AHost
{
    private readonly string connection = server.NewDatabaseAsync().GetAwaiter().GetResult();

    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Database:Postgres"] = connection };
}

internal static class Answers
{
    public static async Task<JsonElement> JsonAsync(this Task<HttpResponseMessage> answer) =>
        await (await answer).JsonAsync();

    public static async Task<JsonElement> JsonAsync(this HttpResponseMessage answer)
    {
        var text = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(
            $"{(int)answer.StatusCode} {answer.RequestMessage?.RequestUri}: {text}"
        );
        return JsonElement.Parse(text);
    }

    /// <summary>The answer must be a problem with this status and code.</summary>
    public static async Task<JsonElement> ProblemAsync(this Task<HttpResponseMessage> answer, int status, string code)
    {
        var response = await answer;
        var text = await response.Content.ReadAsStringAsync();
        ((int)response.StatusCode).ShouldBe(status, text);
        response.Content.Headers.ContentType.ShouldNotBeNull().MediaType.ShouldBe("application/problem+json");
        var problem = JsonElement.Parse(text);
        problem.GetProperty("code").GetString().ShouldBe(code);
        problem.GetProperty("title").GetString().ShouldNotBeNullOrEmpty();
        return problem;
    }

    public static string Text(this JsonElement json, string name) => json.GetProperty(name).GetString()!;

    public static JsonElement[] Items(this JsonElement json, string name = "items") =>
        [.. json.GetProperty(name).EnumerateArray()];
}
