using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Reports.Figures;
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
);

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
public sealed class PostQueries(
    AccountStore accounts,
    AccountHandOuts handOuts,
    ImportStore imports,
    ProvinceSums sums,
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

    public async Task<PostPageView> ListAsync(Viewer viewer, PostQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        var all = await sums.GetAsync(
            (query.Organisation, language, context.SeesSeveralCommunes),
            () => RowsAsync(query.Organisation, context),
            (await accounts.VersionAsync(), (await accounts.ShutOutAsync(clock.Real)).Count)
        );
        var rows = FilterByState(all, query.State).ToArray();
        var following = (
            TreePosition.Read(query.Cursor) is { } last
                ? rows.SkipWhile(row => !PositionOf(row, context).IsAfter(last))
                : rows
        )
            .Take(PageSize + 1)
            .ToArray();
        return new PostPageView(
            [.. following.Take(PageSize)],
            following.Length > PageSize ? TreePosition.Write(PositionOf(following[PageSize - 1], context)) : null,
            rows.Length,
            rows.Where(CanGetAccount).Select(row => row.Person).Distinct().Count(),
            FilterByState(all, Open).Count(),
            FilterByState(all, Waiting).Select(row => row.Person).Distinct().Count(),
            all.Count,
            all.Count(row => row is { Role: Roles.CellSecretary, Person: null }),
            handOuts.AvailableMethods,
            FilterByState(all, Unconfirmed).Select(row => row.Person).Distinct().Count()
        );
    }

    /// <summary>
    /// Returns the row's position for paging. The post's number is negative, so that posts sort before the lower organisations. A post that
    /// was filled meanwhile keeps the position of its empty row.
    /// </summary>
    private static int[] PositionOf(PostRowView row, ViewContext context)
    {
        var directory = context.Organisations;
        var at = new OrganisationId(row.Organisation.Id);
        var posts = directory.Roles.At(directory.TypeAt(at, context.Today), retired: true);
        return
        [
            .. TreePosition.Of(at, directory, context.Today),
            posts.IndexOf(row.Role) - posts.Length,
            row.Person ?? int.MaxValue,
        ];
    }

    /// <summary>Returns everybody who matches the filter and can be given an account.</summary>
    public async Task<IReadOnlyList<PostHolder>> HoldersAsync(Viewer viewer, PostQuery query) =>
        [
            .. FilterByState(
                    await RowsAsync(query.Organisation, views.Context(viewer, Language.Vietnamese)),
                    query.State
                )
                .Where(CanGetAccount)
                .Select(row => new PostHolder(new(row.Person!.Value), row.Role, new(row.Organisation.Id))),
        ];

    public static bool CanGetAccount(PostRowView row) =>
        row.Person is not null && (row.Offered || row.Account is "none" or "one-time" or "paper");

    internal static bool LacksHolderOrAccount(PostRowView row) =>
        row.Person is null || row.Offered || row.Account == "none";

    private static IEnumerable<PostRowView> FilterByState(IEnumerable<PostRowView> rows, string? state) =>
        QueryValues.OneOf("state", state, Open, Unconfirmed, Waiting) switch
        {
            Open => rows.Where(LacksHolderOrAccount),
            Unconfirmed => rows.Where(row => row.Unconfirmed),
            Waiting => rows.Where(row => row is { Account: "one-time", Offered: false }),
            _ => rows,
        };

    internal async Task<List<PostRowView>> RowsAsync(int? within, ViewContext context)
    {
        var directory = context.Organisations;
        var today = context.Today;
        var byPerson = (await accounts.AllAsync())
            .DistinctBy(account => account.Person)
            .ToDictionary(account => account.Person);
        var shutOut = await accounts.ShutOutAsync(clock.Real);
        var offered = await OfferedPostsAsync(directory);
        var start = QueryValues.Organisation("organisation", within, directory) ?? directory.Root;
        var rows = new List<PostRowView>();
        foreach (
            var place in directory
                .WithinAt(start, today)
                .Where(organisation => directory.Get(organisation).Exists(today))
        )
        {
            var committee = context.Organisation(
                directory.AncestorsAt(place, today) is { Count: > 1 } above ? above[^2] : place
            );
            foreach (
                var role in directory
                    .Roles.At(directory.TypeAt(place, today), retired: true)
                    .Where(role => role != Roles.Administrator)
            )
            {
                var held = directory.PostAt(place, role, today).ToArray();
                var offers = offered[place]
                    .Where(offer => offer.Role == role && held.All(post => post.Person != offer.Person))
                    .ToArray();
                rows.AddRange(
                    held.Select(post => Row(post.Person, post.Name, post.OnPaper, isOffer: false))
                        .Concat(offers.Select(offer => Row(offer.Person, offer.Name, onPaper: false, isOffer: true)))
                        .OrderBy(row => row.Person)
                );
                if (held.Length + offers.Length == 0 && IsNeeded(role, place))
                    rows.Add(Row(person: null, name: null, onPaper: false, isOffer: false));

                PostRowView Row(PersonId? person, string? name, bool onPaper, bool isOffer)
                {
                    var account = person is { } known ? byPerson.GetValueOrDefault(known) : null;
                    var state = account switch
                    {
                        _ when onPaper => "paper",
                        null => "none",
                        { Enabled: false } => "disabled",
                        { OneTime: true } => "one-time",
                        _ when shutOut.Contains(account.Person) => "one-time",
                        _ => "enabled",
                    };
                    var isUnconfirmed = state == "enabled" && account!.Unconfirmed is not null;
                    var words = AccountWords(isUnconfirmed ? Unconfirmed : state, context);
                    return new(
                        context.Organisation(place),
                        context.OrganisationWithParents(place),
                        committee,
                        role,
                        context.Role(role, place),
                        person?.Value,
                        name,
                        isOffer,
                        account?.UserName,
                        state,
                        person is null ? "" : words,
                        isUnconfirmed
                    );
                }
            }
        }
        return rows;

        // A sectional committee only appraises. The grassroots committee above it does its organisation work.
        bool IsNeeded(string role, OrganisationId place)
        {
            // the posts of a province that is outside are listed only to somebody who asks for them
            if (within is null && directory.IsOutside(place, today))
                return false;
            if (role != Roles.OrganisationOfficer)
                return RequiredRoles.Contains(role);
            var type = directory.TypeAt(place, today);
            var isGrassrootsCommittee = OrganisationTypes.IsGrassroots(type) && !OrganisationTypes.IsCell(type);
            return isGrassrootsCommittee || type == OrganisationTypes.DirectSuperior;
        }
    }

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
