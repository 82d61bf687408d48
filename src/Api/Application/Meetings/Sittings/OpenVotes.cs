using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Meetings.Sittings;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>A vote that nobody has counted yet.</summary>
internal sealed record UncountedVote(CaseState Case, WorkItem Item, Definition Definition)
{
    public WorkItemKey Key => new(Case.Id, Item.Id);
    public HumanStep Step => Definition.Step(Item.Step);
    public bool IsRestricted => WaitingVote.IsRestricted(Case, Step);

    public AgendaItem ToAgendaItem() =>
        new(Case.Id, Item.Id, Case.Number, Definition.Name, Case.Name) { Subject = Case.Subject.Person };
}

/// <summary>
/// Reads the votes of a sitting. Ordinary votes are read without access to restricted data, so that none can get into
/// the sitting's case.
/// </summary>
[Singleton]
public sealed class OpenVotes(WaitingVoteStore store, CaseStore cases, CaseDryRun dryRun, ViewContexts views)
{
    /// <summary>The ordinary votes that wait for a body of a committee, by procedure and number.</summary>
    internal async Task<IReadOnlyList<(UncountedVote Vote, Seat Seat)>> WaitingAsync(OrganisationId committee)
    {
        var scope = views.ReaderOf(committee).ForReads();
        var states = await cases.StatesAsync(scope, [.. await store.WaitingAsync(scope, committee)]);
        var votes = await WithSeatsAsync(
            List(states.Values).Where(vote => !vote.IsRestricted && WaitingVote.IsCommitteeVote(vote.Step))
        );
        return [.. votes.Where(vote => vote.Seat.Organisation == committee)];
    }

    /// <summary>The ordinary votes that a sitting or a meeting of this body may take.</summary>
    internal async Task<IReadOnlyList<UncountedVote>> WaitingForAsync(Sitting sitting, Seat seat)
    {
        var found = sitting.Step.TakesVotes
            ? await WaitingInCasesOfAsync(seat.Organisation)
            : await WaitingAsync(seat.Organisation);
        return [.. found.Where(waiting => waiting.Seat == seat).Select(waiting => waiting.Vote)];
    }

    internal Task<IReadOnlyDictionary<CaseId, CaseState>> CasesOfAsync(Sitting sitting, Seat seat) =>
        cases.StatesAsync(views.ReaderOf(seat.Organisation).ForReads(), [.. sitting.Items.Select(item => item.Case)]);

    /// <summary>The ordinary votes that are open in these cases.</summary>
    internal Dictionary<WorkItemKey, UncountedVote> StillOpenIn(IReadOnlyDictionary<CaseId, CaseState> states) =>
        List(states.Values).Where(vote => !vote.IsRestricted).ToDictionary(vote => vote.Key);

    /// <summary>Returns the restricted cases that the viewer may know and that may concern the sitting.</summary>
    internal async Task<IEnumerable<CaseState>> RestrictedCasesAsync(Viewer viewer, Seat seat, DateOnly day)
    {
        var ids = await store.RestrictedAsync(viewer.ForReads(), seat.Organisation, day);
        return (await cases.StatesAsync(viewer.ForReads(), [.. ids])).Values;
    }

    /// <summary>The restricted votes of a body that are the viewer's work and not yet at this sitting.</summary>
    internal async Task<IReadOnlyList<UncountedVote>> RestrictedAsync(Viewer viewer, Sitting sitting, Seat seat)
    {
        var assignedVotes = List(await RestrictedCasesAsync(viewer, seat, viewer.Today))
            .Where(vote => vote.IsRestricted && vote.Item.Sitting?.Case != sitting.Case.Id)
            .Where(vote => vote.Item.Assignees.Any(assignee => assignee.Person == viewer.Person));
        return
        [
            .. (await WithSeatsAsync(assignedVotes)).Where(found => found.Seat == seat).Select(found => found.Vote),
        ];
    }

    private async Task<IEnumerable<(UncountedVote Vote, Seat Seat)>> WaitingInCasesOfAsync(OrganisationId organisation)
    {
        var ids = await store.WaitingInAsync(organisation);
        if (ids.Count == 0)
            return [];
        var states = await cases.StatesAsync(views.ReaderOf(organisation).ForReads(), [.. ids]);
        return await WithSeatsAsync(List(states.Values).Where(vote => vote is { Step: Vote, IsRestricted: false }));
    }

    private IEnumerable<UncountedVote> List(IEnumerable<CaseState> states) =>
        states
            .OrderBy(state => state.Procedure, StringComparer.Ordinal)
            .ThenBy(state => state.Number, StringComparer.Ordinal)
            .SelectMany(state =>
                state.WorkItems.Values.Select(item => new UncountedVote(state, item, views.Definition(state)))
            )
            .Where(vote =>
                vote.Item is { Pending: null, InWriting: null } && WaitingVote.MayJoin(vote.Case, vote.Step)
            );

    private async Task<IEnumerable<(UncountedVote Vote, Seat Seat)>> WithSeatsAsync(IEnumerable<UncountedVote> found)
    {
        var votes = found.ToArray();
        var waiting = await dryRun.VotesAsync([.. votes.Select(vote => (vote.Case, vote.Item))]);
        return votes.Zip(waiting, (vote, waits) => (vote, waits.Seat ?? default));
    }
}
