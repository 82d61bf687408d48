using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;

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

    /// <summary>The person after the change, any warnings, and a password that is shown only this once.</summary>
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
            .MapGet("", async (Asking asking, UserQueries reads, string? q, string? state, string? cursor) =>
                TypedResults.Ok(
                    await reads.SearchAsync(asking.Viewer, new UserQuery(q, state, cursor), asking.Language)
                )
            )
            .Describe("ListUsers", "Accounts");
        users
            .MapPost("search", async (UserQuery query, Asking asking, UserQueries reads) =>
                TypedResults.Ok(await reads.SearchAsync(asking.Viewer, query, asking.Language))
            )
            .Describe("SearchUsers", "Search accounts");
        users
            .MapGet("protocol", async (Asking asking, UserQueries reads, int? person, string? act, string? cursor) =>
                TypedResults.Ok(
                    await reads.ProtocolAsync(
                        asking.Viewer,
                        person is { } id ? new PersonId(id) : null,
                        cursor,
                        asking.Language,
                        act
                    )
                )
            )
            .Describe("ListAuditLog", "The audit log, the newest first; sign-ins only with act=sign-ins")
            .WithDescription(
                "`act=sign-ins` lists `signed-in`, `sign-in-failed`, `second-factor-failed` (the right password "
                    + "with a wrong code), `sign-in-locked` (the failure that began a lock-out), `second-factor-set`, "
                    + "`second-factor-removed` and `recovery-code-used`."
            );
        users.MapGet("{person:int}", One).Describe("GetUser", "A person's account, posts and absences");
        users
            .MapPost("", (CreateRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                DoAsync(new CreateAccount(new PersonId(request.Person ?? 0), request.UserName), asking, acts, reads)
            )
            .Describe("CreateAccount", "Create an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/disable",
                (int person, UserReasonRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new DisableAccount(new(person), request.Reason ?? ""), asking, acts, reads)
            )
            .Describe("DisableAccount", "Disable an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/enable",
                (int person, UserReasonRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new EnableAccount(new(person), request.Reason ?? ""), asking, acts, reads)
            )
            .Describe("EnableAccount", "Enable an account")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/one-time-password",
                (int person, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new GiveOneTimePassword(new(person)), asking, acts, reads)
            )
            .Describe("GiveOneTimePassword", "Give a one-time password")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/subject",
                (int person, SubjectLinkRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new LinkSubject(new(person), request.Issuer, request.Sub), asking, acts, reads)
            )
            .Describe("LinkAccount", "Link an account to the identity provider")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/posts",
                (int person, PostRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(
                        new GivePost(
                            new(person),
                            request.Role ?? "",
                            new(request.Organisation ?? 0),
                            request.From ?? default
                        ),
                        asking,
                        acts,
                        reads
                    )
            )
            .Describe("GivePost", "Give a post")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/posts/{post:int}/end",
                (int person, int post, EndRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new EndPost(new(person), post, request.To ?? default), asking, acts, reads)
            )
            .Describe("EndPost", "End a post")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/absences",
                (int person, AbsenceRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(Absence(new(person), request), asking, acts, reads)
            )
            .Describe("NoteAbsence", "Note somebody's absence")
            .Idempotent();
        users
            .MapPost(
                "{person:int}/absences/{from}/end",
                (int person, DateOnly from, EndRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new EndAbsence(new(person), from, request.To ?? default), asking, acts, reads)
            )
            .Describe("EndAbsence", "End somebody's absence")
            .Idempotent();

        var own = routes.MapGroup("/api/account").RequireAuthorization(Policies.SignedIn).WithTags("Own account");
        own.MapGet("", async (Asking asking, UserQueries reads) => await One(asking.Viewer.Person.Value, asking, reads))
            .Describe("GetOwnAccount", "One's own account, posts and absences");
        own.MapPost("absences", (AbsenceRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                DoAsync(Absence(asking.Viewer.Person, request), asking, acts, reads)
            )
            .Describe("NoteOwnAbsence", "Note one's own absence")
            .Idempotent();
        own.MapPost(
                "absences/{from}/end",
                (DateOnly from, EndRequest request, Asking asking, UserCommands acts, UserQueries reads) =>
                    DoAsync(new EndAbsence(asking.Viewer.Person, from, request.To ?? default), asking, acts, reads)
            )
            .Describe("EndOwnAbsence", "End one's own absence")
            .Idempotent();
        own.MapPost("sign-out-everywhere", (Asking asking, UserCommands acts, TokenSessions tokens) =>
                AnewAsync(new SignOutEverywhere(asking.Viewer.Person), asking, acts, tokens)
            )
            .Describe("SignOutEverywhere", "End all of one's own sessions");
        routes
            .MapPost("/api/account/password", ChangePasswordAsync)
            .Describe("ChangePassword", "Change one's own password")
            .RequireAuthorization(Policies.Account)
            .WithTags("Own account");
    }

    private static async Task<Results<Ok<UserView>, ProblemHttpResult>> One(
        int person,
        Asking asking,
        UserQueries reads
    ) =>
        await reads.OneAsync(asking.Viewer, new PersonId(person), asking.Language) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static NoteAbsence Absence(PersonId person, AbsenceRequest request) =>
        new(
            person,
            request.From ?? default,
            request.To ?? default,
            request.Substitute is { } substitute ? new PersonId(substitute) : null
        );

    private static async Task<Results<Ok<ActAnswer>, ProblemHttpResult>> DoAsync(
        UserAct act,
        Asking asking,
        UserCommands acts,
        UserQueries reads
    )
    {
        var result = await acts.DoAsync(ActingUser.Of(asking.Viewer), act, asking.Idempotency());
        if (result.Refusal is { } refusal)
            return asking.Refuse(refusal);
        // a password that is in the answer stays out of every cache on the way
        asking.Http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Ok(
            new ActAnswer(
                (await reads.OneAsync(asking.Viewer, act.Person, asking.Language))!,
                [.. result.Warnings.Select(warning => warning.In(asking.Language))],
                result.OneTimePassword,
                result.Repeated
            )
        );
    }

    private static async Task<Results<Ok<SessionAnswer>, ProblemHttpResult>> ChangePasswordAsync(
        PasswordRequest request,
        Asking asking,
        UserCommands acts,
        SignIns signIns,
        TokenSessions tokens
    )
    {
        var act = new ChangePassword(asking.Viewer.Person, request.Old ?? "", request.New ?? "");
        if (await signIns.LimitGuessesAsync(asking.Http, asking.Viewer, act.Old) is { } locked)
            return asking.Refuse(locked);
        return await AnewAsync(act, asking, acts, tokens);
    }

    /// <summary>Runs an act that ends all sessions, and returns a new token to the caller.</summary>
    private static async Task<Results<Ok<SessionAnswer>, ProblemHttpResult>> AnewAsync(
        UserAct act,
        Asking asking,
        UserCommands acts,
        TokenSessions tokens
    )
    {
        var result = await acts.DoAsync(ActingUser.Of(asking.Viewer), act);
        if (result.Refusal is { } refusal)
            return asking.Refuse(refusal);
        asking.Http.Response.Headers.CacheControl = "no-store";
        var token = await tokens.KeepAsync(asking.Http, asking.Viewer, result.Account!);
        return TypedResults.Ok(new SessionAnswer(token.AccessToken, token.ExpiresIn));
    }
}
