using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Register;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Register;

/// <summary>The tree and the register over HTTP.</summary>
internal static class OrganisationEndpoints
{
    public static void MapOrganisations(this IEndpointRouteBuilder routes)
    {
        var organisations = routes
            .MapGroup("/api/organisations")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Organisations");
        organisations
            .MapGet("", async (Caller caller, OrganisationQueries queries, int? parent, string? q, string? cursor) =>
                TypedResults.Ok(await queries.ListAsync(caller.Viewer, parent, q, cursor, caller.Language))
            )
            .Describe("ListOrganisations", "List the organisations you can access");
        organisations
            .MapGet("{id:int}", GetOrganisation)
            .Describe("GetOrganisation", "Get an organisation and its posts");
        routes.MapRegister();
        routes.MapProposals();

        var members = routes.MapGroup("/api/members").RequireAuthorization(Policies.SignedIn).WithTags("Members");
        members
            .MapGet(
                "",
                async (
                    Caller caller,
                    MemberQueries queries,
                    int? organisation,
                    string? state,
                    string? q,
                    string? cursor
                ) =>
                    TypedResults.Ok(
                        await queries.SearchAsync(
                            caller.Viewer,
                            new MemberQuery(organisation, state, q, cursor),
                            caller.Language
                        )
                    )
            )
            .Describe("ListMembers", "List the members you can access");
        members
            .MapPost("search", async (MemberQuery query, Caller caller, MemberQueries queries) =>
                TypedResults.Ok(await queries.SearchAsync(caller.Viewer, query, caller.Language))
            )
            .Describe("SearchMembers", "Search members");
        members.MapGet("{id:int}", GetMember).Describe("GetMember", "A member's record");
    }

    private static async Task<Results<Ok<OrganisationView>, ProblemHttpResult>> GetOrganisation(
        int id,
        Caller caller,
        OrganisationQueries queries
    ) => caller.OkOrNotFound(await queries.FindWithCountAsync(caller.Viewer, new OrganisationId(id), caller.Language));

    private static async Task<Results<Ok<MemberPageView>, ProblemHttpResult>> GetMember(
        int id,
        Caller caller,
        MemberQueries queries,
        RatingHistory ratings,
        MemberSanctions sanctions
    ) =>
        await queries.MemberAsync(caller.Viewer, new PersonId(id), caller.Language) is { } found
            ? TypedResults.Ok(
                await sanctions.AddToPageAsync(
                    caller.Viewer,
                    await ratings.AddToAsync(caller.Viewer, found, caller.Language, caller.Aborted),
                    caller.Language,
                    caller.Aborted
                )
            )
            : caller.Refuse(Refusals.NotFound);
}
