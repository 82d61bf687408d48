using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Publishing;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Lookups for the step editors: units, the holders of a post, and deadline previews.</summary>
internal static class EditingEndpoints
{
    public sealed record UnitView(int Id, string Name, string Path, string Type);

    public sealed record PlaceView(int Id, string Name);

    public sealed record HolderView(string Name, string Post, string How);

    /// <param name="At">where the post is looked up; null if the unit has no such place</param>
    /// <param name="Units">how many units would run the procedure</param>
    /// <param name="Without">how many of those units have a vacancy in the post itself</param>
    public sealed record PostsView(
        PlaceView Unit,
        PlaceView? At,
        IReadOnlyList<HolderView> Holders,
        int Units,
        int Without
    );

    /// <summary>A workflow deadline with sample input: its start date, and case values by path.</summary>
    public sealed record DeadlineRequest(
        string? Rule,
        JsonElement? Due,
        DateOnly? Start,
        string? Ladder,
        bool? Statutory
    )
    {
        public JsonElement? Lasts { get; init; }
        public JsonElement? From { get; init; }
        public JsonElement? Remind { get; init; }
        public JsonElement? Schedule { get; init; }
        public ImmutableSortedDictionary<string, JsonElement>? Given { get; init; }
    }

    public sealed record ReminderView(DateOnly On, TextView To);

    /// <param name="Due">null while a value is missing</param>
    /// <param name="Asks">the paths of the case values that the due date depends on</param>
    public sealed record DeadlinePreview(
        DateOnly? Due,
        TextView Explanation,
        IReadOnlyList<ReminderView> Reminders,
        IReadOnlyList<string> Asks
    );

    public sealed record LockRequest(bool TakeOver = false);

    private const int PageSize = 50;

    public static void MapEditing(this RouteGroupBuilder designer)
    {
        designer.MapGet("units", Units).Describe("ListDesignerUnits", "List organisations to simulate a workflow in");
        designer
            .MapGet("posts", Posts)
            .Describe("ListDesignerPosts", "List the holders of the posts used in a workflow");
        designer.MapPost("deadline", Preview).Describe("TryDeadline", "Calculate a deadline from real dates");
        var procedure = designer.MapGroup("procedures/{id}");
        procedure
            .MapPut("lock", async (string id, LockRequest? request, Caller caller, EditingLocks locks) =>
                TypedResults.Ok(await locks.TakeAsync(caller.Viewer, id, request?.TakeOver == true))
            )
            .Describe("LockProcedure", "Acquire or renew the editing lock");
        procedure
            .MapDelete("lock", async (string id, Caller caller, EditingLocks locks) =>
            {
                await locks.ReleaseAsync(caller.Viewer, id);
                return TypedResults.NoContent();
            })
            .Describe("UnlockProcedure", "Release the editing lock");
    }

    /// <summary>Searches units by the words of their names, ignoring diacritics. Without words, returns all units in tree order.</summary>
    private static Ok<Page<UnitView>> Units(
        Caller caller,
        ReferenceDataCache referenceData,
        ViewContexts views,
        string? q,
        string? cursor
    )
    {
        var directory = referenceData.Current.Directory;
        var context = views.Context(caller.Viewer, caller.Language);
        var words = TextFolding.Fold(q).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var found = directory
            .WithinAt(directory.Root, context.Today)
            .Where(id =>
                words.Length == 0
                || TextFolding.Fold($"{directory.NameOf(id)} {directory.Get(id).Code}") is var name
                    && words.All(word => name.Contains(word, StringComparison.Ordinal))
            );
        var (page, next) = OrganisationQueries.PageAfter(found, cursor, PageSize, directory, context.Today);
        return TypedResults.Ok(
            new Page<UnitView>(
                [
                    .. page.Select(id => new UnitView(
                        id.Value,
                        directory.LabelOf(id).In(context.Language),
                        context.OrganisationWithParents(id),
                        directory.TypeAt(id, context.Today)
                    )),
                ],
                next
            )
        );
    }

    private static Results<Ok<PostsView>, ProblemHttpResult> Posts(
        Caller caller,
        ReferenceDataCache referenceData,
        ViewContexts views,
        string? role,
        string? of,
        int? unit,
        string? matter
    )
    {
        var current = referenceData.Current;
        var directory = current.Directory;
        var context = views.Context(caller.Viewer, caller.Language);
        if (role is null || !directory.Roles.IsKnown(role))
            return caller.Refuse(
                Refusal.ForField("role", "unknown-role", new("Không có chức danh này.", "There is no such post."))
            );
        if (of is not null && !Places.IsKnown(of))
            return caller.Refuse(
                Refusal.ForField("of", "unknown-place", new("Không có nơi này.", "There is no such place."))
            );
        OrganisationId[] cells =
        [
            .. directory
                .WithinAt(directory.Root, context.Today)
                .Where(id => OrganisationTypes.IsCell(directory.TypeAt(id, context.Today))),
        ];
        if (cells.Length == 0 || (unit is { } unitId && directory.Find(new OrganisationId(unitId)) is null))
            return caller.Refuse(Refusals.NotFound);
        var sampleUnit = unit is { } chosenId ? new OrganisationId(chosenId) : cells[0];
        var hasHolderByUnit = new Dictionary<OrganisationId, bool>();
        var place = PlaceAt(of ?? Places.Cell, sampleUnit);
        // A role for a person whom the case names is not a post, so it has no vacancies.
        var vacancies = directory.Roles.IsCasePerson(role)
            ? 0
            : cells
                .Select(cell => PlaceAt(of ?? Places.Cell, cell))
                .Count(at => at is not { } postUnit || !HasHolder(postUnit));
        if (place is not { } postPlace)
            return TypedResults.Ok(new PostsView(ViewOf(sampleUnit), null, [], cells.Length, vacancies));
        var holders = directory
            .Holders(role, postPlace, context.Today)
            .Select(holder => new HolderView(holder.Name, context.Role(holder.Role, holder.Organisation), holder.How));
        return TypedResults.Ok(
            new PostsView(ViewOf(sampleUnit), ViewOf(postPlace), [.. holders], cells.Length, vacancies)
        );

        PlaceView ViewOf(OrganisationId id) => new(id.Value, directory.LabelOf(id).In(context.Language));

        OrganisationId? PlaceAt(string placeKind, OrganisationId cell) =>
            placeKind switch
            {
                Places.Decider => CompetenceOf(cell)?.Decider,
                Places.Proposer => CompetenceOf(cell)?.Proposer,
                _ => directory.PlaceOfPost(role, placeKind, cell, context.Today),
            };

        Competence? CompetenceOf(OrganisationId cell) =>
            matter is not null && OrganisationTypes.IsCell(directory.TypeAt(cell, context.Today))
                ? current.Competence.Find(matter, cell, context.Today, directory, CompetenceTargets.IsDefault)
                : null;

        bool HasHolder(OrganisationId at) =>
            hasHolderByUnit.TryGetValue(at, out var known)
                ? known
                : hasHolderByUnit[at] = directory
                    .Holders(role, at, context.Today)
                    .Any(holder => holder.How is Holder.AsHolder or Holder.AsSubstitute);
    }

    /// <summary>Calculates a deadline's due date and reminder schedule.</summary>
    private static Results<Ok<DeadlinePreview>, ProblemHttpResult> Preview(
        DeadlineRequest request,
        ReferenceDataCache referenceData,
        CaseClock clock,
        HttpContext http
    )
    {
        var current = referenceData.Current;
        var (preview, refusal) = SampleDeadline.Compute(
            JsonSerializer.SerializeToElement(request, JsonSerializerOptions.Web),
            request.Start ?? clock.Today,
            request.Given ?? ImmutableSortedDictionary<string, JsonElement>.Empty,
            current.Rules,
            current.Calendars.Province,
            current.Province
        );
        return preview is null
            ? Problems.Create(refusal!, http)
            : TypedResults.Ok(
                new DeadlinePreview(
                    preview.Due,
                    TextView.From(preview.Explanation),
                    [
                        .. preview.Reminders.Select(reminder => new ReminderView(
                            reminder.On,
                            TextView.From(new ReminderWords(current.Directory.Roles).DescribeRecipients(reminder.Rung))
                        )),
                    ],
                    preview.Asks
                )
            );
    }
}
