using Microsoft.AspNetCore.Http.Metadata;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Refuses unknown query parameters. A figure does not show its filters, so a misspelt parameter would give a wrong
/// figure and nobody would notice.
/// </summary>
internal static class UnknownParameters
{
    /// <summary>Every route accepts this parameter.</summary>
    private const string LanguageParameter = "lang";

    public static RouteGroupBuilder RefusesUnknownParameters(this RouteGroupBuilder group) =>
        group.AddEndpointFilter(
            (context, next) =>
            {
                var http = context.HttpContext;
                var known = http.GetEndpoint()!
                    .Metadata.GetOrderedMetadata<IParameterBindingMetadata>()
                    .Select(parameter => parameter.Name)
                    .Append(LanguageParameter);
                if (
                    http.Request.Query.Keys.Except(known, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } name
                )
                    throw RefusedQueryException.UnknownParameter(name);
                return next(context);
            }
        );
}
