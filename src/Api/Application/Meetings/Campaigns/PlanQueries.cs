using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Compares what was reached with the days that the sub-cases planned for themselves.</summary>
[Singleton]
public sealed class PlanQueries(SubCaseStore subCases)
{
    /// <summary>The number of past weeks in the chart.</summary>
    private const int WeeksShown = SubCaseStore.PlanDays - 1;

    /// <param name="path">the unit's path: "/1/12/"</param>
    /// <returns>null if nothing was planned up to today, or if the workflow defines no plan</returns>
    public async Task<PlanView?> FindAsync(
        StoredCampaign campaign,
        Campaign definition,
        string path,
        ViewContext context,
        CancellationToken cancel
    )
    {
        if (
            definition.Milestones.Index().FirstOrDefault(indexed => indexed.Item.Id == definition.Plan)
            is not { Item: { } milestone, Index: var index }
        )
            return null;
        var monday = Weeks.MondayOf(context.Today);
        DateOnly[] days =
        [
            .. Enumerable
                .Range(0, WeeksShown)
                .Select(week => monday.AddDays(7 * (week - WeeksShown + (monday < context.Today ? 1 : 0)))),
            context.Today,
        ];
        var counts = await subCases.PlanAsync(campaign, index, path, days, cancel);
        var points = days.Zip(counts, (day, count) => new PlanPointView(day, count.Planned, count.Reached)).ToList();
        // Drop the weeks before the launch, but keep at least two points for the line.
        points.RemoveRange(
            0,
            Math.Clamp(points.FindIndex(point => point.On >= campaign.LaunchedAt.Day), 0, Math.Max(0, points.Count - 2))
        );
        // The label comes from the equivalent milestone that all sub-cases have.
        var labelSource = definition.Milestones.First(candidate =>
            candidate == milestone || candidate.When is null && candidate.Reached.SequenceEqual(milestone.Reached)
        );
        return points is [.., { Planned: > 0 } last]
            ? new PlanView(context.Say(labelSource.Label), last.Planned - last.Reached, points)
            : null;
    }
}
