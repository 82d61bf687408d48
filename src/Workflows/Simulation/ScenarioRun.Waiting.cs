using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>Advances the clock of a scenario.</summary>
public sealed partial class ScenarioRun
{
    /// <summary>A scenario waits at most this many years for something to happen.</summary>
    private const int MaxYears = 2;

    private bool waitedInVain;

    private void Wait(ScenarioStep step)
    {
        if (step.Until is not { } until)
            opened.AddRange(
                Province
                    .AdvanceTo(Province.Calendar.AddWorkingDays(Province.Today, Math.Max(1, step.WorkingDays)))
                    .Opened
            );
        else if (until is not ("task" or "deadline" or "mail"))
            throw new InvalidOperationException($"Cannot wait for “{until}”. Use “task”, “deadline” or “mail”.");
        else if (Province.AdvanceUntil(until, Province.Today.AddYears(MaxYears)) is { } run)
            opened.AddRange(run.Opened);
        else
            (waitedInVain, decision) = (true, new Refused(NothingComes(until)));
        current = opened.LastOrDefault() ?? current;
    }

    /// <summary>If the case only waits for a day, moves the clock until there is work again.</summary>
    private bool TryPassWait() =>
        Current.State.Deadlines.Values.Any(deadline => deadline.IsWait)
        && Province.AdvanceUntil("task", Province.Today.AddYears(MaxYears)) is not null;

    /// <summary>
    /// When the awaited event never came, returns the run as it was before the wait, with the failure added.
    /// </summary>
    private ScenarioRun BeforeWaiting(ScenarioRun earlierRun)
    {
        (earlierRun.stepNumber, earlierRun.decision) = (stepNumber, decision);
        earlierRun.failures.Add(failures[^1]);
        earlierRun.moments.Add(ScenarioMoment.From(stepNumber, earlierRun));
        return earlierRun;
    }

    private static Refusal NothingComes(string until) =>
        until switch
        {
            "task" => new(
                "nothing-comes",
                "Không có việc mới nào đến trong hai năm tới, nên đồng hồ không chạy tiếp.",
                "There are no new tasks in the next two years, so the clock was not moved."
            ),
            "mail" => new(
                "nothing-comes",
                "Không có thư nào gửi đi trong hai năm tới, nên đồng hồ không chạy tiếp.",
                "There are no emails in the next two years, so the clock was not moved."
            ),
            _ => new(
                "nothing-comes",
                "Không có thời hạn nào đến trong hai năm tới, nên đồng hồ không chạy tiếp.",
                "There are no deadlines in the next two years, so the clock was not moved."
            ),
        };
}
