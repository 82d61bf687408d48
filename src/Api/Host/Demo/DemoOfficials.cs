using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>Simulates one working day of the demo's officials. They open the day's cases and do their steps, each at their own pace.</summary>
internal sealed class DemoOfficials(
    OpenCaseStore cases,
    CaseClock clock,
    ReferenceDataCache referenceData,
    ViewContexts views,
    DemoActor actor,
    DemoScenarios scenarios,
    DemoEvents events,
    DemoMode demo
)
{
    // this many working days before the first day, the province begins a campaign that is still running on that day
    private const int CampaignOpenedDaysAgo = 12;
    private const string CampaignProcedure = "dissemination";

    // the days that an official takes for a step; one in seven is slow
    private static readonly int[] DaysPerStep = [1, 1, 2, 1, 3, 2, 6];

    // unplanned cases are slower: recognising a full member, for example, is prepared over three months
    private const int RoutineSlowdown = 4;

    /// <summary>The year's quarters are already over when these cases open, so the officials do them without delay.</summary>
    private const string UndelayedProcedure = DemoScenario.LeaderRating;

    private readonly HashSet<(CaseId, int)> refusedTasks = [];
    private readonly Dictionary<CaseId, CaseState> cachedStates = [];

    public async Task WorkAsync(DateOnly day, CancellationToken cancel)
    {
        var firstDay = clock.FirstDay;
        var daysLeft = referenceData.Current.Calendars.Province.WorkingDaysBetween(day, firstDay);
        await events.CreateDueAsync(daysLeft, firstDay);
        var allCases = await cases.AllIncludingClosedAsync(cancel);
        var open = await RoutineCasesAsync(allCases, cancel);
        var names = allCases.Select(@case => @case.Name).ToHashSet();
        foreach (
            var admission in DemoAdmission.All.Where(planned =>
                planned.OpenedDaysAgo >= daysLeft && !names.Contains(planned.Applicant)
            )
        )
            await actor.OpenAsync(Roles.CellSecretary, admission.Request(firstDay));
        // in the whole province this campaign would have 5,346 cases
        if (daysLeft == CampaignOpenedDaysAgo && !demo.Full && open.All(@case => @case.Procedure != CampaignProcedure))
            await actor.OpenAsync(
                Roles.PropagandaOfficer,
                new(CampaignProcedure, DemoProvince.Province.Value, null, null)
            );
        foreach (var @case in open.OrderBy(@case => @case.Number, StringComparer.Ordinal))
        {
            var plan = DemoAdmission.All.FirstOrDefault(admission => admission.Applicant == @case.Subject.Name);
            foreach (
                var item in @case.WorkItems.Values.Where(item => IsCompletedToday(@case, item, plan, day, daysLeft))
            )
                if (await CompleteAsync(@case, item, plan, day))
                    break;
        }
        await scenarios.PlayAsync(daysLeft, allCases, cancel);
    }

    /// <summary>
    /// Plays the scenarios on the first morning too, because a hearing must be on the same date as its pending vote.
    /// </summary>
    public async Task BeginFirstDayAsync(CancellationToken cancel) =>
        await scenarios.PlayAsync(daysLeft: 0, await cases.AllIncludingClosedAsync(cancel), cancel);

    /// <summary>
    /// Returns the running cases that belong to no scenario. Most are unchanged since the day before, and are not read
    /// again.
    /// </summary>
    private async Task<CaseState[]> RoutineCasesAsync(IEnumerable<KnownCase> allCases, CancellationToken cancel)
    {
        var running = allCases
            .Where(@case =>
                @case.RunningVersion is not null
                && @case.Procedure != DemoOwnProcedure.Id
                && DemoScenario.Find(@case.Procedure, @case.Organisation) is null
            )
            .ToArray();
        var changed = running.Where(@case => cachedStates.GetValueOrDefault(@case.Id)?.Version != @case.RunningVersion);
        foreach (var (id, state) in await cases.StatesAsync(changed.Select(@case => @case.Id), cancel))
            cachedStates[id] = state;
        return [.. running.Select(@case => cachedStates[@case.Id])];
    }

    /// <summary>Decides whether the item's assignee completes it on this day.</summary>
    private bool IsCompletedToday(CaseState @case, WorkItem item, DemoAdmission? plan, DateOnly day, int daysLeft)
    {
        if (item.Assignees.IsEmpty || refusedTasks.Contains((@case.Id, item.Id)))
            return false;
        if (@case.Procedure == CampaignProcedure)
            return item.OpenedOn < day && views.Definition(@case)[item.Step].Campaign is null;
        // a step that ends automatically needs no official
        if (@case.Deadlines.Values.Any(timer => timer.WorkItem == item.Id && timer.Reminder == Deadline.ByItself))
            return false;
        // nobody records a meeting before its day
        if (item.Deadline is { } deadline && @case.Deadlines[deadline].Start > day)
            return false;
        var pace = DaysPerStep[
            DemoTree.Hash(
                (31 * (plan?.Number ?? @case.Subject.Person?.Value ?? @case.Organisation.Value))
                    + item.Step.Sum(letter => letter)
            ) % DaysPerStep.Length
        ];
        if (plan is { IsFast: true })
            pace = 1;
        var takesTime = plan is null && @case.Procedure != UndelayedProcedure;
        if (day.DayNumber - item.OpenedOn.DayNumber < (takesTime ? RoutineSlowdown * pace : pace))
            return false;
        if (plan is null)
            return true;
        if (plan.WaitsAt(item.Step, @case))
            return false;
        return daysLeft <= plan.DaysWaiting || !plan.LeadsToWaitingStep(item.Step, @case, views.Definition(@case));
    }

    /// <returns>true if the case took an unusual outcome, which may have closed its other tasks</returns>
    private async Task<bool> CompleteAsync(CaseState @case, WorkItem item, DemoAdmission? plan, DateOnly day)
    {
        // work is spread over the day
        var later = clock.Now + TimeSpan.FromMinutes(7 + (DemoTree.Hash(item.Id + @case.Version) % 16));
        if (later < Instant.StartOf(day) + DemoPast.Evening)
            clock.Backdate(later);
        var detour =
            plan?.Detour is { } planned && planned.Step == item.Step && !@case.Visits.ContainsKey(item.Step)
                ? planned
                : null;
        if (!await actor.CompleteAsync(@case, item, detour))
            refusedTasks.Add((@case.Id, item.Id));
        return detour is not null;
    }
}
