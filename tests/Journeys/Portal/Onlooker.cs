using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Procedures.Journeys.Portal;

/// <summary>Looks over the officials' shoulders through the API: whose turn it is. For a journey that is about a later step it does the ones before.</summary>
/// <param name="watcher">with whose eyes cases are read</param>
internal sealed class Onlooker(string url, string watcher = Accounts.CellSecretary) : IDisposable
{
    private readonly HttpClient _http = new() { BaseAddress = new Uri(url) };
    private readonly Dictionary<string, string> _tokens = [];

    public Task<JsonElement> CaseAsync(string id) => AskAsync(watcher, HttpMethod.Get, $"/api/cases/{id}");

    public Task<JsonElement> ReadAsync(string address) => AskAsync(watcher, HttpMethod.Get, address);

    /// <summary>Enters a cell's meeting of January with one absentee, in an office where one absence is a ground to strike off.</summary>
    public async Task<string> HoldWithAbsenteeAsync(string secretary, int cell, int member)
    {
        const string Rule = "/api/rules/rule/removal.months";
        var form = await AskAsync(Accounts.Administrator, HttpMethod.Get, $"{Rule}/form");
        var typed = JsonNode.Parse(form.GetProperty("filled").GetRawText())!;
        typed["count"] = 1;
        var basis = new
        {
            type = "Quy định",
            issuer = "Tỉnh ủy Mẫu",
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
        await AskAsync(Accounts.Administrator, HttpMethod.Post, Rule, rule);

        var meetings = await AskAsync(
            secretary,
            HttpMethod.Get,
            $"/api/cases?procedure=cell-meeting&organisation={cell}&state=running"
        );
        var meeting = meetings.GetProperty("items")[0].GetProperty("id").GetString()!;
        var item = (await NextAsync(meeting))!.Value.Item;
        object[] roll = [new { member, state = "absent" }];
        await DoAsync(
            item,
            secretary,
            new
            {
                meetingDate = "2026-01-03",
                roll,
                rest = "present",
                endedOn = "",
                newDate = "",
                proposal = "",
                numbered = false,
                unpaid = Array.Empty<int>(),
            }
        );
        return meeting;
    }

    /// <summary>A cell's secretary opens a case about an applicant. Gives its id.</summary>
    public async Task<string> StartAsync(string procedure, string applicant, string secretary = Accounts.CellSecretary)
    {
        var me = await AskAsync(secretary, HttpMethod.Get, "/api/me");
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
        var opened = await AskAsync(secretary, HttpMethod.Post, "/api/cases", request);
        return opened.GetProperty("id").GetString()!;
    }

    /// <summary>Opens a case and does its first steps, all by one person: each with what he types, the rest as the demo's examples say.</summary>
    /// <param name="member">whom it is about; null: the organisation</param>
    public async Task<string> BeginAsync(
        string user,
        string procedure,
        int organisation,
        int? member,
        params object[] steps
    )
    {
        object subject = member is { } id ? new { kind = "member", id } : new { kind = "organisation" };
        var at = await AskAsync(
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
        var @case = at.GetProperty("id").GetString()!;
        foreach (var typed in steps)
            at = (
                await DoAsync(at.GetProperty("openWorkItems")[0].GetProperty("id").GetString()!, user, typed)
            ).GetProperty("case");
        return @case;
    }

    /// <summary>The cases of the main cell by a procedure.</summary>
    public async Task<string[]> CasesAsync(string procedure) =>
        [
            .. (await AskAsync(Accounts.CellSecretary, HttpMethod.Get, $"/api/cases?procedure={procedure}"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(row => row.GetProperty("id").GetString()!),
        ];

    /// <summary>Moves the demo's clock; what is due on the way is done.</summary>
    public Task MoveToAsync(string day) =>
        AskAsync(Accounts.CellSecretary, HttpMethod.Post, "/api/simulation/clock", new { to = day });

    /// <summary>The main cell's monthly meeting is entered: everybody came, with what is said here besides.</summary>
    public async Task HoldMeetingAsync(object said)
    {
        var item = await MeetingAsync();
        var data = new JsonObject { ["rest"] = "present", ["length"] = "90" };
        foreach (var one in JsonSerializer.SerializeToElement(said).EnumerateObject())
            data[one.Name] = JsonNode.Parse(one.Value.GetRawText());
        foreach (var field in item.GetProperty("form").GetProperty("fields").EnumerateArray())
            if (field.TryGetProperty("value", out var value) && value.ValueKind != JsonValueKind.Null)
                data[field.GetProperty("id").GetString()!] ??= JsonNode.Parse(value.GetRawText());
        await AskAsync(
            Accounts.CellSecretary,
            HttpMethod.Post,
            $"/api/work-items/{item.GetProperty("id").GetString()}/complete",
            new { data }
        );
    }

    /// <summary>Waits until something stands on the agenda of the main cell's next meeting: what is opened for many cells comes a moment later.</summary>
    public Task AwaitOnAgendaAsync(string words) =>
        Eventually.TrueAsync(async () =>
        {
            var lines = (await MeetingAsync()).GetProperty("lines").EnumerateArray();
            return lines.Any(line => line.GetProperty("item").GetString()!.Contains(words, StringComparison.Ordinal));
        });

    private async Task<JsonElement> MeetingAsync()
    {
        var box = await AskAsync(Accounts.CellSecretary, HttpMethod.Get, "/api/work-items");
        var id = box.GetProperty("items")
            .EnumerateArray()
            .First(row => row.GetProperty("step").GetProperty("id").GetString() == "meeting")
            .GetProperty("id")
            .GetString();
        return await AskAsync(Accounts.CellSecretary, HttpMethod.Get, $"/api/work-items/{id}");
    }

    /// <summary>The first open work item with somebody who has an account; null when the case waits for nobody.</summary>
    public async Task<(string Item, string Step, string User)?> NextAsync(string id)
    {
        foreach (var item in (await CaseAsync(id)).GetProperty("openWorkItems").EnumerateArray())
        foreach (var one in item.GetProperty("assignees").EnumerateArray())
            if (one.GetProperty("userName").GetString() is { } user)
                return (
                    item.GetProperty("id").GetString()!,
                    item.GetProperty("step").GetProperty("id").GetString()!,
                    user
                );
        return null;
    }

    /// <summary>Completes a work item with the demo's examples, all papers checked, the straight way.</summary>
    /// <param name="typed">what is typed in place of examples</param>
    public async Task<JsonElement> DoAsync(string item, string user, object? typed = null)
    {
        var form = await AskAsync(user, HttpMethod.Get, $"/api/work-items/{item}");
        var today = (await AskAsync(user, HttpMethod.Get, "/api/me")).GetProperty("now").GetString()![..10];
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
        foreach (var one in JsonSerializer.SerializeToElement(typed ?? new { }).EnumerateObject())
            data[one.Name] = one.Value;
        return await AskAsync(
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

    /// <summary>The administrator asks for an act, and the province's secretary approves it.</summary>
    public async Task DoWithTwoPeopleAsync(string path, object body)
    {
        using var asked = await SendAsync(Accounts.Administrator, HttpMethod.Post, path, body);
        (await asked.Content.ReadAsStringAsync()).ShouldContain("awaits-approval");
        var newest = (await AskAsync("bithu.tinh", HttpMethod.Get, "/api/approvals")).GetProperty("items")[0];
        await AskAsync("bithu.tinh", HttpMethod.Post, $"/api/approvals/{newest.GetProperty("number")}/approve");
    }

    public async Task<JsonElement> AskAsync(string user, HttpMethod method, string path, object? body = null)
    {
        using var answer = await SendAsync(user, method, path, body);
        answer.IsSuccessStatusCode.ShouldBeTrue($"{path}: {await answer.Content.ReadAsStringAsync()}");
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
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
