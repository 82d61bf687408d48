using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>Finds an opening whose last day for entry is before its opening day. Its cases would end before anybody sees them.</summary>
internal sealed class ClosesBeforeOpening() : ErrorCheck("closes-before-opening")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (graph.Facts is not { Rules: not null, Today: { } today })
            yield break;
        foreach (var (index, opening) in graph.Definition.Start.Openings.Index())
        {
            var values = new SampleValues(graph.Facts, today, null, null);
            values = new(graph.Facts, today, opening.Every?.PeriodOn(today, values), null);
            values = new(graph.Facts, today, values.Period, opening.Planned?.Evaluate(values).Day);
            if (
                opening.Closes?.Evaluate(values).Day is { } closesOn
                && opening.On.Evaluate(values).Day is { } opensOn
                && closesOn < opensOn
            )
                yield return Error(
                    null,
                    $"start.openings[#{index}].closes",
                    $"Hồ sơ mở ngày {opensOn.Print()} nhưng chỉ nhập được đến {closesOn.Print()}.",
                    $"The case opens on {opensOn.Print()}, but the last date for entry is {closesOn.Print()}."
                );
        }
    }

    /// <summary>Sample values: the current period and today's rules, but no register data. Monday to Friday are working days.</summary>
    private sealed class SampleValues(CheckFacts facts, DateOnly today, Period? period, DateOnly? planned) : IValues
    {
        public Period? Period => period;

        public Value GetValue(string path) =>
            path switch
            {
                "today" or "case.today" or "case.openedOn" => Value.Of(today),
                "period.start" => Value.Of(period?.Start),
                "period.end" => Value.Of(period?.End),
                "period.planned" => Value.Of(planned),
                "organisation.meetingDay" => Rule("meeting.day"),
                _ => Value.Empty,
            };

        public Value Rule(string id) =>
            facts.Rule(id)?.Content switch
            {
                CountRule count => Value.Of(count.Count),
                DurationRule duration => Value.Of(duration.Duration.Amount),
                ListRule list => Value.Of([.. list.Items.Select(Value.Of)]),
                _ => Value.Empty,
            };

        public DateOnly AddWorkingDays(DateOnly from, int days)
        {
            for (var left = Math.Abs(days); left > 0; )
                if ((from = from.AddDays(Math.Sign(days))).DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday))
                    left--;
            return from;
        }

        public DateOnly LastWorkingDayOnOrBefore(DateOnly day)
        {
            while (day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday)
                day = day.AddDays(-1);
            return day;
        }

        public IValues InRow(ObjectValue row) => this;
    }
}
