using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What a case now records about a vote that a meeting has taken.</summary>
/// <param name="Place">the vote's number at the meeting</param>
/// <param name="Name">the corrected name of the case; null: the meeting keeps the name that it has</param>
public sealed record ChangedVote(CaseId Case, int Place, ItemResult Result, string? Name)
{
    /// <summary>Why the case has changed; null if that is not known, or not for the meeting's readers.</summary>
    public string? Reason { get; init; }
}

/// <summary>
/// Updates the results that a meeting lists. A result belongs to the case that was voted on, so the host gives this command
/// whenever such a case changes it. It is never refused.
/// </summary>
public sealed record FollowVotes(ImmutableArray<ChangedVote> Votes) : CaseCommand
{
    /// <summary>As <see cref="StepCorrected.JoinsPrevious"/>.</summary>
    public bool JoinsPrevious { get; init; }

    /// <summary>Returns a command for each meeting whose votes a step may have changed.</summary>
    public static ImmutableArray<(CaseId Meeting, FollowVotes Command)> After(
        CaseState before,
        Accepted accepted,
        Definition definition,
        Actor by
    )
    {
        if (!LinksIn(before).Any())
            return [];
        var isRenamed = accepted.State.Name != before.Name && accepted.Events.OfKind<StepCorrected>().Any();
        var changes =
            from vote in LinksIn(before)
            where
                definition.Nodes.GetValueOrDefault(vote.Step) is HumanStep node
                && !WaitingVote.HasSecretResult(before, node)
            let result = ResultAfter(vote, before, accepted.State, isRenamed)
            where result is not null
            group new ChangedVote(before.Id, vote.Link.Item, result, isRenamed ? accepted.State.Name : null)
            {
                Reason = ReasonIn(accepted, vote.Step),
            } by vote.Link.Case;
        return [.. changes.Select(votes => (votes.Key, new FollowVotes([.. votes.Distinct()]) { By = by }))];
    }

    /// <summary>Merges the commands for each meeting, so that one act corrects its minutes once.</summary>
    public static IEnumerable<(CaseId Meeting, FollowVotes Command)> Merge(
        IEnumerable<(CaseId Meeting, FollowVotes Command)> commands
    ) =>
        from follow in commands
        group follow.Command by follow.Meeting into ofMeeting
        select (ofMeeting.Key, ofMeeting.First() with { Votes = [.. ofMeeting.SelectMany(follow => follow.Votes)] });

    /// <summary>
    /// Returns only a reason that was given for the vote itself. A reason for another step may be private, so it stays
    /// out of the minutes.
    /// </summary>
    private static string? ReasonIn(Accepted accepted, string voteStep) =>
        accepted.Events.OfType<StepCorrected>().FirstOrDefault(corrected => corrected.Step == voteStep)?.Reason
        ?? accepted.Events.OfType<CaseRewound>().FirstOrDefault(rewound => rewound.Step == voteStep)?.Reason;

    private sealed record LinkedVote(string Step, SittingLink Link);

    /// <summary>The votes that a meeting has taken, including those that wait to be confirmed or entered again.</summary>
    private static IEnumerable<LinkedVote> LinksIn(CaseState @case)
    {
        foreach (var (step, visit) in @case.Visits)
            if (visit.Sitting is { } link)
                yield return new(step, link);
        foreach (var item in @case.WorkItems.Values)
            if ((item.Pending?.Sitting ?? item.Sitting) is { } link)
                yield return new(item.Step, link);
    }

    /// <summary>Null: nothing has changed. A later round of the same vote does not change what the meeting decided.</summary>
    private static ItemResult? ResultAfter(LinkedVote vote, CaseState before, CaseState after, bool isRenamed)
    {
        var was = before.Visits.GetValueOrDefault(vote.Step);
        var now = after.Visits.GetValueOrDefault(vote.Step);
        if (now?.Sitting == vote.Link)
            return isRenamed || !ReferenceEquals(was, now) ? ItemResult.From(now) : null;
        var isUndone = was?.Sitting == vote.Link && (now?.Number ?? 0) < was.Number;
        return isUndone || (IsPending(before) && !IsPending(after)) ? ItemResult.Voided : null;

        bool IsPending(CaseState @case) => @case.WorkItems.Values.Any(item => item.Pending?.Sitting == vote.Link);
    }
}

/// <summary>An item of a meeting whose result or name was corrected in its own case.</summary>
public sealed record ItemCorrected(AgendaItem Was, AgendaItem Now);
