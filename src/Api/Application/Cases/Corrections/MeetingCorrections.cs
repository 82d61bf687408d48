using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>A step that must be corrected too when another record of its meeting is corrected.</summary>
/// <param name="Written">what the command would write</param>
internal sealed record Follower(MeetingStep Record, Command Command, StepCorrected Written);

/// <summary>What a correction does to the other records of its meeting.</summary>
internal sealed class MeetingFollowUp
{
    /// <summary>In the order in which they are written.</summary>
    public List<Follower> Followers { get; } = [];

    /// <summary>The records that keep a value of their own.</summary>
    public List<MeetingStep> Unchanged { get; } = [];

    /// <summary>The votes that are updated later, when their meeting is entered again.</summary>
    public List<MeetingStep> Later { get; } = [];

    /// <summary>
    /// The commands to restricted votes. They are written with the others, but nothing that the viewer gets may depend
    /// on them.
    /// </summary>
    public List<(CaseId Case, Command Command)> Unseen { get; } = [];

    /// <summary>Set if one of the other records cannot be updated. Nothing is corrected then.</summary>
    public Refusal? Refusal { get; set; }
}

/// <summary>
/// Applies a correction to all records of the same meeting. The day, the place and the people belong to the meeting,
/// and are copied to its votes. A result belongs to its case, and is copied to the meeting's minutes.
/// </summary>
[Singleton]
public sealed class MeetingCorrections(MeetingRecords records, CaseDryRun dryRuns)
{
    /// <summary>What the records of one day have in common, even if they are on no shared sheet.</summary>
    private static readonly string[] SameDayFields =
    [
        VoteSheetFields.MeetingDate,
        VoteSheetFields.Place,
        VoteSheetFields.Chair,
        VoteSheetFields.MinutesTaker,
        VoteSheetFields.MinutesKeptAt,
        VoteSheetFields.Present,
    ];

    internal async Task<MeetingFollowUp> PrepareAsync(CorrectionProposed proposal, FoundCase found, ViewContext context)
    {
        var correction = proposal.Correction;
        if (found.State.Visits.GetValueOrDefault(correction.Step)?.Body is null)
            return new();
        var own = new MeetingStep(found.State, found.Definition, correction.Step);
        var plan = new Planning(records, dryRuns, correction, context, own);
        var meeting = await records.MeetingOfAsync(own, context.Viewer);

        if (own.AsSitting is { } sitting && proposal.Reopens)
            plan.AddLater(await records.VotesOfAsync(sitting, context.Viewer));
        else
            await plan.AddVotesAsync(own, correction);
        if (meeting is not null)
            await plan.AddMeetingAsync(meeting);
        if (plan.ChangesAnyOf(own.Node.Together?.CommonFields ?? []))
        {
            var (final, waiting) = await records.OnSameMinutesAsync(own, found, context);
            foreach (var row in waiting)
                plan.Refuse(row, CorrectStep.ResultUnconfirmed);
            foreach (var row in final)
                await plan.AddCopyAsync(row, own.Node.Together!.CommonFields);
        }
        if (plan.ChangesAnyOf([.. SameDayFields, MeetingFields.Roll]))
            await plan.AddSameDayAsync(await records.OnSameDayAsync(own, context.Viewer));
        if (proposal.Reopens)
            return plan.Result;
        plan.Result.Unseen.AddRange(await records.ToRestrictedVotesAsync(own, correction));
        foreach (var (record, _, written) in plan.Result.Followers)
            plan.Result.Unseen.AddRange(await records.ToRestrictedVotesAsync(record, written));
        await plan.AddResultsAsync();
        return plan.Result;
    }

    /// <summary>Collects the followers of one correction. Each record is looked at once.</summary>
    private sealed class Planning(
        MeetingRecords records,
        CaseDryRun dryRuns,
        StepCorrected correction,
        ViewContext context,
        MeetingStep correctedStep
    )
    {
        private readonly string[] changedFields = FormFields.FindDifferingIds(correction.Before, correction.Data);
        private readonly HashSet<(CaseId, string)> seen = [correctedStep.Key];

        /// <summary>What the meeting itself records, with its roll if it has one.</summary>
        private JsonElement meetingData = VoteSheetFields.MeetingOf(correction.Data, correction.Record);

        public MeetingFollowUp Result { get; } = new();

        public bool ChangesAnyOf(IEnumerable<string> fields) => changedFields.Intersect(fields).Any();

        public void AddLater(MeetingStep[] votes) => Result.Later.AddRange(votes.Where(vote => seen.Add(vote.Key)));

        /// <summary>Gives the votes of a meeting its corrected form.</summary>
        public async Task AddVotesAsync(MeetingStep meeting, StepCorrected written)
        {
            if (meeting.AsSitting is not { } sitting)
                return;
            var typed = ItemRows.List(written.Counts);
            foreach (var vote in await records.VotesOfAsync(sitting, context.Viewer))
            {
                var counts = typed.Where(row => row.Key.Case == vote.State.Id).Select(row => row.Value);
                var command = sitting.FollowUpIn(
                    vote.State,
                    written.Before,
                    written.Data,
                    counts.FirstOrDefault(CaseJson.Empty),
                    correction.Reason,
                    ActorIn(vote)
                );
                if (seen.Add(vote.Key) && await TryAddFollowerAsync(vote, command!) is { } refusal)
                    Refuse(vote, refusal);
            }
        }

        /// <summary>
        /// Gives a meeting what was corrected in one of its votes. If the vote named the meeting's stand-in, the
        /// stand-in field is corrected.
        /// </summary>
        public async Task AddMeetingAsync(MeetingStep meeting)
        {
            meetingData = VoteSheetFields.MeetingOf(meeting.Visit.Data, meeting.Visit.Record);
            var fields = changedFields
                .Intersect(SittingFields.Shared)
                .Intersect(meeting.Node.Fields.Select(field => field.Id));
            var values = new JsonObject();
            foreach (var field in fields)
            {
                var was = Value.GetValue(correction.Before, field).Whole;
                var isStandIn =
                    was is not null
                    && was != Value.GetValue(meeting.Visit.Data, field).Whole
                    && was == Value.GetValue(meeting.Visit.Data, GradedFields.StandIn).Whole;
                values[isStandIn ? GradedFields.StandIn : field] = Value.GetValue(correction.Data, field).ToJson();
            }
            if (seen.Add(meeting.Key) && await TryAddFollowerAsync(meeting, CommandOf(meeting, values)) is { } refusal)
                Refuse(meeting, refusal);
        }

        /// <summary>
        /// Copies the changed facts to a record that had the same values. A record that had a different value, such as
        /// a stand-in, keeps it. So does a record whose subject is the newly named person, because that person had no
        /// duty in it.
        /// </summary>
        public async Task AddCopyAsync(MeetingStep other, IEnumerable<string> common)
        {
            if (!seen.Add(other.Key))
                return;
            var facts = changedFields
                .Intersect(common)
                .Intersect(FormFields.FindDifferingIds(other.Visit.Data, correction.Data));
            var differing = facts.Where(field => other.Node.Field(field) is not null).ToArray();
            var shared = differing
                .Except(FormFields.FindDifferingIds(other.Visit.Data, correction.Before))
                .Where(field => !NamesSubject(other, field))
                .ToArray();
            var refusal = await TryAddFollowerAsync(other, CommandOf(other, ValuesOf(shared)));
            // people come and go, so a vote whose count does not fit keeps its number present
            if (refusal is not null && shared.Contains(VoteSheetFields.Present))
            {
                shared = [.. shared.Except([VoteSheetFields.Present])];
                refusal = await TryAddFollowerAsync(other, CommandOf(other, ValuesOf(shared)));
            }
            if (refusal is not null)
                Refuse(other, refusal);
            else if (shared.Length < differing.Length || changedFields.Contains(MeetingFields.Roll))
                Result.Unchanged.Add(other);
        }

        /// <summary>
        /// Adds the records that only share the body and the day. If one of them cannot move to the new day, they are
        /// treated as another meeting, and all of them stay unchanged.
        /// </summary>
        public async Task AddSameDayAsync(MeetingStep[] all)
        {
            if (Result.Refusal is not null)
                return;
            // Meetings come first, because correcting a meeting also corrects its votes.
            MeetingStep[] others =
            [
                .. all.Where(other => !seen.Contains(other.Key)).OrderBy(other => other.Visit.Sitting is not null),
            ];
            var followerCountBefore = Result.Followers.Count;
            foreach (var other in others)
                await AddCopyAsync(
                    other,
                    other.Visit.Sitting is null ? SameDayFields : SameDayFields.Except(SittingFields.FromRoll)
                );
            if (Result.Refusal is null || !changedFields.Contains(VoteSheetFields.MeetingDate))
                return;
            Result.Refusal = null;
            Result.Followers.RemoveRange(followerCountBefore, Result.Followers.Count - followerCountBefore);
            Result.Unchanged.AddRange(others);
        }

        /// <summary>Gives each meeting the results that its corrected votes have now.</summary>
        public async Task AddResultsAsync()
        {
            var corrected = Result.Followers.Select(follower =>
                follower.Record with
                {
                    State = follower.Written.ApplyTo(follower.Record.State),
                }
            );
            var votes = corrected.Prepend(correctedStep with { State = correction.ApplyTo(correctedStep.State) });
            foreach (var meetingVotes in votes.ToLookup(vote => vote.Visit.Sitting?.Case))
            {
                if (await records.MeetingOfAsync(meetingVotes.First(), context.Viewer) is not { } meeting)
                    continue;
                var results = meetingVotes.Select(vote => new ChangedVote(
                    vote.State.Id,
                    vote.Visit.Sitting!.Item,
                    ItemResult.From(vote.Visit),
                    Name: null
                )
                {
                    Reason = correction.Reason,
                });
                await TryAddFollowerAsync(meeting, new FollowVotes([.. results]) { By = ActorIn(meeting) });
            }
        }

        /// <summary>Adds the record if the command changes it, and then the votes that it has taken. Returns the engine's refusal.</summary>
        private async Task<Refusal?> TryAddFollowerAsync(MeetingStep other, Command command)
        {
            var decision = await dryRuns.TryAsync(other.State, command);
            if (decision is not Accepted accepted)
                return ((Refused)decision).Refusal;
            if (accepted.Events.OfType<StepCorrected>().FirstOrDefault() is not { } written)
                return null;
            Result.Followers.Add(new(other, command, written));
            if (command is CorrectStep)
                await AddVotesAsync(other, written);
            return null;
        }

        public void Refuse(MeetingStep other, Refusal refusal)
        {
            if (FollowUpRefusals.MeansNoRecord(refusal))
                Result.Unchanged.Add(other);
            else
                Result.Refusal = FollowUpRefusals.Join(
                    Result.Refusal,
                    FollowUpRefusals.ToRefusal(other.State, other.Node.Label, refusal)
                );
        }

        private bool NamesSubject(MeetingStep other, string field) =>
            other.Node.Field(field) is { Type: FieldType.Member }
            && other.State.Subject.Person is { } subject
            && Value.GetValue(correction.Data, field).Whole == subject.Value;

        private JsonObject ValuesOf(string[] fields) =>
            new(fields.Select(field => KeyValuePair.Create(field, Value.GetValue(correction.Data, field).ToJson())));

        private CorrectStep CommandOf(MeetingStep other, JsonObject values) =>
            new(other.Step, JsonSerializer.SerializeToElement(values), correction.Reason)
            {
                By = ActorIn(other),
                IsFollowUp = true,
                SameDayMeeting = other.Visit.Sitting is null ? meetingData : null,
            };

        private Actor ActorIn(MeetingStep other) =>
            Actors.FromViewer(context.Viewer, other.State.Organisation, context);
    }
}
