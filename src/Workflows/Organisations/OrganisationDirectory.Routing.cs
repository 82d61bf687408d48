namespace Procedures.Organisations;

public sealed partial class OrganisationDirectory
{
    /// <summary>
    /// Returns the organisation that <c>of</c> means for a case on a day. <c>sectional</c> is null where there is none, and <c>decider</c>
    /// is null until the competence table has named one. <c>above</c> is the next committee above the body that acted (or above the case's
    /// own organisation if none is given), skipping sectional and sub-grassroots committees. For the province, <c>above</c> is the province
    /// itself.
    /// </summary>
    public OrganisationId? Place(
        string of,
        OrganisationId caseOrganisation,
        DateOnly on,
        OrganisationId? actingBody = null,
        OrganisationId? decider = null
    ) =>
        of switch
        {
            "cell" => caseOrganisation,
            "sectional" => Nearest(caseOrganisation, on, OrganisationTypes.IsSectional),
            "grassroots" => Nearest(caseOrganisation, on, OrganisationTypes.IsGrassroots) ?? caseOrganisation,
            "above" => Above(actingBody ?? caseOrganisation, on),
            "decider" => decider,
            // the type of a commune has changed with the law, but it has always been directly under the province
            Places.Commune => AncestorsAt(caseOrganisation, on)
                .Prepend(caseOrganisation)
                .LastOrDefault(place => place != Root, Root),
            "province" => Root,
            // these places can be resolved only from the case's own data
            Places.Former or Places.Handler => null,
            _ when Places.IsPath(of) => null,
            _ => throw new ArgumentException($"'{of}' is not a valid place in a case."),
        };

    /// <summary>
    /// Returns the organisation in which a post is looked up for a case. This is the <see cref="Place"/>, except that a
    /// grassroots cell has no inspection commission: its inspection posts are those of the committee above it.
    /// </summary>
    public OrganisationId? PlaceOfPost(string role, string of, OrganisationId caseOrganisation, DateOnly on) =>
        of == Places.Grassroots && Roles.IsInspection(role)
            ? CommissionOf(Place(of, caseOrganisation, on)!.Value, on)
            : Place(of, caseOrganisation, on);

    /// <summary>
    /// Returns the organisation whose inspection commission is responsible for this one. A cell has no commission of its own.
    /// </summary>
    internal OrganisationId CommissionOf(OrganisationId organisation, DateOnly on) =>
        Nearest(organisation, on, type => Roles.ListForType(type).Contains(Roles.InspectionHead)) ?? Root;

    /// <summary>
    /// Returns who gets the work of a post on a day. It tries, in order: the holders who are present; the substitutes that they named; the
    /// role's chain at the same organisation; and, on behalf, the organisation officer of the grassroots organisation, of each committee
    /// above, and of the province. For inspection posts, the inspection officers and the secretary replace the organisation officer. People
    /// in <paramref name="excluding"/> (the person concerned) never get the work. The last resort is an administrator.
    /// The result is empty if even that person is missing or excluded.
    /// </summary>
    public ImmutableArray<Holder> Holders(
        string role,
        OrganisationId organisation,
        DateOnly on,
        IReadOnlySet<PersonId>? excluding = null
    ) => Route(role, organisation, on, excluding, restricted: false);

    /// <summary>
    /// Returns who signs for a post on a day: its holder, or else a deputy in the same organisation; null if nobody can. A substitute does
    /// the work of an absent holder, but does not have the post, and so does not sign.
    /// </summary>
    public Holder? Signer(string role, OrganisationId organisation, DateOnly on) =>
        Signer(role, organisation, on, excluding: null);

    internal Holder? Signer(string role, OrganisationId organisation, DateOnly on, IReadOnlySet<PersonId>? excluding) =>
        Route(role, organisation, on, excluding, restricted: true)
            .FirstOrDefault(holder => holder.How != Holder.OnBehalf && holder.Organisation == organisation);

    /// <param name="restricted">the work is restricted, so it goes to no substitute and to no administrator</param>
    internal ImmutableArray<Holder> Route(
        string role,
        OrganisationId organisation,
        DateOnly on,
        IReadOnlySet<PersonId>? excluding,
        bool restricted
    )
    {
        var holders = AvailableHolders(role, role, organisation, on, excluding, restricted, out var absentHolder);
        if (!holders.IsEmpty)
            return holders;
        foreach (var next in Roles.StandInChainOf(role))
        {
            var standIns = AvailableHolders(role, next, organisation, on, excluding, restricted, out _);
            if (!standIns.IsEmpty)
                return absentHolder is null
                    ? standIns
                    : [.. standIns.Select(holder => holder with { For = absentHolder })];
        }
        return RouteOnBehalf(Roles.OnBehalfChainOf(role), organisation, on, excluding, restricted, absentHolder);
    }

    private ImmutableArray<Holder> RouteOnBehalf(
        ImmutableArray<string> officers,
        OrganisationId organisation,
        DateOnly on,
        IReadOnlySet<PersonId>? excluding,
        bool restricted,
        PersonId? absentHolder
    )
    {
        var start = Place("grassroots", organisation, on)!.Value;
        foreach (var place in AncestorsAt(start, on).Prepend(start))
        {
            foreach (var officer in officers)
            {
                var found = AvailableHolders(officers[0], officer, place, on, excluding, restricted, out _);
                if (!found.IsEmpty)
                    return [.. found.Select(holder => holder with { How = Holder.OnBehalf, For = absentHolder })];
            }
        }
        // Everybody up to the province is away without a substitute, or has no account. The task goes to a provincial
        // officer, so that it still has an assignee.
        IEnumerable<string> fallbackRoles = officers.Contains(Roles.OrganisationOfficer)
            ?
            [
                Roles.ProvincialOrganisationOfficer,
                Roles.ProvincialOrganisationHead,
                Roles.OrganisationOfficer,
                Roles.OrganisationHead,
            ]
            : officers;
        return
        [
            .. fallbackRoles
                .Append(restricted ? Roles.CommitteeSecretary : Roles.Administrator)
                .SelectMany(role => PostAt(Root, role, on))
                .Where(post => excluding?.Contains(post.Person) != true)
                .Take(1)
                .Select(post => new Holder(
                    post.Person,
                    post.Name,
                    post.Role,
                    post.Organisation,
                    Holder.OnBehalf,
                    absentHolder
                )),
        ];
    }

    // absentHolder: the first holder of the post who cannot act, so that a deputy's task can say whom the deputy
    // replaces
    private ImmutableArray<Holder> AvailableHolders(
        string wantedRole,
        string role,
        OrganisationId organisation,
        DateOnly on,
        IReadOnlySet<PersonId>? excluding,
        bool restricted,
        out PersonId? absentHolder
    )
    {
        absentHolder = null;
        var present = ImmutableArray.CreateBuilder<Holder>();
        var substitutes = ImmutableArray.CreateBuilder<Holder>();
        foreach (var post in PostAt(organisation, role, on))
        {
            if (post.OnPaper || excluding?.Contains(post.Person) == true)
            {
                absentHolder ??= post.Person;
                continue;
            }
            if (!IsAbsent(post.Person, on))
            {
                present.Add(
                    new Holder(post.Person, post.Name, role, organisation, AssignmentReasonOf(wantedRole, role))
                );
                continue;
            }
            absentHolder ??= post.Person;
            if (!restricted && SubstituteOf(post.Person, on, excluding) is { } substitute)
                substitutes.Add(
                    new Holder(
                        substitute,
                        NameOf(substitute) ?? $"#{substitute}",
                        role,
                        organisation,
                        Holder.AsSubstitute,
                        post.Person
                    )
                );
        }
        return present.Count > 0 ? present.ToImmutable() : substitutes.ToImmutable();
    }

    private string AssignmentReasonOf(string wantedRole, string held) =>
        wantedRole == held || Roles.IsSamePost(held, wantedRole) ? Holder.AsHolder
        : Roles.IsDeputyOf(held, wantedRole) ? Holder.AsDeputy
        : Holder.OnBehalf;

    /// <summary>
    /// Returns who acts for an absent person, or null. If the substitute is away too, the work goes to that person's substitute, and so on.
    /// Each person is tried once.
    /// </summary>
    public PersonId? SubstituteOf(PersonId person, DateOnly on, IReadOnlySet<PersonId>? excluding = null)
    {
        var visited = new HashSet<PersonId> { person };
        var at = person;
        while (AbsenceOf(at, on) is { Substitute: { } next } absence && !HasLostSubstitute(absence, on))
        {
            if (!visited.Add(next) || excluding?.Contains(next) == true)
                return null;
            if (!IsAbsent(next, on))
                return next;
            at = next;
        }
        return null;
    }

    /// <summary>A substitution ends when the substitute has lost all the posts that they held when they were named.</summary>
    public bool HasLostSubstitute(Absence absence, DateOnly on) =>
        absence.Substitute is { } substitute && HasLostAllPosts(AllPostsOf(substitute), absence, on);

    /// <summary>Returns the absences that would lose their substitute if this post ended on <paramref name="last"/>.</summary>
    public IEnumerable<Absence> SubstitutionsEndingWith(Position post, DateOnly last, DateOnly today)
    {
        var after = AllPostsOf(post.Person).Replace(post, post with { To = last });
        return AllAbsences.Where(absence =>
            absence.Substitute == post.Person
            && absence.To >= today
            && !HasLostSubstitute(absence, absence.To)
            && HasLostAllPosts(after, absence, absence.To)
        );
    }

    private static bool HasLostAllPosts(ImmutableArray<Position> substitutePosts, Absence absence, DateOnly on)
    {
        var postsWhenNamed = substitutePosts.Where(post =>
            absence.SubstitutePosts?.Contains(post.Id) ?? post.Covers(absence.From)
        );
        return postsWhenNamed.Any() && postsWhenNamed.All(post => post.To < on && !IsRenewed(post));

        bool IsRenewed(Position ended) =>
            substitutePosts.Any(post =>
                post.Covers(on) && post.Role == ended.Role && post.Organisation == ended.Organisation
            );
    }

    /// <summary>Who holds a post of an organisation on that day, present or not.</summary>
    public IEnumerable<Position> PostAt(OrganisationId organisation, string role, DateOnly on) =>
        posts.TryGetValue((organisation, role), out var held) ? held.Where(post => post.Covers(on)) : [];

    private OrganisationId? Nearest(OrganisationId from, DateOnly on, Func<string, bool> wanted)
    {
        for (OrganisationId? at = from; at is { } current; at = ParentAt(current, on))
            if (wanted(TypeAt(current, on)))
                return current;
        return null;
    }

    private OrganisationId Above(OrganisationId actingBody, DateOnly on)
    {
        for (var at = ParentAt(actingBody, on); at is { } current; at = ParentAt(current, on))
            if (!OrganisationTypes.IsSectional(TypeAt(current, on)))
                return current;
        return Root;
    }
}
