using Microsoft.AspNetCore.Http.Features;

namespace Procedures.Api.Portal.Shared.Http;

/// <summary>
/// The most bytes that the endpoint accepts. It is set as a feature on a request whose real limit was lifted to discard the body.
/// </summary>
public sealed record BodyLimit(long Bytes)
{
    public static long? Find(HttpContext http) =>
        http.Features.Get<BodyLimit>()?.Bytes
        ?? http.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
}
