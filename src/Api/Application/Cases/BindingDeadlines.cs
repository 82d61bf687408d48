using Procedures.Api.Application.Shared.Viewing;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Shows the earliest deadline that applies to a task, as <see cref="WorkLimits"/> finds it.</summary>
internal static class BindingDeadlines
{
    public static DeadlineView? Find(WorkItem item, CaseState @case, Definition definition, ViewContext context)
    {
        if (WorkLimits.Compute(item, @case, definition).Binding is not { } limit)
            return null;
        var deadline = limit.Kind switch
        {
            LimitKind.Step => @case.Deadlines[item.Deadline!.Value],
            LimitKind.Span => @case.Deadlines.Values.First(span => span.IsSpan && span.Of == limit.Of),
            LimitKind.WrittenVote => new Deadline
            {
                Id = 0,
                Of = item.Step,
                Start = item.OpenedOn,
                Due = limit.Due,
                Explanation = LimitWords.Name(limit, definition),
            },
        };
        var view = DeadlineViews.Build(deadline, @case, definition, context);
        var suffix = context.Say(LimitWords.Suffix(limit));
        return view with { Words = view.Words + suffix, Suffix = suffix };
    }

    /// <summary>Returns the short form for a row of a list.</summary>
    public static DeadlineView? FindForRow(
        TimeLimit? limit,
        OrganisationId organisation,
        Definition definition,
        ViewContext context
    )
    {
        if (limit is null)
            return null;
        var view = DeadlineViews.FindForRow(limit.Due, limit.Statutory, limit.Of, organisation, definition, context)!;
        var suffix = context.Say(LimitWords.Suffix(limit));
        return view with
        {
            Name =
                limit.Kind == LimitKind.Span
                    ? context.Say(definition.Spans.First(span => span.Id == limit.Of).Name)
                    : view.Name,
            Explanation = context.Say(LimitWords.Name(limit, definition)),
            Words = view.Words + suffix,
            Suffix = suffix,
        };
    }

    /// <summary>No deadline applies while a case is suspended.</summary>
    public static DeadlineView? AsPaused(DeadlineView? deadline, ViewContext context) =>
        deadline is null
            ? null
            : deadline with
            {
                State = DeadlineViews.Paused,
                Words = context.Say("Tạm dừng", "Paused"),
            };

    /// <summary>Returns a sentence about a statutory limit that is at risk, or a statutory span that has passed. Otherwise null.</summary>
    public static string? Warning(WorkItem item, CaseState @case, Definition definition, ViewContext context)
    {
        if (@case.Status != CaseStatus.Running)
            return null;
        var today = context.Today;
        var limits = WorkLimits.Compute(item, @case, definition);
        var calendar = context.CalendarOf(@case.Organisation);
        var risk = LimitRisk.Find(item.Step, limits, definition, today, calendar, rule =>
            context.Rules.TryAt(rule, today, out var value, context.Province) ? value : null
        );
        var passed = limits.All.FirstOrDefault(span =>
            span is { Kind: LimitKind.Span, Statutory: true } && span.Due < today
        );
        if ((risk?.Limit ?? passed) is not { } limit)
            return null;
        var name = context.Say(LimitWords.Name(limit, definition));
        var daysLeftText = context.Say(LimitWords.DescribeDaysLeft(limit.DaysLeft(today, calendar))).ToLowerInvariant();
        var isExcused = @case.Deadlines.Values.Any(span =>
            span.IsSpan && span.Of == limit.Of && span.IsExcusedOn(today)
        );
        var remark = isExcused
            ? context.Say(
                "Quá hạn do quy định được sửa, chưa tính là chậm.",
                "A rule was corrected, so this does not count as late yet."
            )
            : risk?.Words.In(context.Language);
        return $"{name}: {limit.Due.Print()}, {daysLeftText}. {remark}".TrimEnd();
    }
}
