using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Voiding a finished part closes the task of a later part. Its drafts are kept, and go to the task that opens when the
/// step reaches that part again. If the step ends before that, they are deleted.
/// </summary>
internal static class InterruptedDrafts
{
    private static readonly Statement Move = new(
        "update drafts set item = $3:int where case_id = $1:case and item = $2:int"
    );

    public static async Task<List<Call>> BuildCallsAsync(
        CaseState before,
        CaseState after,
        CaseEntry entry,
        FactLoader loader
    )
    {
        var calls = new List<Call>();
        // keep the drafts, because undoing a bulk closing brings the tasks back
        if (entry.Events is [ClosedInBulk, ..])
            return calls;
        foreach (var ended in before.WorkItems.Values.Where(item => HasVoidedPart(before, item)))
        {
            if (after.WorkItems.ContainsKey(ended.Id))
                continue;
            var next = after.WorkItems.Values.FirstOrDefault(item => item.Step == ended.Step);
            foreach (var (place, item) in await InterruptedAsync(before, ended.Step, loader))
            {
                if (next is null)
                    calls.Add(StepStatements.DropDrafts.With(after.Id, item));
                else if (place == PlaceOf(after, next))
                    calls.Add(Move.With(after.Id, item, next.Id));
            }
        }
        return calls;
    }

    private static bool HasVoidedPart(CaseState @case, WorkItem item) =>
        PartsOf(@case, item).Any(part => part.Voided is not null);

    /// <summary>The last task that was interrupted at each place of the step.</summary>
    private static async Task<Dictionary<Place, int>> InterruptedAsync(CaseState @case, string step, FactLoader loader)
    {
        var interrupted = new Dictionary<Place, int>();
        CaseState? state = null;
        await loader.ReadAsync(new Query(StoredCases.ReadEntries.With(@case.Id, @case.Version), Apply));
        return interrupted;

        void Apply(Row row)
        {
            var entry = Entries.Read(row);
            foreach (var voided in entry.Events.OfKind<PartVoided>().Where(voided => voided.Step == step))
                interrupted[PlaceOf(state!, state!.WorkItems[voided.WorkItem])] = voided.WorkItem;
            state = entry.ApplyTo(state);
        }
    }

    private static ImmutableArray<FinishedPart> PartsOf(CaseState @case, WorkItem item) =>
        @case.Parts?.GetValueOrDefault(item.Step)?.Finished ?? [];

    private static Place PlaceOf(CaseState @case, WorkItem item) =>
        new(item.Part, PartsOf(@case, item).Count(part => part.Voided is null));

    /// <param name="PartsBefore">tells the rounds of an election apart</param>
    private sealed record Place(string? Part, int PartsBefore);
}
