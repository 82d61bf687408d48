using System.Text;

namespace Procedures.Organisations;

/// <summary>
/// The whole tree of a province with its posts, absences and bodies. It is immutable and can be queried for any day. It is built once from
/// rows and replaced as a whole when its version changes. It does not contain the members of the register.
/// </summary>
public sealed partial class OrganisationDirectory
{
    private readonly Dictionary<OrganisationId, Organisation> organisations;
    private readonly Dictionary<OrganisationId, Text> labels;
    private readonly Dictionary<OrganisationId, ImmutableArray<OrganisationId>> childrenOfAnyDate;
    private readonly Dictionary<(OrganisationId, string), ImmutableArray<Position>> posts;
    private readonly Dictionary<PersonId, ImmutableArray<Position>> postsOfPerson;
    private readonly Dictionary<PersonId, ImmutableArray<Absence>> absences;
    private readonly Dictionary<(OrganisationId, string), ImmutableArray<BodyMember>> bodies;
    private readonly Dictionary<PersonId, string> names = [];
    private readonly Lazy<ILookup<PersonId, BodyMember>> seatsOfPerson;
    private readonly ILookup<OrganisationId, Organisation> predecessors;
    private readonly Organisation[] everStandalone;
    private readonly Recent<(OrganisationId, DateOnly), string> paths;

    /// <summary>
    /// Throws for two organisations with one id, a parent that does not exist, several roots, and a cycle on any day when a parent changes.
    /// </summary>
    /// <param name="known">the kinds of posts and bodies; null: those that the program ships with</param>
    public OrganisationDirectory(
        long version,
        IEnumerable<Organisation> organisations,
        IEnumerable<Position> positions,
        IEnumerable<Absence> absences,
        IEnumerable<BodyMember> bodyMembers,
        PostBook? known = null
    )
    {
        Version = version;
        Known = known ?? PostBook.Shipped;
        var all = organisations.ToArray();
        paths = new(Math.Max(256, 4 * all.Length), BuildPath);
        this.organisations = all.ToDictionary(organisation => organisation.Id);
        labels = all.ToDictionary(
            organisation => organisation.Id,
            organisation => new Text(organisation.Name, organisation.NameEn)
        );
        childrenOfAnyDate = all.SelectMany(organisation =>
                organisation
                    .Parents.Where(row => row.Value is not null)
                    .Select(row => (Parent: row.Value!.Value, Child: organisation.Id))
                    .Distinct()
            )
            .GroupBy(link => link.Parent, link => link.Child)
            .ToDictionary(group => group.Key, group => group.Order().ToImmutableArray());
        predecessors = all.Where(organisation => organisation.Successor is not null)
            .ToLookup(organisation => organisation.Successor!.Value);
        everStandalone = Array.FindAll(all, organisation =>
            organisation.Flags.Any(flag => flag.Value == OrganisationFlags.Standalone)
        );
        var held = positions.OrderBy(post => post.Id).ToArray();
        posts = held.GroupBy(post => (post.Organisation, post.Role))
            .ToDictionary(group => group.Key, group => group.ToImmutableArray());
        postsOfPerson = held.GroupBy(post => post.Person)
            .ToDictionary(group => group.Key, group => group.ToImmutableArray());
        var away = absences.OrderBy(absence => absence.From).ToArray();
        this.absences = away.GroupBy(absence => absence.Person)
            .ToDictionary(group => group.Key, group => group.ToImmutableArray());
        var seats = bodyMembers.ToArray();
        bodies = seats
            .GroupBy(seat => (seat.Organisation, seat.Body))
            .ToDictionary(group => group.Key, group => group.ToImmutableArray());
        seatsOfPerson = new(() => seats.ToLookup(seat => seat.Person));

        foreach (var post in held)
            names[post.Person] = post.Name;
        foreach (var seat in seats)
            names.TryAdd(seat.Person, seat.Name);
        foreach (var absence in away)
            if (absence is { Substitute: { } substitute, SubstituteName: { } name })
                names.TryAdd(substitute, name);

        Root = RootOf(all);
        ThrowIfCyclic(all);
    }

    /// <summary>Changes whenever any row behind the directory changes. Facts that were read from the directory carry this version.</summary>
    public long Version { get; }

    /// <summary>The province.</summary>
    public OrganisationId Root { get; }

    /// <summary>The kinds of posts and bodies.</summary>
    public PostBook Known { get; }
    public Roles Roles => Known.Roles;
    public Bodies Bodies => Known.Bodies;

    /// <summary>The holders of posts who cannot sign in.</summary>
    public IReadOnlySet<PersonId> WithoutAccount { get; init; } = ImmutableHashSet<PersonId>.Empty;

    public IEnumerable<Organisation> All =>
        field ??= organisations.Values.OrderBy(organisation => organisation.Id).ToImmutableArray();

    public Organisation? Find(OrganisationId id) => organisations.GetValueOrDefault(id);

    /// <summary>Returns an organisation that must exist. Throws for an unknown id.</summary>
    public Organisation Get(OrganisationId id) =>
        Find(id) ?? throw new KeyNotFoundException($"No organisation has the id {id}.");

    /// <summary>The name shown; an unknown organisation shows as its number.</summary>
    public Text LabelOf(OrganisationId id) => labels.GetValueOrDefault(id) ?? new($"#{id}", $"#{id}");

    public string NameOf(OrganisationId id) => LabelOf(id).Vi;

    public string TypeAt(OrganisationId id, DateOnly on) => Get(id).TypeAt(on);

    /// <summary>
    /// Checks whether an organisation has a flag on a day. Whether it has no standing committee is derived from its seats. The stored flag
    /// is used for that only if no members of the committee were entered.
    /// </summary>
    public bool HasFlag(OrganisationId id, string flag, DateOnly on) =>
        flag == OrganisationFlags.NoStandingCommittee && HasSeats(id, Bodies.FullCommittee, on)
            ? !HasSeats(id, Bodies.StandingCommittee, on)
            : Find(id)?.HasFlag(flag, on) ?? false;

    /// <summary>Returns the body that acts for the named one. Where there is no standing committee, the full committee acts for it.</summary>
    public string ActingBody(OrganisationId id, string body, DateOnly on) =>
        body == Bodies.StandingCommittee && HasFlag(id, OrganisationFlags.NoStandingCommittee, on)
            ? Bodies.FullCommittee
            : body;

    public OrganisationId? ParentAt(OrganisationId id, DateOnly on) => Get(id).Parents.RowAt(on)?.Value;

    /// <summary>The organisations above, nearest first, the province last.</summary>
    public IReadOnlyList<OrganisationId> AncestorsAt(OrganisationId id, DateOnly on)
    {
        var above = new List<OrganisationId>(5);
        for (var parent = ParentAt(id, on); parent is { } current; parent = ParentAt(current, on))
            above.Add(current);
        return above;
    }

    /// <summary>Returns the path from the province down to the organisation: <c>/1/12/345/</c>. It is a prefix of all paths below.</summary>
    public string PathAt(OrganisationId id, DateOnly on) => paths.Get((id, on));

    private string BuildPath((OrganisationId Id, DateOnly On) key)
    {
        var path = new StringBuilder("/");
        foreach (var step in AncestorsAt(key.Id, key.On).Reverse().Append(key.Id))
            path.Append(CultureInfo.InvariantCulture, $"{step.Value}/");
        return path.ToString();
    }

    /// <summary>
    /// Returns the prefix of the paths of an organisation and all below it: its own path, or <see cref="Everywhere"/> for the province.
    /// </summary>
    public string PathPrefixAt(OrganisationId id, DateOnly on) => id == Root ? Everywhere : PathAt(id, on);

    /// <summary>The prefix of every path.</summary>
    public const string Everywhere = "/";

    /// <summary>Returns the direct children on that day, ordered by id, without dissolved organisations.</summary>
    public IEnumerable<OrganisationId> ChildrenAt(OrganisationId id, DateOnly on) =>
        childrenOfAnyDate.TryGetValue(id, out var children)
            ? children.Where(child => ParentAt(child, on) == id && (Get(child).Dissolved is not { } end || on <= end))
            : [];

    /// <summary>The organisation and everything below it on that day, top first.</summary>
    public IEnumerable<OrganisationId> WithinAt(OrganisationId id, DateOnly on)
    {
        var open = new Stack<OrganisationId>([id]);
        while (open.TryPop(out var next))
        {
            yield return next;
            foreach (var child in ChildrenAt(next, on).Reverse())
                open.Push(child);
        }
    }

    /// <summary>Returns the organisation and everything below it on that day, including organisations that were dissolved by then.</summary>
    public IEnumerable<OrganisationId> EverWithinAt(OrganisationId id, DateOnly on)
    {
        var children = childrenOfAnyDate.GetValueOrDefault(id, []).Where(child => ParentAt(child, on) == id);
        return Find(id) is null ? [] : children.SelectMany(child => EverWithinAt(child, on)).Prepend(id);
    }

    /// <summary>Whether the organisation is the other one or is below it on that day.</summary>
    public bool IsWithin(OrganisationId id, OrganisationId ancestor, DateOnly on)
    {
        for (OrganisationId? at = id; at is { } current && Find(current) is not null; at = ParentAt(current, on))
            if (current == ancestor)
                return true;
        return false;
    }

    /// <summary>Who sits in a body on that day; empty when it has none.</summary>
    public ImmutableArray<BodyMember> Body(OrganisationId organisation, string body, DateOnly on) =>
        bodies.TryGetValue((organisation, body), out var members) ? [.. members.Where(seat => seat.Covers(on))] : [];

    /// <summary>Who sits in the committee that the organisation's congress elects.</summary>
    public ImmutableArray<BodyMember> Committee(OrganisationId organisation, DateOnly on) =>
        Body(
            organisation,
            OrganisationTypes.IsCell(TypeAt(organisation, on)) ? Bodies.CellCommittee : Bodies.FullCommittee,
            on
        );

    private bool HasSeats(OrganisationId organisation, string body, DateOnly on) =>
        bodies.TryGetValue((organisation, body), out var members) && members.Any(seat => seat.Covers(on));

    /// <summary>Returns the name of a person whom the directory knows from a post, a seat or an absence.</summary>
    public string? NameOf(PersonId person) => names.GetValueOrDefault(person);

    /// <summary>The posts a person holds on that day.</summary>
    public IEnumerable<Position> PostsOf(PersonId person, DateOnly on) =>
        postsOfPerson.TryGetValue(person, out var held) ? held.Where(post => post.Covers(on)) : [];

    /// <summary>The bodies in which a person sits on that day. The bodies of an organisation end with it.</summary>
    public IEnumerable<BodyMember> SeatsOf(PersonId person, DateOnly on) =>
        seatsOfPerson.Value[person].Where(seat => seat.Covers(on) && !HasEnded(seat.Organisation, on));

    /// <summary>The seats that a person has held, holds or will hold.</summary>
    public IEnumerable<BodyMember> AllSeatsOf(PersonId person) => seatsOfPerson.Value[person];

    private bool HasEnded(OrganisationId organisation, DateOnly on) => Find(organisation)?.Dissolved < on;

    public bool IsAbsent(PersonId person, DateOnly on) => AbsenceOf(person, on) is not null;

    /// <summary>The absence of a person that covers the day.</summary>
    public Absence? AbsenceOf(PersonId person, DateOnly on) =>
        AbsencesOf(person).FirstOrDefault(absence => absence.Covers(on));

    /// <summary>All absences of a person that are known, earliest first.</summary>
    public ImmutableArray<Absence> AbsencesOf(PersonId person) =>
        absences.TryGetValue(person, out var away) ? away : [];

    /// <summary>Who is away on that day.</summary>
    public IEnumerable<PersonId> AbsentAt(DateOnly on) =>
        absences.Where(away => away.Value.Any(absence => absence.Covers(on))).Select(away => away.Key);

    /// <summary>All posts a person has held, holds or will hold, in the order in which they were given.</summary>
    public ImmutableArray<Position> AllPostsOf(PersonId person) =>
        postsOfPerson.TryGetValue(person, out var held) ? held : [];

    /// <summary>The posts that a person held before a day, and does not hold on it.</summary>
    public ImmutableArray<(string Role, OrganisationId Organisation)> LostPostsOf(PersonId person, DateOnly on)
    {
        var all = AllPostsOf(person);
        if (!all.Any(post => post.To < on))
            return [];
        var ended = all.Where(post => post.To < on).Select(post => (post.Role, post.Organisation));
        var held = all.Where(post => post.Covers(on)).Select(post => (post.Role, post.Organisation));
        return [.. ended.Except(held)];
    }

    /// <summary>Every post of an organisation that was given to anybody.</summary>
    public IEnumerable<Position> AllPostsAt(OrganisationId organisation) =>
        Roles.All.SelectMany(role => AllPostsAt(organisation, role));

    internal ImmutableArray<Position> AllPostsAt(OrganisationId organisation, string role) =>
        posts.TryGetValue((organisation, role), out var held) ? held : [];

    /// <summary>Every post that was given to anybody.</summary>
    public IEnumerable<Position> AllPosts => postsOfPerson.Values.SelectMany(held => held);

    /// <summary>Every seat in a body of an organisation that was given to anybody.</summary>
    public IEnumerable<BodyMember> SeatsAt(OrganisationId organisation) =>
        Bodies.All.SelectMany(body => bodies.TryGetValue((organisation, body), out var seats) ? seats : []);

    /// <summary>Every absence that is known.</summary>
    public IEnumerable<Absence> AllAbsences => absences.Values.SelectMany(away => away);

    /// <summary>Every seat in a body that is known.</summary>
    public IEnumerable<BodyMember> AllSeats => bodies.Values.SelectMany(seats => seats);

    /// <summary>Returns the same tree with other kinds of posts and bodies.</summary>
    public OrganisationDirectory WithPostBook(PostBook postBook) =>
        postBook == Known
            ? this
            : new(Version, organisations.Values, AllPosts, AllAbsences, AllSeats, postBook)
            {
                WithoutAccount = WithoutAccount,
            };

    /// <summary>Returns the same tree with other posts or absences, as it will be after a change is stored.</summary>
    public OrganisationDirectory With(IEnumerable<Position>? posts = null, IEnumerable<Absence>? absences = null) =>
        new(Version, organisations.Values, posts ?? AllPosts, absences ?? AllAbsences, AllSeats, Known)
        {
            WithoutAccount = WithoutAccount,
        };

    /// <summary>Returns the same tree in which these organisations and posts replace those with the same ids.</summary>
    public OrganisationDirectory Replacing(
        IReadOnlyCollection<Organisation> changed,
        IReadOnlyCollection<Position> posts
    ) => With(new TreeChange([.. changed], [.. posts], []));

    /// <summary>Returns the tree after a change.</summary>
    public OrganisationDirectory With(TreeChange change)
    {
        var changedSeatKeys = change.Seats.Select(SeatKey).ToHashSet();
        var changedOrganisationIds = change.Organisations.Select(organisation => organisation.Id).ToHashSet();
        var changedPostIds = change.Posts.Select(post => post.Id).ToHashSet();
        return new(
            Version,
            organisations
                .Values.Where(organisation => !changedOrganisationIds.Contains(organisation.Id))
                .Concat(change.Organisations),
            AllPosts.Where(post => !changedPostIds.Contains(post.Id)).Concat(change.Posts),
            AllAbsences,
            AllSeats.Where(seat => !changedSeatKeys.Contains(SeatKey(seat))).Concat(change.Seats),
            Known
        )
        {
            WithoutAccount = WithoutAccount,
        };
    }

    private static (OrganisationId, string, PersonId, DateOnly) SeatKey(BodyMember seat) =>
        (seat.Organisation, seat.Body, seat.Person, seat.From);

    /// <summary>Returns the successor of an organisation that has ended by a day. Null if it still exists or has no successor.</summary>
    public OrganisationId? SuccessorAt(OrganisationId id, DateOnly on)
    {
        OrganisationId? successor = null;
        for (var steps = 0; steps < organisations.Count; steps++)
        {
            if (Find(successor ?? id) is not { Dissolved: { } end, Successor: { } next } || end >= on)
                break;
            successor = next;
        }
        return successor;
    }

    /// <summary>Returns the cells that have merged into a cell by a day, directly or through others.</summary>
    public IReadOnlyList<OrganisationId> MergedInto(OrganisationId cell, DateOnly on)
    {
        if (!predecessors.Contains(cell) || !OrganisationTypes.IsCell(TypeAt(cell, on)))
            return [];
        List<OrganisationId> cells = [cell];
        for (var next = 0; next < cells.Count; next++)
            foreach (var former in predecessors[cells[next]])
                if (former.Dissolved < on && !cells.Contains(former.Id))
                    cells.Add(former.Id);
        return cells[1..];
    }

    private static OrganisationId RootOf(Organisation[] all)
    {
        var roots = all.Where(organisation => organisation.Parents.All(row => row.Value is null))
            .Select(organisation => organisation.Id)
            .ToArray();
        return roots.Length == 1
            ? roots[0]
            : throw new ArgumentException(
                $"A directory needs exactly one organisation without a parent, found {roots.Length}."
            );
    }

    private void ThrowIfCyclic(Organisation[] all)
    {
        foreach (var organisation in all)
        {
            foreach (var row in organisation.Parents)
            {
                if (row.Value is { } parent && !organisations.ContainsKey(parent))
                    throw new ArgumentException(
                        $"The parent of organisation {organisation.Id}, {parent}, does not exist."
                    );
                var steps = 0;
                for (var at = row.Value; at is { } current; at = ParentAt(current, row.From))
                    if (current == organisation.Id || ++steps > organisations.Count)
                        throw new ArgumentException(
                            $"Organisation {organisation.Id} is its own ancestor on {row.From:yyyy-MM-dd}."
                        );
            }
        }
    }
}
