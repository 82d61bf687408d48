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
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    [Fact]
    public async Task Nothing_of_the_kept_document_has_disappeared_and_all_that_is_new_is_in_it()
    {
        var served = await ServedAsync();
        var kept = JsonNode.Parse(await File.ReadAllTextAsync(Kept))!;
        Promises(kept).Except(Promises(served)).ShouldBeEmpty("programs of a release rely on these");

        if (Environment.GetEnvironmentVariable("OPENAPI") == "write") await File.WriteAllTextAsync(Kept, served.ToJsonString(Indented) + "\n");
        else JsonNode.DeepEquals(kept, served).ShouldBeTrue("The API has changed. Renew the document: OPENAPI=write ./test OpenApiTests");
    }

    [Fact]
    public async Task No_schema_id_names_two_types()
    {
        var options = host.Factory.Services.GetRequiredService<IOptionsMonitor<OpenApiOptions>>().Get("v1");
        var idOf = options.CreateSchemaReferenceId;
        var named = new ConcurrentDictionary<Type, string?>();
        options.CreateSchemaReferenceId = info => named[Nullable.GetUnderlyingType(info.Type) ?? info.Type] = idOf(info);
        await ServedAsync();

        named.Count.ShouldBeGreaterThan(100);
        var shared = named.Where(type => type.Value is not null).GroupBy(type => type.Value, type => type.Key).Where(types => types.Count() > 1);
        shared.Select(types => string.Join(" and ", types)).ShouldBeEmpty("rename the newer type");
    }

    [Theory]
    [InlineData("GET /api/work-items query box")]
    [InlineData("GET /api/work-items query cursor")]
    [InlineData("ActAnswer.oneTimePassword")]
    [InlineData("UnitView.path")]
    [InlineData("ReminderView.on")]
    public async Task A_name_of_the_first_release_keeps_its_meaning(string promise) => Promises(await ServedAsync()).ShouldContain(promise);

    private async Task<JsonObject> ServedAsync()
    {
        var document = JsonNode.Parse(await host.Anonymous.GetStringAsync("/openapi/v1.json"))!.AsObject();
        // the address of this one host
        document.Remove("servers");
        return document;
    }

    /// <summary>Every route, parameter, schema, property and value of an enumeration, each as one line.</summary>
    private static IEnumerable<string> Promises(JsonNode document)
    {
        foreach (var (path, operations) in document["paths"]!.AsObject())
        {
            foreach (var (method, operation) in operations!.AsObject())
            {
                var route = $"{method.ToUpperInvariant()} {path}";
                yield return route;
                foreach (var parameter in operation!["parameters"]?.AsArray() ?? []) yield return $"{route} {parameter!["in"]} {parameter["name"]}";
            }
        }
        foreach (var (id, schema) in document["components"]!["schemas"]!.AsObject())
        {
            yield return id;
            foreach (var (property, _) in schema!["properties"]?.AsObject() ?? []) yield return $"{id}.{property}";
            foreach (var value in schema["enum"]?.AsArray() ?? []) yield return $"{id} = {value}";
        }
    }
}
