using System.Collections.Immutable;
using Procedures.Api.Application.Cases;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Campaigns;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Campaigns;

/// <summary>Compares what was reached with the days that the sub-cases have set themselves.</summary>
internal sealed class PlanQueries(IStore store)
{
    /// <summary>So many weeks are shown before today.</summary>
    private const int Weeks = 4;

    private static readonly ImmutableArray<Statement> Read = [.. Enumerable.Range(1, Campaign.MostMilestones).Select(n => new Statement(
        $"""
        select {string.Join(", ", Enumerable.Range(5, Weeks + 1).Select(day => $"count(case when due_{n} <= ${day} then 1 end), count(case when reached_{n} <= ${day} then 1 end)"))}
        from sub_cases where parent = $1 and step = $2 and unit_path >= $3 and unit_path < $4 and state in ('open', 'done', 'ended')
        """, [Case, Str, Str, Str, .. Enumerable.Repeat(Day, Weeks + 1)]))];

    /// <param name="path">of the unit: "/1/12/"</param>
    /// <returns>null while nothing was to be reached, and where the drawing compares nothing</returns>
    public async Task<PlanView?> OfAsync(StoredCampaign campaign, Campaign drawn, string path, ViewContext context, CancellationToken cancel)
    {
        if (drawn.Milestones.Index().FirstOrDefault(one => one.Item.Id == drawn.Plan) is not { Item: { } milestone, Index: var at }) return null;
        var monday = context.Today.AddDays(-(((int)context.Today.DayOfWeek + 6) % 7));
        DateOnly[] days = [.. Enumerable.Range(0, Weeks).Select(week => monday.AddDays(7 * (week - Weeks + (monday < context.Today ? 1 : 0)))), context.Today];
        var points = new List<PlanPointView>(days.Length);
        await store.ReadAsync(cancel, new Query(Read[at].With([campaign.Id, campaign.Step, path, SubCaseStore.EndOf(path), .. days]), row => points.AddRange(days.Select((day, i) => new PlanPointView(day, (int)row.Long(i * 2), (int)row.Long(i * 2 + 1))))));
        // the weeks before it was launched say nothing; two points make a line
        points.RemoveRange(0, Math.Clamp(points.FindIndex(point => point.On >= campaign.LaunchedAt.Day), 0, Math.Max(0, points.Count - 2)));
        // what is reached is called by the milestone that all have
        var reached = drawn.Milestones.First(other => other == milestone || other.When is null && other.Reached.SequenceEqual(milestone.Reached));
        return points is [.., { Planned: > 0 } last] ? new PlanView(context.Say(reached.Label), last.Planned - last.Reached, points) : null;
    }
}
