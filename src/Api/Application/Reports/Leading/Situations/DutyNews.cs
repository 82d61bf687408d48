using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>The news about duties that have no column: those that lapsed, and those that nobody has launched.</summary>
internal static class DutyNews
{
    public static NewsLine Build(LapsedDuty duty, Overview top)
    {
        var context = top.Context;
        var count = duty.Organisations.Count;
        var peers = context.PeersIn(top.Unit, duty.Organisations[0]);
        var isWidespread = top.Metrics.Thresholds.JudgeMeetings(new(peers - count, peers)) == Signal.Poor;
        var name = duty.Figure.Name;
        var place = context.Organisation(count == 1 ? duty.Organisations[0] : top.Unit).Label;
        var countText = context.Number(count);
        var duration = SituationWords.DurationSince(duty.Since, context.Today);
        return new(
            isWidespread ? Signal.Poor : Signal.Watch,
            context.Say(
                $"{place}: {name.Vi} ở {countText} tổ chức",
                $"{place}: {name.En} in {Plural.Format(count, "organisation")}"
            ),
            duty.PeriodsInARow > 1
                ? context.Say(
                    $"đã {duty.PeriodsInARow} kỳ liền có nơi bỏ lỡ",
                    $"missed for {duty.PeriodsInARow} periods in a row"
                )
                : context.Say($"hết hạn đã {duration.Vi}", $"the deadline passed {duration.En} ago"),
            context.Say($"Xem {countText} tổ chức", "View organisations"),
            duty.Figure.Address!
        );
    }

    /// <summary>The officer's button leads to the suggestion. Another reader's button shows who holds the post.</summary>
    public static NewsLine Build(UnlaunchedDuty duty, Overview top, PersonId reader)
    {
        var context = top.Context;
        var name = duty.Procedure.Name;
        var year = duty.Year.Name;
        var lead = context.Say($"Chưa ai mở “{name.Vi}” {year.Vi}", $"“{name.En}” has not been launched for {year.En}");
        var duration = SituationWords.DurationSince(duty.Since ?? duty.Year.End.AddDays(1), context.Today);
        var detail = duty.Since is null
            ? context.Say($"năm đã hết {duration.Vi}", $"the year ended {duration.En} ago")
            : context.Say($"đến kỳ đã {duration.Vi}", $"it has been due for {duration.En}");
        var line = new NewsLine(
            duty.Since is null ? Signal.Poor : Signal.Watch,
            $"{context.Organisation(top.Unit).Name}: {lead}",
            detail,
            context.Say("Xem ai phụ trách", "See who is responsible"),
            $"/organisations/{top.Unit}"
        );
        if (duty.Role is not { } role)
            return line;

        var isOfficer = context
            .Organisations.Holders(role, top.Unit, context.Today)
            .Any(holder => holder.Person == reader);
        if (isOfficer && duty.Since is not null)
            return line with
            {
                Button = context.Say("Mở đợt", "Launch"),
                Address = "/work?suggestions=all#suggestions",
            };
        var post = context.RoleInSentence(role);
        return line with { Detail = detail + context.Say($", việc của {post}", $", and the {post} is responsible") };
    }
}
