using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>Measures the progress of a sub-case. Restricted data is never counted.</summary>
internal static class SubCaseMeter
{
    /// <param name="before">what the campaign has counted so far</param>
    /// <param name="restrictedSteps">steps of the sub-case that are restricted</param>
    /// <param name="completedStep">the step that has just been completed; null: none was</param>
    public static SubCaseProgress Measure(
        Campaign campaign,
        CaseState @case,
        SubCaseProgress? before,
        ImmutableHashSet<string> restrictedSteps,
        IValues values,
        string? completedStep
    )
    {
        var closingReason = ClosingReasons.Find(@case);
        var answer = campaign.CollectsAnswers ? RequestAnswer.FromCase(@case) : null;
        var meetsGoal = answer?.IsSent
            ?? (campaign.Done is { } condition ? Holds(condition) : @case.Status == CaseStatus.Finished);
        // Bulk closing does not make a case done, but a case that was already done stays done.
        var isDone = closingReason is null ? meetsGoal : before?.Done is not null;
        ImmutableArray<MilestoneDay> days =
        [
            .. campaign.Milestones.Select(milestone =>
                Applies(milestone) ? Measure(milestone, @case, values) : default
            ),
        ];
        return new SubCaseProgress(
            days.All(day => day == default) ? [] : days,
            isDone ? before?.Done ?? @case.ClosedAt?.Day ?? @case.EventDate : null,
            Result()
        )
        {
            Structure = isDone
                ? StructureMark.Compute(campaign.Structure, Holds, people =>
                    ReadsRestricted(people.References) ? 0 : people.Evaluate(values).Whole ?? 0
                )
                : 0,
            UndoneBy = isDone ? null : UndoneBy(),
            Shown = campaign is { Table: null, Told.IsEmpty: true }
                ? answer?.ToShown()
                : ColumnValuesOf(
                    [.. (campaign.Table?.Columns ?? []).Where(column => !column.IsOfRegister), .. campaign.Told],
                    path => IsRestricted(path) ? Value.Empty : values.GetValue(path)
                ),
        };

        bool Applies(Milestone milestone) =>
            Campaign.AppliesTo(milestone.Of, @case.Procedure)
            && !RevealsRestricted(milestone)
            && (milestone.When is null || Holds(milestone.When))
            && (milestone.Unless is null || !Holds(milestone.Unless));

        bool RevealsRestricted(Milestone milestone) =>
            !restrictedSteps.IsEmpty
            && (milestone.Reached.Any(IsRestricted) || ReadsRestricted(milestone.Due?.References ?? []));

        string? UndoneBy()
        {
            if (before?.Done is null)
                return before?.UndoneBy;
            return completedStep is not null && !IsRestricted(completedStep) ? completedStep : null;
        }

        string? Result()
        {
            if (closingReason is not null)
                return isDone ? before!.Result : closingReason;
            if (campaign.Results.IsEmpty)
                return @case.Outcome;
            var result = campaign.Results.FirstOrDefault(candidate =>
                Campaign.AppliesTo(candidate.Of, @case.Procedure) && Holds(candidate.When)
            );
            return result is null ? null : ResultKey.Create(result.Id, Group());
        }

        string? Group() =>
            campaign.Group is { } group && !ReadsRestricted(group.References) ? group.Evaluate(values).Print() : null;

        bool IsRestricted(string path) =>
            !restrictedSteps.IsEmpty
            && restrictedSteps.Contains(
                (
                    path.StartsWith(Milestone.Opened, StringComparison.Ordinal) ? path[Milestone.Opened.Length..] : path
                ).Split('.')[0]
            );
        bool ReadsRestricted(IEnumerable<Reference> references) =>
            references.Any(reference => IsRestricted(reference.Name));
        bool Holds(Condition test) =>
            (restrictedSteps.IsEmpty || !ReadsRestricted(test.References)) && test.Holds(values);
    }

    private static JsonElement? ColumnValuesOf(ImmutableArray<UnitColumn> columns, Func<string, Value> valueAt)
    {
        var shown = new JsonObject();
        foreach (var column in columns)
            if (valueAt(column.Of) is { YesNo: not false } value && value.ToJson() is { } json)
                shown[column.Id] = json;
        return shown.Count == 0 ? null : JsonSerializer.SerializeToElement(shown, CaseJson.Options);
    }

    private static MilestoneDay Measure(Milestone milestone, CaseState @case, IValues values)
    {
        DateOnly? reached = null;
        foreach (var target in milestone.Reached)
            if (ReachedOn(target, @case, values) is { } day && !(reached <= day))
                reached = day;
        // A closed case cannot become late any more. A lapsed case keeps its missed due dates,
        // so that closing it does not improve the statistics.
        var isReleased = @case.IsClosed && ClosingReasons.Find(@case) != ClosingReasons.Lapsed;
        return new(reached is null && isReleased ? null : DueOf(milestone, values), reached);
    }

    private static DateOnly? DueOf(Milestone milestone, IValues values)
    {
        try
        {
            return milestone.Due?.Evaluate(values).Day;
        }
        catch (RuleFaultException)
        {
            // a rule that has no value on that day must not make the case late or block it
            return null;
        }
    }

    private static DateOnly? ReachedOn(string reached, CaseState @case, IValues values)
    {
        if (reached.StartsWith(Milestone.Opened, StringComparison.Ordinal))
            return values.GetValue(reached).Day;
        var dot = reached.IndexOf('.', StringComparison.Ordinal);
        var visit = @case.Visits.GetValueOrDefault(dot < 0 ? reached : reached[..dot]);
        return visit is { Lapsed: false } && (dot < 0 || visit.Outcome == reached[(dot + 1)..])
            ? visit.EventDate
            : null;
    }
}
