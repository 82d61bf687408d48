using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// A draft whose author has lost the post stays with the task. Everybody who gets the task from then on, and has no
/// draft of their own, starts with a copy. So it also reaches a successor who comes after a vacancy.
/// </summary>
internal static class LeftDrafts
{
    private const string FormerHolders = $"""
        select a.person from work_item_assignees a
        where a.case_id = $1:case and a.item = $2:int and a.box = 'past'
            and a.how in ('{Holder.AsHolder}', '{Holder.AsDeputy}', '{Holder.OnBehalf}')
            and not exists (
                select 1 from positions p
                where p.person = a.person and p.role = a.role and p.organisation = a.organisation
                    and p.valid_from <= $3:day and (p.valid_to is null or p.valid_to >= $3))
        """;

    private static readonly Statement MarkLeft = new(
        $"update drafts set left_by = person where person in ({FormerHolders}) and case_id = $1 and item = $2"
    );
    private static readonly Statement MarkSheetLeft = new(
        $"update sheet_drafts set left_by = person where person in ({FormerHolders}) and sheet_group = $4:text"
    );
    private static readonly Statement Copy = new(
        """
        insert into drafts (case_id, item, person, data, version, at, left_by)
        select case_id, item, $3:int, data, 1, at, left_by from drafts
        where case_id = $1:case and item = $2:int and left_by = person order by at desc limit 1
        on conflict (case_id, item, person) do nothing
        """
    );
    private static readonly Statement CopySheet = new(
        """
        insert into sheet_drafts (person, sheet_group, data, version, at, left_by)
        select $2:int, sheet_group, data, 1, at, left_by from sheet_drafts
        where sheet_group = $1:text and left_by = person order by at desc limit 1
        on conflict (person, sheet_group) do nothing
        """
    );

    private static readonly Statement MoveSheet = new(
        """
        update sheet_drafts set sheet_group = $2:text where sheet_group = $1:text
        and not exists (select 1 from sheet_drafts d where d.person = sheet_drafts.person and d.sheet_group = $2)
        """
    );

    /// <summary>A sheet gets another key when a campaign adopts or leaves its cases. What was typed on it moves too.</summary>
    public static IEnumerable<Call> BuildSheetMoveCalls(CaseState before, CaseEntry entry)
    {
        foreach (var moved in entry.Events.OfKind<SheetRowMoved>())
        {
            var to = moved.Row.Key;
            var earlier = before.WorkItems.GetValueOrDefault(moved.WorkItem)?.Together?.Key ?? to;
            if (earlier != to && earlier with { Campaign = to.Campaign } == to)
                yield return MoveSheet.With(earlier.ToString(), to.ToString());
        }
    }

    /// <summary>The calls must follow the entry's rows of assignees.</summary>
    public static IEnumerable<Call> BuildCalls(MovedTask task, CaseState @case, Definition definition, DateOnly today)
    {
        var item = task.After;
        if (!MayBePassedOn(item, @case, definition))
            yield break;
        yield return MarkLeft.With(@case.Id, item.Id, today);
        foreach (var assignee in item.Assignees)
            yield return Copy.With(@case.Id, item.Id, assignee.Person);
        if (item.Together?.Key.ToString() is not { } sheet)
            yield break;
        yield return MarkSheetLeft.With(@case.Id, item.Id, today, sheet);
        foreach (var assignee in item.Assignees)
            yield return CopySheet.With(sheet, assignee.Person);
    }

    private static bool MayBePassedOn(WorkItem item, CaseState @case, Definition definition) =>
        item is { Pending: null, InWriting: null }
        && definition.Nodes.GetValueOrDefault(item.Step) is HumanStep { IsPersonal: false }
        && !Projection.ClassOf(item.Step, @case.Class, definition).IsNeedToKnow();
}
