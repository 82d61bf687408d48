using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Register;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations;

namespace Procedures.Api.Host.Endpoints.Register;

/// <summary>
/// Changes to the register over HTTP, with the same permissions and refusals as the pages.
/// A request body uses the pages' field names, and every value is text. Dates are 05/02/2026 or 2026-02-05. A birth date may also be 1961.
/// </summary>
internal static class RegisterEndpoints
{
    /// <param name="Person">the person affected</param>
    /// <param name="Detail">what changed, old → new</param>
    /// <param name="Repeated">the request had already been processed, so nothing changed</param>
    public sealed record RegisterActAnswer(
        int? Person,
        int? Organisation,
        string Detail,
        IReadOnlyList<string> Touches,
        bool Repeated
    );

    public static void MapRegister(this IEndpointRouteBuilder routes)
    {
        var organisations = routes
            .MapGroup("/api/organisations")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Organisations");
        organisations
            .MapPost(
                "",
                (
                    Dictionary<string, JsonElement> body,
                    bool? preview,
                    Caller caller,
                    RegisterCommands commands,
                    OrganisationQueries queries
                ) => ChangeOrganisationAsync(0, "add", body, preview, caller, commands, queries)
            )
            .Describe("AddOrganisation", "Add an organisation")
            .WithDescription(
                "The fields are strings: `name`, `type`, `parent`, `from`, `code`, `kind`, `area` and `flags`."
            )
            .Idempotent();
        organisations
            .MapPost("{id:int}/{act:regex(^(correct|change|move|end|restore)$)}", ChangeOrganisationAsync)
            .Describe("ChangeOrganisation", "Edit, move, dissolve or restore an organisation")
            .Idempotent();
        var members = routes.MapGroup("/api/members").RequireAuthorization(Policies.SignedIn).WithTags("Members");
        members
            .MapPost(
                "",
                (
                    Dictionary<string, JsonElement> body,
                    bool? preview,
                    Caller caller,
                    RegisterCommands commands,
                    MemberQueries queries
                ) => ChangeMemberAsync(0, "add", body, preview, caller, commands, queries)
            )
            .Describe("AddMember", "Add a person to the register")
            .WithDescription(
                "The fields are strings: `name`, `birthDate` (also `1961` or `9/1961`), `cell`, `joinDate`, "
                    + "`state`, `sex`, `ethnicity`, `officialDate`, `admissionDecisionNo`, `decisionDate`, "
                    + "`memberNumber`, `from` and `another`. The details are `phone`, `address`, `nativePlace`, "
                    + "`occupation`, `workplace`, `education`, `qualification`, `politicalTraining` and `religion`. "
                    + "A column of the office's own is `own:` and its title."
            )
            .Idempotent();
        members
            .MapPost(
                "{id:int}/{act:regex(^(correct|change|move|recognise|end|redate-end|undo-end|redate-move|undo-move|join|remove|undo-removal)$)}",
                ChangeMemberAsync
            )
            .Describe("ChangeMember", "Change a member's record")
            .Idempotent();
    }

    /// <summary>
    /// All fields are strings, and dates are <c>05/02/2026</c> or <c>2026-02-05</c>. A field that is not sent stays
    /// unchanged, and an empty string clears it. *Paper* means <c>from</c>, <c>paperNumber</c> and
    /// <c>paperDate</c>.
    ///
    /// | <c>act</c> | fields |
    /// |---|---|
    /// | <c>correct</c> | those of a new organisation, <c>place</c>, <c>symbol</c>, <c>termName</c>, <c>termFrom</c>, and <c>reason</c> |
    /// | <c>change</c> | the same, with *paper* in place of <c>reason</c> |
    /// | <c>move</c> | <c>parent</c>, <c>from</c> |
    /// | <c>end</c> | <c>lastDay</c>, <c>into</c>, <c>keep</c> (the numbers of the posts that their holders keep) |
    /// | <c>restore</c> | <c>reason</c> |
    /// </summary>
    private static async Task<Results<Ok<RegisterActAnswer>, ProblemHttpResult>> ChangeOrganisationAsync(
        int id,
        string act,
        Dictionary<string, JsonElement> body,
        bool? preview,
        Caller caller,
        RegisterCommands commands,
        OrganisationQueries queries
    )
    {
        if (act != "add" && queries.Find(caller.Viewer, new(id), caller.Language) is null)
            return caller.Refuse(Refusals.NotFound);
        var form = new RegisterForm(FieldReader(body));
        return await RunAsync(
            form.Organisation(
                act,
                new(id),
                act == "add" ? EmptyRecords.Organisation : queries.Profile(new(id), caller.Viewer.Today),
                caller.Viewer.Today
            )!,
            form,
            preview,
            caller,
            commands
        );
    }

    /// <summary>
    /// All fields are strings, and dates are <c>05/02/2026</c> or <c>2026-02-05</c>. A field that is not sent stays
    /// unchanged, and an empty string clears it. *Paper* means <c>from</c>, <c>paperNumber</c> and
    /// <c>paperDate</c>.
    ///
    /// | <c>act</c> | fields |
    /// |---|---|
    /// | <c>correct</c> | the fields that change, <c>reason</c> |
    /// | <c>change</c> | the fields that change, *paper* |
    /// | <c>move</c> | <c>to</c>, *paper* |
    /// | <c>recognise</c> | *paper* |
    /// | <c>end</c> | <c>state</c>, *paper* |
    /// | <c>redate-end</c>, <c>redate-move</c> | <c>from</c>, <c>reason</c> |
    /// | <c>undo-end</c>, <c>undo-move</c>, <c>remove</c>, <c>undo-removal</c> | <c>reason</c> |
    /// | <c>join</c> | <c>sameAs</c> (the entry to keep), <c>reason</c> |
    ///
    /// A death ends the member's open cases with the result <c>subject-died</c>, unless their procedure has an
    /// interrupt <c>byRegister</c>.
    /// </summary>
    private static async Task<Results<Ok<RegisterActAnswer>, ProblemHttpResult>> ChangeMemberAsync(
        int id,
        string act,
        Dictionary<string, JsonElement> body,
        bool? preview,
        Caller caller,
        RegisterCommands commands,
        MemberQueries queries
    )
    {
        var member = act == "add" ? EmptyRecords.Member : await queries.VisibleRecordAsync(caller.Viewer, new(id));
        if (member is null)
            return caller.Refuse(Refusals.NotFound);
        var form = new RegisterForm(FieldReader(body), body.Keys);
        return await RunAsync(form.Member(act, member, caller.Viewer.Today)!, form, preview, caller, commands);
    }

    private static async Task<Results<Ok<RegisterActAnswer>, ProblemHttpResult>> RunAsync(
        RegisterAct act,
        RegisterForm form,
        bool? preview,
        Caller caller,
        RegisterCommands commands
    )
    {
        if (form.Refusal is { } formRefusal)
            return caller.Refuse(formRefusal);
        var result =
            preview == true
                ? await commands.PreviewAsync(caller.Viewer, act)
                : await commands.DoAsync(caller.Viewer, act, caller.Idempotency());
        return result.Refusal is { } refusal
            ? caller.Refuse(refusal)
            : TypedResults.Ok(
                new RegisterActAnswer(
                    NullIfZero(result.Person?.Value),
                    NullIfZero(result.Organisation?.Value),
                    result.Detail.In(caller.Language),
                    [.. result.Touches.Select(text => text.In(caller.Language))],
                    result.Repeated
                )
            );
    }

    private static int? NullIfZero(int? id) => id is 0 ? null : id;

    internal static Func<string, string?> FieldReader(Dictionary<string, JsonElement> body) =>
        field =>
            !body.TryGetValue(field, out var value)
                ? null
                : value.ValueKind switch
                {
                    JsonValueKind.Null => "",
                    JsonValueKind.String => value.GetString(),
                    JsonValueKind.Array => string.Join(
                        ',',
                        value.EnumerateArray().Select(element => element.ToString())
                    ),
                    JsonValueKind.True => "true",
                    JsonValueKind.False => "false",
                    _ => value.GetRawText(),
                };
}
