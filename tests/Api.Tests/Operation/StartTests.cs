using System.Net;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>When the host cannot start, it names the setting to fix and exits with 1 before it listens.</summary>
[Trait("group", "slow")]
public sealed class StartTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("urls", "http://localhost:abc", "http://localhost:5080")]
    [InlineData("urls", "localhost", "http://localhost:5080")]
    [InlineData("urls", "http://localhost:99999", "65535")]
    [InlineData("Database:Postgres", "abc", "Host=localhost;Database=procedures")]
    [InlineData("Database:Postgres", "Host=127.0.0.1;Port=1;Username=x;Password=secret", "Host=…;Port=…")]
    [InlineData("Demo:Enabled", "yes", "true / false")]
    [InlineData("Clock:Start", "yesterday", "2026-01-05T08:00")]
    [InlineData("Smtp:Security", "some", "StartTls / Tls / None")]
    [InlineData("Smtp:From", "nobody", "quytrinh@tinhuy.example")]
    [InlineData("OpenIdConnect:ClientId", "", "OpenIdConnect:Authority")]
    [InlineData("Access:TokenKey", "short", "32")]
    [InlineData("Proxy:Addresses", "the proxy", "10.0.0.5, 10.0.1.0/24")]
    public async Task An_invalid_setting_is_reported_with_a_hint(string setting, string value, string expectedHint)
    {
        var settings = new Dictionary<string, string?> { [setting] = value };
        if (setting.StartsWith("Smtp:", StringComparison.Ordinal))
            settings["Smtp:Host"] = "mail.example";
        if (setting.StartsWith("OpenIdConnect:", StringComparison.Ordinal))
            (settings["OpenIdConnect:Authority"], settings["OpenIdConnect:ClientSecret"]) = ("https://id.example", "x");
        if (setting == "Clock:Start")
            settings["Demo:Enabled"] = "true";
        await ShouldNotStartAsync(settings, setting, expectedHint);
    }

    [Fact]
    public async Task A_port_in_use_is_reported()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await ShouldNotStartAsync(
            new() { ["urls"] = $"http://localhost:{((IPEndPoint)listener.LocalEndpoint).Port}" },
            "urls",
            "another program is using this port"
        );
    }

    [Fact]
    public async Task An_invalid_database_file_or_folder_is_reported()
    {
        await File.WriteAllTextAsync(folder.File("letter.db"), new string('x', 5000));
        await ShouldNotStartAsync(
            new() { ["Database:Sqlite"] = folder.File("letter.db") },
            "Database:Sqlite",
            "is not a database"
        );
        await ShouldNotStartAsync(
            new() { ["Database:Sqlite"] = folder.File("letter.db/procedures.db") },
            "Database:Sqlite",
            "Choose a folder that this user can write to"
        );
    }

    [Fact, Trait("group", "server")]
    public async Task A_second_host_on_one_SQLite_file_is_refused_until_the_first_is_killed()
    {
        var settings = new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("procedures.db") };
        await using (var first = await AppProcess.StartAsync(settings))
        {
            await ShouldNotStartAsync(settings, "Database:Sqlite", "another host is using");
            await first.KillAsync();
        }
        await using var next = await AppProcess.StartAsync(settings);
    }

    [Fact]
    public async Task A_database_of_a_newer_program_is_left_alone()
    {
        var settings = new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("procedures.db") };
        await PreparedDatabases.FillAsync(settings);
        await using (
            var file = new SqliteConnection(
                new SqliteConnectionStringBuilder
                {
                    DataSource = folder.File("procedures.db"),
                    Pooling = false,
                }.ConnectionString
            )
        )
        {
            await file.OpenAsync();
            await using var command = file.CreateCommand();
            command.CommandText = """insert into "__EFMigrationsHistory" values ('29990101000000_Later', '99.0.0')""";
            await command.ExecuteNonQueryAsync();
        }
        await ShouldNotStartAsync(settings, "29990101000000_Later", "Install the newer version");
    }

    [Fact]
    public async Task Dates_are_written_alike_whatever_language_the_host_speaks()
    {
        await using var german = await AppProcess.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true" },
            environment: new Dictionary<string, string?> { ["LC_ALL"] = "de_DE.UTF-8" }
        );
        using var http = new HttpClient { BaseAddress = new Uri(german.Url) };
        var user = (await http.GetAsync("/api/demo/accounts").JsonAsync()).Items()[0].Text("userName");
        http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            (await http.PostAsJsonAsync("/api/sign-in", new { userName = user, password = "demo" }).JsonAsync()).Text(
                "accessToken"
            )
        );
        var cell = (await http.GetAsync("/api/me").JsonAsync())
            .Items("posts")[0]
            .GetProperty("organisation")
            .GetProperty("id")
            .GetInt32();
        var problem = await http.TryOpenAdmissionAsync(cell, birthDate: "2030-03-10").ProblemAsync(422, "invalid");
        problem.GetProperty("errors").GetProperty("subject.birthDate")[0].GetString()!.ShouldContain("10/03/2030");
    }

    [Fact, Trait("group", "server")]
    public async Task A_demo_keeps_real_time_with_the_clock_set_to_now()
    {
        var before = TimeProvider.System.GetUtcNow();
        var port = Repository.FreePort();
        await using var demo = ChildProcess.StartGuarded(
            "dotnet",
            [AppProcess.Program, "demo", "--empty", "--clock", "now", "--port", $"{port}"],
            folder.Path
        );
        await demo.LinesAsync(line => line.Contains("demo:", StringComparison.Ordinal));

        using var http = new HttpClient { BaseAddress = new Uri($"http://localhost:{port}") };
        var signedIn = await http.PostAsJsonAsync("/api/sign-in", new { userName = "quantri", password = "demo" })
            .JsonAsync();
        http.DefaultRequestHeaders.Authorization = new("Bearer", signedIn.Text("accessToken"));
        var now = (await http.GetAsync("/api/me").JsonAsync()).GetProperty("now").GetDateTimeOffset();
        now.ShouldBeInRange(before, TimeProvider.System.GetUtcNow());
    }

    private async Task ShouldNotStartAsync(Dictionary<string, string?> settings, string setting, string expectedHint)
    {
        List<string> arguments =
        [
            AppProcess.Program,
            "--environment",
            "Production",
            .. settings.Select(pair => $"--{pair.Key}={pair.Value}"),
        ];
        if (!settings.Keys.Any(key => key.StartsWith("Database:", StringComparison.Ordinal)))
            arguments.Add($"--Database:Sqlite={folder.File("new.db")}");
        if (!settings.ContainsKey("urls"))
            arguments.Add($"--urls=http://localhost:{Repository.FreePort()}");
        await using var program = ChildProcess.StartGuarded("dotnet", arguments, folder.Path);
        await program.WaitForExitAsync();
        var output = string.Join('\n', program.Lines);
        program.ExitCode.ShouldBe(1, output);
        output.ShouldContain(setting);
        output.ShouldContain(expectedHint);
        output.ShouldNotContain("   at ");
        output.ShouldNotContain("secret");
        program.Lines.Count.ShouldBeLessThanOrEqualTo(2, output);
    }
}
