using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Reports;
using Procedures.Running;

namespace Procedures.Api.Application.Reports;

/// <summary>A saved view as one reader has it.</summary>
/// <param name="Query">the parameters of <c>GET /api/statistics/cases</c>, and <c>view</c></param>
/// <param name="SharedWith">the id of the post whose holders also have it</param>
public sealed record SavedViewView(
    string Id,
    string Name,
    IReadOnlyDictionary<string, string> Query,
    string? SharedWith,
    bool OnDashboard,
    bool InBrief
)
{
    /// <summary>The name of whoever has shared it; null for the reader's own view.</summary>
    public string? SharedBy { get; init; }

    public bool CanDelete { get; init; }

    public string Address => $"/statistics?saved={Id}";
}

/// <summary>
/// What a person enters to save a view. For somebody else's view, only the choices for the dashboard and the brief are
/// used.
/// </summary>
/// <param name="Query">null keeps the query of an existing view</param>
public sealed record SaveViewRequest(
    string? Name = null,
    IReadOnlyDictionary<string, string>? Query = null,
    string? SharedWith = null,
    bool OnDashboard = false,
    bool InBrief = false
);

/// <summary>
/// Saves views of reports. A view stores a query and no figures, so sharing it shows nobody another unit's cases.
/// It is shared with the holders of a post in its owner's unit and below.
/// </summary>
[Singleton]
public sealed class SavedViews(SavedViewStore store, ReportSelector selector, ViewContexts views)
{
    public const int MaxNameLength = 100;
    public const int MaxViews = 30;
    private const int MaxQueryLength = 4_000;

    private static readonly Refusal NameMissing = Refusal.ForField(
        "name",
        "required",
        new("Đề nghị đặt tên cho báo cáo.", "Enter a name for the view.")
    );
    private static readonly Refusal NameTooLong = Refusal.ForField(
        "name",
        "too-long",
        new($"Đề nghị đặt tên tối đa {MaxNameLength} ký tự.", $"Use {MaxNameLength} characters or fewer.")
    );
    private static readonly Refusal QueryTooLong = Refusal.ForField(
        "query",
        "too-long",
        new("Điều kiện lọc dài quá. Đề nghị bỏ bớt.", "The filters are too long. Remove some of them.")
    );
    private static readonly Refusal TooMany = Refusal.Invalid(
        "name",
        $"Mỗi người lưu được {MaxViews} báo cáo. Đề nghị xóa bớt báo cáo cũ.",
        $"You can save up to {MaxViews} views. Delete one first."
    );
    private static readonly Refusal UnknownPost = Refusal.Invalid(
        "sharedWith",
        "Đề nghị chọn một chức danh trong danh sách.",
        "Choose a post from the list."
    );

    public async Task<SavedViewView[]> ListAsync(Viewer viewer, CancellationToken cancel)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        return [.. (await ReadAsync(context, cancel)).Select(view => ViewOf(view, context))];
    }

    public async Task<SavedViewView?> FindAsync(Viewer viewer, string id, CancellationToken cancel) =>
        (await ListAsync(viewer, cancel)).FirstOrDefault(view => view.Id == id);

    /// <summary>The posts with which the viewer can share a view.</summary>
    public IReadOnlyList<(string Id, string Name)> PostsFor(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var roles = context.Organisations.Roles;
        var posts = roles.All.Where(role => roles.IsOfOrganisation(role) && roles.Find(role) is { Retired: false });
        return viewer.Posts.IsEmpty ? [] : [.. posts.Select(role => (role, context.Say(roles.LabelOf(role))))];
    }

    /// <summary>
    /// Returns the view's query for a reader. If it names a unit that the reader may not see, the reader's own units
    /// are used instead.
    /// </summary>
    public ReportQuery QueryOf(SavedViewView view, Viewer viewer)
    {
        var query = ReportQuery.Read(view.Query);
        var seesUnit = FigureQueries.UnitOf(viewer, query.Unit, views.Context(viewer, Language.Vietnamese)) is not null;
        return seesUnit ? query : query with { Unit = null };
    }

    public async Task<Result<SavedViewView>> CreateAsync(
        Viewer viewer,
        SaveViewRequest request,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, Language.Vietnamese);
        var blank = new SavedView($"{Guid.NewGuid():N}", viewer.Person, Name: "", new Dictionary<string, string>());
        if (await ValidateAsync(request with { Query = request.Query ?? blank.Query }, context, cancel) is { } refusal)
            return refusal;
        var view = ApplyEdits(blank, request, context);
        return await store.TryAddAsync(view, MaxViews, context.Now, cancel) ? ViewOf(view, context) : TooMany;
    }

    public async Task<Result<SavedViewView>> ChangeAsync(
        Viewer viewer,
        string id,
        SaveViewRequest request,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if ((await ReadAsync(context, cancel)).Find(view => view.Id == id) is not { } found)
            return Refusals.NotFound;
        if (found.Owner == viewer.Person)
        {
            if (await ValidateAsync(request, context, cancel) is { } refusal)
                return refusal;
            var edited = ApplyEdits(found, request, context);
            return await store.TryChangeAsync(edited, cancel) ? ViewOf(edited, context) : Refusals.NotFound;
        }

        var places = new ViewPlaces(request.OnDashboard, request.InBrief);
        await store.ChooseAsync(id, viewer.Person, places, cancel);
        return ViewOf(found with { ChosenPlaces = places }, context);
    }

    public async Task<Refusal?> DeleteAsync(Viewer viewer, string id, CancellationToken cancel)
    {
        if (await FindAsync(viewer, id, cancel) is not { } view)
            return Refusals.NotFound;
        if (!view.CanDelete)
            return Refusal.NotAllowed;
        await store.DeleteAsync(id, cancel);
        return null;
    }

    private static SavedView ApplyEdits(SavedView before, SaveViewRequest request, ViewContext context)
    {
        var ownUnit = FigureQueries.UnitOf(context.Viewer, requested: null, context);
        return before with
        {
            Name = request.Name!.Trim(),
            Query = request.Query is null ? before.Query : ReportQuery.Read(request.Query).Saved,
            Sharing = request.SharedWith is { } role ? new(role, ownUnit!.Value) : null,
            Places = new(request.OnDashboard, request.InBrief),
        };
    }

    private async Task<Refusal?> ValidateAsync(SaveViewRequest request, ViewContext context, CancellationToken cancel)
    {
        if (request.Name.TrimOrNull() is not { } name)
            return NameMissing;
        if (name.Length > MaxNameLength)
            return NameTooLong;
        if (request.SharedWith is { } role && PostsFor(context.Viewer, context.Language).All(post => post.Id != role))
            return UnknownPost;
        if (request.Query is null)
            return null;
        var query = ReportQuery.Read(request.Query);
        if (query.Saved.Values.Sum(value => value.Length) > MaxQueryLength)
            return QueryTooLong;
        var refusal = (await selector.SelectAsync(context.Viewer, query, context.Language, cancel)).Refusal;
        // a view that must wait for its figures can be saved
        return refusal is null || ReportRefusals.IsTemporary(refusal) ? null : refusal;
    }

    /// <summary>An administrator has every shared view, to be able to delete one whose owner has left.</summary>
    private Task<List<SavedView>> ReadAsync(ViewContext context, CancellationToken cancel) =>
        store.ListAsync(
            context.Viewer.Person,
            sharing => context.Viewer.Administrator || IsSharedWithViewer(sharing, context),
            cancel
        );

    private static bool IsSharedWithViewer(ViewSharing sharing, ViewContext context) =>
        context.Viewer.Posts.Any(post =>
            post.Role == sharing.Role
            && context.Organisations.IsWithin(post.Organisation, sharing.Within, context.Today)
        );

    private static SavedViewView ViewOf(SavedView view, ViewContext context)
    {
        var isOwn = view.Owner == context.Viewer.Person;
        var isAddressed = isOwn || IsSharedWithViewer(view.Sharing!, context);
        var places = view.ChosenPlaces ?? (isAddressed ? view.Places : default);
        return new(view.Id, view.Name, view.Query, view.Sharing?.Role, places.OnDashboard, places.InBrief)
        {
            SharedBy = isOwn ? null : context.NameOf(view.Owner),
            CanDelete = isOwn || context.Viewer.Administrator,
        };
    }
}
