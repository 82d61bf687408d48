using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>Lets administrators list posts with their holders, and create accounts in bulk.</summary>
internal static class PostEndpoints
{
    /// <summary>A person to assign to a post in an organisation.</summary>
    /// <param name="Email">the person's new email address; omit it to keep the current one</param>
    public sealed record RowRequest(
        [Required] int? Person,
        [Required] string? Role,
        [Required] int? Organisation,
        string? Email = null
    );

    /// <param name="Way">how the accounts are handed out: slip, mail, provider or paper</param>
    /// <param name="Rows">the people; if omitted, everybody in <paramref name="All"/> who needs an account</param>
    /// <param name="From">the start date of the new posts, if they began before today</param>
    public sealed record HandOutRequest(
        [Required] string? Way,
        IReadOnlyList<RowRequest>? Rows,
        PostQuery? All,
        DateOnly? From = null
    );

    /// <param name="Password">shown only once</param>
    public sealed record HandedOutView(
        int Person,
        string Name,
        string? UserName,
        string? Password,
        string Role,
        OrganisationReference Organisation
    );

    /// <param name="LastDay">the last date on which the passwords are valid</param>
    /// <param name="Kept">the people who had already chosen a password; their accounts were not changed</param>
    public sealed record HandOutAnswer(
        IReadOnlyList<HandedOutView> Items,
        DateOnly LastDay,
        IReadOnlyList<string> Kept,
        bool Repeated
    );

    public static void MapPosts(this IEndpointRouteBuilder routes)
    {
        var posts = routes.MapGroup("/api/posts").RequireAuthorization(Policies.Administrator).WithTags("Users");
        posts
            .MapGet("", async (Caller caller, PostQueries queries, int? organisation, string? state, string? cursor) =>
                TypedResults.Ok(
                    await queries.ListAsync(caller.Viewer, new PostQuery(organisation, state, cursor), caller.Language)
                )
            )
            .Describe("ListPosts", "List posts and their holders")
            .WithDescription("`state=unconfirmed` lists the people awaiting confirmation.");
        posts
            .MapPost("accounts", HandOut)
            .Describe("HandOutAccounts", "Assign posts and create accounts in bulk")
            .Idempotent();
    }

    private static async Task<Results<Ok<HandOutAnswer>, ProblemHttpResult>> HandOut(
        HandOutRequest request,
        Caller caller,
        AccountHandOuts bulk,
        PostQueries queries,
        ViewContexts views
    )
    {
        var rows = request is { Rows: null, All: { } all }
            ? await queries.HoldersAsync(caller.Viewer, all)
            :
            [
                .. (request.Rows ?? []).Select(row => new PostHolder(
                    new(row.Person ?? 0),
                    row.Role ?? "",
                    new(row.Organisation ?? 0),
                    row.Email
                )),
            ];
        var result = await bulk.HandOutAsync(
            ActingUser.From(caller.Viewer),
            request.Way ?? "",
            [.. rows.Select(row => row with { From = request.From })],
            caller.Idempotency()
        );
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        // the response may contain passwords, so it must not be cached
        caller.Http.Response.Headers.CacheControl = "no-store";
        var context = views.Context(caller.Viewer, caller.Language);
        return TypedResults.Ok(
            new HandOutAnswer(
                [
                    .. result.People.Select(handedOut => new HandedOutView(
                        handedOut.Person.Value,
                        handedOut.Name,
                        handedOut.UserName,
                        handedOut.Password,
                        handedOut.Role,
                        context.Organisation(handedOut.Organisation)
                    )),
                ],
                result.LastDay,
                result.Kept,
                result.Repeated
            )
        );
    }
}
