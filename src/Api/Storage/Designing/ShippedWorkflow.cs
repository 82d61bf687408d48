using System.Text;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Designing;

/// <summary>One workflow.json of the program.</summary>
internal sealed record ShippedWorkflow(string Path, string Json, WorkflowDocument Document, Definition Definition)
{
    /// <summary>Reads the files whose ids are not known. The others are not parsed, because that would slow every start.</summary>
    public static async Task<List<ShippedWorkflow>> ReadNewAsync(
        string folder,
        IReadOnlySet<string> knownIds,
        CancellationToken cancel
    )
    {
        var files = new List<ShippedWorkflow>();
        var paths = Directory.EnumerateFiles(folder, "workflow.json", SearchOption.AllDirectories);
        foreach (var path in paths.Order(StringComparer.Ordinal))
        {
            var json = await File.ReadAllTextAsync(path, cancel);
            if (IdOf(json) is { } id && knownIds.Contains(id))
                continue;
            var document = WorkflowDocument.Parse(json);
            // earlier releases published a file without an id under the empty id
            if (document.Json["id"] is null && !knownIds.Contains(""))
            {
                document.Json["id"] = $"{document.Json["definitionId"]}-{document.Json["version"] ?? 1}";
                json = document.Write();
            }
            var definition = document.ToDefinition();
            if (!knownIds.Contains(definition.VersionId))
                files.Add(new(path, json, document, definition));
        }
        return files;
    }

    /// <summary>Reads a workflow only as far as its id. Null: it has none.</summary>
    private static string? IdOf(string json)
    {
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(json));
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (reader.ValueTextEquals("id"u8) && reader.Read())
                return reader.GetString();
            reader.Skip();
        }
        return null;
    }
}
