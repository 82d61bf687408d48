using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>Email addresses and phone numbers, for their owners, organisation officers and administrators.</summary>
internal static class ContactEndpoints
{
    /// <summary>An omitted field keeps its value, and an empty string clears it.</summary>
    public sealed record ContactRequest(string? Email, string? Phone);

    public sealed record ContactRowRequest([Required] int? Person, string? Email, string? Phone);

    public sealed record ContactsRequest(IReadOnlyList<ContactRowRequest?>? Rows);

    public static void MapContacts(this IEndpointRouteBuilder routes)
    {
        var users = routes.MapGroup("/api/users").RequireAuthorization(Policies.SignedIn).WithTags("Users");
        users
            .MapGet("{person:int}/contact", Get)
            .Describe("GetContact", "Get a person's email address and phone number");
        users.MapPut("{person:int}/contact", Set).Describe("SetContact", "Change an email address or a phone number");
        users.MapPost("contacts", SetMany).Describe("SetContacts", "Change contact details in bulk");
    }

    /// <summary>
    /// The owner, the member's organisation officers and administrators may do this. Anybody else gets 404.
    /// </summary>
    private static async Task<Results<Ok<ContactView>, ProblemHttpResult>> Get(
        int person,
        Caller caller,
        ContactQueries contacts
    ) => caller.OkOrNotFound(await contacts.FindAsync(caller.Viewer, new(person), caller.Language));

    /// <summary>
    /// An omitted field keeps its value, and an empty string clears it. The owner, the member's organisation
    /// officers and administrators may do this. Anybody else gets 404. A request that concerns all its approvers is
    /// refused with <c>concerns-all-approvers</c>.
    /// </summary>
    private static async Task<Results<Ok<ContactView>, ProblemHttpResult>> Set(
        int person,
        ContactRequest request,
        Caller caller,
        ContactCommands commands,
        ContactQueries contacts
    )
    {
        var change = new ContactChange(new(person), request.Email, request.Phone);
        if (await commands.SetAsync(caller.Viewer, change) is { } refusal)
            return caller.Refuse(refusal);
        return await Get(person, caller, contacts);
    }

    /// <summary>Either all rows are saved, or none are.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> SetMany(
        ContactsRequest request,
        Caller caller,
        ContactCommands commands
    )
    {
        var changes = (request.Rows ?? []).Select(row => new ContactChange(
            new(row?.Person ?? 0),
            row?.Email,
            row?.Phone
        ));
        return caller.NoContentOrRefuse(await commands.SetAsync(caller.Viewer, [.. changes]));
    }
}
