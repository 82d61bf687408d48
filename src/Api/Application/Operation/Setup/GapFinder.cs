using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Compares what procedures need with what the office has entered.</summary>
/// <param name="hasEmail">for each person with an enabled account, whether they have an email address</param>
/// <param name="unconfirmed">the people whose accounts cannot open restricted work</param>
internal sealed class GapFinder(
    UnitNeeds needs,
    ReferenceData referenceData,
    Dictionary<PersonId, bool> hasEmail,
    HashSet<PersonId> unconfirmed,
    DateOnly day
)
{
    private const int MaxNames = 3;

    private readonly OrganisationDirectory directory = referenceData.Directory;

    /// <summary>Returns every gap. Those that block cases come first.</summary>
    public Gap[] FindAll()
    {
        var posts = needs
            .Posts.Keys.Select(post => new NeededPost(
                post.Organisation,
                post.Role,
                directory.Holders(post.Role, post.Organisation, day)
            ))
            .ToArray();
        Gap[] found =
        [
            .. MissingRules(),
            .. EmptyBodies(),
            .. VacantPosts(posts),
            .. MissingAccounts(posts),
            .. MissingAddresses(posts),
            .. MissingConfirmations(posts),
        ];
        return [.. found.OrderByDescending(gap => gap.Kind.Blocks)];
    }

    private IEnumerable<Gap> MissingRules() =>
        from need in needs.Rules
        where !referenceData.Rules.TryAt(need.Key, day, out _, referenceData.Province)
        let sentence = new Text(
            $"Quy định “{need.Key}” chưa có giá trị cho ngày {day.Print()}. Cần cho: {need.Value.Name.Vi}.",
            $"The rule “{need.Key}” has no value for {day.Print()}. Needed for: {need.Value.Name.En}."
        )
        select new Gap(GapKind.Rule, directory.Root, sentence, $"/rules/rule/{Uri.EscapeDataString(need.Key)}");

    private IEnumerable<Gap> EmptyBodies() =>
        from need in needs.VotingBodies
        let place = need.Key.Organisation
        where directory.Body(place, need.Key.Body, day).IsEmpty
        let body = directory.Bodies.Find(need.Key.Body)!
        let sentence = new Text(
            $"{body.Vi} {directory.NameOf(place)} chưa có ủy viên. Cần cho: {need.Value.Name.Vi}.",
            $"{body.Name.En}, {directory.LabelOf(place).En}: no members. Needed for: {need.Value.Name.En}."
        )
        orderby place == directory.Root, place
        select new Gap(GapKind.Body, UnitOf(place), sentence, $"/organisations/{place}/bodies?open=add&body={body.Id}");

    /// <summary>A post for which a colleague of the same organisation steps in, such as a cell's teller, is no gap.</summary>
    private IEnumerable<Gap> VacantPosts(NeededPost[] posts) =>
        from post in posts
        where !directory.PostAt(post.Organisation, post.Role, day).Any()
        where post.HasNobody || post.Holders.All(holder => holder.Organisation != post.Organisation)
        group post by post.Organisation into vacant
        orderby vacant.Key
        select VacanciesAt(vacant.Key, [.. vacant]);

    private Gap VacanciesAt(OrganisationId place, NeededPost[] posts)
    {
        var hasNobody = posts.Any(post => post.HasNobody);
        Text effect = hasNobody
            ? new("Chưa có cán bộ nào nhận việc thay.", "No official is available to take over the tasks.")
            : new("Cán bộ cấp trên phải làm thay.", "A higher-level official will have to handle the tasks.");
        return new(
            hasNobody ? GapKind.Post : GapKind.PostWithStandIn,
            UnitOf(place),
            new(
                $"{directory.NameOf(place)} chưa có: {Names(Language.Vietnamese)}. {effect.Vi}",
                $"{directory.LabelOf(place).En} is missing: {Names(Language.English)}. {effect.En}"
            ),
            $"/administration/posts/unit?organisation={place}"
        );

        string Names(Language language) =>
            string.Join(", ", posts.Select(post => directory.Roles.LabelOf(post.Role).In(language)));
    }

    private IEnumerable<Gap> MissingAccounts(NeededPost[] posts)
    {
        var withoutAccount = posts.Where(post => !post.Holders.Any(holder => hasEmail.ContainsKey(holder.Person)));
        return GapsByUnit(
            GapKind.Account,
            withoutAccount.SelectMany(post => post.Holders),
            new("Sẽ nhận việc nhưng chưa có tài khoản đang mở", "Will be assigned tasks but cannot sign in"),
            unit => $"/administration/posts?organisation={unit}"
        );
    }

    /// <summary>
    /// This gap is computed from the procedures in use, so it does not reveal whether a restricted task is waiting.
    /// </summary>
    private IEnumerable<Gap> MissingConfirmations(NeededPost[] posts) =>
        GapsByUnit(
            GapKind.Confirmation,
            from post in posts
            where needs.RestrictedPosts.Contains((post.Organisation, post.Role))
            let withAccount = post.Holders.Where(holder => hasEmail.ContainsKey(holder.Person))
            where withAccount.All(holder => unconfirmed.Contains(holder.Person))
            from holder in withAccount
            select holder,
            new(
                "Sẽ nhận việc hạn chế nhưng không thấy việc đó, vì tài khoản chưa được xác nhận",
                "Will be assigned restricted tasks but cannot see them, because the account is unconfirmed"
            ),
            unit => $"/administration/posts?organisation={unit}&state={PostQueries.Unconfirmed}"
        );

    private IEnumerable<Gap> MissingAddresses(NeededPost[] posts) =>
        GapsByUnit(
            GapKind.Address,
            posts
                .SelectMany(post => post.Holders)
                .Where(holder => hasEmail.TryGetValue(holder.Person, out var hasAddress) && !hasAddress),
            new("Chưa có địa chỉ thư để nhận nhắc việc", "No email address for reminders"),
            unit => $"/administration/contacts?organisation={unit}&state=missing"
        );

    private IEnumerable<Gap> GapsByUnit(
        GapKind kind,
        IEnumerable<Holder> people,
        Text problem,
        Func<OrganisationId, string> pageOf
    )
    {
        foreach (var unit in people.DistinctBy(holder => holder.Person).GroupBy(holder => UnitOf(holder.Organisation)))
        {
            var names = string.Join(", ", unit.Take(MaxNames).Select(holder => holder.Name));
            var more = unit.Count() - MaxNames;
            Text moreText = more > 0 ? new($" và {more} đồng chí khác", $" and {more} more") : new("", "");
            yield return new(
                kind,
                unit.Key,
                new($"{problem.Vi}: {names}{moreText.Vi}.", $"{problem.En}: {names}{moreText.En}."),
                pageOf(unit.Key)
            );
        }
    }

    private OrganisationId UnitOf(OrganisationId place) => RolloutSwitches.UnitOf(place, directory, day);

    /// <param name="Holders">who would get its work</param>
    private sealed record NeededPost(OrganisationId Organisation, string Role, ImmutableArray<Holder> Holders)
    {
        /// <summary>No official would get the work. Such work is assigned to the administrator.</summary>
        public bool HasNobody => Holders.All(holder => holder.Role == Roles.Administrator);
    }
}
