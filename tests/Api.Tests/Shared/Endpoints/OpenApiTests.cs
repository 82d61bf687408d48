using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.Options;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>docs/openapi.json is what programs are written against. It may grow, and nothing in it may disappear.</summary>
public sealed class OpenApiTests(AHost host) : IClassFixture<AHost>
{
    private static readonly string DocumentPath = Path.Combine(Repository.Root, "docs", "openapi.json");
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    [Fact]
    public async Task The_served_document_matches_the_committed_one_and_drops_nothing_from_it()
    {
        var served = await ServedAsync();
        var committed = JsonNode.Parse(await File.ReadAllTextAsync(DocumentPath))!;
        var mode = Environment.GetEnvironmentVariable("OPENAPI");
        if (mode != "drop")
            Promises(committed)
                .Except(Promises(served))
                .ShouldBeEmpty(
                    "Programs rely on these. If users gain, give the step in CHANGELOG.md, and renew with OPENAPI=drop."
                );

        if (mode is "write" or "drop")
            await File.WriteAllTextAsync(DocumentPath, served.ToJsonString(Indented) + "\n");
        else
            JsonNode
                .DeepEquals(committed, served)
                .ShouldBeTrue("The API has changed. Renew the document: OPENAPI=write ./test OpenApiTests");
    }

    [Fact]
    public async Task No_schema_id_names_two_types()
    {
        var options = host.Factory.Services.GetRequiredService<IOptionsMonitor<OpenApiOptions>>().Get("v1");
        var idOf = options.CreateSchemaReferenceId;
        var named = new ConcurrentDictionary<Type, string?>();
        options.CreateSchemaReferenceId = info =>
            named[Nullable.GetUnderlyingType(info.Type) ?? info.Type] = idOf(info);
        await host.Factory.Services.GetRequiredKeyedService<IOpenApiDocumentProvider>("v1").GetOpenApiDocumentAsync();

        named.Count.ShouldBeGreaterThan(100);
        var shared = named
            .Where(type => type.Value is not null)
            .GroupBy(type => type.Value, type => type.Key)
            .Where(types => types.Count() > 1);
        shared.Select(types => string.Join(" and ", types)).ShouldBeEmpty("rename the newer type");
    }

    [Fact]
    public async Task Every_operation_has_an_id_of_its_own_and_a_summary()
    {
        var operations = Operations(await ServedAsync()).ToList();

        operations.Count.ShouldBeGreaterThan(150);
        var undescribed = operations.Where(found =>
            found.Operation["operationId"] is null || found.Operation["summary"] is null
        );
        undescribed.Select(found => found.Route).ShouldBeEmpty("add .Describe(id, summary)");
        operations.Select(found => (string?)found.Operation["operationId"]).ShouldBeUnique();
    }

    [Fact]
    public async Task The_document_asks_for_a_bearer_token_except_where_none_is_needed()
    {
        var document = await ServedAsync();

        ((string?)document["components"]!["securitySchemes"]!["bearer"]!["scheme"]).ShouldBe("bearer");
        document["security"]!.ToJsonString().ShouldBe("""[{"bearer":[]}]""");
        var anonymous = Operations(document).Where(found => found.Operation["security"]?.ToJsonString() == "[{}]");
        anonymous
            .Select(found => found.Route)
            .ShouldBe(["POST /api/sign-in", "GET /api/demo/accounts"], ignoreOrder: true);
    }

    [Theory]
    [InlineData("GET /api/work-items query box")]
    [InlineData("GET /api/work-items query cursor")]
    [InlineData("ActAnswer.oneTimePassword")]
    [InlineData("UnitView.path")]
    [InlineData("ReminderView.on")]
    public async Task A_name_of_the_first_release_keeps_its_meaning(string promise) =>
        Promises(await ServedAsync()).ShouldContain(promise);

    [Fact]
    public async Task Every_operation_is_in_one_described_group_and_has_a_default_response()
    {
        var document = await ServedAsync();
        var operations = Operations(document).Select(found => found.Operation).ToArray();

        var used = operations.Select(operation => (string?)operation["tags"]!.AsArray().Single()).Distinct();
        var described = document["tags"]!.AsArray().Select(tag => (string?)tag!["name"]);
        used.ShouldBe(described, ignoreOrder: true, "list each tag in Introduction");
        operations.ShouldAllBe(operation => operation["responses"]!["default"] != null);
    }

    [Fact]
    public async Task The_document_lists_exactly_the_codes_with_which_the_program_refuses()
    {
        using var program = new CompiledCode(
            "Procedures.Workflows",
            "Procedures.Api.Storage",
            "Procedures.Api.OfficeFiles",
            "Procedures.Api.Application",
            "Procedures.Api.Portal",
            "Procedures.Api"
        );
        var codes = program.LiteralsPassedTo(typeof(Refusal), nameof(Refusal.Code));
        var schema = (await ServedAsync())["components"]!["schemas"]!["ProblemCode"]!;
        var listed = schema["enum"]!.AsArray().Select(code => (string)code!).ToArray();

        codes.Except(listed).ShouldBeEmpty("add these to problem-codes.txt");
        listed.Except(codes).ShouldBeEmpty("nothing refuses with these codes of problem-codes.txt");
    }

    [Fact]
    public async Task The_idempotency_key_is_listed_exactly_where_a_handler_passes_it_on()
    {
        using var program = new CompiledCode("Procedures.Api");
        var passing = program.CallersOf("Idempotency").Select(method => method.MetadataToken.ToInt32()).ToHashSet();
        var honouring = ServedRoute
            .Of(host.Factory.Services)
            .Where(route => route.Methods.Contains("POST"))
            .Select(route => route.Endpoint.Metadata)
            .Where(metadata => metadata.GetMetadata<MethodInfo>() is { } handler && PassesKey(handler))
            .Select(metadata => metadata.GetMetadata<IEndpointNameMetadata>()?.EndpointName);

        var listing = Operations(await ServedAsync())
            .Where(found => ParametersOf(found.Operation).Contains("Idempotency-Key"))
            .Select(found => (string?)found.Operation["operationId"]);
        honouring.Except(listing).ShouldBeEmpty("add .Idempotent() to these routes");
        listing.Except(honouring).ShouldBeEmpty("these handlers do not read asking.Idempotency()");

        bool PassesKey(MethodInfo handler) =>
            handler.Module == typeof(Program).Module && passing.Contains(handler.MetadataToken);
    }

    [Fact]
    public async Task A_request_without_a_body_acts_once_with_its_idempotency_key()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var subject = new { name = "Trần Thị Một Lần", birthDate = "1996-03-10" };
        var request = new
        {
            procedure = "admission",
            organisation = host.Cell,
            subject,
        };
        var opened = await secretary.PostAsJsonAsync("/api/cases", request).JsonAsync();
        var item = $"/api/work-items/{opened.Items("openWorkItems")[0].Text("id")}";
        var repeating = await host.AsAsync(host.Secretary);
        repeating.DefaultRequestHeaders.Add("Idempotency-Key", "once");

        var claimed = await repeating.PostAsync($"{item}/claim", null).JsonAsync();
        await secretary.PostAsync($"{item}/release", null).JsonAsync();
        var repeated = await repeating.PostAsync($"{item}/claim", null).JsonAsync();

        claimed.Text("state").ShouldBe("claimed");
        repeated.Text("state").ShouldBe("open");
    }

    [Theory]
    [InlineData("SignInRequest", "userName password")]
    [InlineData("OpenCaseRequest", "procedure organisation")]
    [InlineData("SubjectRequest", "")]
    [InlineData("CompleteRequest", "")]
    [InlineData("ExtendRequest", "deadline workingDays reason")]
    [InlineData("CompleteAnswer", "outcome explanation case confirm unrecorded gaps omissions ignored")]
    public async Task A_schema_requires_what_a_request_must_carry_or_an_answer_always_has(string name, string fields)
    {
        var required = (await ServedAsync())["components"]!["schemas"]![name]!["required"]?.AsArray() ?? [];

        string.Join(' ', required.Select(field => (string?)field)).ShouldBe(fields);
    }

    [Fact]
    public async Task Sample_schemas_have_descriptions_from_code_comments()
    {
        var schemas = (await ServedAsync())["components"]!["schemas"]!;

        foreach (var name in (string[])["ActAnswer", "SubjectRequest", "StoredFile", "PageOfCaseRowView"])
            schemas[name]!["description"].ShouldNotBeNull(name);
        schemas["SignInRequest"]!["properties"]!["code"]!["description"].ShouldNotBeNull();
    }

    [Fact]
    public async Task A_schema_allows_null_where_an_answer_has_it()
    {
        var schemas = (await ServedAsync())["components"]!["schemas"]!;

        schemas["FieldView"]!["properties"]!["value"]!["oneOf"].ShouldBeNull("null would match both choices");
        var result = schemas["CellMeetingsView"]!["properties"]!["results"]!["additionalProperties"]!;
        result["type"]!.ToJsonString().ShouldContain("null");
    }

    private async Task<JsonObject> ServedAsync() =>
        JsonNode.Parse(await host.Anonymous.GetStringAsync("/openapi/v1.json"))!.AsObject();

    private static IEnumerable<string?> ParametersOf(JsonNode operation) =>
        (operation["parameters"]?.AsArray() ?? []).Select(parameter => (string?)parameter!["name"]);

    private static IEnumerable<(string Route, JsonNode Operation)> Operations(JsonNode document) =>
        from path in document["paths"]!.AsObject()
        from method in path.Value!.AsObject()
        select ($"{method.Key.ToUpperInvariant()} {path.Key}", method.Value!);

    /// <summary>Every route, parameter, schema, property and value of an enumeration, each as one line.</summary>
    private static IEnumerable<string> Promises(JsonNode document)
    {
        foreach (var (route, operation) in Operations(document))
        {
            yield return route;
            if (operation["operationId"] is { } id)
                yield return $"{route} is {id}";
            foreach (var parameter in operation["parameters"]?.AsArray() ?? [])
                yield return $"{route} {parameter!["in"]} {parameter["name"]}";
        }
        foreach (var (id, schema) in document["components"]!["schemas"]!.AsObject())
        {
            yield return id;
            foreach (var (property, _) in schema!["properties"]?.AsObject() ?? [])
                yield return $"{id}.{property}";
            foreach (var value in schema["enum"]?.AsArray() ?? [])
                yield return $"{id} = {value}";
        }
    }
}
