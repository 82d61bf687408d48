using System.Net;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Designing;

/// <summary>What Elsa Studio makes of a workflow, and its pages as far as they need no browser.</summary>
[Collection<WithOwnProcedures>]
public sealed class StudioTests(AHost host)
{
    [Fact]
    public async Task The_pages_of_Elsa_Studio_are_for_administrators()
    {
        foreach (
            var page in new[]
            {
                "/studio",
                "/studio/workflows/definitions",
                "/studio/workflows/definitions/admission/edit",
                "/studio/workflows/instances",
            }
        )
        {
            var secretary = await PortalSession.SignInAsync(host, host.Secretary);
            (await secretary.Client.GetAsync(page))
                .Headers.Location!.ToString()
                .ShouldContain("/status/403", customMessage: page);
            (await host.Anonymous.GetAsync(page))
                .Headers.Location!.ToString()
                .ShouldContain("/sign-in?to=%2Fstudio", customMessage: page);
        }
    }

    [Fact]
    public async Task A_missing_procedure_or_case_shows_the_not_found_page()
    {
        var administrator = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        foreach (
            var page in new[]
            {
                "/studio/workflows/definitions/nothing-here/edit",
                $"/studio/workflows/instances/{Guid.Empty}/view",
            }
        )
        {
            var answer = await administrator.Client.GetAsync(page);
            answer.StatusCode.ShouldBe(HttpStatusCode.NotFound);
            WebUtility
                .HtmlDecode(await answer.Content.ReadAsStringAsync())
                .ShouldContain("Không tìm thấy trang này", customMessage: page);
        }
    }

    [Fact]
    public async Task Values_wrapped_by_the_JSON_editor_are_stored_unwrapped()
    {
        var administrator = await host.AdministratorAsync();
        var definition = Editing.SmallDefinition("wrapped-inputs");
        var expected = definition.Step("decide").DeepClone().AsObject();
        var typed = definition.Step("decide");
        typed["who"] = Wrapped(expected["who"]!.ToJsonString());
        typed["deadline"] = Wrapped(expected["deadline"]!.ToJsonString());
        typed["checks"] = Wrapped("");
        var saved = (await administrator.SaveAsync(definition).SavedAsync()).Step("decide");
        foreach (var property in new[] { "who", "deadline" })
            saved[property]!.ToJsonString().ShouldBe(expected[property]!.ToJsonString());
        saved.ContainsKey("checks").ShouldBeFalse();
        // incomplete JSON from an autosave is kept as typed
        typed["who"] = Wrapped("[ { \"role\": \"cell-sec");
        (
            (string?)(await administrator.SaveAsync(definition, ifMatch: "\"1\"").SavedAsync()).Step("decide")["who"]
        ).ShouldBe("[ { \"role\": \"cell-sec");
    }

    private static JsonObject Wrapped(string text) =>
        new()
        {
            ["typeName"] = null,
            ["expression"] = new JsonObject { ["type"] = "Literal", ["value"] = text },
            ["memoryReference"] = null,
        };

    [Fact]
    public async Task Outcomes_are_returned_as_ports_but_the_ports_are_not_stored()
    {
        var administrator = await host.AdministratorAsync();
        var saved = await administrator.SaveAsync(Editing.SmallDefinition("told-ports")).SavedAsync();
        ((string?)saved.Step("decide")["ports"]!["expression"]!["value"]).ShouldBe("""["agree","refuse","overdue"]""");
        saved.Step("granted").ContainsKey("ports").ShouldBeFalse();
        saved["description"] = "Lưu lại";
        await administrator.SaveAsync(saved).SavedAsync();
        (await administrator.GetStringAsync("/elsa/api/workflow-definitions/told-ports/export")).ShouldNotContain(
            "\"ports\""
        );

        var task = (await administrator.GetAsync("/elsa/api/descriptors/activities").JsonAsync())
            .Items()
            .Single(kind => kind.Text("typeName") == "Procedures.Task");
        task.GetProperty("constructionProperties")
            .GetProperty("Ports")
            .GetProperty("expression")
            .Text("value")
            .ShouldBe("""["done","overdue"]""");
    }

    [Fact]
    public async Task A_draft_can_still_be_edited_after_its_publication_is_refused()
    {
        var administrator = await host.AdministratorAsync();
        var published = await administrator.SaveAsync(Editing.SmallDefinition("edited-on"), publish: true).SavedAsync();
        published["root"]!["connections"]!.AsArray().RemoveAt(3);
        var refused = await administrator.SaveAsync(
            published.DeepClone(),
            publish: true,
            ifMatch: $"\"{published["revision"]}\""
        );
        refused.StatusCode.ShouldBe(HttpStatusCode.BadRequest);
        // Studio still holds the version it opened; the revision of the refusal says that it has seen the draft
        published["description"] = "Sửa tiếp";
        var saved = await administrator
            .SaveAsync(published.DeepClone(), ifMatch: refused.Headers.ETag!.ToString())
            .SavedAsync();
        ((string?)saved["description"]).ShouldBe("Sửa tiếp");
        ((int)saved["version"]!).ShouldBe(2);
    }
}
