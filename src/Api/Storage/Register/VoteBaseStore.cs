using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Register;

public sealed record RecordedBaseChange(VoteBaseChange Change, Instant At);

/// <summary>Remembers when the base of a body changed, so that a waiting vote can say so.</summary>
public static class VoteBaseStore
{
    private static readonly Statement Add = new(
        "insert into vote_base_changes (organisation, body, first_day, recorded_at) values ($1:int, $2:text, $3:day, $4:long)"
    );

    private static readonly ManyStatement ReadSince = new(
        """
        select organisation, body, first_day, recorded_at from vote_base_changes
        where organisation in ($keys:int) and (recorded_at >= $1:long or first_day > $2:day)
        """
    );

    private static readonly ManyStatement ReadOpenSteps = new(
        $"""
        select c.definition_version, w.step, w.case_id, w.item from {CaseRows.ForAnybody} c join work_items w on w.case_id = c.id
        where c.organisation in ($keys:int) and c.status in ('running', 'suspended') and w.state = 'open' and w.{ByClass.Unrestricted}
        """
    );

    public static IEnumerable<Call> BuildAddCalls(IEnumerable<VoteBaseChange> changes, Instant now) =>
        changes
            .Where(change => change.Body is not null)
            .Select(change => Add.With(change.Organisation, change.Body, change.From, now));

    /// <summary>The changes that were entered, or took effect, since a moment.</summary>
    public static async Task<List<RecordedBaseChange>> SinceAsync(
        Func<Query[], Task> read,
        IEnumerable<OrganisationId> organisations,
        Instant since
    )
    {
        var found = new List<RecordedBaseChange>();
        await read([.. ReadSince.BuildQueries(organisations, Collect, since, since.Day)]);
        return found;

        void Collect(Row row) => found.Add(new(new(row.Organisation(0), row.Text(1), row.Day(2)), row.Instant(3)));
    }

    /// <summary>
    /// Checks whether a case of one of these cells waits for a vote of the cell meeting. Restricted cases and steps are
    /// left out.
    /// </summary>
    public static async Task<bool> HasWaitingVoteAsync(
        Func<Query[], Task> read,
        IEnumerable<OrganisationId> cells,
        DefinitionCatalogue definitions
    )
    {
        var isFound = false;
        var byCompetence = new List<(CaseId Case, int Item, HumanStep Step)>();
        await read([.. ReadOpenSteps.BuildQueries(cells, Collect)]);
        if (isFound || byCompetence.Count == 0)
            return isFound;

        var cases = await StoredCases.ReadAsync(read, byCompetence.Select(vote => vote.Case));
        return byCompetence.Exists(vote =>
            cases[vote.Case].WorkItems.TryGetValue(vote.Item, out var item)
            && WaitingVote.SeatWhenOpened(item, vote.Step) is { Body: Bodies.CellMeeting }
        );

        void Collect(Row row)
        {
            var node = definitions.Find(row.Text(0))?.Nodes.GetValueOrDefault(row.Text(1));
            isFound |= GuardedVotes.IsVoteOfCell(node);
            if (node is HumanStep { CompetentAs: not null } step && WaitingVote.IsCommitteeVote(step))
                byCompetence.Add((row.Case(2), row.Int(3), step));
        }
    }
}
