using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Procedures.Journeys.Portal;

/// <summary>An API client that prepares and reads the demo's state for a journey.</summary>
/// <param name="reader">the account that reads cases</param>
internal sealed class DemoApi(string url, string reader = Accounts.CellSecretary) : IDisposable
{
    private readonly HttpClient _http = new() { BaseAddress = new Uri(url) };
    private readonly Dictionary<string, string> _tokens = [];

    public Task<JsonElement> CaseAsync(string id) => RequestAsync(reader, HttpMethod.Get, $"/api/cases/{id}");

    public Task<JsonElement> ReadAsync(string address) => RequestAsync(reader, HttpMethod.Get, address);

    /// <summary>
    /// Makes one absence a ground for removal, and records a cell's January meeting with one absentee.
    /// </summary>
    public async Task<string> HoldWithAbsenteeAsync(string secretary, int cell, int member)
    {
        const string Rule = "/api/rules/rule/removal.months";
        var form = await RequestAsync(Accounts.Administrator, HttpMethod.Get, $"{Rule}/form");
        var typed = JsonNode.Parse(form.GetProperty("filled").GetRawText())!;
        typed["count"] = 1;
        var basis = new
        {
            type = "Quy định",
            issuer = "Tỉnh ủy Lam Giang",
            number = "1-QĐ/TU",
            date = "2026-01-01",
        };
        var rule = new
        {
            from = "2026-01-01",
            typed,
            state = "confirmed",
            reason = "Thử",
            basis,
        };
        await RequestAsync(Accounts.Administrator, HttpMethod.Post, Rule, rule);

        var meetings = await RequestAsync(
            secretary,
            HttpMethod.Get,
            $"/api/cases?procedure=cell-meeting&organisation={cell}&state=running"
        );
        var meeting = meetings.GetProperty("items")[0].GetProperty("id").GetString()!;
        var item = (await NextTaskAsync(meeting))!.Value.Item;
        object[] roll = [new { member, state = "absent" }];
        await CompleteAsync(
            item,
            secretary,
            new
            {
                meetingDate = "2026-01-03",
                roll,
                rest = "present",
                allInFavour = true,
                endedOn = "",
                newDate = "",
                proposal = "",
                numbered = false,
                unpaid = Array.Empty<int>(),
            }
        );
        return meeting;
    }

    /// <summary>Starts a case about an applicant as a cell secretary, and returns its id.</summary>
    public async Task<string> StartApplicantCaseAsync(
        string procedure,
        string applicant,
        string secretary = Accounts.CellSecretary
    )
    {
        var me = await RequestAsync(secretary, HttpMethod.Get, "/api/me");
        var cell = me.GetProperty("posts")[0].GetProperty("organisation").GetProperty("id").GetInt32();
        var subject = new
        {
            kind = "applicant",
            name = applicant,
            birthDate = "1998-03-10",
        };
        var request = new
        {
            procedure,
            organisation = cell,
            subject,
            data = new { },
        };
        var opened = await RequestAsync(secretary, HttpMethod.Post, "/api/cases", request);
        return opened.GetProperty("id").GetString()!;
    }

    /// <summary>
    /// Starts a case and completes its first steps as one user. The values in each step override the demo's examples.
    /// </summary>
    /// <param name="member">the subject of the case, or null for the organisation</param>
    public async Task<string> StartCaseAsync(
        string user,
        string procedure,
        int organisation,
        int? member,
        params object[] steps
    )
    {
        object subject = member is { } id ? new { kind = "member", id } : new { kind = "organisation" };
        var caseView = await RequestAsync(
            user,
            HttpMethod.Post,
            "/api/cases",
            new
            {
                procedure,
                organisation,
                subject,
                data = new { },
            }
        );
        var @case = caseView.GetProperty("id").GetString()!;
        foreach (var values in steps)
            caseView = (
                await CompleteAsync(
                    caseView.GetProperty("openWorkItems")[0].GetProperty("id").GetString()!,
                    user,
                    values
                )
            ).GetProperty("case");
        return @case;
    }

    /// <summary>The ids of the main cell's cases of one procedure.</summary>
    public async Task<string[]> CaseIdsAsync(string procedure) =>
        [
            .. (await RequestAsync(Accounts.CellSecretary, HttpMethod.Get, $"/api/cases?procedure={procedure}"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(row => row.GetProperty("id").GetString()!),
        ];

    /// <summary>Moves the demo's clock and runs everything that falls due.</summary>
    public Task MoveClockAsync(string date) =>
        RequestAsync(Accounts.CellSecretary, HttpMethod.Post, "/api/simulation/clock", new { to = date });

    /// <summary>Records the main cell's monthly meeting with full attendance and these field values.</summary>
    public async Task HoldMeetingAsync(object values)
    {
        var item = await MeetingAsync();
        var data = new JsonObject
        {
            ["rest"] = "present",
            ["allInFavour"] = true,
            ["length"] = "90",
        };
        foreach (var property in JsonSerializer.SerializeToElement(values).EnumerateObject())
            data[property.Name] = JsonNode.Parse(property.Value.GetRawText());
        foreach (var field in item.GetProperty("form").GetProperty("fields").EnumerateArray())
            if (field.TryGetProperty("value", out var value) && value.ValueKind != JsonValueKind.Null)
                data[field.GetProperty("id").GetString()!] ??= JsonNode.Parse(value.GetRawText());
        await RequestAsync(
            Accounts.CellSecretary,
            HttpMethod.Post,
            $"/api/work-items/{item.GetProperty("id").GetString()}/complete",
            new { data }
        );
    }

    /// <summary>
    /// Waits for an item on the main cell's next agenda. Cases for many cells are created in the background.
    /// </summary>
    public Task WaitForAgendaItemAsync(string words) =>
        Eventually.TrueAsync(async () =>
        {
            var lines = (await MeetingAsync()).GetProperty("lines").EnumerateArray();
            return lines.Any(line => line.GetProperty("item").GetString()!.Contains(words, StringComparison.Ordinal));
        });

    private async Task<JsonElement> MeetingAsync()
    {
        var inbox = await RequestAsync(Accounts.CellSecretary, HttpMethod.Get, "/api/work-items");
        var id = inbox
            .GetProperty("items")
            .EnumerateArray()
            .First(row => row.GetProperty("step").GetProperty("id").GetString() == "meeting")
            .GetProperty("id")
            .GetString();
        return await RequestAsync(Accounts.CellSecretary, HttpMethod.Get, $"/api/work-items/{id}");
    }

    /// <summary>The first open task whose assignee has an account, or null.</summary>
    public async Task<(string Item, string Step, string User)?> NextTaskAsync(string id)
    {
        foreach (var item in (await CaseAsync(id)).GetProperty("openWorkItems").EnumerateArray())
        foreach (var assignee in item.GetProperty("assignees").EnumerateArray())
            if (assignee.GetProperty("userName").GetString() is { } user)
                return (
                    item.GetProperty("id").GetString()!,
                    item.GetProperty("step").GetProperty("id").GetString()!,
                    user
                );
        return null;
    }

    /// <summary>Completes a task with the demo's examples, all papers checked and its first outcome.</summary>
    /// <param name="values">field values that override the examples</param>
    public async Task<JsonElement> CompleteAsync(string item, string user, object? values = null)
    {
        var form = await RequestAsync(user, HttpMethod.Get, $"/api/work-items/{item}");
        var today = (await RequestAsync(user, HttpMethod.Get, "/api/me")).GetProperty("now").GetString()![..10];
        var fields = form.GetProperty("form")
            .GetProperty("fields")
            .EnumerateArray()
            .Where(field =>
                !field.GetProperty("readOnly").GetBoolean()
                && field.GetProperty("example").ValueKind != JsonValueKind.Null
            );
        var outcome = form.GetProperty("findsOutcome").GetBoolean()
            ? default
            : form.GetProperty("outcomes").EnumerateArray().FirstOrDefault();
        var data = fields.ToDictionary(
            field => field.GetProperty("id").GetString()!,
            field => field.GetProperty("example")
        );
        foreach (var property in JsonSerializer.SerializeToElement(values ?? new { }).EnumerateObject())
            data[property.Name] = property.Value;
        return await RequestAsync(
            user,
            HttpMethod.Post,
            $"/api/work-items/{item}/complete",
            new
            {
                outcome = outcome.ValueKind == JsonValueKind.Object ? outcome.GetProperty("id").GetString() : null,
                data,
                dossier = form.GetProperty("dossier")
                    .EnumerateArray()
                    .ToDictionary(
                        line => line.GetProperty("code").GetString()!,
                        _ => new { state = "checked", paperDate = today }
                    ),
                version = form.GetProperty("version").GetInt32(),
            }
        );
    }

    /// <summary>The administrator requests a change, and the province's secretary approves it.</summary>
    public async Task RequestAndApproveAsync(string path, object body)
    {
        using var response = await SendAsync(Accounts.Administrator, HttpMethod.Post, path, body);
        (await response.Content.ReadAsStringAsync()).ShouldContain("awaits-approval");
        var newest = (await RequestAsync("bithu.tinh", HttpMethod.Get, "/api/approvals")).GetProperty("items")[0];
        await RequestAsync("bithu.tinh", HttpMethod.Post, $"/api/approvals/{newest.GetProperty("number")}/approve");
    }

    public async Task<JsonElement> RequestAsync(string user, HttpMethod method, string path, object? body = null)
    {
        using var response = await SendAsync(user, method, path, body);
        response.IsSuccessStatusCode.ShouldBeTrue($"{path}: {await response.Content.ReadAsStringAsync()}");
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }

    private async Task<HttpResponseMessage> SendAsync(string user, HttpMethod method, string path, object? body)
    {
        if (!_tokens.TryGetValue(user, out var token))
        {
            using var signedIn = await _http.PostAsJsonAsync(
                "/api/sign-in",
                new { userName = user, password = "demo" }
            );
            _tokens[user] = token = (await signedIn.Content.ReadFromJsonAsync<JsonElement>())
                .GetProperty("accessToken")
                .GetString()!;
        }
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return await _http.SendAsync(request);
    }

    public void Dispose() => _http.Dispose();
}
