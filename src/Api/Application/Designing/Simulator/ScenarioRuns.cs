using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>The rules and calendars for which a stored scenario may have been written.</summary>
/// <param name="WhenSaved">as they were when it was saved; the defaults for a shipped scenario</param>
/// <param name="Defaults">as they come with the program. The updated copy of a shipped scenario still expects them</param>
internal sealed record ScenarioRules(ReferenceData Today, ReferenceData WhenSaved, ReferenceData Defaults)
{
    public IEnumerable<ReferenceData> All =>
        new[] { Today, Defaults, WhenSaved }.Distinct<ReferenceData>(ReferenceEqualityComparer.Instance);

    /// <summary>An update saves the scenario again, so the rules of its last saving no longer count.</summary>
    public ReferenceData AfterUpdate(ReferenceData data) => ReferenceEquals(data, Defaults) ? Defaults : Today;
}

/// <summary>
/// Runs stored scenarios. A scenario tests the workflow, and its dates and counts follow from the rules and holidays for which it was
/// written. So it does not fail merely because the office has changed those.
/// </summary>
[Singleton]
public sealed class ScenarioRuns(
    Simulations simulations,
    ReferenceDataCache referenceData,
    CalendarStore calendars,
    ShippedFiles files,
    CaseClock clock
)
{
    /// <param name="Data">the rules under which it passed; today's if it passed under none</param>
    internal sealed record Verdict(Result<Simulations.Simulation> Run, ReferenceData Data)
    {
        public Text? Failure => Run.Refusal?.Sentence ?? Run.Value!.FirstFailure;
    }

    /// <summary>Returns a function that gives the rules of each scenario.</summary>
    internal async Task<Func<StoredScenario, ScenarioRules>> RulesAsync(CancellationToken cancel)
    {
        var today = referenceData.Current;
        var changes = await calendars.AllChangesAsync(cancel);
        var defaults = AsOf(null);
        return file => new(today, file.At is { } saved ? AsOf(clock.FromReal(saved)) : defaults, defaults);

        ReferenceData AsOf(Instant? at)
        {
            var data = today.WithoutChangesAfter(at);
            var earlier = changes.Where(change => change.At <= at).ToArray();
            return earlier.Length == changes.Length
                ? data
                : data with
                {
                    Calendars = CalendarsAfter(earlier, today.Calendars),
                };
        }
    }

    /// <summary>Only today's entries are stored, so a day that was entered and then removed does not come back.</summary>
    private Calendars CalendarsAfter(Storage.Rules.StoredCalendarChange[] changes, Calendars today)
    {
        int[] years = [.. changes.Where(change => change.MayCoverYear).Select(change => change.Day.Year)];
        var days = changes.Select(change => (change.Organisation, change.Day)).ToHashSet();
        var edits = today.Edits.Where(edit =>
            days.Contains((edit.Organisation, edit.Day)) || (edit.Organisation is null && years.Contains(edit.Day.Year))
        );
        return new(files.Calendar.WithConfirmedYears(years), edits);
    }

    /// <summary>Returns the first run that passes, or else the run under today's rules.</summary>
    internal async Task<Verdict> JudgeAsync(
        Scenario scenario,
        ScenarioCase variant,
        Definition definition,
        ScenarioRules rules,
        CancellationToken cancel
    )
    {
        Verdict? todayVerdict = null;
        foreach (var data in rules.All)
        {
            var verdict = await RunAsync(scenario, variant, definition, data, cancel);
            if (verdict.Failure is null || verdict.Run.Refusal == Simulations.TooLong)
                return verdict;
            todayVerdict ??= verdict;
        }
        return todayVerdict!;
    }

    internal async Task<Verdict> RunAsync(
        Scenario scenario,
        ScenarioCase variant,
        Definition definition,
        ReferenceData data,
        CancellationToken cancel
    )
    {
        var scenarioForProcedure = scenario with { Procedure = definition.Id };
        return new(await simulations.RunAsync(scenarioForProcedure, variant, definition, data, cancel), data);
    }
}
