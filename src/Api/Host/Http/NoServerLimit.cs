using Microsoft.AspNetCore.Http.Metadata;

namespace Procedures.Api.Host.Http;

/// <summary>Lifts the server's limit on the size of a body, for a route that checks the size itself.</summary>
internal sealed class NoServerLimit : IRequestSizeLimitMetadata
{
    public long? MaxRequestBodySize => null;
}
