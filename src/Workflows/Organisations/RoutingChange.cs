namespace Procedures.Organisations;

/// <summary>A change after which open work may have to be re-routed, with the reason in words.</summary>
/// <param name="Kind">Determines where to look for the affected work.</param>
/// <param name="Organisation">The organisation whose posts or place changed; null for
/// <see cref="RoutingChangeKind.Presence"/>.</param>
/// <param name="People">
/// The people who had the work before: the holders of the organisation's posts, or the person concerned, and their substitutes.
/// </param>
public sealed record RoutingChange(
    RoutingChangeKind Kind,
    OrganisationId? Organisation,
    ImmutableArray<PersonId> People,
    Text Reason
)
{
    /// <summary>
    /// Compares the routing on two days or in two versions of the directory. Finds posts that changed hands, absences that began or ended,
    /// and organisations with a new parent or type. If changed organisations are below one another, only the highest is returned.
    /// </summary>
    public static ImmutableArray<RoutingChange> Between(
        OrganisationDirectory before,
        DateOnly beforeDay,
        OrganisationDirectory after,
        DateOnly afterDay
    ) => new RoutingComparison(before, beforeDay, after, afterDay).FindChanges();
}

public enum RoutingChangeKind
{
    /// <summary>The organisation's posts: work that its people have, and work below it that has or needs a stand-in.</summary>
    Posts,

    /// <summary>The organisation's place in the tree, its type or its flags: all open work below it.</summary>
    Place,

    /// <summary>A person is away or back: work of cases that name the person.</summary>
    Presence,

    /// <summary>A member belongs to another cell: the cases about the member.</summary>
    Member,

    /// <summary>A member has left a cell: its open cases.</summary>
    Roll,

    /// <summary>A death was noted or undone: all cases about the person.</summary>
    Life,

    /// <summary>The first of two people is the same as the second: all cases about the first.</summary>
    Joined,

    /// <summary>The details of a person, or the name of an organisation: the cases that have a copy. The reason is the former name.</summary>
    Details,
}

/// <summary>One comparison of two (directory, day) pairs.</summary>
internal sealed class RoutingComparison(
    OrganisationDirectory before,
    DateOnly on,
    OrganisationDirectory after,
    DateOnly then
)
{
    public ImmutableArray<RoutingChange> FindChanges() =>
        [.. FindPlaceChanges(), .. FindPostChanges(), .. FindPresenceChanges(), .. FindRenames()];

    private IEnumerable<RoutingChange> FindRenames() =>
        from organisation in after.All
        let former = before.Find(organisation.Id)?.Name
        where former is not null && former != organisation.Name
        select new RoutingChange(RoutingChangeKind.Details, organisation.Id, [], new(former));

    private IEnumerable<RoutingChange> FindPlaceChanges()
    {
        var changed = after
            .All.Where(organisation => before.Find(organisation.Id) is not null && HasAnotherPlace(organisation.Id))
            .Select(organisation => organisation.Id)
            .ToHashSet();
        foreach (var id in changed.Order())
            if (!after.AncestorsAt(id, then).Any(changed.Contains))
                yield return new(RoutingChangeKind.Place, id, [], DescribePlaceChange(id));
    }

    private bool HasAnotherPlace(OrganisationId id) =>
        before.ParentAt(id, on) != after.ParentAt(id, then)
        || before.TypeAt(id, on) != after.TypeAt(id, then)
        || before.SuccessorAt(id, on) != after.SuccessorAt(id, then)
        || before.IsProvinceOutsideSystem(id, on) != after.IsProvinceOutsideSystem(id, then)
        || OrganisationFlags.All.Any(flag => before.HasFlag(id, flag, on) != after.HasFlag(id, flag, then));

    private Text DescribePlaceChange(OrganisationId id)
    {
        var organisation = after.Get(id);
        var type = after.TypeAt(id, then);
        var parent = after.ParentAt(id, then);
        if (after.SuccessorAt(id, then) is { } successor && before.SuccessorAt(id, on) != successor)
            return new(
                $"{organisation.Name} đã sáp nhập vào {after.NameOf(successor)}, ngày cuối {organisation.Dissolved!.Value.Print()}.",
                $"{organisation.NameEn} was merged into {after.LabelOf(successor).En}; its last day was {organisation.Dissolved!.Value.Print()}."
            );
        if (before.ParentAt(id, on) != parent && parent is { } above)
            return new(
                $"{organisation.Name} nay trực thuộc {after.NameOf(above)}, từ {organisation.Parents.RowAt(then)!.From.Print()}.",
                $"{organisation.NameEn} reports to {after.LabelOf(above).En} from "
                    + $"{organisation.Parents.RowAt(then)!.From.Print()}."
            );
        if (before.TypeAt(id, on) != type)
            return new(
                $"{organisation.Name} nay là {OrganisationTypes.NameOf(type).LowerFirst()}, từ {organisation.Types.RowAt(then)!.From.Print()}.",
                $"{organisation.NameEn} is a {OrganisationTypes.LabelOf(type).En.LowerFirst()} from {organisation.Types.RowAt(then)!.From.Print()}."
            );
        return new(
            $"{organisation.Name} có thay đổi về thẩm quyền từ {then.Print()}.",
            $"The powers of {organisation.NameEn} changed on {then.Print()}."
        );
    }

    private IEnumerable<RoutingChange> FindPostChanges()
    {
        var oldPosts = HoldersOn(before, on);
        var newPosts = HoldersOn(after, then);
        foreach (var id in oldPosts.Select(group => group.Key).Union(newPosts.Select(group => group.Key)).Order())
        {
            if (oldPosts[id].SequenceEqual(newPosts[id]))
                continue;
            var oldHolders = Sort(oldPosts[id]);
            var newHolders = Sort(newPosts[id]);
            if (oldHolders.SequenceEqual(newHolders))
                continue;
            var words = DescribePostChanges(oldHolders, newHolders).ToArray();
            yield return new(
                RoutingChangeKind.Posts,
                id,
                [
                    .. oldHolders
                        .SelectMany(holder => new[] { holder.Person, holder.Substitute })
                        .OfType<PersonId>()
                        .Distinct(),
                ],
                Join(words)
            );
        }
    }

    private sealed record PostHolder(string Role, PersonId Person, bool OnPaper, bool Away, PersonId? Substitute)
    {
        public (string, PersonId) Key => (Role, Person);
    }

    private static PostHolder[] Sort(IEnumerable<PostHolder> holders) =>
        [.. holders.OrderBy(holder => holder.Role, StringComparer.Ordinal).ThenBy(holder => holder.Person)];

    private static ILookup<OrganisationId, PostHolder> HoldersOn(OrganisationDirectory directory, DateOnly day) =>
        directory
            .AllPosts.Where(post => post.Covers(day))
            .ToLookup(
                post => post.Organisation,
                post => new PostHolder(
                    post.Role,
                    post.Person,
                    post.OnPaper,
                    directory.IsAbsent(post.Person, day),
                    directory.IsAbsent(post.Person, day) ? directory.SubstituteOf(post.Person, day) : null
                )
            );

    private IEnumerable<Text> DescribePostChanges(PostHolder[] oldHolders, PostHolder[] newHolders)
    {
        foreach (var leaver in oldHolders.ExceptBy(newHolders.Select(holder => holder.Key), holder => holder.Key))
            yield return new(
                $"Đồng chí {NameOf(leaver.Person)} thôi giữ chức danh {after.Roles.NameOf(leaver.Role).LowerFirst()}.",
                $"{NameOf(leaver.Person)} no longer holds the post of {after.Roles.LabelOf(leaver.Role).En.LowerFirst()}."
            );
        foreach (var newcomer in newHolders.ExceptBy(oldHolders.Select(holder => holder.Key), holder => holder.Key))
            yield return new(
                $"Đồng chí {NameOf(newcomer.Person)} giữ chức danh {after.Roles.NameOf(newcomer.Role).LowerFirst()}.",
                $"{NameOf(newcomer.Person)} holds the post of {after.Roles.LabelOf(newcomer.Role).En.LowerFirst()}."
            );
        foreach (
            var holder in newHolders
                .Where(holder => oldHolders.Any(before => before.Key == holder.Key && before.OnPaper != holder.OnPaper))
                .DistinctBy(holder => holder.Person)
        )
            yield return holder.OnPaper
                ? new(
                    $"Đồng chí {NameOf(holder.Person)} không dùng máy.",
                    $"{NameOf(holder.Person)} now works on paper."
                )
                : new(
                    $"Đồng chí {NameOf(holder.Person)} nay dùng máy.",
                    $"{NameOf(holder.Person)} no longer works on paper."
                );
        foreach (
            var holder in newHolders
                .IntersectBy(oldHolders.Select(holder => holder.Person), holder => holder.Person)
                .DistinctBy(holder => holder.Person)
        )
            if (DescribePresenceChange(holder.Person) is { } words)
                yield return words;
    }

    private IEnumerable<RoutingChange> FindPresenceChanges()
    {
        foreach (var person in before.AbsentAt(on).Union(after.AbsentAt(then)).Order())
            if (DescribePresenceChange(person) is { } words)
                yield return new(
                    RoutingChangeKind.Presence,
                    null,
                    [.. new[] { person, before.SubstituteOf(person, on) }.OfType<PersonId>()],
                    words
                );
    }

    /// <summary>Describes how a person's presence changed: away, back, or with another substitute. Null if nothing changed.</summary>
    private Text? DescribePresenceChange(PersonId person)
    {
        var wasAbsent = before.IsAbsent(person, on);
        var absence = after.AbsenceOf(person, then);
        var oldSubstitute = wasAbsent ? before.SubstituteOf(person, on) : null;
        var newSubstitute = absence is null ? null : after.SubstituteOf(person, then);
        return (wasAbsent, absence, oldSubstitute == newSubstitute) switch
        {
            (false, null, _) or (true, not null, true) => null,
            (true, null, _) => new($"Đồng chí {NameOf(person)} trở lại làm việc.", $"{NameOf(person)} is back."),
            (false, { } away, _) when newSubstitute is { } substitute => new(
                $"Đồng chí {NameOf(person)} vắng mặt từ {away.From.Print()} đến {away.To.Print()}, đồng chí {NameOf(substitute)} làm thay.",
                $"{NameOf(person)} is away from {away.From.Print()} to {away.To.Print()}; {NameOf(substitute)} is "
                    + "covering."
            ),
            (false, { } away, _) => new(
                $"Đồng chí {NameOf(person)} vắng mặt từ {away.From.Print()} đến {away.To.Print()}.",
                $"{NameOf(person)} is away from {away.From.Print()} to {away.To.Print()}."
            ),
            _ when newSubstitute is { } other => new(
                $"Đồng chí {NameOf(other)} làm thay đồng chí {NameOf(person)} đang vắng mặt.",
                $"{NameOf(other)} is covering for {NameOf(person)}, who is away."
            ),
            _ => new(
                $"Không còn người làm thay đồng chí {NameOf(person)} đang vắng mặt.",
                $"{NameOf(person)} is away and no longer has cover."
            ),
        };
    }

    private string NameOf(PersonId person) => after.NameOf(person) ?? before.NameOf(person) ?? $"#{person}";

    private static Text Join(IReadOnlyCollection<Text> sentences) =>
        new(
            string.Join(' ', sentences.Select(text => text.Vi).Distinct()),
            string.Join(' ', sentences.Select(text => text.En).Distinct())
        );
}
