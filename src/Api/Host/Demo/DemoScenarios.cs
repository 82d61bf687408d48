using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>Plays one working day of every <see cref="DemoScenario"/>.</summary>
internal sealed class DemoScenarios(
    OpenCaseStore cases,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ViewContexts views,
    DemoActor actor,
    SwitchCommands switches,
    SittingQueries sittings,
    DemoOwnProcedure ownProcedure
)
{
    /// <summary>The number of the fictional decision that turns a procedure on.</summary>
    private const string SwitchOrder = "12-QĐ/TU";

    /// <param name="daysLeft">working days until the demo's first day</param>
    public async Task PlayAsync(int daysLeft, IReadOnlyList<KnownCase> allCases, CancellationToken cancel)
    {
        await ownProcedure.PlayAsync(daysLeft, cancel);
        foreach (var scenario in DemoScenario.All.Where(scenario => scenario.OpenedDaysAgo >= daysLeft))
        {
            var scenarioCases = allCases
                .Where(@case => DemoScenario.Find(@case.Procedure, @case.Organisation) == scenario)
                .ToArray();
            if (
                scenarioCases.Length > 0
                && scenario.OpenedDaysAgo > daysLeft
                && scenarioCases.All(@case => @case.RunningVersion is null)
            )
                continue;
            if (scenario.OpenedDaysAgo == daysLeft || scenarioCases.Length == 0)
                await OpenAsync(scenario, scenarioCases);
            foreach (var id in await cases.RunningAtAsync(scenario.Procedure, scenario.Organisation))
                await ProcessAsync(scenario, id, daysLeft, cancel);
        }
    }

    private async Task OpenAsync(DemoScenario scenario, KnownCase[] opened)
    {
        if (referenceData.Current.Definitions.Latest(scenario.Procedure) is null)
        {
            var administrator = ActingUser.From(actor.Holder(Roles.Administrator, DemoProvince.Province));
            actor.LogIfRefused(
                await switches.SwitchOnAsync(administrator, [scenario.Procedure], SwitchOrder, clock.Today),
                scenario.Procedure
            );
        }
        // a host that was stopped on this day may have opened some of the cases already
        foreach (var subject in SubjectsOf(scenario).Skip(opened.Length))
            await actor.OpenAsync(scenario.Opener, new(scenario.Procedure, scenario.Organisation.Value, subject, null));
    }

    private static IEnumerable<SubjectRequest?> SubjectsOf(DemoScenario scenario)
    {
        if (scenario.About == DemoSubject.Organisation)
            return [null];
        var members =
            from row in DemoProvince.Small().Members()
            where row.Cell == scenario.Organisation && row.Record.State == MemberStates.Official
            select new SubjectRequest(Subject.Member, row.Person.Value, null, null);
        return scenario.About == DemoSubject.OneMember ? members.TakeLast(1) : members;
    }

    private async Task ProcessAsync(DemoScenario scenario, CaseId id, int daysLeft, CancellationToken cancel)
    {
        while (true)
        {
            var state = (await cases.StatesAsync([id], cancel))[id];
            if (state.WorkItems.Values.FirstOrDefault(item => IsDue(scenario, state, item, daysLeft)) is not { } due)
                return;
            var isVoteOnRatings = (scenario.Procedure, due.Step) == DemoScenario.VoteOnRatings;
            if (isVoteOnRatings && !await IsListReadyAsync(state, due, cancel))
                return;
            if (!await actor.CompleteAsync(state, due, detour: null, await AnswersAsync(scenario, state, due)))
                return;
        }
    }

    /// <summary>A step takes a day. The first step, a confirmation and a ballot follow at once.</summary>
    private bool IsDue(DemoScenario scenario, CaseState state, WorkItem item, int daysLeft)
    {
        if (scenario.WaitingStep == (item.Step, item.Part))
            return false;
        var step = views.Definition(state).Step(item.Step);
        var isHeld = step.IsHeldIn(item.Part);
        if (isHeld && daysLeft > scenario.MeetingDaysAgo)
            return false;
        return item.OpenedOn < clock.Today
            || state.Visits.IsEmpty
            || item.Pending is not null
            || step.Elects
            || step.RuleOfGrades is not null;
    }

    /// <summary>
    /// A committee votes on the ratings of a cell together. It waits a day, because the quota counts only the rows that
    /// have been appraised. It also waits for the leader ratings of the cell's members.
    /// </summary>
    private async Task<bool> IsListReadyAsync(CaseState rating, WorkItem vote, CancellationToken cancel)
    {
        if (vote.Pending is not null)
            return true;
        if (vote.OpenedOn == clock.Today)
            return false;
        var running = await cases.RunningAtAsync(DemoScenario.LeaderRating, rating.Organisation);
        var leaderRatings = await cases.StatesAsync(running, cancel);
        return leaderRatings.Values.All(leader => leader.Occasion?.Period?.Id != rating.Occasion?.Period?.Id);
    }

    /// <summary>Returns the values to enter: the number of a shared list, the day of a meeting, and the votes that wait for an agenda.</summary>
    private async Task<JsonObject> AnswersAsync(DemoScenario scenario, CaseState state, WorkItem item)
    {
        var answers = new JsonObject();
        if (views.Definition(state).Step(item.Step).Issues is { List: true, NumberField: { } field })
        {
            if (await NumberOfListAsync(scenario, item.Step) is { } number)
                answers[field] = number;
            return answers;
        }
        if (
            scenario is not { About: DemoSubject.Organisation, MeetingDaysAgo: { } meetingDaysAgo }
            || !state.Visits.IsEmpty
        )
            return answers;
        answers["plannedOn"] =
            $"{referenceData.Current.Calendars.Province.AddWorkingDays(clock.FirstDay, -meetingDaysAgo):O}";
        var organiser = actor.Viewer(item.Assignees[0].Person);
        if (await sittings.WaitingAsync(organiser, state.Id, Language.Vietnamese) is { } waiting)
            answers[SittingFields.Items] = new JsonArray([
                .. waiting.Items.Select(vote => new JsonObject { [SittingFields.Item] = $"{vote.Id}" }),
            ]);
        return answers;
    }

    /// <summary>
    /// The number under which another case of the scenario has issued the list today; null if none has.
    /// </summary>
    private async Task<string?> NumberOfListAsync(DemoScenario scenario, string step)
    {
        var running = await cases.RunningAtAsync(scenario.Procedure, scenario.Organisation);
        var states = await cases.StatesAsync(running, default);
        return states
            .Values.SelectMany(state => state.Papers)
            .FirstOrDefault(paper => paper.Step == step && paper.Date == clock.Today)
            ?.Number;
    }
}
