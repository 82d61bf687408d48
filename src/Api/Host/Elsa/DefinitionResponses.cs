using Procedures.Api.Application.Designing;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;

namespace Procedures.Api.Host.Elsa;

/// <summary>Builds the responses of Elsa's API for a version: the saved workflow, its stored metadata and the allowed actions.</summary>
internal static class DefinitionResponses
{
    private const string Schema = "https://elsaworkflows.io/schemas/workflow-definition/v3.0.0/schema.json";

    /// <summary>
    /// Returns the whole workflow in a form that Studio can show. Steps that it cannot draw become placeholders.
    /// </summary>
    public static JsonObject Details(StoredDefinition stored)
    {
        var version = stored.Version;
        var workflow = WithVersion(version, stored.Json);
        var root = (JsonObject)workflow["root"]!;
        ElsaDefaults.Apply(root);
        WrappedInputs.Wrap(root);
        DefaultLayout.Spread(workflow);
        NodeIds.Assign(root);
        Placeholders.ReplaceUnsupportedSteps(root);
        PortLists.AddTo(root);
        workflow["links"] = Links(version);
        // our additions: the revision counts the saves of one version
        workflow["revision"] = version.Revision;
        workflow["state"] = version.State;
        workflow["savedAt"] = version.SavedAt.ToString();
        workflow["savedBy"] = version.AuthorName;
        return workflow;
    }

    /// <summary>A file that another installation or Elsa reads.</summary>
    public static JsonObject Export(StoredDefinition stored)
    {
        var workflow = WithVersion(stored.Version, stored.Json);
        workflow["$schema"] = Schema;
        return workflow;
    }

    public static JsonObject Summary(StoredDefinition stored)
    {
        var version = stored.Version;
        using var workflow = JsonDocument.Parse(stored.Json);
        return new()
        {
            ["id"] = version.Id,
            ["definitionId"] = version.Procedure,
            ["tenantId"] = null,
            ["name"] = version.Name,
            ["description"] =
                workflow.RootElement.TryGetProperty("description", out var text)
                && text.ValueKind == JsonValueKind.String
                    ? text.GetString()
                    : "",
            ["version"] = version.Version,
            ["toolVersion"] = ElsaFormat.ToolVersion,
            ["isLatest"] = version.IsLatest,
            ["isPublished"] = version.Published,
            // Elsa's lock on a whole definition, which we never set
            ["isReadonly"] = false,
            ["isSystem"] = false,
            ["createdAt"] = version.CreatedAt.ToString(),
            ["providerName"] = "Json",
            ["materializerName"] = "Json",
            ["links"] = Links(version),
            ["revision"] = version.Revision,
            ["state"] = version.State,
            ["savedAt"] = version.SavedAt.ToString(),
            ["savedBy"] = version.AuthorName,
            ["topic"] = Topic.Find(Value.GetValue(workflow.RootElement, "customProperties.procedure.topic").Print()).Id,
            ["nameEn"] = Value.GetValue(workflow.RootElement, "customProperties.procedure.en.name").Print(),
            ["descriptionEn"] = Value
                .GetValue(workflow.RootElement, "customProperties.procedure.en.description")
                .Print(),
        };
    }

    public static JsonObject Page(IEnumerable<JsonObject> items, int total) =>
        new()
        {
            ["items"] = new JsonArray([.. items]),
            ["totalCount"] = total,
            ["links"] = Links(
                "/workflow-definitions",
                ("self", "", "GET"),
                ("is-name-unique", "/validation/is-name-unique", "GET"),
                ("create", "", "POST"),
                ("import", "/import", "POST"),
                ("import-files", "/import-files", "POST"),
                ("bulk-publish", "/bulk-actions/publish", "POST"),
                ("bulk-retract", "/bulk-actions/retract", "POST"),
                ("bulk-delete-by-definition-id", "/bulk-actions/delete", "POST"),
                ("bulk-delete-by-id", "/bulk-actions/delete", "POST")
            ),
        };

    private static JsonObject WithVersion(DefinitionVersion version, string json)
    {
        var workflow = WorkflowDocument.Parse(json).Json;
        workflow["id"] = version.Id;
        workflow["definitionId"] = version.Procedure;
        workflow["version"] = version.Version;
        workflow["isLatest"] = version.IsLatest;
        workflow["isPublished"] = version.Published;
        workflow["createdAt"] = version.CreatedAt.ToString();
        workflow["toolVersion"] ??= ElsaFormat.ToolVersion;
        return workflow;
    }

    /// <summary>Studio opens a version read-only unless it has the link "publish". Only the latest has it.</summary>
    private static JsonArray Links(DefinitionVersion version)
    {
        (string, string, string)[] readLinks =
        [
            ("self", "", "GET"),
            ("versions", "/versions", "GET"),
            ("export", "/export", "GET"),
        ];
        (string, string, string)[] writeLinks =
        [
            ("publish", "/publish", "POST"),
            ("retract", "/retract", "POST"),
            ("delete", "", "DELETE"),
            ("import", "/import", "PUT"),
        ];
        return Links(
            $"/workflow-definitions/{version.Procedure}",
            version.IsLatest ? [.. readLinks, .. writeLinks] : readLinks
        );
    }

    private static JsonArray Links(string basePath, params (string Rel, string Path, string Method)[] links) =>
        new([
            .. links.Select(link => new JsonObject
            {
                ["href"] = basePath + link.Path,
                ["rel"] = link.Rel,
                ["method"] = link.Method,
            }),
        ]);
}
