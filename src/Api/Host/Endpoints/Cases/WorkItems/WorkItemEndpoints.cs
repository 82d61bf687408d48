using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases.WorkItems;

using Answer = Results<Ok<WorkItemView>, Ok<CaseView>, NoContent, ProblemHttpResult>;

/// <summary>Tasks over HTTP: the inbox, one task with its form, and the commands on it.</summary>
internal static class WorkItemEndpoints
{
    /// <param name="To">the colleague's ID or username</param>
    public sealed record DelegateRequest(JsonElement To, [Required] string? Reason);

    /// <param name="Part">the entry of a finished part: <c>sheet.finished[].entry</c></param>
    public sealed record VoidRequest(int Part, [Required] string? Reason);

    /// <summary>An <see cref="InboxQuery"/> that is read from the query string.</summary>
    // it has properties, because the compile-time request binder cannot use a constructor with nullable parameters
    public sealed record InboxFilter
    {
        /// <summary>
        /// The tab: <c>mine</c> (the default), <c>queue</c>, <c>waiting</c>, <c>returned</c> or <c>done</c>.
        /// </summary>
        [FromQuery(Name = "box")]
        public string? Box { get; init; }

        [FromQuery(Name = "q")]
        public string? Q { get; init; }

        /// <summary><c>late</c>, <c>week</c>, <c>returned</c> or <c>draft</c>.</summary>
        [FromQuery(Name = "only")]
        public string? Only { get; init; }

        [FromQuery(Name = "step")]
        public string? Step { get; init; }

        [FromQuery(Name = "organisation")]
        public int? Organisation { get; init; }

        /// <summary><c>due</c> (the default), <c>new</c> or <c>name</c>.</summary>
        [FromQuery(Name = "sort")]
        public string? Sort { get; init; }

        [FromQuery(Name = "group")]
        public string? Group { get; init; }

        [FromQuery(Name = "cursor")]
        public string? Cursor { get; init; }

        /// <summary>The page size. The default is 50.</summary>
        [FromQuery(Name = "size")]
        public int? Size { get; init; }

        /// <summary><c>true</c> groups the items of a shared sheet into one row.</summary>
        [FromQuery(Name = "sheets")]
        public bool? Sheets { get; init; }

        internal InboxQuery Query =>
            new(Box, Q, Only, Step, Organisation, Sort, Group, Cursor, Size ?? 50) { Sheets = Sheets ?? false };
    }

    public sealed record ConfirmView(string WorkItem, IReadOnlyList<AssigneeView> Assignees);

    public sealed record CompleteAnswer(string? Outcome, string? Explanation, CaseView Case, ConfirmView? Confirm)
    {
        /// <summary>For a meeting: the ticked agenda items whose work items remain open.</summary>
        public IReadOnlyList<UnrecordedLineView> Unrecorded { get; init; } = [];

        /// <summary>The blanks in the step's papers that were neither filled in nor deliberately left empty.</summary>
        public IReadOnlyList<PaperGapView> Gaps { get; init; } = [];

        /// <summary>The reworded passages of the step's papers that lack a value of the case, such as a changed date.</summary>
        public IReadOnlyList<OmissionView> Omissions { get; init; } = [];

        /// <summary>The request's properties that had no effect because they are unknown, such as a misspelt <c>comment</c>.</summary>
        public IReadOnlyList<string> Ignored { get; init; } = [];
    }

    public sealed record UnrecordedLineView(string WorkItem, string Item, string Code, string Reason)
    {
        public static UnrecordedLineView From(UnrecordedLine line, Language language)
        {
            var refusal = line.Refusal;
            var sentences = refusal.Errors.IsEmpty
                ? [refusal.Sentence]
                : refusal.Errors.SelectMany(error => error.Value).Distinct();
            return new(
                line.Work.ToString(),
                line.Item,
                refusal.Code,
                string.Join(' ', sentences.Select(sentence => sentence.In(language)))
            );
        }
    }

    public sealed record DraftAnswer(int Version, DateTimeOffset SavedAt);

    public static void MapWorkItems(this IEndpointRouteBuilder routes)
    {
        var items = routes.MapGroup("/api/work-items").RequireAuthorization(Policies.SignedIn).WithTags("Work items");
        items.MapGet("", GetInbox).Describe("GetInbox", "Get one tab of your inbox");
        // the search uses POST, so that names appear in no URL
        items
            .MapPost("search", async (InboxQuery query, Caller caller, InboxQueries queries) =>
                TypedResults.Ok(await queries.InboxAsync(caller.Viewer, query, caller.Language))
            )
            .Describe("SearchInbox", "Search your inbox");
        items.MapBulk();
        items.MapPreview();
        items.MapGet("{id}", Get).Describe("GetWorkItem", "Get a work item and its form");
        items.MapPost("{id}/complete", Complete).Describe("CompleteWorkItem", "Complete a work item").Idempotent();
        items.MapPut("{id}/draft", SaveDraft).Describe("SaveDraft", "Save a draft of a work item");
        items.MapPost("{id}/claim", Claim).Describe("ClaimWorkItem", "Claim a work item").Idempotent();
        items.MapPost("{id}/release", Release).Describe("ReleaseWorkItem", "Release a claimed work item").Idempotent();
        items
            .MapPost("{id}/take-back", TakeBack)
            .Describe("TakeBackWorkItem", "Undo your last completed work item")
            .Idempotent();
        items.MapPost("{id}/void", Void).Describe("VoidPart", "Void a completed part of a step").Idempotent();
        items
            .MapPost("{id}/put-off", Postpone)
            .Describe("PutOffWorkItem", "Postpone a row on a shared sheet")
            .Idempotent();
        items.MapGet("sheets/{sheet}", Sheet).Describe("GetSharedSheet", "Get a shared sheet and its rows");
        items
            .MapPost("{id}/delegate", Delegate)
            .Describe("DelegateWorkItem", "Hand over a work item to a colleague")
            .Idempotent();
    }

    /// <summary>Returns 404 if the sheet has no rows for you.</summary>
    private static async Task<Results<Ok<BulkCompletionView>, ProblemHttpResult>> Sheet(
        string sheet,
        Caller caller,
        BulkCompletionQueries queries
    ) =>
        SheetKey.Read(sheet) is { } key
        && await queries.ReadAsync(caller.Viewer, key, [], caller.Language) is { Rows.Count: > 0 } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Ok<InboxView>> GetInbox(
        [AsParameters] InboxFilter filter,
        Caller caller,
        InboxQueries queries
    ) => TypedResults.Ok(await queries.InboxAsync(caller.Viewer, filter.Query, caller.Language));

    /// <summary>
    /// <c>form.fields</c> describes what to send as <c>data</c>, and <c>outcomes</c> lists the choices. In the demo,
    /// fields have an <c>example</c>. <c>deadline</c> is the step's own deadline. <c>bindingDeadline</c> is the
    /// earliest deadline that applies to it, and determines the inbox order. <c>deadlineWarning</c> indicates that a
    /// statutory deadline is at risk or has passed.
    /// </summary>
    /// <param name="id">a work item ID, from a case's <c>openWorkItems</c> or from the inbox</param>
    private static async Task<Results<Ok<WorkItemView>, ProblemHttpResult>> Get(
        string id,
        Caller caller,
        WorkItemQueries queries
    ) =>
        WorkItemKey.TryParse(id, out var key)
        && await queries.WorkItemAsync(caller.Viewer, key, caller.Language) is { } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusals.NotFound);

    /// <summary>
    /// Only an assignee may complete a work item. Returns the case with its next <c>openWorkItems</c>.
    ///
    /// Completing a meeting also completes the ticked work items of other cases, and <c>unrecorded</c> lists those
    /// that stayed open. If the meeting itself is refused, nothing is recorded.
    /// </summary>
    /// <param name="id">a work item ID</param>
    private static async Task<Results<Ok<CompleteAnswer>, NoContent, ProblemHttpResult>> Complete(
        string id,
        CompleteRequest request,
        Caller caller,
        AgendaCommands agenda,
        StepPreviews previews,
        BlankQueries blanks,
        CaseQueries queries
    )
    {
        if (!WorkItemKey.TryParse(id, out var key))
            return caller.Refuse(Refusals.NotFound);
        if (await previews.RefuseUnknownPassagesAsync(caller.Viewer, key, request) is { } unknown)
            return caller.Refuse(unknown);
        request = await previews.WithUpdatedPassagesAsync(caller.Viewer, key, request);
        var (result, unrecorded) = await agenda.CompleteAsync(
            caller.Viewer,
            key,
            request,
            caller.Language,
            caller.Idempotency()
        );
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        // the viewer's access to a restricted case may have ended with this step
        if (await queries.CaseAsync(caller.Viewer, key.Case, caller.Language) is not { } after)
            return TypedResults.NoContent();
        var confirm =
            result.Answer?.ConfirmWorkItem is { } item
            && after.OpenWorkItems.FirstOrDefault(open => open.Id == new WorkItemKey(key.Case, item).ToString())
                is { } waiting
                ? new ConfirmView(waiting.Id, waiting.Assignees)
                : null;
        var review = await blanks.ReviewAsync(caller.Viewer, key);
        return TypedResults.Ok(
            new CompleteAnswer(result.Answer?.Outcome, result.Answer?.Explanation?.In(caller.Language), after, confirm)
            {
                Unrecorded = [.. unrecorded.Select(line => UnrecordedLineView.From(line, caller.Language))],
                Gaps = review.Gaps,
                Omissions = review.Omissions,
                Ignored = request.Unknown?.Keys.ToArray() ?? [],
            }
        );
    }

    private static async Task<Results<Ok<DraftAnswer>, ProblemHttpResult>> SaveDraft(
        string id,
        DraftRequest request,
        Caller caller,
        WorkItemCommands commands
    )
    {
        if (!WorkItemKey.TryParse(id, out var key))
            return caller.Refuse(Refusals.NotFound);
        var result = await commands.SaveDraftAsync(caller.Viewer, key, request);
        return result.Saved is { } saved
            ? TypedResults.Ok(new DraftAnswer(saved.Version, saved.At.InVietnam))
            : caller.Refuse(result.Refusal!);
    }

    private static Task<Answer> Claim([AsParameters] WorkItemTarget target, WorkItemCommands commands) =>
        target.DoAsync(commands.ClaimAsync);

    private static Task<Answer> Release([AsParameters] WorkItemTarget target, WorkItemCommands commands) =>
        target.DoAsync(commands.ReleaseAsync);

    /// <summary>Also withdraws a vote count that is awaiting a second person's confirmation.</summary>
    private static Task<Answer> TakeBack([AsParameters] WorkItemTarget target, WorkItemCommands commands) =>
        target.DoAsync(commands.TakeBackAsync);

    private static Task<Answer> Void(
        [AsParameters] WorkItemTarget target,
        VoidRequest request,
        WorkItemCommands commands
    ) =>
        target.DoAsync(
            (viewer, key, idempotency) => commands.VoidPartAsync(viewer, key, request.Part, request.Reason, idempotency)
        );

    private static Task<Answer> Postpone(
        [AsParameters] WorkItemTarget target,
        PutOffRequest request,
        WorkItemCommands commands
    ) => target.DoAsync((viewer, key, idempotency) => commands.PutOffAsync(viewer, key, request, idempotency));

    private static async Task<Answer> Delegate(
        [AsParameters] WorkItemTarget target,
        DelegateRequest request,
        WorkItemCommands commands,
        PersonLookup people
    ) =>
        await people.FindAsync(request.To) is { } to
            ? await target.DoAsync(
                (viewer, key, idempotency) => commands.DelegateAsync(viewer, key, to, request.Reason, idempotency)
            )
            : target.Caller.Refuse(PersonLookup.Unknown);
}

/// <summary>The work item that a route names, with what every action on it needs.</summary>
internal sealed record WorkItemTarget(
    [FromRoute(Name = "id")] string Id,
    Caller Caller,
    [FromServices] WorkItemQueries Items,
    [FromServices] CaseQueries Cases
)
{
    /// <summary>Runs the action and returns the updated work item. Returns the case if the item no longer exists (it was undone).</summary>
    public async Task<Answer> DoAsync(Func<Viewer, WorkItemKey, Idempotency?, Task<CommandResult>> act)
    {
        if (!WorkItemKey.TryParse(Id, out var key))
            return Caller.Refuse(Refusals.NotFound);
        var result = await act(Caller.Viewer, key, Caller.Idempotency());
        if (result.Refusal is { } refusal)
            return Caller.Refuse(refusal);
        if (await Items.WorkItemAsync(Caller.Viewer, key, Caller.Language) is { } item)
            return TypedResults.Ok(item);
        return await Cases.CaseAsync(Caller.Viewer, key.Case, Caller.Language) is { } @case
            ? TypedResults.Ok(@case)
            : TypedResults.NoContent();
    }
}
