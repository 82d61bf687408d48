using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>Lists the demo's accounts. Outside demo mode, the route returns 404.</summary>
internal static class DemoEndpoints
{
    public static void MapDemo(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/demo/accounts", AccountsOf)
            .Describe("ListDemoAccounts", "List the demo accounts")
            .AllowAnonymous()
            .WithTags("Demo");

    private static async Task<Results<Ok<Page<DemoAccountView>>, ProblemHttpResult>> AccountsOf(
        DemoMode demo,
        DemoChoices choices,
        HttpContext http
    ) =>
        demo.On
            ? TypedResults.Ok(new Page<DemoAccountView>(await choices.AccountsAsync(http.Language()), null))
            : Problems.Create(Refusals.NotFound, http);
}
