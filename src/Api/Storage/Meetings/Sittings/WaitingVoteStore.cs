using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Meetings.Sittings;

/// <summary>
/// Finds the cases that a sitting may deal with. It returns only ids. The states of the cases are read through the
/// access filter.
/// </summary>
[Singleton]
public sealed class WaitingVoteStore(IDatabase database, ReferenceDataCache referenceData)
{
    private static readonly Statement ReadOpenSteps = new(
        $"""
        select c.id, c.definition_version, w.step from {CaseRows.ForAnybody} c join work_items w on w.case_id = c.id
        where c.organisation = $1:int and c.status = 'running' and w.state = 'open'
        """
    )
    {
        KeepsPlan = true,
    };

    /// <summary>Running cases with an open vote of a committee, the oldest first.</summary>
    /// <param name="committee">limits the votes on shared sheets to this committee, and to the maximum number of items
    /// on an agenda</param>
    public async Task<IReadOnlyList<CaseId>> WaitingAsync(ReadScope scope, OrganisationId committee)
    {
        await using var db = database.Open();
        var running = db.CasesVisibleTo(scope).Where(row => row.Status == CaseStatus.Running);
        var versions = await running.Select(row => row.DefinitionVersion).Distinct().ToListAsync();
        var steps = versions.SelectMany(VoteStepsIn).Distinct().ToArray();
        var votes =
            from row in running
            join item in db.WorkItems on row.Id equals item.CaseId
            where item.State == WorkItemRow.Open && steps.Contains(item.Step)
            orderby item.OpenedAt
            select item;

        var ofCommittee = $".{committee}.";
        var alone = votes.Where(item => item.SheetGroup == null);
        var onSheets = votes.Where(item => (item.SheetGroup + ".").Contains(ofCommittee)).Take(AgendaItem.MaxPerAgenda);
        return
        [
            .. await alone.Select(item => item.CaseId).ToListAsync(),
            .. await onSheets.Select(item => item.CaseId).ToListAsync(),
        ];
    }

    /// <summary>The organisation's own running cases that have an open vote for or against, without restricted cases.</summary>
    public async Task<IReadOnlyList<CaseId>> WaitingInAsync(OrganisationId organisation)
    {
        var open = await database.ListAsync(ReadOpenSteps.With(organisation), row =>
            (Id: row.Case(0), DefinitionVersion: row.Text(1), Step: row.Text(2))
        );
        var definitions = referenceData.Current.Definitions;
        var votes = open.Where(work =>
            definitions.Find(work.DefinitionVersion)?.Nodes.GetValueOrDefault(work.Step) is Vote
        );
        return [.. votes.Select(work => work.Id).Distinct()];
    }

    /// <summary>
    /// Cases whose restricted content the viewer may see, and which have open tasks or were voted on by the committee
    /// on that day.
    /// </summary>
    public async Task<IReadOnlyList<CaseId>> RestrictedAsync(ReadScope scope, OrganisationId committee, DateOnly day)
    {
        await using var db = database.Open();
        return await AccessFilter
            .CasesWithRestrictedAccess(db, scope)
            .Where(id =>
                db.WorkItems.Any(item => item.CaseId == id && item.State == WorkItemRow.Open)
                || db.Set<MeetingRow>()
                    .Any(meeting => meeting.CaseId == id && meeting.Organisation == committee && meeting.Day == day)
            )
            .Distinct()
            .ToListAsync();
    }

    private IEnumerable<string> VoteStepsIn(string version) =>
        referenceData
            .Current.Definitions.Find(version)
            ?.Nodes.Values.Where(WaitingVote.IsCommitteeVote)
            .Select(step => step.Id)
        ?? [];
}
