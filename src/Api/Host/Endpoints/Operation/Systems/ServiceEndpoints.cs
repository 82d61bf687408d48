using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Operation.Systems;
using StandardWebhooks;
using StandardWebhooks.Diagnostics;

namespace Procedures.Api.Host.Endpoints.Operation.Systems;

/// <summary>The only routes that accept a service account token.</summary>
internal static class ServiceEndpoints
{
    public const string Prefix = "/api/service";

    public static void MapServiceCalls(this IEndpointRouteBuilder routes)
    {
        var service = routes.MapGroup(Prefix).RequireAuthorization(Policies.Service).WithTags("Other systems");
        service.MapGet("cases/{id:guid}", Read).Describe("GetCaseState", "Get a case's status as a service account");
        service
            .MapPost("answers", Answer)
            .Confirmed()
            .Accepts<ServiceAnswerRequest>("application/json")
            .Describe("AnswerMessage", "Send a service account's signed response to a waiting step");
    }

    private static async Task<Results<Ok<ServiceCaseView>, ProblemHttpResult>> Read(
        Guid id,
        ServiceCalls calls,
        HttpContext http
    )
    {
        var view = await calls.ReadAsync(AccountOf(http), new CaseId(id));
        return view.IsRefused ? Problems.Create(view.Refusal, http) : TypedResults.Ok(view.Value);
    }

    /// <summary>
    /// The request is signed according to Standard Webhooks, in the headers <c>webhook-id</c>,
    /// <c>webhook-timestamp</c> and <c>webhook-signature</c>.
    /// </summary>
    private static async Task<Results<Ok<ServiceAnswerView>, ProblemHttpResult>> Answer(
        ServiceCalls calls,
        IOptions<JsonOptions> json,
        HttpContext http
    )
    {
        // Read the raw body, because the signature covers the exact text that was sent.
        using var reader = new StreamReader(http.Request.Body, leaveOpen: true);
        var body = await reader.ReadToEndAsync(http.RequestAborted);
        if (Parse(body, json.Value.SerializerOptions) is not { } request)
            return Problems.Create(Refusals.BadRequest, http);
        var view = await calls.AnswerAsync(AccountOf(http), request, secret =>
            IsSigned(body, http.Request.Headers, secret)
        );
        return view.IsRefused ? Problems.Create(view.Refusal, http) : TypedResults.Ok(view.Value);
    }

    private static ServiceAccount AccountOf(HttpContext http) => http.Features.GetRequiredFeature<ServiceAccount>();

    private static ServiceAnswerRequest? Parse(string body, JsonSerializerOptions options)
    {
        try
        {
            return JsonSerializer.Deserialize<ServiceAnswerRequest>(body, options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsSigned(string body, IHeaderDictionary headers, string secret)
    {
        try
        {
            new StandardWebhook(secret).Verify(body, headers);
            return true;
        }
        // the library throws ArgumentException for an empty signature
        catch (Exception exception) when (exception is WebhookVerificationException or ArgumentException)
        {
            return false;
        }
    }
}
