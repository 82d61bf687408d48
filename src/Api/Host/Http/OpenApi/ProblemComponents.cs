using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>The body of an error as <see cref="Problems"/> writes it, its codes, and one response for each status.</summary>
internal sealed class ProblemComponents : IOpenApiDocumentTransformer
{
    public const string AnyOther = "OtherProblem";
    private const string Problem = "Problem";
    private const string ProblemCode = "ProblemCode";

    /// <summary>
    /// A response's description lists its codes only if there are at most this many. The introduction lists them all.
    /// </summary>
    private const int MaxInlineCodes = 10;

    private static readonly SortedDictionary<int, (string Name, string Meaning)> Statuses = new()
    {
        [400] = ("BadRequest", "The request is malformed."),
        [401] = ("Unauthorized", "The caller is not signed in, or the sign-in failed."),
        [403] = ("Forbidden", "The account does not have permission to do this."),
        [404] = ("NotFound", "The resource does not exist, or the account does not have access to it."),
        [409] = ("Conflict", "The resource has changed, or its state does not allow this. Reload it."),
        [413] = ("TooLarge", "The body is too large."),
        [415] = ("UnsupportedType", "The content type is not supported."),
        [422] = ("Refused", "The content failed validation."),
        [429] = ("TooManyRequests", "Too many requests, uploads or failed sign-in attempts."),
    };

    /// <summary>Every code of a refusal. A test compares the list with the compiled program.</summary>
    public static readonly string[] Codes = ApiDocument.ReadResource("problem-codes.txt").Trim().Split('\n');

    public static string NameOf(int status) => Statuses[status].Name;

    /// <summary>All codes by their status, as a Markdown list.</summary>
    public static string ListCodes()
    {
        var groups = Codes.GroupBy(Problems.StatusOf).OrderBy(codes => codes.Key);
        return string.Join('\n', groups.Select(codes => $"* **{codes.Key}**: {FormatCodes(codes)}"));
    }

    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        document.AddComponent(Problem, ProblemSchema(document));
        var code = Field(
            JsonSchemaType.String,
            "A stable code for the cause of the error. Later releases may add codes."
        );
        code.Enum = [.. Codes.Select(word => (JsonNode)word)];
        document.AddComponent(ProblemCode, code);

        foreach (var (status, (name, meaning)) in Statuses)
        {
            var codes = Codes.Where(word => Problems.StatusOf(word) == status).ToArray();
            var description = codes.Length <= MaxInlineCodes ? $"{meaning} Codes: {FormatCodes(codes)}." : meaning;
            document.AddComponent(name, Response(description, codes[0], document));
        }
        const string other =
            "Any other refusal, a bug (500 `unexpected`), an unreachable database (503 `store-away`), "
            + "a commit that the database has not confirmed (503 `outcome-unknown`) "
            + "or an overloaded host (503 `busy`, with `Retry-After`).";
        document.AddComponent(AnyOther, Response(other, Problems.Busy.Code, document));
        return Task.CompletedTask;
    }

    private static string FormatCodes(IEnumerable<string> codes) =>
        string.Join(", ", codes.Select(code => $"`{code}`"));

    private static OpenApiResponse Response(string description, string exampleCode, OpenApiDocument document) =>
        new()
        {
            Description = description,
            Content = new Dictionary<string, IOpenApiMediaType>
            {
                ["application/problem+json"] = new OpenApiMediaType
                {
                    Schema = new OpenApiSchemaReference(Problem, document),
                    Example = ExampleOf(exampleCode),
                },
            },
        };

    private static JsonObject ExampleOf(string code) =>
        new()
        {
            ["type"] = $"urn:procedures:{code}",
            ["title"] = "…",
            ["status"] = Problems.StatusOf(code),
            ["detail"] = "…",
            ["code"] = code,
        };

    private static OpenApiSchema ProblemSchema(OpenApiDocument document)
    {
        var sentences = new OpenApiSchema { Type = JsonSchemaType.Array, Items = Field(JsonSchemaType.String, null) };
        var errors = Field(JsonSchemaType.Object, "the path of each invalid field, with its error messages");
        errors.AdditionalProperties = sentences;
        var problem = Field(JsonSchemaType.Object, "An error in RFC 9457 format.");
        problem.Required = new HashSet<string> { "type", "title", "status", "detail", "code" };
        problem.Properties = new Dictionary<string, IOpenApiSchema>
        {
            ["type"] = Field(JsonSchemaType.String, "`urn:procedures:` followed by the code"),
            ["title"] = Field(JsonSchemaType.String, "the same as `detail`"),
            ["status"] = Field(JsonSchemaType.Integer, "the HTTP status"),
            ["detail"] = Field(JsonSchemaType.String, "a human-readable explanation"),
            ["code"] = new OpenApiSchemaReference(ProblemCode, document),
            ["errors"] = errors,
            ["case"] = AnyObject("when opening a case: the `id`, `number` and `title` of the conflicting case"),
            ["person"] = AnyObject(
                "when opening a case: the `id`, `name`, `birthDate` and `cell` of the matching person"
            ),
        };
        return problem;

        OpenApiSchema AnyObject(string description) =>
            new()
            {
                Type = JsonSchemaType.Object,
                Description = description,
                AdditionalProperties = new OpenApiSchemaReference(nameof(JsonElement), document),
            };
    }

    private static OpenApiSchema Field(JsonSchemaType type, string? description) =>
        new() { Type = type, Description = description };
}
