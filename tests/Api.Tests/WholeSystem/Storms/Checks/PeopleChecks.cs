using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>People who have left have no post, seat or task, and every task has an assignee.</summary>
internal sealed class PeopleChecks(Turn turn)
{
    private readonly Findings findings = turn.Office.Findings;

    /// <summary>Those whose latest row in the register says that they have left.</summary>
    public static async Task<HashSet<PersonId>> LeaversAsync(Office office)
    {
        var states = string.Join(", ", MemberStates.All.Where(MemberStates.HasLeft).Select(state => $"'{state}'"));
        return [.. await office.ReadAsync($"select id from persons where state in ({states})", row => row.Person(0))];
    }

    public static async Task<bool> HadLeftAsync(Office office, PersonId person, DateOnly day) =>
        await office.Get<MemberStore>().FindAsync(ReadScope.ForSystem, person, day) is { } found
        && MemberStates.HasLeft(found.Record.State);

    /// <summary>No cell counts somebody before it was founded, or before they were admitted.</summary>
    public static async Task CheckCountedDaysAsync(Office office, PersonId person)
    {
        var history = (await office.Get<MemberStore>().FindAsync(ReadScope.ForSystem, person, office.Today))?.History
            ?? [];
        foreach (var day in history.Select(row => row.ValidFrom).Distinct())
        {
            if (MemberHistory.AsOf(history, day, office.Now) is not { IsMember: true } record)
                continue;
            var findings = office.Findings;
            findings.AddUnless(
                day >= office.Tree.Get(record.Cell).Founded,
                "a cell counts a member before it is founded",
                () => $"{person} on {day:O}"
            );
            findings.AddUnless(!(day < record.JoinDate), "a member is counted before their admission", () =>
                $"{person} on {day:O}"
            );
        }
    }

    public async Task RunAsync()
    {
        await CheckLeaversAsync();
        await CheckWorkHasSomebodyAsync();
        CheckWorkFollowsPosts();
        CheckTree();
        CheckCasesFollowMergers();
    }

    private async Task CheckLeaversAsync()
    {
        var work = (
            from @case in turn.Desk.Cases.Open
            from item in @case.WorkItems.Values
            from assignee in item.Assignees
            select (assignee.Person, Words: $"{turn.Desk.Cases.LabelOf(@case.Id)} {item.Step} as {assignee.How}")
        ).ToLookup(held => held.Person, held => held.Words);

        foreach (var person in await LeaversAsync(turn.Office))
        {
            // the last administrator stays one until somebody takes over
            var posts = turn.Tree.PostsOf(person, turn.Today).Where(post => post.Role != Roles.Administrator).ToArray();
            var seats = turn.Tree.SeatsOf(person, turn.Today).ToArray();
            var holdsWork = work[person].Any() && !turn.Staff.CanSignIn(person);
            if (posts.Length + seats.Length == 0 && !holdsWork || !await HadLeftAsync(turn.Office, person, turn.Today))
                continue;
            findings.AddUnless(posts.Length == 0, "somebody who has left holds a post", () => $"{posts[0]}");
            findings.AddUnless(seats.Length == 0, "somebody who has left holds a seat", () => $"{seats[0]}");
            findings.AddUnless(!holdsWork, "somebody who has left holds work", () =>
                $"{person}: {work[person].First()}"
            );
        }
    }

    private async Task CheckWorkHasSomebodyAsync()
    {
        var stranded = (
            from @case in turn.Desk.Cases.Open
            from item in @case.WorkItems.Values
            where !turn.Staff.HoldersOf(item).Any() && !turn.About(@case.Id).Definition.Step(item.Step).IsUnattended
            select (Case: @case, Item: item)
        ).ToArray();
        if (stranded.Length == 0)
            return;

        var list = await turn.Office.OpenPageAsync(turn.Staff.Administrator, "/administration/begin", _ => { });
        foreach (var (@case, item) in stranded)
        {
            // restricted work is in no list of the administrator's, but its post stands among those without an account
            var isRestricted = turn.About(@case.Id).IsRestricted(item);
            var isListed =
                item.Assignees.Any(assignee => list.Find($"a[href$='/{assignee.Person}']") is not null)
                || isRestricted && await IsAmongPostsAsync(item.Assignees[0]);
            findings.AddUnless(isListed, "work has nobody who can sign in, and the administrator is not told", () =>
                $"{turn.Desk.Cases.LabelOf(@case.Id)} {item.Step}: {string.Join(", ", item.Assignees)}"
            );
        }
    }

    private async Task<bool> IsAmongPostsAsync(Assignee assignee) =>
        (await turn.GetAsync(turn.Staff.Administrator, $"/api/posts?organisation={assignee.Organisation}"))
            .Rows()
            .Any(post =>
                post.GetProperty("person").ToString() == $"{assignee.Person}" && post.Text("account") != "enabled"
            );

    /// <summary>Such work is in no inbox.</summary>
    private void CheckWorkFollowsPosts()
    {
        var hidden =
            from @case in turn.Desk.Cases.Open
            from item in @case.WorkItems.Values
            from assignee in item.Assignees
            where assignee.How != WorkItemAssigneeRow.ByName
            where turn.Tree.LostPostsOf(assignee.Person, turn.Today).Contains((assignee.Role, assignee.Organisation))
            where turn.Staff.HoldersOf(item).Contains(assignee.Person)
            select $"{turn.Desk.Cases.LabelOf(@case.Id)} {item.Step}: {assignee}";
        foreach (var work in hidden)
            findings.Add("work waits under a post that its holder has lost", work);
    }

    private void CheckCasesFollowMergers()
    {
        foreach (var @case in turn.Desk.Cases.Open)
            findings.AddUnless(
                turn.Tree.SuccessorAt(@case.Organisation, turn.Today) is null,
                "an open case stays in an organisation that has merged",
                () => turn.Desk.Cases.LabelOf(@case.Id)
            );
    }

    private void CheckTree()
    {
        foreach (var organisation in turn.Tree.All)
        {
            foreach (var row in organisation.Parents.Where(row => row.Value is not null))
            {
                var parent = turn.Tree.Get(row.Value!.Value);
                findings.AddUnless(
                    row.From >= parent.Founded,
                    "an organisation hangs below one that is not founded yet",
                    () => $"{organisation.Name} from {row.From:O}, below {parent.Name} of {parent.Founded:O}"
                );
            }
        }
    }
}
