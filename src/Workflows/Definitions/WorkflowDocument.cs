using System.Text.Encodings.Web;

namespace Procedures.Definitions;

/// <summary>
/// A workflow definition as a file. It keeps the raw JSON beside the typed view, so that anything this product does not
/// know (properties, positions, metadata, their order) survives reading and writing.
/// </summary>
public sealed class WorkflowDocument
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
    };

    // cached, because both the code that stores a document and its checks ask for the typed view
    private CachedDefinition? lastRead;

    private WorkflowDocument(JsonObject json) => Json = json;

    private sealed record CachedDefinition(string Text, Definition Definition);

    /// <summary>The raw definition. Editing it edits the document.</summary>
    public JsonObject Json { get; }

    /// <summary>
    /// Reads any JSON object. Throws a <see cref="DefinitionException"/> if the text is not a JSON object or has a
    /// duplicate property.
    /// </summary>
    public static WorkflowDocument Parse(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(
                json,
                new JsonDocumentOptions { AllowDuplicateProperties = false, MaxDepth = 64 }
            );
            if (document.RootElement.ValueKind == JsonValueKind.Object)
                return new WorkflowDocument(JsonObject.Create(document.RootElement.Clone())!);
        }
        catch (JsonException exception)
        {
            throw new DefinitionException(
                "$",
                $"Tệp này không phải là tệp quy trình, hoặc bị hỏng từ dòng {exception.LineNumber + 1}.",
                $"The file is not valid JSON (line {exception.LineNumber + 1})."
            );
        }
        throw new DefinitionException("$", "Tệp này không phải là tệp quy trình.", "The file is not a JSON object.");
    }

    /// <summary>The document as indented JSON, line feeds only, Vietnamese letters as they are.</summary>
    public string Write() => Json.ToJsonString(Indented) + "\n";

    /// <summary>What could not be read, after <see cref="ToDefinition"/>.</summary>
    public ImmutableArray<DefinitionProblem> Problems { get; private set; } = [];

    /// <summary>
    /// Returns the typed view, even for an invalid definition. Mistakes are listed in <see cref="Problems"/>, and an
    /// unknown kind of step becomes an <see cref="Steps.UnknownNode"/>.
    /// </summary>
    public Definition ToDefinition()
    {
        var text = Json.ToJsonString();
        if (lastRead is { } last && last.Text == text)
            return last.Definition;
        var problems = new List<DefinitionProblem>();
        using var document = JsonDocument.Parse(text);
        var definition = new DefinitionReader(new Source(document.RootElement.Clone(), "$", problems)).Read();
        Problems = [.. problems];
        lastRead = new(text, definition);
        return definition;
    }

    /// <summary>
    /// Parses a file and reads its definition. Returns true if there is no error. The problems, including warnings, are
    /// always returned.
    /// </summary>
    public static bool TryRead(string json, out Definition? definition, out ImmutableArray<DefinitionProblem> problems)
    {
        definition = null;
        try
        {
            var document = Parse(json);
            definition = document.ToDefinition();
            problems = document.Problems;
        }
        catch (DefinitionException exception)
        {
            problems = [exception.Problem];
        }
        return problems.All(problem => problem.Severity != Severity.Error);
    }
}
