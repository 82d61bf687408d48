using System.Text.Json.Serialization;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;

namespace Procedures.Api.Application.Access;

/// <summary>A post of an organisation, with its holder or proposed holder and the state of that person's account.</summary>
/// <param name="Committee">the organisation directly below the province to which it belongs</param>
/// <param name="Person">null: nobody yet</param>
/// <param name="Offered">an imported member list names this person for the post; they get the post together with their account</param>
/// <param name="Account">none, one-time (has not chosen a password yet), enabled, disabled or paper</param>
/// <param name="Unconfirmed">the holder has chosen a password, and waits for somebody to confirm the account</param>
public sealed record PostRowView(
    OrganisationReference Organisation,
    string OrganisationWords,
    OrganisationReference Committee,
    string Role,
    string RoleName,
    int? Person,
    string? Name,
    bool Offered,
    string? UserName,
    string Account,
    string AccountWords,
    bool Unconfirmed
)
{
    [JsonIgnore]
    public bool CanGetAccount { get; init; }
}

/// <param name="State">open (no holder, or no account), one-time (not signed in yet) or unconfirmed; null: all</param>
public sealed record PostQuery(int? Organisation = null, string? State = null, string? Cursor = null);

/// <param name="Total">rows of the filter, on all pages</param>
/// <param name="People">how many persons of the filter would get an account, or a new password</param>
/// <param name="Open">posts without anybody, or whose holder has no account</param>
/// <param name="Waiting">people who have not chosen a password yet</param>
/// <param name="CellsWithoutSecretary">their work goes to the organisation officer</param>
/// <param name="Ways">how accounts can be handed out here</param>
public sealed record PostPageView(
    IReadOnlyList<PostRowView> Items,
    string? Next,
    int Total,
    int People,
    int Open,
    int Waiting,
    int All,
    int CellsWithoutSecretary,
    IReadOnlyList<string> Ways,
    int Unconfirmed
);

/// <summary>Posts with their holders and accounts, for administrators.</summary>
[Singleton]
public sealed class PostQueries(
    AccountStore accounts,
    AccountHandOuts handOuts,
    ImportStore imports,
    ViewContexts views,
    CaseClock clock
)
{
    public const string Open = "open",
        Waiting = "one-time",
        Unconfirmed = "unconfirmed";
    private const int PageSize = 100;

    /// <summary>A cell or committee cannot work without these posts. Other posts are shown only where somebody holds them.</summary>
    private static readonly string[] RequiredRoles =
    [
        Roles.CellSecretary,
        Roles.CommitteeSecretary,
        Roles.OrganisationOfficer,
        Roles.ProvincialOrganisationOfficer,
    ];

    private static readonly Comparer<PostRow> ByPerson = Comparer<PostRow>.Create(
        (a, b) => Nullable.Compare(a.Person, b.Person)
    );

    public async Task<PostPageView> ListAsync(Viewer viewer, PostQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        var all = await RowsAsync(query.Organisation, context);
        var rows = FilterByState(all, query.State).ToArray();
        var following = (
            TreePosition.Read(query.Cursor) is { } last
                ? rows.SkipWhile(row => !PositionOf(row, context).IsAfter(last))
                : rows
        )
            .Take(PageSize + 1)
            .ToArray();
        return new PostPageView(
            [.. following.Take(PageSize).Select(row => ViewOf(row, context))],
            following.Length > PageSize ? TreePosition.Write(PositionOf(following[PageSize - 1], context)) : null,
            rows.Length,
            CountPeople(rows.Where(row => row.CanGetAccount)),
            all.Count(row => row.IsOpen),
            CountPeople(FilterByState(all, Waiting)),
            all.Count,
            all.Count(row => row is { Role: Roles.CellSecretary, Person: null }),
            handOuts.AvailableMethods,
            CountPeople(FilterByState(all, Unconfirmed))
        );

        static int CountPeople(IEnumerable<PostRow> posts) => posts.DistinctBy(row => row.Person).Count();
    }

    /// <summary>The same rows as <see cref="ListAsync"/>, without paging.</summary>
    internal async IAsyncEnumerable<PostRowView> AllAsync(Viewer viewer, PostQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        foreach (var row in FilterByState(await RowsAsync(query.Organisation, context), query.State))
            yield return ViewOf(row, context);
    }

    /// <summary>
    /// Returns the row's position for paging. The post's number is negative, so that posts sort before the lower organisations. A post that
    /// was filled meanwhile keeps the position of its empty row.
    /// </summary>
    private static int[] PositionOf(PostRow row, ViewContext context)
    {
        var directory = context.Organisations;
        var posts = directory.Roles.ListForType(directory.TypeAt(row.Place, context.Today), retired: true);
        return
        [
            .. TreePosition.Compute(row.Place, directory, context.Today),
            posts.IndexOf(row.Role) - posts.Length,
            row.Person?.Value ?? int.MaxValue,
        ];
    }

    /// <summary>Returns everybody who matches the filter and can be given an account.</summary>
    public async Task<IReadOnlyList<PostHolder>> HoldersAsync(Viewer viewer, PostQuery query)
    {
        var rows = await RowsAsync(query.Organisation, views.Context(viewer, Language.Vietnamese));
        return
        [
            .. FilterByState(rows, query.State)
                .Where(row => row.CanGetAccount)
                .Select(row => new PostHolder(row.Person!.Value, row.Role, row.Place)),
        ];
    }

    private static IEnumerable<PostRow> FilterByState(IEnumerable<PostRow> rows, string? state) =>
        QueryValues.OneOf("state", state, Open, Unconfirmed, Waiting) switch
        {
            Open => rows.Where(row => row.IsOpen),
            Unconfirmed => rows.Where(row => row.IsUnconfirmed),
            Waiting => rows.Where(row => row.IsWaiting),
            _ => rows,
        };

    /// <param name="includeDescendants">false: only the posts of that organisation itself</param>
    internal async Task<List<PostRow>> RowsAsync(int? within, ViewContext context, bool includeDescendants = true)
    {
        var directory = context.Organisations;
        var today = context.Today;
        var offered = await OfferedPostsAsync(directory);
        var start = QueryValues.Organisation("organisation", within, directory) ?? directory.Root;
        var places = includeDescendants ? directory.WithinAt(start, today) : [start];
        var rows = new List<PostRow>();
        foreach (var place in places.Where(organisation => directory.Get(organisation).Exists(today)))
        {
            var committee = directory.AncestorsAt(place, today) is { Count: > 1 } above ? above[^2] : place;
            foreach (var role in directory.Roles.ListForType(directory.TypeAt(place, today), retired: true))
                if (role != Roles.Administrator)
                    AddRows(place, committee, role);
        }
        var states = await accounts.StatesAsync(rows.Select(row => row.Person).OfType<PersonId>(), clock.Real);
        foreach (var row in rows)
            row.Account = row.Person is { } person ? states.GetValueOrDefault(person) : null;
        return rows;

        void AddRows(OrganisationId place, OrganisationId committee, string role)
        {
            var first = rows.Count;
            foreach (var post in directory.PostAt(place, role, today))
                rows.Add(new(place, committee, role, post.Person, post.Name) { IsOnPaper = post.OnPaper });
            foreach (var offer in offered[place])
                if (offer.Role == role)
                    rows.Add(new(place, committee, role, offer.Person, offer.Name) { IsOffered = true });
            if (rows.Count == first && IsNeeded(role, place))
                rows.Add(new(place, committee, role, Person: null, Name: null));
            rows.Sort(first, rows.Count - first, ByPerson);
        }

        // A sectional committee only appraises. The grassroots committee above it does its organisation work.
        bool IsNeeded(string role, OrganisationId place)
        {
            // Vacant posts of a province that does not use the system are listed only when the list is filtered by
            // organisation.
            if (within is null && directory.IsProvinceOutsideSystem(place, today))
                return false;
            if (role != Roles.OrganisationOfficer)
                return RequiredRoles.Contains(role);
            var type = directory.TypeAt(place, today);
            var isGrassrootsCommittee = OrganisationTypes.IsGrassroots(type) && !OrganisationTypes.IsCell(type);
            return isGrassrootsCommittee || type == OrganisationTypes.DirectSuperior;
        }
    }

    internal static PostRowView ViewOf(PostRow row, ViewContext context) =>
        new(
            context.Organisation(row.Place),
            context.OrganisationWithParents(row.Place),
            context.Organisation(row.Committee),
            row.Role,
            context.Role(row.Role, row.Place),
            row.Person?.Value,
            row.Name,
            row.IsOffered,
            row.Account?.UserName,
            row.State,
            row.Person is null ? "" : AccountWords(row.IsUnconfirmed ? Unconfirmed : row.State, context),
            row.IsUnconfirmed
        )
        {
            CanGetAccount = row.CanGetAccount,
        };

    /// <summary>If several lists name a person, the latest one counts. A post is not offered again to somebody who held it and gave it up.</summary>
    private async Task<ILookup<OrganisationId, OfferedPost>> OfferedPostsAsync(OrganisationDirectory directory) =>
        (await imports.OfferedPostsAsync())
            .GroupBy(offer => offer.Person)
            .Select(lists => lists.Last())
            .Where(offer =>
                offer is { Role: not null, At: not null }
                && !directory
                    .AllPostsOf(offer.Person)
                    .Any(post => post.Role == offer.Role && post.Organisation == offer.At)
            )
            .ToLookup(offer => offer.At!.Value);

    internal static string AccountWords(string state, ViewContext context) =>
        state switch
        {
            "none" => context.Say("Chưa có tài khoản", "No account"),
            Unconfirmed => context.Say("Chưa xác nhận", "Unconfirmed"),
            "paper" => context.Say("Không dùng máy", "Works on paper"),
            "disabled" => context.Say("Đã khóa", "Disabled"),
            "one-time" => context.Say("Chưa đặt mật khẩu", "Password not set"),
            _ => context.Say("Đang dùng", "Enabled"),
        };
}
