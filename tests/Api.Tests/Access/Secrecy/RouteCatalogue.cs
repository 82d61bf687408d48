using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Endpoints;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Host.Demo;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>A request template. Each office fills in its own ids.</summary>
/// <param name="Route">"/api/cases/{id}/events"</param>
/// <param name="Body">schema of what it is sent; null: nothing</param>
internal sealed record RouteCall(
    string Method,
    string Route,
    bool IsPage = false,
    JsonElement? Body = null,
    string Query = ""
)
{
    /// <summary>False for the export of a campaign: it is a GET, but it writes to the audit log.</summary>
    public bool Reads => Method == "GET";

    public bool EndsWith(string end) => Route.EndsWith(end, StringComparison.Ordinal);

    public override string ToString() => $"{Method} {Route}{Query}";
}

/// <summary>Which ids a request uses: restricted ones, those of a finished restricted part, or ordinary ones.</summary>
internal enum TargetIds
{
    Secret,
    Past,
    Known,
}

/// <summary>Every route and page of the running host. A new route is either covered or fails the test.</summary>
internal sealed partial class RouteCatalogue
{
    /// <summary>
    /// Routes of workflow definitions, in which administrators see restricted steps. They are only read here.
    /// </summary>
    private static readonly string[] DefinitionRoutes =
    [
        "/elsa/api/workflow-definition",
        "/elsa/api/bulk-actions",
        "/elsa/api/scripting",
        "/elsa/api/descriptors",
    ];

    /// <summary>Routes that have nothing to show in these offices, or that open only from a form.</summary>
    public static readonly string[] UnreadableRoutes =
    [
        // nobody has brought in a list, changed the calendar or filed a scan that others may see
        "/api/imports",
        "/api/imports/{number}",
        "/api/imports/{number}/rows",
        "/api/imports/{number}/errors",
        "/imports/{id}",
        "/imports/{number}/errors",
        "/api/calendars/changes/{id}",
        "/api/files/{id}",
        "/files/{id}",
        // no case is suspended, missed or faulty, or has a deadline to extend or a step to undo
        "/cases/{id}/resume",
        "/cases/{id}/reopen",
        "/cases/{id}/repair/{token}",
        "/cases/{id}/repair-together/{token}",
        "/cases/{id}/extend/{of}",
        "/cases/{id}/take-back/{of}",
        // nobody is recorded as having done a step on paper
        "/cases/{id}/objection",
        // the second page of a form; what is printed before a meeting, of which there is none
        "/work-items/{id}/pack",
        "/work-items/{id}/pack/word",
        "/work-items/{id}/preview/word",
        "/work-items/{id}/pack/pdf",
        "/work-items/{id}/preview/pdf",
        "/work-items/{id}/check",
        "/work-items/{id}/pick",
        "/work-items/{id}/preview",
        "/api/work-items/{id}/preview",
        "/administration/users/{person}/{act}/{of}",
        "/administration/outbox/{id}",
        // in a province, it leads on to the province's page
        "/administration/office",
        // nobody holds late work
        "/api/late/hand-over",
        // nobody has closed cases in bulk
        "/closings/{id}",
        "/api/closings/{id}",
        "/api/closings/{id}/undo",
        // no person reads this; ServiceAccountTests asks it about a restricted case
        "/api/service/cases/{id}",
        // the code of a paper leads on to its step
        "/q/{id}/{paper}",
        // no paper has taken a number
        "/cases/{id}/papers/{paper}/correct",
        "/cases/{id}/papers/{paper}/status",
        "/cases/{id}/papers/{paper}/signed/{file}",
        "/api/cases/{id}/papers/{paper}/status",
        "/api/cases/{id}/papers/{paper}/signed/{file}",
        "/api/signing/drafts/{id}",
        "/papers/issued/pdf",
        "/api/papers/issued/pdf",
        "/papers/number",
        "/papers/scan",
        "/api/papers/scan",
        // no organisation issues in the national system; NationalIssuingTests asks these as a stranger
        "/work-items/{id}/national",
        "/work-items/{id}/national/word",
        "/api/work-items/{id}/national",
        "/api/work-items/{id}/national/word",
        "/signing/drafts/{id}/signed",
        "/api/signing/drafts/{id}/signed",
        // no case has its own list of people with access
        "/api/cases/{id}/circle",
        "/cases/{id}/circle",
        // the procedure has no start date; Studio's page redirects, and its other routes need Studio's own requests
        "/studio",
        "/elsa/hubs/workflow-instance",
        "/elsa/hubs/workflow-instance/negotiate",
        "/elsa/api/workflow-definitions/subgraph/{id}",
        "/elsa/api/activity-executions/by-id",
        "/elsa/api/activity-executions/{id}",
        "/api/designer/posts",
    ];

    /// <summary>Lists and tabs that a page or a route shows only when it is asked.</summary>
    private static readonly Dictionary<string, string[]> ExtraQueries = new()
    {
        ["/api/cases"] =
        [
            "?q=kin",
            $"?q={AnOffice.SecretMarker}",
            "?procedure=circle",
            "?procedure=restricted",
            "?q=HC",
            "?inTrouble=true",
            "?state=running",
        ],
        ["/search"] =
        [
            .. new[]
            {
                "kin",
                AnOffice.SecretMarker,
                "HC",
                "HC 2026/1",
                "2026/2",
                "số 1",
                "2-BC/CB",
                "thôn Bình Minh",
                "tháng 1",
                "Nguyễn",
            }.Select(words => SealedQuery + words),
        ],
        ["/api/closings/preview"] = ["?reason=lapsed&idleDays=0", "?reason=opened-by-mistake&idleDays=0"],
        ["/closings"] = ["?reason=lapsed&idleDays=0"],
        ["/api/seats"] = [$"?organisation={DemoProvince.MainCommittee}"],
        ["/api/earlier-records/{kind}"] = ["?subject={member}"],
        ["/organisations/{id}/bodies"] = [QueryOfSeat()],
        ["/cases"] = ["?due=late", "?due=late&each=true", "?due=near", "?due=open", "?due=any"],
        ["/units/{id}/urge"] = ["?due=late", "?due=late&holders=true"],
        ["/campaigns"] = ["?all=true"],
        ["/api/designer/procedures/{id}/versions/{versionid}/changes"] = [$"?since={CircleProcedure.Id}-1"],
        ["/api/deadlines"] = ["?state=open", "?state=late"],
        ["/api/work-items"] =
        [
            "?Box=queue",
            "?Box=waiting",
            "?Box=returned",
            "?Box=done",
            "?Box=waiting&Q=kin",
            "?Box=waiting&Group=step",
            "?Step=circle/review",
            "?Step=restricted/examine",
            "?Sheets=true",
        ],
        ["/administration/posts"] = ["?state=enabled"],
        ["/api/outbox"] = ["?state=queued"],
        ["/api/statistics/step-totals"] = ["?procedure=circle", "?procedure=restricted"],
        ["/api/statistics/steps"] = Reports(""),
        ["/api/statistics/columns"] = Reports(""),
        ["/api/statistics/cases"] = Reports(
            "",
            "&group=none&columns=step,returned,limit,next-limit,days",
            "&group=result"
        ),
        ["/cases/{id}"] = ["?tab=content", "?tab=papers", "?tab=diagram", "?tab=history"],
        ["/work"] = ["?suggestions=all", "?box=waiting", "?box=done"],
        ["/statistics/cases"] = ["?procedure=circle", "?procedure=restricted"],
        ["/statistics"] = Reports("", "&column=step", "&view=cases", "&view=cases&group=none&columns=step"),
        ["/"] = ["?unit=1", "?unit=2&by=late", "?unit=4", "?unit=1&sort=late"],
        ["/figures"] = ["?tab=forms", "?tab=comparison", "?tab=meetings"],
        ["/figures/report"] = ["?period=2026-01", "?period=2026-01&unit=4"],
        ["/year"] = ["?unit=2", "?unit=4", "?unit=2&line=cell-meeting.2026-01"],
        ["/ratings"] = ["?due=true"],
        ["/rules/passage"] = ["?rule=admission.decide"],
        ["/rules/affected-cases"] = ["?rule=admission.decide", "?rule=vote.standing"],
        ["/api/rules/affected-cases"] = ["?rule=admission.decide", "?rule=vote.standing"],
        ["/lists/reassessed/excel"] = ["?rule=admission.decide"],
        ["/lists/report/excel"] = Reports("", "&group=none"),
        ["/lists/cases/excel"] = ["?procedure=circle", "?procedure=restricted", "?state=running"],
        ["/lists/campaign/excel"] = ["?campaign={campaign}"],
        ["/lists/campaign-cases/excel"] = ["?campaign={campaign}"],
        ["/lists/request/excel"] = ["?request={request}", "?request={case}"],
        ["/elsa/api/activity-executions/list"] = ["?workflowInstanceId={case}"],
        ["/elsa/api/activity-execution-summaries/list"] = ["?workflowInstanceId={case}"],
    };

    /// <summary>The words after it are sealed by each office.</summary>
    private const string SealedQuery = "?s=";

    private const string List = "{list}";

    private readonly JsonElement schemas;

    private RouteCatalogue(JsonElement schemas, IReadOnlyList<RouteCall> steps) =>
        (this.schemas, Calls) = (schemas, steps);

    public IReadOnlyList<RouteCall> Calls { get; }

    public static async Task<RouteCatalogue> OfAsync(AnOffice office)
    {
        var document = await office.Host.Anonymous.GetAsync("/openapi/v1.json").JsonAsync();
        var bodies = document
            .GetProperty("paths")
            .EnumerateObject()
            .SelectMany(path =>
                path.Value.EnumerateObject()
                    .Select(call => (Key: $"{call.Name} {path.Name}".ToUpperInvariant(), call.Value))
            )
            .ToDictionary(
                call => call.Key,
                call =>
                    call.Value.TryGetProperty("requestBody", out var body)
                    && body.GetProperty("content").TryGetProperty("application/json", out var json)
                        ? json.GetProperty("schema")
                        : (JsonElement?)null
            );
        var lists = office
            .Host.Factory.Services.GetRequiredService<ListExporter>()
            .All.Select(list => list.Id)
            .ToArray();
        var steps = new List<RouteCall>();
        foreach (
            var endpoint in office
                .Host.Factory.Services.GetServices<EndpointDataSource>()
                .SelectMany(source => source.Endpoints)
                .OfType<RouteEndpoint>()
        )
        {
            var route =
                "/"
                + Parameter()
                    .Replace(endpoint.RoutePattern.RawText!.Trim('/'), part =>
                        $"{{{part.Groups[1].Value.ToLowerInvariant()}}}"
                    );
            var isPage = endpoint.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
            if (
                endpoint.Metadata.GetMetadata<IAllowAnonymous>() is not null
                || route.Contains('*', StringComparison.Ordinal)
                || route.StartsWith("/_", StringComparison.Ordinal)
            )
                continue;
            foreach (
                var method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods
                    is { Count: > 0 } methods
                    ? methods
                    : ["GET"]
            )
            {
                // the forms of a page are posted as it shows them
                if (
                    (isPage && method != "GET")
                    || (
                        method != "GET"
                        && DefinitionRoutes.Any(prefix => route.StartsWith(prefix, StringComparison.Ordinal))
                    )
                )
                    continue;
                var described = bodies.TryGetValue($"{method} {route}".ToUpperInvariant(), out var schema);
                foreach (
                    var expandedRoute in route.Contains(List, StringComparison.Ordinal)
                        ? lists.Select(list => route.Replace(List, list, StringComparison.Ordinal))
                        : [route]
                )
                    steps.Add(
                        new(
                            method,
                            expandedRoute,
                            isPage || !route.Contains("/api/", StringComparison.Ordinal),
                            method == "GET" ? null
                                : described ? schema
                                : JsonElement.Parse("{}")
                        )
                    );
                bodies.Remove($"{method} {route}".ToUpperInvariant());
            }
        }
        bodies
            .Keys.Except(["POST /API/SIGN-IN", "GET /API/DEMO/ACCOUNTS"])
            .ShouldBeEmpty("These are described, and not among the endpoints.");
        steps = [.. steps.DistinctBy(step => step.ToString())];
        steps.AddRange(
            ExtraQueries.SelectMany(more =>
                steps
                    .Where(step => step.Reads && step.Route == more.Key)
                    .ToArray()
                    .SelectMany(step => more.Value.Select(query => step with { Query = query }))
            )
        );
        steps
            .Where(step => Address(step, office, office.Outsiders[0], TargetIds.Known) is null)
            .Select(step => step.ToString())
            .ShouldBeEmpty($"Say in {nameof(RouteCatalogue)}.{nameof(Address)} what stands in these addresses.");
        return new(document.GetProperty("components").GetProperty("schemas"), steps);
    }

    /// <summary>The queries of reports on both procedures with secrets.</summary>
    private static string[] Reports(params string[] views) =>
        [.. views.SelectMany(view => new[] { $"?procedure=circle{view}", $"?procedure=restricted{view}" })];

    /// <summary>The address in an office; null if the route has a parameter that is not listed here.</summary>
    public static string? Address(RouteCall step, AnOffice office, Outsider outsider, TargetIds names)
    {
        var scene = names == TargetIds.Past ? office.Past : outsider.Scene;
        var item = scene.KeyOf(names);
        var parts = step.Route.Split('/');
        for (var index = 1; index < parts.Length; index++)
            if (parts[index].StartsWith('{'))
            {
                var value = (parts[index - 1], parts[index].Trim('{', '}')) switch
                {
                    ("cases" or "workflow-instances" or "instances" or "q", "id") => scene.CaseOf(names).ToString(),
                    ("work-items", "id") or ("reassign", "item") or ("take-back", "of") => item,
                    ("sessions" or "drafts", "id") or ("signed", "file") or ("talk", "question") => "unknown",
                    ("campaigns", "id") => office.Campaign,
                    ("requests", "id") => office.UnitRequest,
                    ("views", "id") => office.SharedView,
                    ("regulations", "id") => office.Regulation,
                    ("approvals", _) => office.Request,
                    ("sheets", _) => names == TargetIds.Known
                        ? $"decisions.{DemoProvince.MainCommittee}"
                        : $"reviews.{DemoProvince.Commune}",
                    ("dossier", "code") or ("scans", "of") => names == TargetIds.Known ? "D1" : "D9",
                    (_, "paper") => names == TargetIds.Known ? "request-1" : "review-1",
                    ("repair" or "repair-together", "token") => Number(
                        names == TargetIds.Known ? 1 : scene.SecretToken
                    ),
                    ("list", "figure") => "members",
                    ("records", "record") => names == TargetIds.Known ? "regulation" : "plan",
                    ("extend", "of") => Number(names == TargetIds.Known ? scene.Deadline : scene.SecretDeadline),
                    ("interrupt", "of") => "heard",
                    (_, "step") => names == TargetIds.Known ? "request" : "review",
                    ("activity-executions", "id") => $"{scene.CaseOf(names)}.{scene.SecretToken}.0",
                    ("files", "id") => office.SecretFile,
                    ("members", "id") or ("users", "person") => Number(office.Somebody),
                    ("earlier-records", "kind") => "rating-of-member",
                    ("organisations", "id") when step.EndsWith("/bodies") => $"{DemoProvince.MainCommittee}",
                    ("units", "id") when names != TargetIds.Known => $"{DemoProvince.Commune}",
                    ("organisations" or "paper-books" or "units", "id" or "organisation") => Number(office.Host.Cell),
                    (
                        "procedures"
                            or "start"
                            or "designer"
                            or "workflow-definitions"
                            or "definitions"
                            or "by-definition-id"
                            or "subgraph",
                        "id"
                            or "procedure"
                            or "definitionid"
                    ) => CircleProcedure.Id,
                    ("versions" or "by-id" or "segments" or "workflow-definitions", "versionid" or "id") =>
                        CircleProcedure.Id + "-1",
                    ("imports" or "suggestions" or "proposals" or "outbox" or "posts", _) => "1",
                    ("scenarios" or "activities" or "edit", "name" or "act" or "activitytype") => "correct",
                    (_, "act") => step.Route.StartsWith("/administration/users", StringComparison.Ordinal)
                        ? "account"
                        : "correct",
                    (_, "part") => "versions",
                    ("updates", _) => "member-discipline",
                    ("guide", "of") => "cell",
                    ("groups", "group") => "oversight",
                    ("absence" or "absences" or "calendars" or "urgings", "from" or "of" or "day") or (_, "of") =>
                        "2026-01-05",
                    ("changes" or "closings", "id") => Guid.Empty.ToString(),
                    ("rules", "id") or ("rule", "key") => "vote.standing",
                    ("rules", "kind") => "rule",
                    ("template", "key") => "vote-minutes",
                    ("status", "code") => "404",
                    _ => null,
                };
                if (value is null)
                    return null;
                parts[index] = value;
            }
        if (step.Query.StartsWith(SealedQuery, StringComparison.Ordinal))
            return step.Route
                + SealedQuery
                + office
                    .Host.Factory.Services.GetRequiredService<SearchProtector>()
                    .Seal(step.Query[SealedQuery.Length..]);
        return string.Join('/', parts)
            + step.Query.Replace("{case}", scene.CaseOf(names).ToString(), StringComparison.Ordinal)
                .Replace("{member}", Number(office.Somebody), StringComparison.Ordinal)
                .Replace("{request}", office.UnitRequest, StringComparison.Ordinal)
                .Replace("{campaign}", office.Campaign, StringComparison.Ordinal);
    }

    private static string QueryOfSeat()
    {
        var seat = DemoProvince.Small().BodyMembers.First(held => held.Organisation == DemoProvince.MainCommittee);
        return $"?body={seat.Body}&person={seat.Person}&since={seat.From:O}";
    }

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Builds a body from the route's schema, with the case's ids and sample values for the rest.</summary>
    public string? Body(RouteCall step, AnOffice office, Outsider outsider, TargetIds names) =>
        step.Body is { } schema ? Value("", schema, office, outsider, names, 0)?.ToJsonString() : null;

    private JsonNode? Value(
        string name,
        JsonElement schema,
        AnOffice office,
        Outsider outsider,
        TargetIds names,
        int depth
    )
    {
        var scene = names == TargetIds.Past ? office.Past : outsider.Scene;
        var known = names == TargetIds.Known;
        switch (name)
        {
            case "workItem":
                return known ? scene.Item : scene.SecretItem;
            case "items":
                return schema.TryGetProperty("items", out var itemSchema) && itemSchema.TryGetProperty("$ref", out _)
                    ? new JsonArray(new JsonObject { ["id"] = scene.KeyOf(names) })
                    : new JsonArray(scene.KeyOf(names));
            case "deadline":
                return known ? scene.Deadline : scene.SecretDeadline;
            case "token":
                return scene.SecretToken;
            case "substitute":
            case "to" when !IsDate(schema):
                return outsider.Person;
            case "workingDays":
                return 2;
            case "interrupt":
                return "heard";
            case "dossier":
                return known ? new JsonObject() : new JsonObject { ["D9"] = new JsonObject { ["state"] = "checked" } };
            case "outcome":
                return known ? "agree" : "done";
            case "state":
                return "checked";
            case "procedure" or "definitionId":
                return CircleProcedure.Id;
            case "workflowInstanceId":
                return scene.CaseOf(names).ToString();
            case "organisation":
                return office.Host.Cell;
            case "version" or "revision":
                return 1;
        }
        if (IsDate(schema))
            return "2026-01-05";
        if (schema.TryGetProperty("$ref", out var reference) && depth < 6)
            return schemas.TryGetProperty(reference.GetString()!.Split('/')[^1], out var found)
                ? Value(name, found, office, outsider, names, depth + 1)
                : null;
        if (schema.TryGetProperty("oneOf", out var either))
            return Value(name, either.EnumerateArray().Last(), office, outsider, names, depth + 1);
        if (schema.TryGetProperty("enum", out var words))
            return JsonNode.Parse(words[0].GetRawText());
        return TypeOf(schema) switch
        {
            "string" => "Vì việc chung",
            "integer" or "number" => 1,
            "boolean" => false,
            "array" => new JsonArray(),
            "object" when schema.TryGetProperty("properties", out var properties) && depth < 6 => new JsonObject(
                properties
                    .EnumerateObject()
                    .Select(property =>
                        KeyValuePair.Create(
                            property.Name,
                            Value(property.Name, property.Value, office, outsider, names, depth + 1)
                        )
                    )
            ),
            _ => new JsonObject(),
        };
    }

    private static bool IsDate(JsonElement schema) =>
        schema.TryGetProperty("format", out var format) && format.GetString() == "date";

    private static string? TypeOf(JsonElement schema) =>
        !schema.TryGetProperty("type", out var type) ? null
        : type.ValueKind == JsonValueKind.String ? type.GetString()
        : type.EnumerateArray().Select(name => name.GetString()).FirstOrDefault(name => name != "null");

    [GeneratedRegex(@"\{(\**\w+)[^{}]*\}")]
    private static partial Regex Parameter();
}
