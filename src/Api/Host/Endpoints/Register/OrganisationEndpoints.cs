using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Ratings;
using Procedures.Api.Application.Register;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;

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
            .MapGet("", (Asking asking, OrganisationQueries reads, int? parent, string? q, string? cursor) =>
                TypedResults.Ok(reads.List(asking.Viewer, parent, q, cursor, asking.Language))
            )
            .Describe("ListOrganisations", "Organisations within the caller's reach");
        organisations.MapGet("{id:int}", One).Describe("GetOrganisation", "An organisation with its posts");
        routes.MapRegister();
        routes.MapProposals();

        var members = routes.MapGroup("/api/members").RequireAuthorization(Policies.SignedIn).WithTags("Members");
        members
            .MapGet(
                "",
                async (
                    Asking asking,
                    MemberQueries reads,
                    int? organisation,
                    string? state,
                    string? q,
                    string? cursor
                ) =>
                    TypedResults.Ok(
                        await reads.SearchAsync(
                            asking.Viewer,
                            new MemberQuery(organisation, state, q, cursor),
                            asking.Language
                        )
                    )
            )
            .Describe("ListMembers", "Members within the caller's reach");
        members
            .MapPost("search", async (MemberQuery query, Asking asking, MemberQueries reads) =>
                TypedResults.Ok(await reads.SearchAsync(asking.Viewer, query, asking.Language))
            )
            .Describe("SearchMembers", "Search members");
        members.MapGet("{id:int}", Member).Describe("GetMember", "A member's record");
    }

    private static async Task<Results<Ok<OrganisationView>, ProblemHttpResult>> One(
        int id,
        Asking asking,
        OrganisationQueries reads
    ) =>
        await reads.CountedAsync(asking.Viewer, new OrganisationId(id), asking.Language) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<MemberPageView>, ProblemHttpResult>> Member(
        int id,
        Asking asking,
        MemberQueries reads,
        RatingStories ratings,
        MemberSanctions sanctions
    ) =>
        await reads.MemberAsync(asking.Viewer, new PersonId(id), asking.Language) is { } found
            ? TypedResults.Ok(
                await sanctions.WithAsync(
                    asking.Viewer,
                    await ratings.WithAsync(asking.Viewer, found, asking.Language, asking.Aborted),
                    asking.Language,
                    asking.Aborted
                )
            )
            : asking.Refuse(Refusals.NotFound);
}
