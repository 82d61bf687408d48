using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The overdue tasks of one unit at one step.</summary>
/// <param name="Oldest">the oldest task, which supplies the step name</param>
/// <param name="UrgeAddress">null where the viewer leads none of the assignees</param>
public sealed record LateStepView(
    string Procedure,
    int Count,
    LateRowView Oldest,
    string Holders,
    string Address,
    string? UrgeAddress
)
{
    /// <summary>How much of it was followed up, and when. Null if none was.</summary>
    public string? FollowUp { get; init; }
}

/// <param name="Steps">those with the most overdue tasks</param>
public sealed record LateGroupView(string Place, int Count, string Address, IReadOnlyList<LateStepView> Steps);

/// <summary>Sums up a long list of overdue tasks by unit and step, the largest first.</summary>
[Singleton]
public sealed class OverdueGroups(OverdueQueries overdue, FollowUpStore followUps, ViewContexts views)
{
    private const int MaxUngroupedRows = 10;
    private const int UnitsOnPage = 8;
    private const int MaxSteps = 4;

    /// <summary>A short list needs no groups, and neither does one that is narrowed to one place, person or case.</summary>
    public static bool ShouldGroup(OverdueFilter filter, int count) =>
        count > MaxUngroupedRows && filter is { Holder: null, Case: null, Itself: false, HeldAbove: false };

    /// <param name="filter">from <see cref="OverdueQueries.FilterFor"/></param>
    /// <param name="cursor">the number of units on earlier pages</param>
    public async Task<Page<LateGroupView>> PageAsync(
        Viewer viewer,
        OverdueFilter filter,
        string? cursor,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var work = await overdue.ReadAsync(filter.Unit);
        var units = work.ByResponsibleUnit(filter);
        var skipped = Math.Min(Cursor.ReadNumber(cursor) ?? 0, units.Length);
        var next = skipped + UnitsOnPage < units.Length ? $"{skipped + UnitsOnPage}" : null;
        OverdueGroup[] shown = [.. units.Skip(skipped).Take(UnitsOnPage)];
        var history = await followUps.ListAsync(shown.SelectMany(unit => unit.Items));
        return new([.. shown.Select(UnitView)], next);

        LateGroupView UnitView(OverdueGroup unit) =>
            new(
                unit.PlaceName(context),
                unit.Items.Count,
                unit.Filter.Address,
                [.. work.BySteps(unit).Take(MaxSteps).Select(StepView)]
            );

        LateStepView StepView(OverdueGroup step) =>
            new(
                Procedure: context.Say(work.ProcedureName(step.Items[0])),
                Count: step.Items.Count,
                Oldest: OverdueQueries.ToRowView(step.Items.MinBy(OverdueTasks.SortKeyOf)!, work, context),
                Holders: OverdueWords.DescribeAssignees(step, context),
                Address: step.Filter.UngroupedAddress,
                UrgeAddress: context.FilterActionable(step.Items, step.Filter).Any()
                    ? step.Filter.FollowUpAddress
                    : null
            )
            {
                FollowUp = FollowUpOf(step, history, context),
            };
    }

    /// <param name="history">by case and deadline, the latest first</param>
    private static string? FollowUpOf(OverdueGroup step, ILookup<(CaseId, int), FollowUp> history, ViewContext context)
    {
        FollowUp[] latest = [.. step.Items.SelectMany(item => history[(item.Case.Id, item.Deadline)].Take(1))];
        if (latest.Length == 0)
            return null;
        var day = latest.Max(followUp => followUp.Day);
        var share = $"{latest.Length}/{step.Items.Count}";
        var words =
            latest.Count(followUp => followUp.Day == day) == step.Items.Count
                ? context.Say($"Đã đôn đốc ngày {day:dd/MM}", $"Followed up on {day:dd/MM}")
                : context.Say(
                    $"Đã đôn đốc {share} việc, gần nhất ngày {day:dd/MM}",
                    $"{share} followed up, most recently on {day:dd/MM}"
                );
        var answered = latest.Count(followUp => followUp.IsAnswered);
        return answered == 0
            ? words
            : words + context.Say($"; {answered} việc đã có trả lời", $"; {answered} answered");
    }
}
