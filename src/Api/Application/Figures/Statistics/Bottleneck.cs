namespace Procedures.Api.Application.Figures.Statistics;

/// <summary>The step whose open tasks have waited the most working days together.</summary>
/// <param name="Unit">the unit that has most of them</param>
public sealed record Bottleneck(string Step, string StepName, int Open, int OldestDays, string Unit, int OpenInUnit)
{
    public static Bottleneck? Of(IEnumerable<Handling> handlings)
    {
        var slowest = handlings
            .Where(handling => handling.OpenDays is not null)
            .GroupBy(handling => handling.Time.Step)
            .MaxBy(step => step.Sum(handling => handling.OpenDays));
        if (slowest?.Max(handling => handling.OpenDays) is not { } oldest || oldest == 0)
            return null;
        var unit = slowest.CountBy(handling => handling.Unit.Name).MaxBy(count => count.Value);
        return new(slowest.Key, slowest.First().StepName, slowest.Count(), oldest, unit.Key, unit.Value);
    }
}
