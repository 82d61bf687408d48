using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Forms;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Application.WorkItems.Previews;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.WorkItems;

using Answer = Results<Ok<WorkItemView>, Ok<CaseView>, NoContent, ProblemHttpResult>;

/// <summary>Work items over HTTP: the boxes, one item with its form, and what its people do with it.</summary>
internal static class WorkItemEndpoints
{
    /// <param name="To">the colleague's id or user name</param>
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

        /// <summary>The length of a page. The default is 50.</summary>
        [FromQuery(Name = "size")]
        public int? Size { get; init; }

        /// <summary><c>true</c> gives the items of one shared sheet as one line.</summary>
        [FromQuery(Name = "sheets")]
        public bool? Sheets { get; init; }

        internal InboxQuery Query =>
            new(Box, Q, Only, Step, Organisation, Sort, Group, Cursor, Size ?? 50) { Sheets = Sheets ?? false };
    }

    public sealed record ConfirmView(string WorkItem, IReadOnlyList<AssigneeView> Assignees);

    public sealed record CompleteAnswer(string? Outcome, string? Explanation, CaseView Case, ConfirmView? Confirm)
    {
        /// <summary>For a meeting: the ticked lines of its agenda whose work stays open.</summary>
        public IReadOnlyList<UnrecordedLineView> Unrecorded { get; init; } = [];

        /// <summary>The blanks in the step's papers that nobody filled or chose to leave.</summary>
        public IReadOnlyList<PaperGapView> Gaps { get; init; } = [];

        /// <summary>The request's properties that had no effect because they are unknown, such as a misspelt <c>comment</c>.</summary>
        public IReadOnlyList<string> Ignored { get; init; } = [];
    }

    public sealed record UnrecordedLineView(string WorkItem, string Item, string Code, string Reason)
    {
        public static UnrecordedLineView Of(UnrecordedLine line, Language language)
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
        items.MapGet("", Box).Describe("GetInbox", "One tab of the caller's inbox");
        // the search uses POST, so that names appear in no URL
        items
            .MapPost("search", async (InboxQuery query, Asking asking, InboxQueries reads) =>
                TypedResults.Ok(await reads.InboxAsync(asking.Viewer, query, asking.Language))
            )
            .Describe("SearchInbox", "Search the caller's inbox");
        items.MapBulk();
        items.MapPreview();
        items.MapGet("{id}", One).Describe("GetWorkItem", "A work item with its form");
        items.MapPost("{id}/complete", Complete).Describe("CompleteWorkItem", "Complete a work item").Idempotent();
        items.MapPut("{id}/draft", SaveDraft).Describe("SaveDraft", "Save what is typed into a work item");
        items.MapPost("{id}/claim", Claim).Describe("ClaimWorkItem", "Claim a work item").Idempotent();
        items
            .MapPost("{id}/release", Release)
            .Describe("ReleaseWorkItem", "Give a claimed work item back")
            .Idempotent();
        items
            .MapPost("{id}/take-back", TakeBack)
            .Describe("TakeBackWorkItem", "Take back one's own last completion")
            .Idempotent();
        items.MapPost("{id}/void", Void).Describe("VoidPart", "Void a finished part of a step").Idempotent();
        items
            .MapPost("{id}/put-off", PutOff)
            .Describe("PutOffWorkItem", "Put a row of a shared sheet off to another day")
            .Idempotent();
        items.MapGet("sheets/{sheet}", Sheet).Describe("GetSharedSheet", "A shared sheet with its rows");
        items
            .MapPost("{id}/delegate", Delegate)
            .Describe("DelegateWorkItem", "Lend a work item to a colleague")
            .Idempotent();
    }

    /// <summary>A sheet without rows for the caller is not found.</summary>
    private static async Task<Results<Ok<BulkCompletionView>, ProblemHttpResult>> Sheet(
        string sheet,
        Asking asking,
        BulkCompletionQueries reads
    ) =>
        SheetKey.Read(sheet) is { } key
        && await reads.ReadAsync(asking.Viewer, key, [], asking.Language) is { Rows.Count: > 0 } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Ok<InboxView>> Box(
        [AsParameters] InboxFilter filter,
        Asking asking,
        InboxQueries reads
    ) => TypedResults.Ok(await reads.InboxAsync(asking.Viewer, filter.Query, asking.Language));

    /// <summary>
    /// <c>form.fields</c> says what to send as <c>data</c>, and <c>outcomes</c> lists the choices. In the demo, a
    /// field has an <c>example</c>.
    ///
    /// <c>deadline</c> is that of the step. <c>bindingDeadline</c> is the earliest of all limits over it, and
    /// orders the inbox. <c>deadlineWarning</c> says that a statutory limit is at risk or has passed.
    /// </summary>
    /// <param name="id">the id of a work item, from <c>openWorkItems</c> of a case or from the inbox</param>
    private static async Task<Results<Ok<WorkItemView>, ProblemHttpResult>> One(
        string id,
        Asking asking,
        WorkItemQueries reads
    ) =>
        WorkItemKey.TryParse(id, out var key)
        && await reads.WorkItemAsync(asking.Viewer, key, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    /// <summary>
    /// Only an assignee may complete a work item. The answer has the case with its next <c>openWorkItems</c>.
    ///
    /// Completing a meeting also completes the ticked work items of other cases, and <c>unrecorded</c> lists those
    /// that stayed open. If the meeting itself is refused, nothing is recorded.
    /// </summary>
    /// <param name="id">the id of a work item</param>
    private static async Task<Results<Ok<CompleteAnswer>, NoContent, ProblemHttpResult>> Complete(
        string id,
        CompleteRequest request,
        Asking asking,
        AgendaCommands agenda,
        StepPreviews previews,
        BlankQueries blanks,
        CaseQueries reads
    )
    {
        if (!WorkItemKey.TryParse(id, out var key))
            return asking.Refuse(Refusals.NotFound);
        if (await previews.RefuseUnknownPassagesAsync(asking.Viewer, key, request) is { } unknown)
            return asking.Refuse(unknown);
        var (result, unrecorded) = await agenda.CompleteAsync(
            asking.Viewer,
            key,
            request,
            asking.Language,
            asking.Idempotency()
        );
        if (result.Refusal is { } refusal)
            return asking.Refuse(refusal);
        // the viewer's access to a restricted case may have ended with this step
        if (await reads.CaseAsync(asking.Viewer, key.Case, asking.Language) is not { } after)
            return TypedResults.NoContent();
        var confirm =
            result.Answer?.ConfirmWorkItem is { } item
            && after.OpenWorkItems.FirstOrDefault(open => open.Id == new WorkItemKey(key.Case, item).ToString())
                is { } waiting
                ? new ConfirmView(waiting.Id, waiting.Assignees)
                : null;
        return TypedResults.Ok(
            new CompleteAnswer(result.Answer?.Outcome, result.Answer?.Explanation?.In(asking.Language), after, confirm)
            {
                Unrecorded = [.. unrecorded.Select(line => UnrecordedLineView.Of(line, asking.Language))],
                Gaps = await blanks.GapsAsync(asking.Viewer, key),
                Ignored = request.Unknown?.Keys.ToArray() ?? [],
            }
        );
    }

    private static async Task<Results<Ok<DraftAnswer>, ProblemHttpResult>> SaveDraft(
        string id,
        DraftRequest request,
        Asking asking,
        WorkItemCommands acts
    )
    {
        if (!WorkItemKey.TryParse(id, out var key))
            return asking.Refuse(Refusals.NotFound);
        var saving = await acts.SaveDraftAsync(asking.Viewer, key, request);
        return saving.Saved is { } saved
            ? TypedResults.Ok(new DraftAnswer(saved.Version, saved.At.InVietnam))
            : asking.Refuse(saving.Refusal!);
    }

    private static Task<Answer> Claim([AsParameters] OnWorkItem on, WorkItemCommands acts) =>
        on.DoAsync(acts.ClaimAsync);

    private static Task<Answer> Release([AsParameters] OnWorkItem on, WorkItemCommands acts) =>
        on.DoAsync(acts.ReleaseAsync);

    /// <summary>It also takes back a count that waits for its second person.</summary>
    private static Task<Answer> TakeBack([AsParameters] OnWorkItem on, WorkItemCommands acts) =>
        on.DoAsync(acts.TakeBackAsync);

    private static Task<Answer> Void([AsParameters] OnWorkItem on, VoidRequest request, WorkItemCommands acts) =>
        on.DoAsync(
            (viewer, key, idempotency) => acts.VoidPartAsync(viewer, key, request.Part, request.Reason, idempotency)
        );

    private static Task<Answer> PutOff([AsParameters] OnWorkItem on, PutOffRequest request, WorkItemCommands acts) =>
        on.DoAsync((viewer, key, idempotency) => acts.PutOffAsync(viewer, key, request, idempotency));

    private static async Task<Answer> Delegate(
        [AsParameters] OnWorkItem on,
        DelegateRequest request,
        WorkItemCommands acts,
        People people
    ) =>
        await people.FindAsync(request.To) is { } to
            ? await on.DoAsync(
                (viewer, key, idempotency) => acts.DelegateAsync(viewer, key, to, request.Reason, idempotency)
            )
            : on.Asking.Refuse(People.Unknown);
}

/// <summary>The work item that a route names, with what every act on it needs.</summary>
internal sealed record OnWorkItem(
    [FromRoute(Name = "id")] string Id,
    Asking Asking,
    [FromServices] WorkItemQueries Items,
    [FromServices] CaseQueries Cases
)
{
    /// <summary>Runs the act and returns the updated work item. Returns the case if the item no longer exists (it was taken back).</summary>
    public async Task<Answer> DoAsync(Func<Viewer, WorkItemKey, Idempotency?, Task<ActResult>> act)
    {
        if (!WorkItemKey.TryParse(Id, out var key))
            return Asking.Refuse(Refusals.NotFound);
        var result = await act(Asking.Viewer, key, Asking.Idempotency());
        if (result.Refusal is { } refusal)
            return Asking.Refuse(refusal);
        if (await Items.WorkItemAsync(Asking.Viewer, key, Asking.Language) is { } item)
            return TypedResults.Ok(item);
        return await Cases.CaseAsync(Asking.Viewer, key.Case, Asking.Language) is { } @case
            ? TypedResults.Ok(@case)
            : TypedResults.NoContent();
    }
}
