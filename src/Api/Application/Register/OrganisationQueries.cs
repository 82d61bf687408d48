using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>
/// Reads the tree for one viewer: the viewer's organisations and all below them. For organisations above them, it
/// returns only the names that a case needs.
/// </summary>
[Singleton]
public sealed class OrganisationQueries(
    ReferenceDataCache referenceData,
    MemberStore members,
    UserStore users,
    ViewContexts views
)
{
    private const int PageSize = 100;

    /// <summary>An organisation within the viewer's reach; null otherwise.</summary>
    public OrganisationView? Find(Viewer viewer, OrganisationId id, Language language)
    {
        var directory = referenceData.Current.Directory;
        return directory.Find(id) is not null && viewer.Sees(directory.PathAt(id, viewer.Today))
            ? ViewOf(id, views.Context(viewer, language))
            : null;
    }

    /// <summary>Whether it was dissolved or merged into another.</summary>
    public bool HasEnded(OrganisationId id) => referenceData.Current.Directory.Find(id)?.Dissolved is not null;

    /// <summary>The values that the edit forms show.</summary>
    public OrganisationProfile Profile(OrganisationId id, DateOnly today) =>
        OrganisationProfile.From(referenceData.Current.Directory.Get(id), today);

    public bool MayEdit(Viewer viewer, OrganisationId id) =>
        referenceData.Current.Directory is var directory
        && directory.Find(id) is not null
        && RegisterRights.MayEdit(directory.TypeAt(id, viewer.Today), id, viewer.Person, directory, viewer.Today);

    /// <summary>Whether the viewer may add any organisation at all. The command itself checks the place.</summary>
    public bool MayAdd(Viewer viewer) =>
        viewer.Posts.Any(post =>
            RegisterRights.MayEdit(
                OrganisationTypes.Cell,
                post.Organisation,
                viewer.Person,
                referenceData.Current.Directory,
                viewer.Today
            )
        );

    public IReadOnlyList<Position> PostsAt(OrganisationId id, DateOnly today) =>
        [
            .. referenceData
                .Current.Directory.AllPosts.Where(post => post.Organisation == id && post.Covers(today))
                .OrderBy(post => post.Id),
        ];

    /// <summary>Returns the bodies of a committee with today's members, from whom every quorum is counted. Empty for a cell.</summary>
    public IReadOnlyList<BodyView> BodiesOf(OrganisationId id, DateOnly today, Language language)
    {
        var directory = referenceData.Current.Directory;
        var type = directory.TypeAt(id, today);
        if (OrganisationTypes.IsCell(type))
            return [];
        return
        [
            .. from body in directory.Bodies.Kinds
            where body.At.Contains(type) && !body.Retired
            let seats = directory.Body(id, body.Id, today)
            where body is { Committee: true, Drawn: true } || !seats.IsEmpty
            let byName = seats.OrderBy(seat => NameOrder.GetKey(seat.Name), StringComparer.Ordinal)
            select new BodyView(body.Id, body.Name.In(language), [.. byName]),
        ];
    }

    /// <summary>Returns the members of a cell's committee today. Empty for other organisations.</summary>
    public IReadOnlyList<BodyMember> CellCommittee(OrganisationId id, DateOnly today) =>
        [.. referenceData.Current.Directory.Body(id, Bodies.CellCommittee, today)];

    /// <summary>Returns the day since which the elected committee has been leading without ratification; null if none is pending.</summary>
    public Task<DateOnly?> UnratifiedSinceAsync(OrganisationId id) => members.UnratifiedCongressDayAsync(id);

    /// <summary>How many seats of a cell's committee are empty today. The organisation's pages never show why somebody left a seat.</summary>
    public async Task<int> VacantSeatsAsync(OrganisationId id, int filledSeats) =>
        await members.SeatsAsync(id) is { } seats ? Math.Max(0, seats - filledSeats) : 0;

    /// <summary>The manual changes to the organisation, the latest first.</summary>
    public async Task<IReadOnlyList<RegisterEntryView>> HistoryAsync(
        Viewer viewer,
        OrganisationId id,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        // the audit log names an organisation in other entries too, such as figures, signing and service accounts
        var changes = (await users.ActsAsync(id, [])).Where(RegisterWords.IsAboutRegister);
        return
        [
            .. changes.Select(row => new RegisterEntryView(
                row.At.Day,
                RegisterWords.DescribeCause(row, context),
                row.Detail
            )),
        ];
    }

    /// <summary>As <see cref="Find"/>, with the members counted in it and below.</summary>
    public async Task<OrganisationView?> FindWithCountAsync(Viewer viewer, OrganisationId id, Language language) =>
        Find(viewer, id, language) is { } view ? view with { Members = await members.CountAsync(id) } : null;

    /// <summary>
    /// The children of <paramref name="parent"/>, or those whose name contains <paramref name="query"/>, or else the
    /// viewer's own and all below, in the order of the tree. Each has the members counted in it and below.
    /// </summary>
    public async Task<Page<OrganisationView>> ListAsync(
        Viewer viewer,
        int? parent,
        string? query,
        string? cursor,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var (page, next) = PageAfter(
            ListIds(viewer, parent, query),
            cursor,
            PageSize,
            context.Organisations,
            viewer.Today
        );
        var counts = await members.CountsAsync(page);
        return new([.. page.Select(id => ViewOf(id, context) with { Members = counts[id].Total })], next);
    }

    /// <summary>Returns the ids of all organisations that <see cref="ListAsync"/> lists, without paging.</summary>
    internal IEnumerable<OrganisationId> ListIds(Viewer viewer, int? parent, string? query)
    {
        var directory = referenceData.Current.Directory;
        var words = string.IsNullOrWhiteSpace(query)
            ? []
            : TextFolding.Fold(query).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        QueryValues.Organisation("parent", parent, directory);
        var ids = parent is { } above
            ? directory
                .ChildrenAt(new OrganisationId(above), viewer.Today)
                .Where(id => viewer.Sees(directory.PathAt(id, viewer.Today)))
            : viewer
                .Posts.Select(post => post.Organisation)
                .Distinct()
                .Where(id =>
                    !viewer.Posts.Any(other =>
                        other.Organisation != id && directory.IsWithin(id, other.Organisation, viewer.Today)
                    )
                )
                .Order(TreePosition.OrderIn(directory, viewer.Today))
                .SelectMany(id => directory.WithinAt(id, viewer.Today));
        if (words.Length == 0)
            return ids;
        OrganisationId[] named = [.. ids.Where(id => HasAllWords(TextFolding.Fold(directory.NameOf(id))))];
        // A query such as "thôn 3 xã Mẫu 77" also names the organisations above.
        return named.Length > 0
            ? named
            : ids.Intersect(OrganisationSearch.Find(ids, query, views.Context(viewer, Language.Vietnamese)));

        bool HasAllWords(string name) => words.All(word => name.Contains(word, StringComparison.Ordinal));
    }

    /// <param name="ids">in the order of the tree</param>
    /// <param name="cursor">the tree position of the last organisation on the previous page</param>
    public static (IReadOnlyList<OrganisationId> Items, string? Next) PageAfter(
        IEnumerable<OrganisationId> ids,
        string? cursor,
        int size,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (TreePosition.Read(cursor) is { } last)
            ids = ids.SkipWhile(id => !TreePosition.Compute(id, directory, today).IsAfter(last));
        OrganisationId[] page = [.. ids.Take(size + 1)];
        return page.Length > size
            ? (page[..size], TreePosition.Write(TreePosition.Compute(page[size - 1], directory, today)))
            : (page, null);
    }

    /// <summary>Which posts there are.</summary>
    public Roles Roles => referenceData.Current.Directory.Roles;

    /// <summary>The posts that people hold at an organisation today.</summary>
    internal static PostView[] PostViewsAt(OrganisationId id, ViewContext context) =>
        [
            .. context
                .Organisations.Roles.All.SelectMany(role => context.Organisations.PostAt(id, role, context.Today))
                .Select(post => PostViewOf(post, context)),
        ];

    internal static PostView PostViewOf(Position post, ViewContext context) =>
        new(
            post.Role,
            context.Role(post.Role, post.Organisation),
            context.Organisation(post.Organisation),
            post.Person.Value,
            post.Name,
            post.From,
            post.To,
            context.Organisations.IsAbsent(post.Person, context.Today)
        );

    private static OrganisationView ViewOf(OrganisationId id, ViewContext context)
    {
        var directory = context.Organisations;
        var organisation = directory.Get(id);
        var type = directory.TypeAt(id, context.Today);
        return new OrganisationView(
            id.Value,
            organisation.Code,
            directory.LabelOf(id).In(context.Language),
            type,
            OrganisationTypes.LabelOf(type).In(context.Language),
            directory.ParentAt(id, context.Today)?.Value,
            organisation.Area,
            [.. organisation.FlagsAt(context.Today)],
            null,
            directory.ChildrenAt(id, context.Today).Count(),
            [.. directory.AncestorsAt(id, context.Today).Select(context.Organisation)],
            context.OrganisationWithParents(id),
            PostViewsAt(id, context),
            organisation.Kind,
            organisation.Kind is { } kind ? OrganisationKinds.LabelOf(kind).In(context.Language) : null,
            organisation.Place,
            organisation.Symbol,
            organisation.Term is { } term ? new TermView(term.From, term.Name) : null,
            organisation.ProvisionalCode,
            organisation.Founded,
            organisation.Dissolved
        );
    }

    /// <summary>The whole tree with its posts, for pages of administrators.</summary>
    public OrganisationDirectory Directory => referenceData.Current.Directory;
}
