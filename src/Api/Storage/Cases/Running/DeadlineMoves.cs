using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Finds the deadlines whose due date under a calendar differs from the stored one. It writes nothing.
/// A length in working days is counted from its row. For the day of a formula or a written vote, it asks the engine.
/// </summary>
[Singleton]
public sealed class DeadlineMoves(IDatabase database, CalendarStore store, CaseClock clock)
{
    private const int BlockSize = 200;

    /// <param name="reference">has the calendars to count with</param>
    /// <param name="organisation">null: the whole province</param>
    /// <param name="day">the only day that has changed; null: any may have</param>
    public async Task<List<DeadlineMove>> FindAsync(
        ReferenceData reference,
        OrganisationId? organisation,
        DateOnly? day,
        CancellationToken cancel
    )
    {
        var moves = await store.FindMovesAsync(organisation, day, reference, clock.Today, cancel);
        var computed = await store.FindCalendarDependentAsync(organisation, reference, clock.Today, cancel);
        foreach (var block in computed.GroupBy(deadline => deadline.Case).Chunk(BlockSize))
            moves.AddRange(await MovesInAsync(block, reference, cancel));
        return moves;
    }

    /// <summary>The deadlines of a damaged case count as hidden moves. Its recount then fails and is reported, and the others go on.</summary>
    private async Task<List<DeadlineMove>> MovesInAsync(
        IGrouping<CaseId, DeadlineMove>[] block,
        ReferenceData reference,
        CancellationToken cancel
    )
    {
        var moves = new List<DeadlineMove>();
        try
        {
            var states = await StoredCases.ReadAsync(database.Reader(cancel), block.Select(ofCase => ofCase.Key));
            foreach (var ofCase in block.Where(ofCase => states.ContainsKey(ofCase.Key)))
            {
                var recounted = await RecountAsync(states[ofCase.Key], reference, database.Reader(cancel));
                moves.AddRange(ofCase.Select(stored => MoveOf(stored, recounted)).OfType<DeadlineMove>());
            }
            return moves;
        }
        catch (Exception fault) when (DatabaseFaults.IsDamage(fault))
        {
            if (block is [var damaged])
                return [.. damaged.Select(stored => stored with { IsHidden = true })];
            var half = block.Length / 2;
            return
            [
                .. await MovesInAsync(block[..half], reference, cancel),
                .. await MovesInAsync(block[half..], reference, cancel),
            ];
        }
    }

    private async Task<DeadlineChanged[]> RecountAsync(
        CaseState @case,
        ReferenceData reference,
        Func<Query[], Task> read
    )
    {
        if (reference.Definitions.Find(@case.DefinitionVersion) is not { } definition)
            return [];
        var now = clock.Now;
        var facts = reference.Facts();
        var recount = new RecountDeadlines("") { By = Actor.Clock };
        var loader = new FactLoader(read, now) { Case = @case.Id };
        var decision = await EngineCalls.DecideAsync(
            () => Engine.Decide(@case, definition, facts, recount, now),
            facts,
            loader
        );
        return decision is Accepted accepted ? [.. accepted.Events.OfType<DeadlineChanged>()] : [];
    }

    private static DeadlineMove? MoveOf(DeadlineMove stored, DeadlineChanged[] changes)
    {
        if (changes.LastOrDefault(change => change.Deadline.Id == stored.Deadline)?.Deadline is not { } moved)
            return null;
        // a written vote is closed on the morning after its last day
        if (moved.Reminder == WrittenRound.Closing)
            return stored with { From = stored.From.AddDays(-1), To = moved.Due.AddDays(-1), IsOfWrittenVote = true };
        return stored with { To = moved.Due, IsHidden = stored.IsHidden || moved.Reminder is not null };
    }
}
