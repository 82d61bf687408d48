using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>Simulates one working day of the demo's officials. They open the day's cases and do their steps, each at their own pace.</summary>
internal sealed class DemoOfficials(
    OpenCaseStore cases,
    CaseClock clock,
    ReferenceDataCache referenceData,
    Views views,
    DemoHand hand,
    DemoStories stories,
    DemoEvents events,
    DemoMode demo
)
{
    // this many working days before the first day, the province begins a campaign that is still running on that day
    private const int CampaignOpened = 12;
    private const string CampaignProcedure = "dissemination";

    // the days that an official takes for a step; one in seven is slow
    private static readonly int[] Pace = [1, 1, 2, 1, 3, 2, 6];

    // a recognition is prepared in the three months before its day
    private const int Slowly = 4;

    /// <summary>The year's quarters are already over when these cases open, so the officials do them without delay.</summary>
    private const string CatchingUp = "leader-rating";

    private readonly HashSet<(CaseId, int)> refused = [];
    private readonly Dictionary<CaseId, CaseState> stood = [];

    public async Task WorkAsync(DateOnly day, CancellationToken cancel)
    {
        var first = clock.FirstDay;
        var before = referenceData.Current.Calendars.Province.WorkingDaysBetween(day, first);
        await events.HappenAsync(before, first);
        var known = await cases.EveryAsync(cancel);
        var open = await RoutineAsync(known, cancel);
        var names = known.Select(@case => @case.Name).ToHashSet();
        foreach (
            var admission in DemoCase.All.Where(drawn => drawn.Opened >= before && !names.Contains(drawn.Applicant))
        )
            await hand.OpenAsync(Roles.CellSecretary, admission.Request(first));
        // in the whole province this campaign would have 5,346 cases
        if (before == CampaignOpened && !demo.Full && open.All(@case => @case.Procedure != CampaignProcedure))
            await hand.OpenAsync(
                Roles.PropagandaOfficer,
                new(CampaignProcedure, DemoProvince.Province.Value, null, null)
            );
        foreach (var @case in open.OrderBy(@case => @case.Number, StringComparer.Ordinal))
        {
            var story = DemoCase.All.FirstOrDefault(admission => admission.Applicant == @case.Subject.Name);
            foreach (var item in @case.WorkItems.Values.Where(item => IsDone(@case, item, story, day, before)))
                if (await DoAsync(@case, item, story, day))
                    break;
        }
        await stories.PlayAsync(before, known, cancel);
    }

    /// <summary>Plays the stories on the first morning too, because a hearing and the vote that a story waits for belong to one meeting.</summary>
    public async Task BeginFirstDayAsync(CancellationToken cancel) =>
        await stories.PlayAsync(before: 0, await cases.EveryAsync(cancel), cancel);

    /// <summary>Returns the running cases that belong to no story. Most are unchanged since the day before, and are not read again.</summary>
    private async Task<CaseState[]> RoutineAsync(IEnumerable<KnownCase> known, CancellationToken cancel)
    {
        var running = known
            .Where(@case =>
                @case.RunningVersion is not null && DemoStory.Of(@case.Procedure, @case.Organisation) is null
            )
            .ToArray();
        var moved = running.Where(@case => stood.GetValueOrDefault(@case.Id)?.Version != @case.RunningVersion);
        foreach (var (id, state) in await cases.StatesAsync(moved.Select(@case => @case.Id), cancel))
            stood[id] = state;
        return [.. running.Select(@case => stood[@case.Id])];
    }

    /// <summary>Decides whether the item's assignee completes it on this day.</summary>
    private bool IsDone(CaseState @case, WorkItem item, DemoCase? story, DateOnly day, int before)
    {
        if (item.Assignees.IsEmpty || refused.Contains((@case.Id, item.Id)))
            return false;
        if (@case.Procedure == CampaignProcedure)
            return item.OpenedOn < day && views.Definition(@case)[item.Step].Campaign is null;
        // a step that ends automatically needs no official
        if (@case.Deadlines.Values.Any(own => own.WorkItem == item.Id && own.Reminder == Deadline.ByItself))
            return false;
        // nobody records a meeting before its day
        if (item.Deadline is { } deadline && @case.Deadlines[deadline].Start > day)
            return false;
        var pace = Pace[
            DemoTree.Mixed(
                (31 * (story?.Number ?? @case.Subject.Person?.Value ?? @case.Organisation.Value))
                    + item.Step.Sum(letter => letter)
            ) % Pace.Length
        ];
        if (story is { IsBrisk: true })
            pace = 1;
        var takesTime = story is null && @case.Procedure != CatchingUp;
        if (day.DayNumber - item.OpenedOn.DayNumber < (takesTime ? Slowly * pace : pace))
            return false;
        if (story is null)
            return true;
        if (story.WaitsAt(item.Step, @case))
            return false;
        return before <= story.Since || !story.LeadsThere(item.Step, @case, views.Definition(@case));
    }

    /// <returns>true if the case took an unusual outcome, which may have closed its other work items</returns>
    private async Task<bool> DoAsync(CaseState @case, WorkItem item, DemoCase? story, DateOnly day)
    {
        // work is spread over the day
        var later = clock.Now + TimeSpan.FromMinutes(7 + (DemoTree.Mixed(item.Id + @case.Version) % 16));
        if (later < Instant.StartOf(day) + DemoPast.Evening)
            clock.LiveAt(later);
        var turn =
            story?.Turn is { } drawn && drawn.Step == item.Step && !@case.Visits.ContainsKey(item.Step) ? drawn : null;
        if (!await hand.DoAsync(@case, item, turn))
            refused.Add((@case.Id, item.Id));
        return turn is not null;
    }
}
