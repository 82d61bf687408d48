using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>The news about statutory deadlines. It comes before all other news.</summary>
internal static class StatutoryNews
{
    public static NewsLine? DescribeMissed(Overview top)
    {
        var filter = new OverdueFilter(top.Unit) { Statutory = true };
        if (top.Late.List(filter) is not [var oldest, ..] missed)
            return null;
        var context = top.Context;
        var days = top.Late.DaysLate(oldest);
        var task = DescribeTask(
            top.Late.StepName(oldest),
            top.Late.ProcedureName(oldest),
            oldest.Case.Organisation,
            context
        );
        var detail = context.Say(
            $"{task} quá {days} ngày làm việc",
            $"{task} is {Plural.Format(days, "working day")} late"
        );
        if (AssigneeTasks.Group([oldest]) is [{ Assignee: var assignee }])
            detail += context.Say($"; {assignee.Name} đang giữ", $"; assigned to {assignee.Name}");
        return new(
            Signal.Poor,
            context.Say(
                $"{context.Number(missed.Length)} việc đã quá hạn pháp định",
                $"{Plural.Format(missed.Length, "statutory deadline has", "statutory deadlines have")} been missed"
            ),
            missed.Length == 1 ? detail : context.Say($"lâu nhất: {detail}", $"the oldest: {detail}"),
            context.Say("Xem và đôn đốc", "Follow up"),
            filter.Address
        )
        {
            Icon = "scale",
        };
    }

    public static NewsLine? DescribeNear(Overview top, DutyStatus duties)
    {
        var context = top.Context;
        var near = duties.NearLimits[context.Organisations.PathAt(top.Unit, context.Today)];
        var inOrder = near.OrderBy(limits => limits.Due).ThenBy(limits => limits.UnitPath, StringComparer.Ordinal);
        if (
            inOrder.FirstOrDefault() is not { } first
            || duties.Definitions.Find(first.DefinitionVersion) is not { } definition
        )
            return null;
        var count = near.Sum(limits => limits.Count);
        var task = DescribeTask(
            OverdueTasks.NameOf(first.Of, definition),
            definition.Name,
            UnitPaths.Last(first.UnitPath),
            context
        );
        var detail = context.Say($"{task} hết hạn ngày {first.Due:dd/MM}", $"{task} is due on {first.Due:dd/MM}");
        return new(
            Signal.Watch,
            context.Say(
                $"{context.Number(count)} hạn pháp định sẽ hết trong {NearLimitStore.DaysAhead} ngày tới",
                $"{Plural.Format(count, "statutory deadline ends", "statutory deadlines end")} within {NearLimitStore.DaysAhead} days"
            ),
            count == 1 ? detail : context.Say($"sớm nhất: {detail}", $"the first: {detail}"),
            context.Say("Đôn đốc trước hạn", "Follow up in time"),
            Addresses.WithQuery("/cases", ("due", "near"), ("organisation", $"{top.Unit}"))
        )
        {
            Icon = "calendar-clock",
        };
    }

    private static string DescribeTask(Text step, Text procedure, OrganisationId organisation, ViewContext context)
    {
        var place = context.Organisation(organisation).Label;
        return context.Say($"“{step.Vi}” ({procedure.Vi}) ở {place}", $"“{step.En}” ({procedure.En}) at {place}");
    }
}
