using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Users;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Checks whether posts and accounts may be given to many people, and collects the changes to write.</summary>
internal sealed class HandingOutPlan(
    string way,
    UsersFound known,
    UserChanges changes,
    DateOnly today,
    IReadOnlyDictionary<PersonId, string> hashes,
    Instant end
)
{
    public const string PostGiven = "post-given",
        HandedOut = "accounts-handed-out";

    private readonly OrganisationDirectory directory = changes.Directory;
    private readonly HashSet<PersonId> seen = [];

    public List<HandedOut> Done { get; } = [];
    public List<(PostHolder Post, string Name)> Given { get; } = [];
    public List<string> Kept { get; } = [];

    public async Task<Refusal?> MakeAsync(IReadOnlyCollection<PostHolder> rows)
    {
        if (rows.Any(row => !known.People.ContainsKey(row.Person)))
            return Refusals.NotFound;
        if (
            way == Ways.Mail
            && rows.Select(row => row.Person)
                .Distinct()
                .Count(person => !IsLeftAlone(person) && known.People[person].Email is null)
                is > 0
                    and var without
        )
            return new(
                "no-address",
                $"Có {without} người không có thư điện tử; chọn phiếu in cho những người này.",
                without == 1
                    ? "One person has no e-mail address; choose a slip for him."
                    : $"{without} people have no e-mail address; choose slips for them."
            );
        foreach (var row in rows.Distinct())
        {
            if (await GiveAsync(row) is { } refusal)
                return refusal;
            if (seen.Add(row.Person))
                HandOut(row);
        }
        Follow();
        return null;
    }

    /// <summary>Whether the person has an account that is in use, or that was disabled on purpose.</summary>
    private bool IsLeftAlone(PersonId person) =>
        known.Accounts.TryGetValue(person, out var account)
        && (!account.OneTime || !account.Enabled && !WorksOnPaper(person));

    private bool WorksOnPaper(PersonId person) => directory.AllPostsOf(person).Any(post => post.OnPaper);

    private async Task<Refusal?> GiveAsync(PostHolder row)
    {
        if (directory.PostAt(row.Organisation, row.Role, today).Any(post => post.Person == row.Person))
            return null;
        var (name, state, _) = known.People[row.Person];
        if (PostRules.FaultOf(directory, row, name, state, today) is { } fault)
            return fault;
        Given.Add((row, name));
        await changes.GiveAsync(row.Person, name, row.Role, row.Organisation, today);
        changes.Log(
            PostGiven,
            new(
                row.Person,
                name,
                known.Accounts.GetValueOrDefault(row.Person)?.UserName,
                row.Role,
                row.Organisation,
                today
            )
        );
        return null;
    }

    private void HandOut(PostHolder row)
    {
        var (name, _, email) = known.People[row.Person];
        if (IsLeftAlone(row.Person))
        {
            Kept.Add(name);
            return;
        }
        var account = known.Accounts.GetValueOrDefault(row.Person);
        if (way == Ways.Paper)
        {
            changes.WorksOnPaper(row.Person, true);
            if (account is not null)
                changes.Put(account with { Enabled = false, Stamp = Credentials.NewStamp() });
            account = null;
        }
        else
        {
            if (WorksOnPaper(row.Person))
                changes.WorksOnPaper(row.Person, false);
            account = (
                account
                ?? new Account(UserNames.Free(UserNames.Suggest(name), known.UserNames), null, row.Person, true, name)
            ).WithOneTime(hashes.GetValueOrDefault(row.Person), end) with
            {
                Enabled = true,
            };
            changes.Put(account);
        }
        Done.Add(
            new HandedOut(
                row.Person,
                name,
                row.Role,
                row.Organisation,
                account?.UserName,
                null,
                way == Ways.Mail ? email : null
            )
        );
        changes.Log(HandedOut, new(row.Person, name, account?.UserName, row.Role, row.Organisation, Other: way));
    }

    /// <summary>Requests one re-routing of open work for all these people together.</summary>
    private void Follow()
    {
        // Where somebody works on paper, colleagues without an account cannot step in either. The work goes to the organisation officer.
        foreach (var place in Done.Where(_ => way == Ways.Paper).Select(handedOut => handedOut.Organisation).Distinct())
        foreach (
            var post in directory
                .AllPostsAt(place)
                .Where(post => post.Covers(today) && !known.Accounts.ContainsKey(post.Person))
        )
            changes.WorksOnPaper(post.Person, true);
        if (Done.Count > 0 && way != Ways.Paper)
            changes.Follow(
                Done.Select(handedOut => handedOut.Person),
                new($"{Done.Count} đồng chí đã có tài khoản.", $"{Done.Count} people have an account now.")
            );
    }
}
