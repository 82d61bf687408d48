using System.Collections.Concurrent;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.Options;
using Procedures.Tests;

namespace Procedures.Api.Tests.Endpoints;

/// <summary>docs/openapi.json is what programs are written against. It may grow, and nothing in it may disappear.</summary>
public sealed class OpenApiTests(AHost host) : IClassFixture<AHost>
{
    private static readonly string Kept = Path.Combine(Repository.Root, "docs", "openapi.json");
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    [Fact]
    public async Task Nothing_of_the_kept_document_has_disappeared_and_all_that_is_new_is_in_it()
    {
        var served = await ServedAsync();
        var kept = JsonNode.Parse(await File.ReadAllTextAsync(Kept))!;
        Promises(kept).Except(Promises(served)).ShouldBeEmpty("programs of a release rely on these");

        if (Environment.GetEnvironmentVariable("OPENAPI") == "write")
            await File.WriteAllTextAsync(Kept, served.ToJsonString(Indented) + "\n");
        else
            JsonNode
                .DeepEquals(kept, served)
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
        await ServedAsync();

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

    private async Task<JsonObject> ServedAsync()
    {
        var document = JsonNode.Parse(await host.Anonymous.GetStringAsync("/openapi/v1.json"))!.AsObject();
        // the address of this one host
        document.Remove("servers");
        return document;
    }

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
