using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>What must hold of every change of a case.</summary>
internal sealed class CaseChecks(Office office, CaseChange change)
{
    private readonly CaseState after = change.After;

    public async Task RunAsync()
    {
        if (change.Before is { } before)
        {
            CheckNothingVanishes(before);
            CheckCorrectionsStay(before);
        }
        CheckNewWorkIsInTime();
        await CheckVotersAsync();
        await CheckRegisterAsync();
    }

    private async Task CheckRegisterAsync()
    {
        var effects = change.Events.OfType<RegisterChanged>().SelectMany(changed => changed.Effects);
        var people = effects.OfType<MemberEffect>().Select(effect => effect.Of ?? after.Subject.Person);
        foreach (var person in people.OfType<PersonId>().Distinct())
            await PeopleChecks.CheckCountedDaysAsync(office, person);
    }

    private void CheckNothingVanishes(CaseState before)
    {
        // the history has a sentence for each of these
        if (change.Events.Any(@event => @event is TakenBack or CaseRewound or MigrationUndone or CaseReopened))
            return;
        foreach (var step in before.Visits.Keys.Except(after.Visits.Keys))
            Report("a finished step vanishes", step);

        foreach (var earlier in before.WorkItems.Values)
        {
            if (after.WorkItems.GetValueOrDefault(earlier.Id) is not { } now)
                continue;
            if (AnswersOf(now) < AnswersOf(earlier) && !Has<WrittenRoundChanged>())
                Report("written answers vanish", earlier.Step);
            if (earlier.Pending is not null && now.Pending is null && !Has<SheetDisputed>())
                Report("a sheet that waits for its second person vanishes", earlier.Step);
            if (earlier.Sitting is not null && now.Sitting is null)
                Report("a place on an agenda vanishes", earlier.Step);
        }

        static int AnswersOf(WorkItem item) => item.InWriting?.Members.Count(member => member.Answer is not null) ?? 0;
    }

    /// <summary>Whatever is undone, a step or a paper that stays valid keeps its corrections.</summary>
    private void CheckCorrectionsStay(CaseState before)
    {
        if (!change.Events.Any(@event => @event is TakenBack or CaseRewound or MigrationUndone or CaseReopened))
            return;
        foreach (var (step, earlier) in before.Visits)
        {
            var now = after.Visits.GetValueOrDefault(step);
            if (now?.Number == earlier.Number && FormFields.FindDifferingIds(earlier.Data, now.Data) is [var field, ..])
                Report("a correction vanishes", $"{step}.{field}");
        }

        // a paper and its corrections have the same step and code
        foreach (var ofStep in before.Papers.Where(paper => !paper.Lapsed).GroupBy(paper => (paper.Step, paper.Code)))
        {
            var visit = after.Visits.GetValueOrDefault(ofStep.Key.Step);
            var staysValid =
                visit is { Lapsed: false } && visit.Number == before.Visits.GetValueOrDefault(ofStep.Key.Step)?.Number;
            if (staysValid && ofStep.Except(after.Papers).FirstOrDefault() is { } lost)
                Report("a paper of a valid step lapses", $"{lost.Step} {lost.Number}");
        }
    }

    private void CheckNewWorkIsInTime()
    {
        foreach (var entry in change.Entries)
        {
            var started = entry.Events.OfType<DeadlineChanged>().Where(changed => changed.Change == "started");
            foreach (var deadline in started.Select(changed => changed.Deadline))
            {
                if (deadline is { WorkItem: not null, Reminder: null, Statutory: false } && deadline.Due < entry.At.Day)
                    Report(
                        "work is late when it arrives",
                        $"{deadline.Of} came on {entry.At.Day:O} and is due on {deadline.Due:O}"
                    );
            }
        }
    }

    private async Task CheckVotersAsync()
    {
        var votes = change.Events.OfType<WorkItemCompleted>().Where(done => done.Vote is not null).ToArray();
        if (votes.Length == 0)
            return;
        var leavers = await PeopleChecks.LeaversAsync(office);
        foreach (var vote in votes)
        {
            foreach (var person in vote.Vote!.Counted.Intersect(leavers))
            {
                // the vote itself may be what ends their membership
                if (person != after.Subject.Person && await PeopleChecks.HadLeftAsync(office, person, vote.On))
                    Report("somebody who has left is in the base of a vote", $"{person} at {vote.Step} on {vote.On:O}");
            }
        }
    }

    private bool Has<T>()
        where T : CaseEvent => change.Events.OfType<T>().Any();

    private void Report(string kind, string detail) =>
        office.Findings.Add(kind, $"{after.Procedure} {after.Number}: {detail}");
}
