using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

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
            .MapPost("", (CreateRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                RunAsync(
                    new CreateAccount(new PersonId(request.Person ?? 0), request.UserName),
                    caller,
                    commands,
                    queries
                )
            )
            .Describe("CreateAccount", "Create an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/disable",
                (int person, UserReasonRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(new DisableAccount(new(person), request.Reason ?? ""), caller, commands, queries)
            )
            .Describe("DisableAccount", "Disable an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/enable",
                (int person, UserReasonRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(new EnableAccount(new(person), request.Reason ?? ""), caller, commands, queries)
            )
            .Describe("EnableAccount", "Enable an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/one-time-password",
                (int person, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(new GiveOneTimePassword(new(person)), caller, commands, queries)
            )
            .Describe("GiveOneTimePassword", "Issue a one-time password")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/subject",
                (int person, SubjectLinkRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(new LinkSubject(new(person), request.Issuer, request.Sub), caller, commands, queries)
            )
            .Describe("LinkAccount", "Link an account to the identity provider")
            .Idempotent();
    }

    private static void MapPostsAndAbsences(RouteGroupBuilder users)
    {
        users
            .MapPost(
                "{person:int}/posts",
                (int person, PostRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(
                        new GivePost(
                            new(person),
                            request.Role ?? "",
                            new(request.Organisation ?? 0),
                            request.From ?? default
                        ),
                        caller,
                        commands,
                        queries
                    )
            )
            .Describe("GivePost", "Assign a post")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/posts/{post:int}/end",
                (int person, int post, EndRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(new EndPost(new(person), post, request.To ?? default), caller, commands, queries)
            )
            .Describe("EndPost", "End an appointment to a post")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/absences",
                (int person, AbsenceRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(Absence(new(person), request), caller, commands, queries)
            )
            .Describe("NoteAbsence", "Record a person's absence")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/absences/{from}/end",
                (
                    int person,
                    DateOnly from,
                    EndRequest request,
                    Caller caller,
                    UserCommands commands,
                    UserQueries queries
                ) => RunAsync(new EndAbsence(new(person), from, request.To ?? default), caller, commands, queries)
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
            .MapPost("absences", (AbsenceRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                RunAsync(Absence(caller.Viewer.Person, request), caller, commands, queries)
            )
            .Describe("NoteOwnAbsence", "Record your absence")
            .Idempotent();
        account
            .MapPost(
                "absences/{from}/end",
                (DateOnly from, EndRequest request, Caller caller, UserCommands commands, UserQueries queries) =>
                    RunAsync(
                        new EndAbsence(caller.Viewer.Person, from, request.To ?? default),
                        caller,
                        commands,
                        queries
                    )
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

    private static async Task<Results<Ok<ActAnswer>, ProblemHttpResult>> RunAsync(
        UserAct act,
        Caller caller,
        UserCommands commands,
        UserQueries queries
    )
    {
        var result = await commands.DoAsync(ActingUser.Of(caller.Viewer), act, caller.Idempotency());
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        // a password that is in the answer stays out of every cache on the way
        caller.Http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Ok(
            new ActAnswer(
                (await queries.FindAsync(caller.Viewer, act.Person, caller.Language))!,
                [.. result.Warnings.Select(warning => warning.In(caller.Language))],
                result.OneTimePassword,
                result.Repeated
            )
        );
    }

    private static async Task<Results<Ok<SessionAnswer>, ProblemHttpResult>> ChangePasswordAsync(
        PasswordRequest request,
        Caller caller,
        UserCommands commands,
        SignIns signIns,
        TokenSessions tokens
    )
    {
        var act = new ChangePassword(caller.Viewer.Person, request.Old ?? "", request.New ?? "");
        if (await signIns.LimitGuessesAsync(caller.Http, caller.Viewer, act.Old) is { } locked)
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
        var result = await commands.DoAsync(ActingUser.Of(caller.Viewer), act);
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        caller.Http.Response.Headers.CacheControl = "no-store";
        var token = await tokens.ReissueAsync(caller.Http, caller.Viewer, result.Account!);
        return TypedResults.Ok(new SessionAnswer(token.AccessToken, token.ExpiresIn));
    }
}
