using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>A wrong parameter is refused, and never replaced by a default. A new parameter in the OpenAPI document is tried too.</summary>
[Collection<WithLivedInDemo>]
public sealed class WrongParameterTests(LivedInHost host)
{
    private const string WrongText = "nonsense";
    private const string WrongNumber = "-987654";

    /// <summary>Any value of these is a fair question. One that matches nothing gives no rows.</summary>
    private static readonly string[] FreeValues = ["q", "purpose", "holder", "person", "subject", "series", "book"];

    /// <summary>The routes that prepare one act or give one thing, and so are no list, figure or export.</summary>
    private static readonly string[] OtherRoutes =
    [
        "/api/begin/",
        "/api/campaigns/{id}/reminders",
        "/api/cases/{id}/papers/",
        "/api/closings/{id}/undo",
        "/api/designer/posts",
        "/api/designer/procedures/",
        "/api/late/",
        "/api/papers/issue",
        "/api/papers/scan",
        "/api/procedures/{id}",
        "/api/rules/{kind}/",
        "/api/units/{id}/urge",
        "/api/work-items/{id}/",
    ];

    /// <summary>The demo has no closing, no import, no request and no restricted case of these readers.</summary>
    private static readonly string[] WithoutExample =
    [
        "/api/closings/{id}",
        "/api/imports/{number}/rows",
        "/api/cases/{id}/circle",
        "/api/requests/{id}/totals",
    ];

    private static readonly Dictionary<string, string> Needed = new()
    {
        ["/api/closings/preview"] = "reason=lapsed&idleDays=0",
        ["/api/earlier-records/{kind}"] = "subject=1",
        ["/api/imports"] = "kind=members",
        ["/api/rules/affected-cases"] = "rule=admission.decide",
        ["/api/seats"] = "organisation=1",
        ["/api/statistics/cases"] = "procedure=admission",
        ["/api/statistics/columns"] = "procedure=admission",
        ["/api/statistics/step-totals"] = "procedure=admission",
        ["/api/statistics/steps"] = "procedure=admission",
    };

    private static readonly string[] ListsOfAdministrators = ["outbox", "users", "posts", "protocol"];
    private static readonly string[] Readers = ["quantri", "chuyenvien.tinh", "bithu.tinh"];

    [Fact]
    public async Task Every_parameter_of_a_list_or_figure_refuses_a_wrong_value()
    {
        var document = await host.Anonymous.GetAsync("/openapi/v1.json").JsonAsync();
        var campaign = await CampaignAsync();
        var findings = new List<string>();
        foreach (var (route, parameters) in RoutesOf(document))
        {
            var path = route
                .Replace("campaigns/{id}", $"campaigns/{campaign}", StringComparison.Ordinal)
                .Replace("{id}", "1", StringComparison.Ordinal)
                .Replace("{figure}", "members", StringComparison.Ordinal)
                .Replace("{record}", "plan", StringComparison.Ordinal)
                .Replace("{kind}", "congress", StringComparison.Ordinal);
            var needed = Needed.GetValueOrDefault(route, "").Split('&');
            if (await ReaderOfAsync($"{path}?{string.Join('&', needed)}") is not { } reader)
            {
                findings.Add($"{route} needs an example");
                continue;
            }
            foreach (var (name, wrong) in parameters.Where(parameter => !FreeValues.Contains(parameter.Name)))
            {
                var others = needed.Where(pair => !pair.StartsWith($"{name}=", StringComparison.Ordinal));
                using var answer = await reader.GetAsync($"{path}?{string.Join('&', others)}&{name}={wrong}");
                if (!IsRefused(answer))
                    findings.Add($"{route} {name}: {(int)answer.StatusCode}");
            }
        }

        string.Join('\n', findings).ShouldBeEmpty();
    }

    [Fact]
    public async Task Every_parameter_that_an_export_reads_refuses_a_wrong_value()
    {
        var needed = new Dictionary<string, (string Name, string Value)>
        {
            ["report"] = ("procedure", "admission"),
            ["reassessed"] = ("rule", "admission.decide"),
            ["campaign"] = ("campaign", await CampaignAsync()),
            ["campaign-cases"] = ("campaign", await CampaignAsync()),
        };
        var directory = host.Get<ReferenceDataCache>().Current.Directory;
        var findings = new List<string>();
        // the demo has no request, so RequestBoardTests tries that export
        foreach (var list in host.Get<ListExporter>().All.Where(list => list.Id != "request"))
        {
            var filter = new Dictionary<string, string?>();
            if (needed.TryGetValue(list.Id, out var parameter))
                filter[parameter.Name] = parameter.Value;
            var role = ListsOfAdministrators.Contains(list.Id)
                ? Roles.Administrator
                : Roles.ProvincialOrganisationOfficer;
            var client = await host.AsAsync(host.UserWith(role));
            var person = directory.AllPosts.First(post => post.Role == role).Person;
            var viewer = Viewer.Create("", person, "", "", directory, host.Get<CaseClock>().Today);
            var read = new ListFilter(filter);
            (await list.OpenAsync(viewer, read, Language.English, default)).ShouldNotBeNull(list.Id);
            foreach (var name in read.ReadNames.Except([.. FreeValues, "was"]).Append("misspelt"))
            {
                var wrong = new Dictionary<string, string?>(filter) { [name] = WrongText };
                using var answer = await client.PostAsJsonAsync(
                    $"/api/lists/{list.Id}/excel",
                    new { filter = wrong, purpose = "Thử" }
                );
                if (!IsRefused(answer))
                    findings.Add($"{list.Id} {name}: {(int)answer.StatusCode}");
            }
        }

        string.Join('\n', findings).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("/api/figures?perod=2025")]
    [InlineData("/api/ratings/figures?yaer=2025")]
    [InlineData("/api/statistics/cases?procedure=admission&filter=age:lt:30")]
    public async Task A_figure_refuses_a_misspelt_parameter(string address) =>
        await (await host.AsAsync("bithu.tinh")).GetAsync(address).ProblemAsync(422, "invalid");

    [Theory]
    [InlineData("/figures?period=2025-H3", "Giá trị của “period” không đúng")]
    [InlineData("/cases?state=done", "Giá trị dùng được: running")]
    [InlineData("/statistics?procedure=admission&period=last-year", "Kỳ báo cáo không đúng")]
    public async Task A_page_says_which_parameter_is_wrong(string address, string words) =>
        (await Visitor.AtAsync(host, "bithu.tinh", address)).Text.ShouldContain(words);

    private static bool IsRefused(HttpResponseMessage answer) =>
        answer.StatusCode
            is HttpStatusCode.BadRequest
                or HttpStatusCode.Forbidden
                or HttpStatusCode.NotFound
                or HttpStatusCode.UnprocessableEntity;

    private static IEnumerable<(string Route, (string Name, string Wrong)[] Parameters)> RoutesOf(JsonElement document)
    {
        foreach (var path in document.GetProperty("paths").EnumerateObject())
        {
            var isOther = OtherRoutes.Any(other => path.Name.StartsWith(other, StringComparison.Ordinal));
            if (isOther || WithoutExample.Contains(path.Name) || !path.Value.TryGetProperty("get", out var get))
                continue;
            JsonElement[] all = get.TryGetProperty("parameters", out _) ? get.Items("parameters") : [];
            var inQuery = all.Where(parameter =>
                parameter.TryGetProperty("in", out var place) && place.GetString() == "query"
            );
            if (
                inQuery.Select(parameter => (parameter.Text("name"), WrongValueOf(parameter))).ToArray()
                is [_, ..] found
            )
                yield return (path.Name, found);
        }
    }

    private static string WrongValueOf(JsonElement parameter) =>
        parameter.GetProperty("schema").TryGetProperty("format", out var format) && format.GetString() == "int32"
            ? WrongNumber
            : WrongText;

    private async Task<string> CampaignAsync() =>
        (await (await host.AsAsync("chuyenvien.tinh")).GetAsync("/api/campaigns").JsonAsync()).Items()[0].Text("id");

    private async Task<HttpClient?> ReaderOfAsync(string address)
    {
        foreach (var name in Readers)
        {
            var client = await host.AsAsync(name);
            using var answer = await client.GetAsync(address);
            if (answer.IsSuccessStatusCode)
                return client;
        }
        return null;
    }
}
