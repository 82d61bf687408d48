using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Builds the rows that undo what a case wrote in the register. They go in the commit of the step that voids it.</summary>
internal static class UndoRows
{
    public static async Task<List<Call>> BuildCallsAsync(
        RegisterUndone undone,
        CaseId @case,
        int entry,
        OrganisationDirectory directory,
        FactLoader loader,
        Instant now
    )
    {
        var causes = undone.Causes(@case, entry - 1);
        var cause = MemberRow.CauseOf(@case, entry);
        var calls = new List<Call>();
        foreach (var person in undone.People)
        {
            var history = await loader.HistoryAsync(person);
            var added = MemberUndo.BuildRows(history, causes, directory, now, cause).Rows;
            calls.AddRange(RegisterRows.BuildCalls(history, added, directory, now));
            calls.AddRange(
                VoteBaseStore.BuildAddCalls(VoteBaseChange.ListForMember(history, added, directory, now), now)
            );
            calls.AddRange(RecordRows.BuildUndoCalls(await RecordRows.ListAsync(loader, person), causes, now, cause));
        }
        calls.AddRange(HeldNumbers.BuildRestoredRecordCalls(undone.People));
        foreach (var organisation in undone.Organisations)
            calls.AddRange(
                RecordRows.BuildUndoCalls(await RecordRows.ListAsync(loader, organisation), causes, now, cause)
            );
        return calls;
    }
}
