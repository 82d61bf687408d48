using Procedures.Campaigns;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Work that is done on a shared sheet.</summary>
internal sealed class SharedSheets(Run run) : RunPart(run)
{
    /// <summary>Returns the row of a step's work on its shared sheet; null if the work has its own form.</summary>
    /// <param name="before">the previous row; if it was postponed, it stays postponed</param>
    internal SheetRow? RowOf(HumanStep step, Token token, SheetRow? before = null)
    {
        if (step.Together is not { } sheet || Run.Outside.Includes(step, token))
            return null;
        var values = Values();
        if (sheet.When?.Holds(values) == false)
            return null;
        var acting = Run.Routing.ActingBody(token);
        // a person who enters the work for a cell without an account uses the cell's sheet
        var place = step
            .Who.Where(who => who.Of is not null && who.When?.Holds(values) != false)
            .Select(who => Run.Routing.PlaceOf(who, acting, Run.Routing.HandlerBefore(token)))
            .FirstOrDefault(at => at is not null);
        return new SheetRow(sheet.Sheet, place ?? State.Organisation)
        {
            Group = sheet.Group?.Evaluate(values) is { IsEmpty: false } group ? group.Print() : null,
            Order = sheet.Order is { } order ? SheetRow.OrderOf(order.Evaluate(values)) : null,
            Campaign = CampaignAt(place ?? State.Organisation),
            PutOff = before?.PutOff,
        };
    }

    /// <summary>Moves the work to the sheet of its current handler, after the case or people have moved.</summary>
    internal void FollowSheet(WorkItem item)
    {
        if (RowToday(item) is { } row && row != item.Together)
            Emit(new SheetRowMoved(item.Id, item.Step, row));
    }

    /// <summary>Moves the work to the sheet of the campaign that covers its handler now.</summary>
    internal void FollowCampaign(WorkItem item)
    {
        if (item.Together is { } row && CampaignAt(row.Organisation) is var campaign && campaign != row.Campaign)
            Emit(new SheetRowMoved(item.Id, item.Step, row with { Campaign = campaign }));
    }

    private CaseId? CampaignAt(OrganisationId place) => State.CampaignAt(place, Facts.Organisations, Today)?.Case;

    /// <summary>Recomputes the task's row for today. If the rules name nobody, the row stays on its sheet.</summary>
    internal SheetRow? RowToday(WorkItem item)
    {
        try
        {
            return RowOf(Definition.Step(item.Step), State.Tokens[item.Token], item.Together);
        }
        catch (RuleFaultException)
        {
            return item.Together;
        }
    }

    /// <summary>Postpones one row to another date. Its work stays open, and no deadline is paused.</summary>
    internal Decision PutOff(PutOff command)
    {
        var item = Run.WorkItems.Require(command.WorkItem);
        RefuseUnless(command.Version is null || command.Version == item.Version, Refusal.StaleVersion);
        Run.Rights.RequireRightTo(item, Definition.Step(item.Step));
        RefuseUnless(item.Together is not null, NotOnASheet);
        CheckPutOff(item, command.Reason, command.NewDate);
        Emit(
            new SheetRowMoved(
                item.Id,
                item.Step,
                item.Together! with
                {
                    PutOff = command.NewDate,
                },
                command.Reason.Trim()
            )
        );
        return Accept(Nothing);
    }

    /// <param name="decidedOn">the day of the meeting that postponed it. That meeting may be entered after the new date</param>
    internal void CheckPutOff(WorkItem item, string reason, DateOnly day, DateOnly? decidedOn = null)
    {
        var errors = new Errors([]);
        if (string.IsNullOrWhiteSpace(reason))
            errors.Add("reason", new("Đồng chí ghi lý do hoãn.", "Enter a reason."));
        if (day == default)
            errors.Add(
                "newDate",
                new("Đồng chí ghi ngày họp mới, ví dụ 05/02/2026.", "Enter the new date, e.g. 05/02/2026.")
            );
        else if (day < Today && !(day > decidedOn))
            errors.Add("newDate", new($"Ngày họp {day.Print()} đã qua.", $"{day.Print()} is in the past."));
        else if (LastDayOf(item) is { } last && day > last)
            errors.Add(
                "newDate",
                new(
                    $"Ngày họp {day.Print()} sau hạn của đợt là {last.Print()}; đồng chí chọn ngày sớm hơn.",
                    $"{day.Print()} is after the campaign deadline of {last.Print()}. Choose an earlier date."
                )
            );
        RefuseOn(errors);
    }

    /// <summary>
    /// Returns the fixed date by which the step is due; in a campaign, that is its milestone. A deadline counted from
    /// the opening does not limit the meeting day.
    /// </summary>
    private DateOnly? LastDayOf(WorkItem item) =>
        item.Deadline is { } id && State.Deadlines.GetValueOrDefault(id) is { Length: null } deadline
            ? deadline.Due
            : null;

    private static readonly Refusal NotOnASheet = new(
        "not-on-a-sheet",
        "Việc này không nằm trên phiếu chung nên không hoãn riêng được.",
        "This task is not on a shared sheet, so it cannot be postponed separately."
    );
}
