using System.Collections.Concurrent;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Steps;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>
/// Gives the schemas their descriptions, and says which properties a request must have and a response always has.
/// </summary>
internal sealed class SchemaDetails(CodeComments comments) : IOpenApiDocumentTransformer
{
    /// <summary>These types write their JSON themselves, so the framework cannot infer their schemas.</summary>
    private static readonly Dictionary<string, OpenApiSchema> CustomSchemas = new()
    {
        [nameof(CaseId)] = new() { Type = JsonSchemaType.String, Description = "A case ID." },
        [nameof(WorkItemKey)] = new() { Type = JsonSchemaType.String, Description = "A work item ID." },
        [nameof(PersonId)] = new() { Type = JsonSchemaType.Integer, Description = "A person ID." },
        [nameof(OrganisationId)] = new() { Type = JsonSchemaType.Integer, Description = "An organisation ID." },
        [nameof(JsonElement)] = new() { Description = "Any JSON value." },
    };

    private readonly ConcurrentDictionary<string, JsonTypeInfo> types = new();

    /// <summary>Names the schema of a type, and remembers the type behind the name.</summary>
    public string? NameOf(JsonTypeInfo type)
    {
        var name = OpenApiOptions.CreateDefaultSchemaReferenceId(type);
        if (name is not null && type.Properties.Count > 0)
            types[name] = type;
        return name;
    }

    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var schemas = document.Components!.Schemas!;
        var requestSchemas = SchemasOfRequests(document);
        foreach (var (name, type) in types)
        {
            if (schemas.TryGetValue(name, out var found) && found is OpenApiSchema { Properties: not null } schema)
                Complete(schema, type, isRequest: requestSchemas.Contains(name));
        }
        foreach (var (name, schema) in CustomSchemas)
            schemas[name] = schema;
        schemas.Remove(nameof(FieldType));
        return Task.CompletedTask;
    }

    private void Complete(OpenApiSchema schema, JsonTypeInfo type, bool isRequest)
    {
        schema.Description = comments.FindText(type.Type);
        if (comments.ExampleOf(type.Type) is { } example)
            schema.Examples = [example];
        schema.Required = new HashSet<string>();
        foreach (var property in type.Properties)
        {
            if (!schema.Properties!.TryGetValue(property.Name, out var value))
                continue;
            // "null or any value" would match null twice, which oneOf forbids
            if (property.PropertyType == typeof(JsonElement?))
                value = schema.Properties[property.Name] = new OpenApiSchemaReference(nameof(JsonElement));
            // a plain string, so that a new type of field does not break generated clients
            if (property.PropertyType == typeof(FieldType))
                value = schema.Properties[property.Name] = new OpenApiSchema { Type = JsonSchemaType.String };
            var isRequired = isRequest ? MustBeSent(property) : IsAlwaysWritten(property);
            if (isRequired)
                schema.Required.Add(property.Name);
            value.Description = comments.FindText((MemberInfo)property.AttributeProvider!);
            if (value is not OpenApiSchema inline)
                continue;
            AllowAnyProperties(inline);
            AllowNullElements(inline, (PropertyInfo)property.AttributeProvider!);
            if (isRequest)
                MoveDefaultIntoDescription(inline);
            else
                inline.Default = null;
            if (isRequest && isRequired)
                inline.Type &= ~JsonSchemaType.Null;
        }
    }

    /// <summary>
    /// Most properties of a request are nullable, so that the command can refuse a missing one with a sentence.
    /// The attribute Required marks those that it always refuses.
    /// </summary>
    private static bool MustBeSent(JsonPropertyInfo property)
    {
        if (property.AssociatedParameter is not { } parameter)
            return false;
        if (parameter.AttributeProvider!.IsDefined(typeof(RequiredAttribute), inherit: false))
            return true;
        return !parameter.IsNullable && !parameter.HasDefaultValue && parameter.ParameterType != typeof(bool);
    }

    private static bool IsAlwaysWritten(JsonPropertyInfo property) =>
        !property.AttributeProvider!.IsDefined(typeof(JsonIgnoreAttribute), inherit: false);

    /// <summary>Generators read an object without properties as one that must stay empty.</summary>
    private static void AllowAnyProperties(OpenApiSchema schema)
    {
        var isObject = schema.Type?.HasFlag(JsonSchemaType.Object) == true;
        if (isObject && schema is { Properties: null or { Count: 0 }, AdditionalProperties: null })
            schema.AdditionalProperties = new OpenApiSchemaReference(nameof(JsonElement));
    }

    /// <summary>The framework does not see that the strings in a list or a dictionary may be null.</summary>
    private static void AllowNullElements(OpenApiSchema schema, PropertyInfo property)
    {
        var element = new NullabilityInfoContext().Create(property).GenericTypeArguments.LastOrDefault();
        var elementSchema = schema.Items ?? schema.AdditionalProperties;
        if (element?.ReadState == NullabilityState.Nullable && elementSchema is OpenApiSchema inline)
            inline.Type |= JsonSchemaType.Null;
    }

    /// <summary>Generators read a property with a default as one that is always there, and would demand it of the sender.</summary>
    private static void MoveDefaultIntoDescription(OpenApiSchema schema)
    {
        var isWorthStating = schema.Default?.ToJsonString() is not (null or "false" or "0");
        if (isWorthStating)
            schema.Description = CodeComments.JoinParagraphs(schema.Description, $"The default is `{schema.Default}`.");
        schema.Default = null;
    }

    private static HashSet<string> SchemasOfRequests(OpenApiDocument document)
    {
        var operations = document.Paths.Values.SelectMany(path => path.Operations!.Values);
        var bodies = operations.Select(operation => operation.RequestBody).OfType<IOpenApiRequestBody>();
        var names = new HashSet<string>();
        foreach (var content in bodies.SelectMany(body => body.Content!.Values))
            Visit(content.Schema);
        return names;

        void Visit(IOpenApiSchema? schema)
        {
            if (schema is OpenApiSchemaReference { Reference.Id: { } name })
                schema = names.Add(name) ? document.Components!.Schemas![name] : null;
            if (schema is null)
                return;
            Visit(schema.Items);
            Visit(schema.AdditionalProperties);
            foreach (var part in (schema.Properties?.Values ?? []).Concat(schema.OneOf ?? []))
                Visit(part);
        }
    }
}
