using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>
/// Accounts, posts, absences and their audit log over HTTP, for administrators. Everybody can use the routes of their own account.
/// </summary>
internal static class UserEndpoints
{
    public sealed record CreateRequest([Required] int? Person, string? UserName);

    public sealed record UserReasonRequest(string? Reason);

    public sealed record SubjectLinkRequest(string? Issuer, string? Sub);

    public sealed record PostRequest([Required] string? Role, [Required] int? Organisation, DateOnly? From);

    public sealed record EndRequest([Required] DateOnly? To);

    public sealed record AbsenceRequest([Required] DateOnly? From, [Required] DateOnly? To, int? Substitute);

    public sealed record PasswordRequest(string? Old, [Required] string? New);

    /// <summary>The person after the change, any warnings, and a password that is shown only once.</summary>
    public sealed record ActAnswer(
        UserView User,
        IReadOnlyList<string> Warnings,
        string? OneTimePassword,
        bool Repeated
    );

    public sealed record SessionAnswer(string AccessToken, int ExpiresIn);

    public static void MapUsers(this IEndpointRouteBuilder routes)
    {
        var users = routes.MapGroup("/api/users").RequireAuthorization(Policies.Administrator).WithTags("Users");
        users
            .MapGet("", async (Caller caller, UserQueries queries, string? q, string? state, string? cursor) =>
                TypedResults.Ok(
                    await queries.SearchAsync(caller.Viewer, new UserQuery(q, state, cursor), caller.Language)
                )
            )
            .Describe("ListUsers", "Accounts");
        users
            .MapPost("search", async (UserQuery query, Caller caller, UserQueries queries) =>
                TypedResults.Ok(await queries.SearchAsync(caller.Viewer, query, caller.Language))
            )
            .Describe("SearchUsers", "Search accounts");
        users
            .MapGet("protocol", async (Caller caller, UserQueries queries, int? person, string? act, string? cursor) =>
                TypedResults.Ok(
                    await queries.AuditLogAsync(
                        caller.Viewer,
                        person is { } id ? new PersonId(id) : null,
                        cursor,
                        caller.Language,
                        act
                    )
                )
            )
            .Describe("ListAuditLog", "Get the audit log, newest first (use act=sign-ins for sign-ins)")
            .WithDescription(
                "`act=sign-ins` lists `signed-in`, `sign-in-failed`, `second-factor-failed` (the right password "
                    + "with a wrong code), `sign-in-locked` (the failure that began a lock-out), `second-factor-set`, "
                    + "`second-factor-removed` and `recovery-code-used`."
            );
        users.MapGet("{person:int}", Get).Describe("GetUser", "Get a person's account, posts and absences");
        MapAccountCommands(users);
        MapPostsAndAbsences(users);
        MapOwnAccount(routes);
    }

    private static void MapAccountCommands(RouteGroupBuilder users)
    {
        users
            .MapPost("", (CreateRequest request, [AsParameters] UserActions actions) =>
                actions.DoAsync(new CreateAccount(new PersonId(request.Person ?? 0), request.UserName))
            )
            .Describe("CreateAccount", "Create an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/disable",
                (int person, UserReasonRequest request, [AsParameters] UserActions actions) =>
                    actions.DoAsync(new DisableAccount(new(person), request.Reason ?? ""))
            )
            .Describe("DisableAccount", "Disable an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/enable",
                (int person, UserReasonRequest request, [AsParameters] UserActions actions) =>
                    actions.DoAsync(new EnableAccount(new(person), request.Reason ?? ""))
            )
            .Describe("EnableAccount", "Enable an account")
            .Idempotent();
        users
            .MapPost("{person:int}/one-time-password", (int person, [AsParameters] UserActions actions) =>
                actions.DoAsync(new GiveOneTimePassword(new(person)))
            )
            .Describe("GiveOneTimePassword", "Issue a one-time password")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/subject",
                (int person, SubjectLinkRequest request, [AsParameters] UserActions actions) =>
                    actions.DoAsync(new LinkSubject(new(person), request.Issuer, request.Sub))
            )
            .Describe("LinkAccount", "Link an account to the identity provider")
            .Idempotent();
    }

    private static void MapPostsAndAbsences(RouteGroupBuilder users)
    {
        users
            .MapPost("{person:int}/posts", (int person, PostRequest request, [AsParameters] UserActions actions) =>
                actions.DoAsync(
                    new GivePost(
                        new(person),
                        request.Role ?? "",
                        new(request.Organisation ?? 0),
                        request.From ?? default
                    )
                )
            )
            .Describe("GivePost", "Assign a post")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/posts/{post:int}/end",
                (int person, int post, EndRequest request, [AsParameters] UserActions actions) =>
                    actions.DoAsync(new EndPost(new(person), post, request.To ?? default))
            )
            .Describe("EndPost", "End an appointment to a post")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/absences",
                (int person, AbsenceRequest request, [AsParameters] UserActions actions) =>
                    actions.DoAsync(Absence(new(person), request))
            )
            .Describe("NoteAbsence", "Record a person's absence")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/absences/{from}/end",
                (int person, DateOnly from, EndRequest request, [AsParameters] UserActions actions) =>
                    actions.DoAsync(new EndAbsence(new(person), from, request.To ?? default))
            )
            .Describe("EndAbsence", "End a person's absence")
            .Idempotent();
    }

    private static void MapOwnAccount(IEndpointRouteBuilder routes)
    {
        var account = routes.MapGroup("/api/account").RequireAuthorization(Policies.SignedIn).WithTags("Own account");
        account
            .MapGet("", async (Caller caller, UserQueries queries) =>
                await Get(caller.Viewer.Person.Value, caller, queries)
            )
            .Describe("GetOwnAccount", "Get your account, posts and absences");
        account
            .MapPost("absences", (AbsenceRequest request, [AsParameters] UserActions actions) =>
                actions.DoAsync(Absence(actions.Caller.Viewer.Person, request))
            )
            .Describe("NoteOwnAbsence", "Record your absence")
            .Idempotent();
        account
            .MapPost("absences/{from}/end", (DateOnly from, EndRequest request, [AsParameters] UserActions actions) =>
                actions.DoAsync(new EndAbsence(actions.Caller.Viewer.Person, from, request.To ?? default))
            )
            .Describe("EndOwnAbsence", "End your absence")
            .Idempotent();
        account
            .MapPost("sign-out-everywhere", (Caller caller, UserCommands commands, TokenSessions tokens) =>
                RunAndReissueTokenAsync(new SignOutEverywhere(caller.Viewer.Person), caller, commands, tokens)
            )
            .Describe("SignOutEverywhere", "End all your sessions");
        routes
            .MapPost("/api/account/password", ChangePasswordAsync)
            .Describe("ChangePassword", "Change your password")
            .RequireAuthorization(Policies.Account)
            .WithTags("Own account");
    }

    private static async Task<Results<Ok<UserView>, ProblemHttpResult>> Get(
        int person,
        Caller caller,
        UserQueries queries
    ) => caller.OkOrNotFound(await queries.FindAsync(caller.Viewer, new PersonId(person), caller.Language));

    private static NoteAbsence Absence(PersonId person, AbsenceRequest request) =>
        new(
            person,
            request.From ?? default,
            request.To ?? default,
            request.Substitute is { } substitute ? new PersonId(substitute) : null
        );

    private static async Task<Results<Ok<SessionAnswer>, ProblemHttpResult>> ChangePasswordAsync(
        PasswordRequest request,
        Caller caller,
        UserCommands commands,
        SignIns signIns,
        TokenSessions tokens
    )
    {
        var act = new ChangePassword(caller.Viewer.Person, request.Old ?? "", request.New ?? "");
        if (await signIns.LimitGuessesAsync(caller.Http, caller.Viewer, request.Old ?? "") is { } locked)
            return caller.Refuse(locked);
        return await RunAndReissueTokenAsync(act, caller, commands, tokens);
    }

    /// <summary>Runs an action that ends all sessions, and returns a new token to the caller.</summary>
    private static async Task<Results<Ok<SessionAnswer>, ProblemHttpResult>> RunAndReissueTokenAsync(
        UserAct act,
        Caller caller,
        UserCommands commands,
        TokenSessions tokens
    )
    {
        var result = await commands.DoAsync(ActingUser.From(caller.Viewer), act);
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        caller.Http.Response.Headers.CacheControl = "no-store";
        var token = await tokens.ReissueAsync(caller.Viewer, result.Account!);
        return TypedResults.Ok(new SessionAnswer(token.AccessToken, token.ExpiresIn));
    }

    /// <summary>Runs an action on an account, a post or an absence, and returns the updated user.</summary>
    internal sealed record UserActions(
        Caller Caller,
        [FromServices] UserCommands Commands,
        [FromServices] UserQueries Queries
    )
    {
        public async Task<Results<Ok<ActAnswer>, ProblemHttpResult>> DoAsync(UserAct act)
        {
            var result = await Commands.DoAsync(ActingUser.From(Caller.Viewer), act, Caller.Idempotency());
            if (result.Refusal is { } refusal)
                return Caller.Refuse(refusal);
            // the response may contain a password, so it must not be cached
            Caller.Http.Response.Headers.CacheControl = "no-store";
            var user = await Queries.FindAsync(Caller.Viewer, act.Person, Caller.Language);
            var warnings = result.Warnings.Select(warning => warning.In(Caller.Language));
            return TypedResults.Ok(new ActAnswer(user!, [.. warnings], result.OneTimePassword, result.Repeated));
        }
    }
}
