using Microsoft.AspNetCore.Http.Features;

namespace Procedures.Api.Portal.Shared.Http;

/// <summary>The most bytes that the address of a request takes. It is a feature of a request whose limit was lifted to throw the body away.</summary>
public sealed record BodyLimit(long Bytes)
{
    public static long? Of(HttpContext http) =>
        http.Features.Get<BodyLimit>()?.Bytes
        ?? http.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
}
