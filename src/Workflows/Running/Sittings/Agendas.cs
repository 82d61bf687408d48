using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Manages the agenda of a sitting.</summary>
internal sealed class Agendas(Run run) : RunPart(run), IWaiting
{
    private static readonly Refusal AgendaFull = Refusal.ForField(
        SittingFields.Items,
        "agenda-full",
        new(
            $"Một hội nghị xét nhiều nhất {AgendaItem.MaxPerAgenda} hồ sơ.",
            $"A sitting can have up to {AgendaItem.MaxPerAgenda} agenda items."
        )
    );

    internal Decision ChangeAgenda(ChangeAgenda change)
    {
        var sitting = Sitting.Find(State, Definition) ?? throw new RefusedException(Sitting.AgendaClosed);
        RefuseUnless(change.Seen == State.Version, Refusal.StaleVersion);
        RefuseUnless(MayEditAgenda(sitting), Refusal.NotAllowed);
        RefuseUnless(change.Items.Length <= AgendaItem.MaxPerAgenda, AgendaFull);

        var known = sitting.Items.Select(item => (item.Case, item.WorkItem)).ToHashSet();
        var added = change.Items.Count(IsNew);
        RefuseUnless(added == 0 || !sitting.HasResults, Sitting.AgendaClosed);
        var reason = added > 0 ? RequireReasonToAdd(sitting, change.Reason) : null;

        Emit(
            new AgendaChanged(
                [.. change.Items.Select(item => IsNew(item) ? item with { LateReason = reason } : item)],
                added,
                reason
            )
        );
        return Accept(Nothing);

        bool IsNew(AgendaItem item) => !known.Contains((item.Case, item.WorkItem));
    }

    /// <summary>Updates the items. If the minutes are written, they are corrected.</summary>
    internal Decision FollowVotes(FollowVotes follow)
    {
        if (Sitting.Find(State, Definition) is not { } sitting || State.Outcome == CaseEnds.Discarded)
            return Accept(Nothing);
        var items = follow.Votes.Aggregate(sitting.Items, WithVote);
        ImmutableArray<ItemCorrected> corrected =
        [
            .. sitting
                .Items.Zip(items, (was, now) => new ItemCorrected(was, now))
                .Where(item => item.Was.Name != item.Now.Name || item.Was.Result?.Words != item.Now.Result?.Words),
        ];
        if (!corrected.IsEmpty && sitting.IsRecorded && Run.Corrections.FindSentForm(sitting.Step.Id) is { } sent)
            Emit(
                SittingForm.BuildCorrection(sitting, sent, items, corrected) with
                {
                    Reason = string.Join("; ", corrected.Select(item => ReasonFor(item, follow)).Distinct()),
                    JoinsPrevious = follow.JoinsPrevious ? true : null,
                }
            );
        if (!items.SequenceEqual(sitting.Items))
            Emit(new AgendaChanged(items, Added: 0, Reason: null));
        return Accept(Nothing);
    }

    private static string ReasonFor(ItemCorrected item, FollowVotes follow) =>
        follow.Votes.LastOrDefault(vote => vote.Case == item.Now.Case && vote.Reason is not null)?.Reason
        ?? (
            item.Was.Name == item.Now.Name
                ? $"Việc biểu quyết hồ sơ {item.Now.Number} phải ghi lại"
                : $"Tên trong hồ sơ {item.Now.Number} ghi chưa đúng và đã được sửa"
        );

    private static ImmutableArray<AgendaItem> WithVote(ImmutableArray<AgendaItem> items, ChangedVote vote)
    {
        // a case may have had two votes on one agenda
        var (index, item) = items
            .Index()
            .Where(listed => listed.Item.Case == vote.Case && listed.Item.Entry is null)
            .OrderBy(listed => listed.Item.PlaceAt(listed.Index) != vote.Place)
            .FirstOrDefault();
        return item is null
            ? items
            : items.SetItem(index, item with { Result = vote.Result, Name = vote.Name ?? item.Name });
    }

    internal Decision PlaceAtSitting(PlaceAtSitting place)
    {
        var item = Run.WorkItems.Require(place.WorkItem);
        Run.Rights.RequireRightTo(item, Definition.Step(item.Step));
        if (SittingOf(place.Sitting) is not { TakesItems: true } sitting)
            return Decision.Refuse(Sitting.AgendaClosed);
        RefuseUnless(
            Run.SittingVotes.SeatOfVote(item) == sitting.SeatOn(Today, Facts.Organisations),
            SittingVotes.OtherBody
        );

        var before = Math.Clamp(place.Before, 1, sitting.Items.Length + 1);
        Emit(
            new PlacedAtSitting(
                item.Id,
                item.Step,
                new(place.Sitting, sitting.Case.Number, before),
                RequireReasonToAdd(sitting, place.Reason)
            )
        );
        return Accept(Nothing);
    }

    /// <summary>Whether the actor has work in the sitting, or convenes or holds it.</summary>
    private bool MayEditAgenda(Sitting sitting) =>
        State.WorkItems.Values.Any(item =>
            item.Assignees.Any(assignee => assignee.Person == By.Person)
            || Run.Rights.MayActOnBehalf(Definition.Step(item.Step))
        ) || Run.Routing.Assignees(sitting.Step.Who).Any(assignee => assignee.Person == By.Person);

    /// <summary>Requires and returns the reason for adding an item; null if no agenda was sent, so that no reason is needed.</summary>
    private static string? RequireReasonToAdd(Sitting sitting, string? reason)
    {
        if (sitting.Holding is null || sitting.Step.TakesVotes)
            return null;
        RequireReason(reason);
        return reason.TrimOrNull();
    }

    internal Sitting? SittingOf(CaseId id)
    {
        var other = Facts.OtherCase(id);
        return Facts.FindVersion?.Invoke(other.DefinitionVersion) is { } definition
            ? Sitting.Find(other, definition)
            : null;
    }

    // The vote keeps its place. The sitting cannot enter it while its case is suspended.
    void IWaiting.OnSuspension(string reason) { }

    // The vote has kept its place.
    void IWaiting.OnResumption(DateOnly suspendedOn, string reason) { }

    // The vote keeps its place. The sitting checks its own competence when it enters the vote.
    void IWaiting.OnMoveToCell(CellMove move) { }

    // The place is part of the work item, and goes on with it.
    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change) { }

    // The place does not depend on who has the work.
    Refusal? IWaiting.RefusalToHandOver(WorkItem item) => null;

    // The day of a sitting is typed, not counted.
    void IWaiting.OnCalendarChange(string reason) { }

    // The sitting reads its members on its own day.
    void IWaiting.OnPeopleChange(WorkItem item, string reason) { }
}
