using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>The posts, accounts and email addresses that people get.</summary>
internal sealed record HandOuts(
    List<(PostHolder Post, string Name)> NewPosts,
    List<HandedOut> Accounts,
    List<(PostHolder Post, string Name)> NewAddresses,
    Func<PersonId, string?> StoredEmailOf
);

/// <summary>Checks whether posts and accounts may be given to many people, and collects the changes to write.</summary>
/// <param name="emails">the addresses that come with the rows</param>
internal sealed class HandingOutPlan(
    string method,
    UsersFound users,
    Dictionary<PersonId, string?> emails,
    UserChanges changes,
    AccessGuard guard,
    IReadOnlyDictionary<PersonId, string> hashes,
    Instant expiresAt
)
{
    private readonly OrganisationDirectory directory = changes.Directory;
    private readonly DateOnly today = guard.Today;
    private readonly HashSet<PersonId> handledPeople = [];

    public List<HandedOut> Accounts { get; } = [];
    public List<(PostHolder Post, string Name)> NewPosts { get; } = [];
    public List<(PostHolder Post, string Name)> NewAddresses { get; } = [];
    public List<string> UnchangedPeople { get; } = [];

    /// <summary>The accounts whose passwords go by email.</summary>
    public List<Account> ToMail { get; } = [];

    /// <summary>Whether one person's rows would still make only the changes that the approver has read.</summary>
    public bool IsStillAsApproved(IGrouping<PersonId, PostHolder> rows, HashSet<Text> approved)
    {
        if (!users.People.TryGetValue(rows.Key, out var person))
            return false;
        var newPosts = rows.Where(row => !AlreadyHoldsPost(row)).ToList();
        var getsAccount = !HasAccountToKeep(rows.Key);
        if (newPosts.Any(row => FaultOf(row) is not null))
            return false;
        if (getsAccount && method == HandOutMethods.Mail && EmailOf(rows.Key) is null)
            return false;
        var handOuts = new HandOuts(
            newPosts.ConvertAll(row => (row, person.Name)),
            getsAccount ? [ToHandedOut(rows.First(), userName: null)] : [],
            NewAddressOf(rows.First()),
            StoredEmailOf
        );
        return UserAccess.ChangeOf(method, handOuts, guard)?.Lines.All(approved.Contains) ?? true;
    }

    public async Task<Refusal?> BuildAsync(IReadOnlyCollection<PostHolder> rows)
    {
        if (rows.Any(row => !users.People.ContainsKey(row.Person)))
            return Refusals.NotFound;
        var withoutEmailCount = rows.Select(row => row.Person)
            .Distinct()
            .Count(person => !HasAccountToKeep(person) && EmailOf(person) is null);
        if (method == HandOutMethods.Mail && withoutEmailCount > 0)
            return new(
                "no-address",
                $"Có {withoutEmailCount} người không có thư điện tử; chọn phiếu in cho những người này.",
                $"{Plural.Format(withoutEmailCount, "person has", "people have")} no email address. Choose printed "
                    + "slips for them."
            );
        foreach (var row in rows.DistinctBy(row => (row.Person, row.Role, row.Organisation)))
        {
            if (await GivePostAsync(row) is { } refusal)
                return refusal;
            if (!handledPeople.Add(row.Person))
                continue;
            NewAddresses.AddRange(NewAddressOf(row));
            HandOut(row);
        }
        foreach (var (post, name) in NewAddresses)
            new ContactChange(post.Person, post.Email).WriteTo(changes, name);
        RequestRerouting();
        return null;
    }

    /// <summary>Whether the person has an account that is in use, or that was disabled on purpose.</summary>
    private bool HasAccountToKeep(PersonId person) =>
        users.Accounts.TryGetValue(person, out var account)
        && !users.ShutOut.Contains(person)
        && (!account.OneTime || account.Sub is not null || !account.Enabled && !WorksOnPaper(person));

    private string? EmailOf(PersonId person) => emails.GetValueOrDefault(person) ?? users.People[person].Email;

    private List<(PostHolder Post, string Name)> NewAddressOf(PostHolder row)
    {
        var person = users.People[row.Person];
        var email = EmailOf(row.Person);
        return email == person.Email ? [] : [(row with { Email = email }, person.Name)];
    }

    public string? StoredEmailOf(PersonId person) => users.People[person].Email;

    private bool WorksOnPaper(PersonId person) => directory.AllPostsOf(person).Any(post => post.OnPaper);

    private bool AlreadyHoldsPost(PostHolder row) =>
        directory.PostAt(row.Organisation, row.Role, today).Any(post => post.Person == row.Person);

    private HandedOut ToHandedOut(PostHolder row, string? userName)
    {
        var name = users.People[row.Person].Name;
        return new(
            row.Person,
            name,
            row.Role,
            row.Organisation,
            userName,
            Password: null,
            method == HandOutMethods.Mail ? EmailOf(row.Person) : null
        );
    }

    private Refusal? FaultOf(PostHolder row)
    {
        if (row.From > today)
            return Refusal.Invalid(
                "from",
                "Đề nghị ghi hôm nay hoặc một ngày đã qua.",
                "Enter today's date or an earlier one."
            );
        var (name, state, _) = users.People[row.Person];
        return PostRules.FaultOf(directory, row, name, state, today)
            ?? PostRules.FaultOf(directory, row, name, state, row.FirstDay(directory, today));
    }

    private async Task<Refusal?> GivePostAsync(PostHolder row)
    {
        if (AlreadyHoldsPost(row))
            return null;
        if (FaultOf(row) is { } fault)
            return fault;
        var name = users.People[row.Person].Name;
        var from = row.FirstDay(directory, today);
        NewPosts.Add((row, name));
        await changes.AssignPostAsync(row.Person, name, row.Role, row.Organisation, from);
        var userName = users.Accounts.GetValueOrDefault(row.Person)?.UserName;
        changes.Log(UserAudit.PostGiven, new(row.Person, name, userName, row.Role, row.Organisation, from));
        return null;
    }

    private void HandOut(PostHolder row)
    {
        var name = users.People[row.Person].Name;
        if (HasAccountToKeep(row.Person))
        {
            UnchangedPeople.Add(name);
            return;
        }
        var account = users.Accounts.GetValueOrDefault(row.Person);
        if (method == HandOutMethods.Paper)
        {
            changes.SetWorksOnPaper(row.Person, true);
            if (account is not null)
                changes.Put(account with { Enabled = false, Stamp = Credentials.NewStamp() });
            account = null;
        }
        else
        {
            if (WorksOnPaper(row.Person))
                changes.SetWorksOnPaper(row.Person, false);
            account ??= new(UserNames.Reserve(UserNames.Suggest(name), users.UserNames), null, row.Person, true, name);
            account = method switch
            {
                HandOutMethods.Provider => account.WithOneTime(hash: null, expiresAt),
                HandOutMethods.Mail => guard.WithOneTimePassword(account, hash: null, expiresAt, isShown: false),
                _ => guard.WithOneTimePassword(account, hashes[row.Person], expiresAt),
            };
            changes.Put(account with { Enabled = true });
            if (method == HandOutMethods.Mail)
                ToMail.Add(account);
        }
        Accounts.Add(ToHandedOut(row, account?.UserName));
        changes.Log(
            UserAudit.AccountsHandedOut,
            new(row.Person, name, account?.UserName, row.Role, row.Organisation, Other: method)
        );
    }

    /// <summary>Requests one re-routing of open tasks for all these people together.</summary>
    private void RequestRerouting()
    {
        // Where somebody works on paper, colleagues without an account cannot step in either. The work goes to the organisation officer.
        if (method == HandOutMethods.Paper)
        {
            var places = Accounts.Select(handedOut => handedOut.Organisation).Distinct();
            foreach (var post in places.SelectMany(directory.AllPostsAt))
                if (post.Covers(today) && !users.Accounts.ContainsKey(post.Person))
                    changes.SetWorksOnPaper(post.Person, true);
        }
        else if (Accounts.Count > 0)
            changes.Reroute(
                Accounts.Select(handedOut => handedOut.Person),
                new(
                    $"{Accounts.Count} đồng chí đã có tài khoản.",
                    $"{Plural.Format(Accounts.Count, "person now has", "people now have")} an account."
                )
            );
    }
}
