using System.Reflection;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>
/// Adds to an operation the comments of its handler, who may call it, the header Idempotency-Key and its response
/// types.
/// </summary>
internal sealed class OperationDetails(CodeComments comments) : IOpenApiOperationTransformer
{
    private static readonly Dictionary<string, string> WhoMayCall = new()
    {
        [Policies.Administrator] = "Only for administrators.",
        [Policies.Rules] = "Only for administrators and the head of the provincial organisation board.",
        [Policies.Closing] = "Only for administrators and organisation officers.",
        [Policies.Service] = "Only for service accounts.",
    };

    /// <summary>Query parameters that mean the same on every route.</summary>
    private static readonly Dictionary<string, string> CommonParameters = new()
    {
        ["cursor"] = "the `next` value from the previous page",
        ["q"] = "words to search for",
        ["organisation"] = "an organisation ID",
        ["unit"] = "an organisation ID",
        ["procedure"] = "a procedure ID",
        ["preview"] = "`true` previews the changes without saving them",
    };

    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var handler = metadata.OfType<MethodInfo>().First();
        var policies = metadata.OfType<IAuthorizeData>().Select(rule => rule.Policy ?? "").ToArray();
        var audience = policies
            .Select(policy => WhoMayCall.GetValueOrDefault(policy))
            .LastOrDefault(who => who is not null);
        operation.Description = CodeComments.JoinParagraphs(
            operation.Description,
            comments.FindText(handler),
            audience
        );
        DescribeParameters(operation, handler);

        // an empty requirement means that no sign-in is needed
        if (metadata.OfType<IAllowAnonymous>().Any())
            operation.Security = [new OpenApiSecurityRequirement()];
        if (policies.Contains(Policies.Service))
            operation.Security = [Introduction.Requirement(Introduction.ServiceToken, context.Document)];
        if (metadata.OfType<IdempotencyKeys.Honoured>().Any())
            (operation.Parameters ??= []).Add(IdempotencyKey());
        CompleteResponse(operation, context);
        return Task.CompletedTask;
    }

    private void DescribeParameters(OpenApiOperation operation, MethodInfo handler)
    {
        foreach (var parameter in (operation.Parameters ?? []).Cast<OpenApiParameter>())
        {
            // A missing list is read as empty. Only a build with the request delegate generator calls it required.
            if (parameter.Schema?.Type == JsonSchemaType.Array)
                parameter.Required = false;
            var name = parameter.Name!;
            var common = parameter.In == ParameterLocation.Query ? CommonParameters.GetValueOrDefault(name) : null;
            parameter.Description = comments.FindParameterText(handler, name)
                ?? FindGroupedParameterText(handler, name)
                ?? common;
        }
    }

    /// <summary>A handler may take its parameters as the properties of one record. The names must match.</summary>
    private string? FindGroupedParameterText(MethodInfo handler, string name)
    {
        var groups = handler.GetParameters().Where(parameter => parameter.IsDefined(typeof(AsParametersAttribute)));
        var property = groups
            .SelectMany(group => group.ParameterType.GetProperties())
            .FirstOrDefault(property => property.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        return property is null ? null : comments.FindText(property);
    }

    private static OpenApiParameter IdempotencyKey() =>
        new()
        {
            Name = IdempotencyKeys.Header,
            In = ParameterLocation.Header,
            Description =
                "a new random value for each action; requests repeated with the same key take effect only once",
            Schema = new OpenApiSchema { Type = JsonSchemaType.String, MaxLength = IdempotencyKeys.MaxKeyLength },
        };

    /// <summary>
    /// Fills two gaps of the framework: it describes no content for a download, and it keeps only one type if a
    /// response has several.
    /// </summary>
    private static void CompleteResponse(OpenApiOperation operation, OpenApiOperationTransformerContext context)
    {
        if (operation.Responses!.GetValueOrDefault("200") is not OpenApiResponse response)
            return;
        if (response.Content is not { Count: > 0 })
        {
            var bytes = new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" };
            response.Description = "A file";
            response.Content = new Dictionary<string, IOpenApiMediaType>
            {
                ["*/*"] = new OpenApiMediaType { Schema = bytes },
            };
            return;
        }
        var types = context
            .Description.ActionDescriptor.EndpointMetadata.OfType<IProducesResponseTypeMetadata>()
            .Where(produced => produced.StatusCode == StatusCodes.Status200OK)
            .Select(produced => produced.Type!)
            .Distinct()
            .ToArray();
        if (types.Length < 2)
            return;
        var choices = types.Select(type => new OpenApiSchemaReference(type.Name, context.Document));
        response.Content["application/json"] = new OpenApiMediaType
        {
            Schema = new OpenApiSchema { AnyOf = [.. choices] },
        };
    }
}
