using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;
using Procedures.Steps;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing;

[Collection<WithShippedProcedures>]
public sealed class DescriptorTests(AHost host)
{
    [Fact]
    public async Task Every_kind_of_step_has_its_name_in_both_languages_and_English_labels_for_its_inputs()
    {
        var descriptors = (
            await (await host.AdministratorAsync()).GetAsync("/elsa/api/descriptors/activities").JsonAsync()
        )
            .Items()
            .ToDictionary(descriptor => descriptor.Text("typeName"));
        foreach (var kind in StepKinds.All)
        {
            var descriptor = descriptors[kind.TypeName];
            descriptor.Text("displayName").ShouldBe(kind.Name.Vi);
            descriptor
                .GetProperty("customProperties")
                .GetProperty("procedures")
                .GetProperty("en")
                .Text("displayName")
                .ShouldBe(kind.Name.En);
            kind.Name.En.ShouldNotBe(kind.Name.Vi);
            foreach (
                var input in descriptor.Items("inputs").Where(input => input.GetProperty("isBrowsable").GetBoolean())
            )
                input
                    .GetProperty("uiSpecifications")
                    .GetProperty("procedures")
                    .GetProperty("label")
                    .Text("en")
                    .ShouldNotBeNullOrEmpty();
        }
        descriptors["Procedures.Vote"]
            .Items("ports")
            .Select(port => port.Text("name"))
            .ShouldBe(["reached", "not-reached", "no-meeting", "overdue"]);
        descriptors["Elsa.FlowJoin"]
            .Items("inputs")[0]
            .GetProperty("uiSpecifications")
            .GetProperty("dropdown")
            .GetProperty("selectList")
            .Items("items")
            .Length.ShouldBe(3);
        descriptors["Elsa.Flowchart"].GetProperty("isBrowsable").GetBoolean().ShouldBeFalse();
        descriptors.ShouldContainKey("Elsa.NotFoundActivity");
    }

    /// <summary>The designer's tests need the kinds as the host describes them. UPDATE_EXAMPLES=1 writes the file anew.</summary>
    [Fact]
    public async Task The_descriptors_that_the_designers_tests_read_are_those_of_the_host()
    {
        var file = Path.Combine(Repository.Root, "tests", "Examples", "descriptors.json");
        var answer = (
            await (await host.AdministratorAsync()).GetAsync("/elsa/api/descriptors/activities").JsonAsync()
        ).GetProperty("items");
        var json = JsonSerializer.Serialize(answer, Readable) + "\n";
        if (Environment.GetEnvironmentVariable("UPDATE_EXAMPLES") == "1")
            await File.WriteAllTextAsync(file, json);
        (await File.ReadAllTextAsync(file)).ShouldBe(json);
    }

    private static readonly JsonSerializerOptions Readable = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    [Theory]
    [InlineData("/elsa/api/descriptors/activities", true)]
    [InlineData("/elsa/api/workflow-definitions/by-definition-id/admission", true)]
    [InlineData("/api/designer/vocabulary", true)]
    [InlineData("/api/me", false)]
    public async Task Only_the_designers_large_answers_are_compressed(string address, bool isCompressed)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.AcceptEncoding.ParseAdd("gzip");
        using var response = await (await host.AdministratorAsync()).SendAsync(request);
        response.EnsureSuccessStatusCode().Content.Headers.ContentEncoding.Contains("gzip").ShouldBe(isCompressed);
    }

    [Theory]
    [InlineData("/elsa/api/descriptors/activities")]
    [InlineData("/api/designer/vocabulary")]
    public async Task An_unchanged_resource_returns_not_modified(string address)
    {
        var administrator = await host.AdministratorAsync();
        var tag = (await administrator.GetAsync(address)).Headers.ETag!;
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.IfNoneMatch.Add(tag);
        (await administrator.SendAsync(request)).StatusCode.ShouldBe(HttpStatusCode.NotModified);
    }

    [Fact]
    public async Task The_vocabulary_names_posts_places_rules_with_their_source_and_the_register_s_changes()
    {
        var vocabulary = await (await host.AdministratorAsync()).GetAsync("/api/designer/vocabulary").JsonAsync();
        vocabulary
            .Items("roles")
            .ShouldContain(role =>
                role.Text("id") == "cell-secretary" && role.GetProperty("label").Text("vi") == "Bí thư chi bộ"
            );
        vocabulary.Items("roles").ShouldNotContain(role => role.Text("id") == "administrator");
        vocabulary
            .Items("places")
            .Select(place => place.Text("id"))
            .ShouldBe([
                "cell",
                "sectional",
                "grassroots",
                "above",
                "proposer",
                "decider",
                "commune",
                "province",
                "former",
                "handler",
            ]);
        var rule = vocabulary.Items("rules").First(candidate => candidate.Text("id") == "ladder.internal");
        rule.Text("kind").ShouldBe("ladder");
        rule.Items("values")[0].Text("state").ShouldBeOneOf("confirmed", "reported", "assumed");
        foreach (var effect in vocabulary.Items("effects"))
        {
            effect.GetProperty("label").Text("vi").ShouldNotBe(effect.Text("kind"));
            foreach (var value in effect.Items("values"))
                value.GetProperty("label").Text("vi").ShouldNotBe(value.Text("name"));
        }
        vocabulary.Text("today").ShouldBe("2026-01-05");
    }

    [Fact]
    public void The_checks_know_the_system_paths_other_than_the_outcome()
    {
        foreach (var path in SystemPaths.All.Where(path => path.Path != "outcome"))
        {
            var definition = Editing.SmallDefinition("paths");
            definition["customProperties"]!["procedure"]!["terms"]!["looked"] = path.Path;
            var document = WorkflowDocument.Parse(definition.ToJsonString());
            Checks
                .DefinitionChecks.Run(document, Checks.CheckFacts.None)
                .ShouldNotContain(problem => problem.Check == "unknown-path", path.Path);
        }
    }
}
