using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Host.Operation;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>
/// The first day of an empty installation. It uses only the operator's command and public routes:
/// what no office can enter must not get into the fixture.
/// </summary>
internal sealed class OfficeSetup(ProgramFactory program, HttpClient administrator)
{
    public const string AdministratorName = "quantri";
    private const string ProvincialOfficer = "Lê Thị Mẫu 718";
    private const string TermBegan = "2025-07-01";

    public static async Task RunAsync(ProgramFactory program)
    {
        var oneTimePassword = await CreateAdministratorAsync(program);
        using var administrator = await ChoosePasswordAsync(program, AdministratorName, oneTimePassword);
        var setup = new OfficeSetup(program, administrator);

        await setup.ImportAsync("organisations");
        await setup.ImportAsync("members");
        var slips = await setup.GivePostsAndAccountsAsync();
        await setup.SeatCommitteesAsync();
        foreach (var slip in slips)
        {
            using var official = await ChoosePasswordAsync(program, slip.Text("userName"), slip.Text("password"));
            if (slip.Text("name") == ProvincialOfficer)
                await EnterEarlierRecordsAsync(official);
        }
        await setup.EnterOrderAsync();
        await setup.RollOutAsync();
    }

    public static async Task<string> CreateAdministratorAsync(ProgramFactory program)
    {
        using var output = new StringWriter();
        string[] command = ["create-administrator", "--user-name", AdministratorName, "--name", "Quản Trị Mẫu"];
        var exitCode = await program.Services.CreateAdministratorAsync(CommandLine.Read(command), output, output);
        exitCode.ShouldBe(0, output.ToString());
        return output.ToString().Split(' ')[^1].Trim();
    }

    public static async Task<HttpClient> ChoosePasswordAsync(ProgramFactory program, string userName, string password)
    {
        var client = program.NewClient();
        await TakeTokenAsync("/api/sign-in", new { userName, password });
        await TakeTokenAsync("/api/account/password", new { old = password, @new = RealOffice.Password });
        await program.Services.ShowSecondFactorAsync(userName);
        return client;

        async Task TakeTokenAsync(string route, object body)
        {
            var answer = await client.PostAsJsonAsync(route, body).JsonAsync();
            client.DefaultRequestHeaders.Authorization = new("Bearer", answer.Text("accessToken"));
        }
    }

    private async Task ImportAsync(string kind)
    {
        using var list = new ByteArrayContent(await File.ReadAllBytesAsync(RealOffice.PathOf($"{kind}.csv")));
        var upload = await administrator.PostAsync($"/api/imports?kind={kind}&name={kind}.csv", list).JsonAsync();
        var import = $"/api/imports/{upload.GetProperty("number")}";
        // a running host does this in its background
        await program.Services.GetRequiredService<ImportReader>().RunAsync(default);

        var preview = await GetAsync(import);
        preview.GetProperty("toWrite").GetInt32().ShouldBe(preview.GetProperty("lines").GetInt32(), $"{preview}");
        await PostAsync($"{import}/confirm", new { version = preview.GetProperty("version") });
    }

    /// <summary>Takes the posts that the titles in the list of members suggest.</summary>
    private async Task<JsonElement[]> GivePostsAndAccountsAsync() =>
        (
            await PostAsync(
                "/api/posts/accounts",
                new
                {
                    way = "slip",
                    all = new { },
                    from = TermBegan,
                }
            )
        ).Items();

    public async Task SeatCommitteesAsync()
    {
        var suggested = await GetAsync("/api/seats/suggestions");
        await EnterAsync(administrator, "/api/seats", new { seats = suggested.Items() });
    }

    /// <summary>A term that ends soon, and two ratings that deserve a commendation.</summary>
    private static async Task EnterEarlierRecordsAsync(HttpClient officer)
    {
        var term = new
        {
            from = TermBegan,
            termName = "2025–2027",
            termUntil = "2027-06-30",
        };
        var rating = new { year = "2026", grade = "excellent" };
        var cell = await officer.GetAsync("/api/organisations?q=thôn Hai").JsonAsync();
        var member = await officer.PostAsJsonAsync("/api/members/search", new { q = "Trần Văn Mẫu 205" }).JsonAsync();

        await RecordAsync("congress", cell, term);
        await RecordAsync("rating-of-organisation", cell, rating);
        await RecordAsync("rating-of-member", member, rating);

        Task RecordAsync(string kind, JsonElement found, object values)
        {
            var row = new { subject = found.Items().Single().GetProperty("id"), values };
            return EnterAsync(officer, $"/api/earlier-records/{kind}", new { rows = new[] { row } });
        }
    }

    /// <summary>Switches on discipline and cadre work.</summary>
    public async Task EnterOrderAsync()
    {
        var switches = await GetAsync("/api/begin/switches");
        var procedures = switches.EnumerateArray().Select(off => off.Text("procedure"));
        await PostAsync(
            "/api/begin/switches",
            new
            {
                procedures,
                number = "12-QĐ/TU",
                date = RealOffice.FirstDay,
            }
        );
    }

    public async Task RollOutAsync()
    {
        var board = await GetAsync("/api/rollout");
        var cells = board.Items("groups").Select(group => new { group = group.Text("id") });
        await PostAsync(
            "/api/rollout",
            new
            {
                cells,
                to = "on",
                fromNextPeriod = false,
            }
        );
    }

    private static async Task EnterAsync(HttpClient client, string route, object body)
    {
        using var answer = await client.PostAsJsonAsync(route, body);
        answer.StatusCode.ShouldBe(HttpStatusCode.NoContent, await answer.Content.ReadAsStringAsync());
    }

    private Task<JsonElement> GetAsync(string route) => administrator.GetAsync(route).JsonAsync();

    private Task<JsonElement> PostAsync(string route, object body) =>
        administrator.PostAsJsonAsync(route, body).JsonAsync();
}
