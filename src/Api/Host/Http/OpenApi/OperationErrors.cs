using System.Reflection;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>Lists the errors of an operation. They follow from what it reads, who may call it, and whether its handler can refuse.</summary>
internal sealed class OperationErrors : IOpenApiOperationTransformer
{
    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var responses = operation.Responses!;
        foreach (var status in StatusesOf(operation, context))
            responses[$"{status}"] = new OpenApiResponseReference(ProblemComponents.NameOf(status), context.Document);
        responses["default"] = new OpenApiResponseReference(ProblemComponents.AnyOther, context.Document);
        return Task.CompletedTask;
    }

    private static IEnumerable<int> StatusesOf(OpenApiOperation operation, OpenApiOperationTransformerContext context)
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var needsSignIn = !metadata.OfType<IAllowAnonymous>().Any();
        var canRefuse = CanRefuse(metadata.OfType<MethodInfo>().First().ReturnType);
        var isWrite = !HttpMethods.IsGet(context.Description.HttpMethod!);
        var hasBody = operation.RequestBody is not null;
        var locations = (operation.Parameters ?? []).Select(parameter => parameter.In).ToArray();
        var hasQuery = locations.Contains(ParameterLocation.Query);

        if (hasBody || hasQuery)
            yield return StatusCodes.Status400BadRequest;
        // the anonymous POST that signs in also returns 401, for a wrong password
        if (needsSignIn || isWrite)
            yield return StatusCodes.Status401Unauthorized;
        if (needsSignIn)
            yield return StatusCodes.Status403Forbidden;
        if (needsSignIn && (canRefuse || locations.Contains(ParameterLocation.Path)))
            yield return StatusCodes.Status404NotFound;
        if (needsSignIn && canRefuse && isWrite)
            yield return StatusCodes.Status409Conflict;
        if (hasBody)
        {
            yield return StatusCodes.Status413PayloadTooLarge;
            yield return StatusCodes.Status415UnsupportedMediaType;
        }
        if (needsSignIn && canRefuse && (isWrite || hasQuery))
            yield return StatusCodes.Status422UnprocessableEntity;
        yield return StatusCodes.Status429TooManyRequests;
    }

    private static bool CanRefuse(Type returnType) =>
        returnType == typeof(ProblemHttpResult)
        || returnType == typeof(NotFound)
        || returnType.GenericTypeArguments.Any(CanRefuse);
}
