using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Meetings;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Meetings;

/// <summary>
/// Reads the meetings that cells must hold in a month or a quarter. It uses the access filter, so readers get only the
/// meetings of cases that they may see.
/// </summary>
[Singleton]
public sealed class MeetingStore(IDatabase database)
{
    /// <summary>Returns one meeting for each cell and period that has a case. Cells that turned out to be out of scope are left out.</summary>
    public async Task<ImmutableArray<PeriodMeeting>> ListAsync(
        ReadScope scope,
        string path,
        IReadOnlyCollection<string> procedures,
        IReadOnlyCollection<string> periods,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var rows = await db.CasesVisibleTo(scope)
            .Where(AccessFilter.Within<CaseRow>(path, row => row.UnitPath))
            .Where(row =>
                procedures.Contains(row.Procedure)
                && row.Period != null
                && periods.Contains(row.Period)
                && row.Outcome != PeriodEnds.OutOfScope
            )
            .NotMistaken()
            .Select(row => new
            {
                row.Organisation,
                Period = row.Period!,
                row.Outcome,
                Sheet = db
                    .Meetings.Where(meeting => meeting.CaseId == row.Id)
                    .OrderByDescending(meeting => meeting.Entry)
                    .Select(meeting => meeting.Sheet)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancel);
        return
        [
            .. rows.Select(row =>
                row.Sheet is { } sheet && row.Outcome == PeriodMeeting.Held
                    ? Read(row.Organisation, row.Period, row.Outcome, JsonElement.Parse(database.Cipher.Decrypt(sheet)))
                    : new PeriodMeeting(row.Organisation, row.Period, row.Outcome)
            ),
        ];
    }

    /// <summary>Returns the cases in which a body has recorded a meeting or a vote of that day. Restricted ones are left out.</summary>
    public async Task<IReadOnlyList<CaseId>> CasesOfDayAsync(ReadScope scope, Seat seat, DateOnly day)
    {
        await using var db = database.Open();
        var recorded = await (
            from meeting in db.Meetings
            where meeting.Organisation == seat.Organisation && meeting.Body == seat.Body && meeting.Day == day
            join row in db.CasesVisibleTo(scope).NotMistaken() on meeting.CaseId equals row.Id
            select new { meeting.CaseId, meeting.Class }
        ).ToListAsync();
        return [.. recorded.Where(row => !row.Class.IsNeedToKnow()).Select(row => row.CaseId).Distinct()];
    }

    /// <summary>
    /// Returns the commands that update restricted votes after their sitting has changed. They must not be shown to any
    /// reader.
    /// </summary>
    /// <param name="formBefore">the sitting's form before the change</param>
    public async Task<List<(CaseId Case, Command Command)>> CommandsForRestrictedVotesAsync(
        Sitting sitting,
        Seat seat,
        JsonElement formBefore,
        JsonElement formAfter,
        string reason
    )
    {
        if (!sitting.Step.IsSitting || Value.GetValue(formBefore, MeetingFields.MeetingDate).Day is not { } day)
            return [];
        await using var db = database.Open();
        var recorded = await (
            from meeting in db.Meetings
            where meeting.Organisation == seat.Organisation && meeting.Body == seat.Body && meeting.Day == day
            join row in db.CasesVisibleTo(ReadScope.ForSystem).NotMistaken() on meeting.CaseId equals row.Id
            select new { meeting.CaseId, meeting.Class }
        ).ToListAsync();
        var listed = sitting.Items.Select(item => item.Case).Append(sitting.Case.Id).ToHashSet();
        var others = recorded.Where(row => row.Class.IsNeedToKnow() || !listed.Contains(row.CaseId));
        Command follow = new FollowSitting(sitting.Case.Id, formBefore, formAfter, reason) { By = Actor.Clock };
        var waiting = await FindCasesWithUnconfirmedCountAsync(sitting.Case.Id);
        return [.. others.Select(row => row.CaseId).Union(waiting).Select(id => (id, follow))];
    }

    /// <summary>Returns the cases whose restricted count of this sitting waits for its second person.</summary>
    private async Task<IEnumerable<CaseId>> FindCasesWithUnconfirmedCountAsync(CaseId sitting)
    {
        await using var db = database.Open();
        var open = await db
            .WorkItems.Where(item => item.State == WorkItemRow.Open && item.Class >= NeedToKnow.LowestRestrictedClass)
            .Select(item => item.CaseId)
            .ToListAsync();
        var states = await StoredCases.ReadAsync(database.Reader(default), open);
        return states
            .Where(@case => @case.Value.WorkItems.Values.Any(item => Sitting.UnconfirmedAt(item)?.Case == sitting))
            .Select(@case => @case.Key);
    }

    private static PeriodMeeting Read(OrganisationId cell, string period, string outcome, JsonElement sheet) =>
        new(
            cell,
            period,
            outcome,
            Value.GetValue(sheet, VoteSheetFields.Attended).Whole ?? 0,
            Value.GetValue(sheet, VoteSheetFields.Expected).Whole ?? 0
        );
}
