using Microsoft.AspNetCore.OpenApi;
using Procedures.Api.Host.Http.OpenApi;

namespace Procedures.Api.Host.Http;

/// <summary>The OpenAPI document and its page. Both are built on first use, so they do not slow the start.</summary>
internal static class ApiDescription
{
    public static void AddApiDescription(this IServiceCollection services)
    {
        services.AddOpenApi(ApiDocument.Name, Configure);
        services.AddSingleton<ApiDocument>();
    }

    public static void MapApiDescription(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(ApiDocument.Address, ApiDocument.SendAsync).AllowAnonymous().ExcludeFromDescription();
        routes.MapReferencePage();
    }

    /// <summary>Names an operation. Generated clients use the id as a method name, so it must never change.</summary>
    public static RouteHandlerBuilder Describe(this RouteHandlerBuilder route, string operationId, string summary) =>
        route.WithName(operationId).WithSummary(summary);

    private static void Configure(OpenApiOptions options)
    {
        var comments = CodeComments.Load();
        var schemas = new SchemaDetails(comments);
        options.CreateSchemaReferenceId = schemas.NameOf;
        options.AddOperationTransformer(new OperationDetails(comments));
        options.AddOperationTransformer(new OperationErrors());
        options.AddDocumentTransformer(schemas);
        options.AddDocumentTransformer(new ProblemComponents());
        options.AddDocumentTransformer(new Introduction());
    }
}
