using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Adds the merge fields that minutes need and that nobody types: hours, the split roll, shares, and the question of a vote.</summary>
/// <param name="mergeFields">the merge fields of the step, with its form already in them</param>
internal sealed class MinutesMergeFields(
    HumanStep step,
    Visit visit,
    Dictionary<string, object?> mergeFields,
    Func<decimal, decimal, string> shareOf
)
{
    /// <summary>The key of the second person's bare name, for the place where they sign.</summary>
    public const string SecondPersonName = "secondPersonName";

    private static readonly HashSet<string> VoteFieldIds =
    [
        .. VoteSheetFields.Build(new(VotingBody.FullCommittee, null)).Select(field => field.Id),
    ];

    private static readonly string[] Counts = [VoteSheetFields.For, VoteSheetFields.Against, VoteSheetFields.NoOpinion];

    /// <summary>One person cannot sign as both chair and minutes taker. The second line is then left for handwriting.</summary>
    public void AddMinutesTaker()
    {
        if (FormValue(VoteSheetFields.MinutesTaker).Whole != FormValue(VoteSheetFields.Chair).Whole)
            Put("minutes.taker", mergeFields.GetValueOrDefault(VoteSheetFields.MinutesTaker));
    }

    /// <summary>Every template that names the second person also says so if that person did not confirm in the system.</summary>
    public void AddConfirmation()
    {
        if (!step.IsConfirmed || mergeFields.GetValueOrDefault(VoteSheetFields.SecondPerson) is not string name)
            return;
        mergeFields[SecondPersonName] = name;
        if (mergeFields.GetValueOrDefault(PaperConfirmation.Id) is string how)
            mergeFields[VoteSheetFields.SecondPerson] = $"{name} ({how.LowerFirst()})";
    }

    public void AddMeeting()
    {
        if (step is not Meeting meeting || FormValue(MeetingFields.MeetingDate).Day is not { } day)
            return;
        Put("minutes.month", MergeFieldBuilder.LongMonth(day));
        Put("minutes.guests", string.Join(", ", Guests()));
        // the hour of an invitation says nothing about a meeting that was held on another day
        if (FormValue(MeetingFields.PlannedOn).Day == day)
            AddHours();
        if (visit.Found is not { } record)
            return;
        Put("minutes.officials", Value.GetValue(record, "officials").Print());
        Put("minutes.probationers", Value.GetValue(record, "probationers").Print());
        Put("minutes.exempt", FormValue(MeetingFields.Roll).Items.OfType<ObjectValue>().Count(IsExempt));
        Put("minutes.rollChanges", RollChanges(record));
        if (visit.Outcome != Meeting.Held)
            return;
        var motions = meeting
            .MotionsIn(visit.Data)
            .ToLookup(motion => motion.IsOwn, motion => BuildMotion(motion, record));
        Put("minutes.motions", motions[false].OfType<object>().ToList());
        Put("minutes.ownMotions", motions[true].OfType<object>().ToList());
    }

    /// <summary>Adds the votes of each candidate of a poll, or of each grade of a graded ballot.</summary>
    public void AddTally()
    {
        if (step.Kind == "poll")
            AddTally(PollFields.Counts, PollFields.Member, PollFields.Votes, FormValue(PollFields.Summoned).Whole);
        else if (step is GradedVote && visit.Found is { } record)
            AddTally(GradedFields.Votes, GradedFields.Grade, GradedFields.Count, Value.GetValue(record, "base").Whole);
    }

    public void AddSanction()
    {
        if (
            step is GradedVote
            && visit.Found is { } record
            && Value.GetValue(record, GradedFields.Grade).Print() == Sanctions.Removal
        )
            Put("minutes.removal", true);
    }

    /// <summary>Adds what an election takes from its meeting.</summary>
    public void AddElection(CaseState state, Definition definition, Func<PersonId, string> nameOf)
    {
        var board = mergeFields.GetValueOrDefault("board") as List<Dictionary<string, object?>> ?? [];
        Put(
            "minutes.boardHead",
            board.Find(row => row.ContainsKey("head-yes"))?.GetValueOrDefault(MeetingFields.Member)
        );
        if (step is not Election election || !state.Visits.TryGetValue(election.Meeting, out var meetingVisit))
            return;
        if (definition.Nodes.GetValueOrDefault(election.Meeting) is Meeting { Rows: null, Body.IsCell: false })
            Put("minutes.byCommittee", true);
        if (Value.GetValue(meetingVisit.Data, MeetingFields.Chair).Whole is not { } chair)
            return;
        Put("minutes.chair", nameOf(new PersonId(chair)));
        var elected = Value.GetValue(visit.Found ?? CaseJson.Empty, "elected").Items.OfType<ObjectValue>();
        if (elected.Any(row => Value.GetValue(row.Json, MeetingFields.Member).Whole == chair))
            Put("minutes.chairElected", true);
    }

    /// <param name="request">null if the system did not send the question itself</param>
    public void AddVote(VoteRecord vote, string subject, WrittenVoteRequest? request)
    {
        var isWritten = FormValue(VoteSheetFields.Form).Print() == VoteSheetFields.WrittenOpinion;
        var day = mergeFields.GetValueOrDefault(VoteSheetFields.MeetingDate) ?? TemplateCatalogue.Blank;
        Put("vote.occasion", isWritten ? $"bằng văn bản ngày {day}" : $"tại hội nghị ngày {day}");
        Put("vote.question", step.Question?.Vi.Replace("{name}", subject, StringComparison.Ordinal) ?? step.Label.Vi);
        Put(
            "vote.form",
            IsOpenAtSitting
                ? VoteSheetFields.OpenVoteNameAtSitting(step).Vi
                : mergeFields.GetValueOrDefault(VoteSheetFields.Form)
        );
        Put("vote.details", Details());
        foreach (var count in Counts)
            Put($"vote.{count}Share", Share(FormValue(count).Whole, vote.Base));
        if (!isWritten)
            return;
        Put("vote.written", true);
        Put("vote.sentOn", request is null ? null : request.SentOn.Print());
        Put("vote.sent", request?.Asked ?? FormValue(VoteSheetFields.Issued).Whole);
    }

    private bool IsOpenAtSitting =>
        visit.Sitting is not null
        && step is not Vote { Body.IsCell: true }
        && FormValue(VoteSheetFields.Form).Print() == VoteSheetFields.MemberCard;

    private void AddTally(string repeat, string nameColumn, string votesColumn, int? all)
    {
        var printedRows = mergeFields.GetValueOrDefault(repeat) as List<Dictionary<string, object?>> ?? [];
        var counts = FormValue(repeat)
            .Items.OfType<ObjectValue>()
            .Select(row => Value.GetValue(row.Json, votesColumn).Whole);
        var tally = printedRows.Zip(counts, (row, votes) => new Dictionary<string, object?>(row)
            {
                ["name"] = row.GetValueOrDefault(nameColumn),
                ["votes"] = row.GetValueOrDefault(votesColumn),
                ["ofAll"] = Share(votes, all),
                ["ofPresent"] = Share(votes, FormValue(VoteSheetFields.Present).Whole),
            });
        Put("minutes.tally", tally.ToList());
    }

    /// <summary>The members whom the workflow's repeat "visitors" names, and then the guests of the invitation.</summary>
    private IEnumerable<string> Guests()
    {
        var visitors = mergeFields.GetValueOrDefault("visitors") as List<Dictionary<string, object?>> ?? [];
        return visitors
            .Select(visitor => visitor.GetValueOrDefault(MeetingFields.Member))
            .OfType<string>()
            .Select(name => $"đồng chí {name}")
            .Append(FormValue(MeetingFields.Guests).Print())
            .Where(guest => guest.Length > 0);
    }

    /// <summary>Names each arrival and departure by the case that was voted on next, because minutes do not number their cases.</summary>
    private List<Dictionary<string, object?>> RollChanges(JsonElement record)
    {
        var items = Value.GetValue(record, SittingFields.Items).Items.OfType<ObjectValue>().Select(item => item.Json);
        var printed =
            mergeFields.GetValueOrDefault(SittingFields.RollChanges) as List<Dictionary<string, object?>> ?? [];
        var typed = FormValue(SittingFields.RollChanges).Items.OfType<ObjectValue>();
        return
        [
            .. printed.Zip(typed, (row, change) =>
                new Dictionary<string, object?>(row) { ["number"] = NextCase(change.Json) }
            ),
        ];

        string? NextCase(JsonElement change) =>
            items
                .Where(item => Value.GetValue(item, "no").Whole >= Value.GetValue(change, SittingFields.Before).Whole)
                .Select(item => Value.TextAt(item, "number"))
                .FirstOrDefault();
    }

    private void AddHours()
    {
        var typed = FormValue(MeetingFields.Time).Print();
        if (TypedTime.Read(typed) is not { } begins)
        {
            Put("minutes.begins", typed);
            return;
        }
        Put("minutes.begins", Hour(begins));
        if (int.TryParse(FormValue(MeetingFields.Length).Print(), CultureInfo.InvariantCulture, out var minutes))
            Put("minutes.ends", Hour(begins.AddMinutes(minutes)));
    }

    /// <summary>Null if the motion was not put to the vote.</summary>
    private Dictionary<string, object?>? BuildMotion(Motion motion, JsonElement record)
    {
        if (Value.GetValue(record, $"motions.{motion.Id}") is not ObjectValue { Json: var counted })
            return null;
        return new()
        {
            ["name"] = motion.Label.Vi,
            ["for"] = Value.GetValue(counted, "for").Print(),
            ["against"] = Value.GetValue(counted, "against").Print(),
            ["noOpinion"] = Value.GetValue(counted, "noOpinion").Whole is > 0 and var noOpinion ? noOpinion : null,
            ["adopted"] = Value.GetValue(counted, "adopted").YesNo == true,
            ["entered"] = motion.HasCount(visit.Data),
        };
    }

    /// <summary>What the workflow asks for besides the vote's sheet, such as the name of a nominee.</summary>
    private List<Dictionary<string, object?>> Details() =>
        [
            .. from field in step.Fields
            where !field.Private && field.Type != FieldType.File && !VoteFieldIds.Contains(field.Id)
            let text = mergeFields.GetValueOrDefault(field.Id) as string
            where text is not null
            select new Dictionary<string, object?> { ["label"] = field.Label.Vi, ["words"] = text },
        ];

    private static bool IsExempt(ObjectValue row) =>
        Value.GetValue(row.Json, MeetingFields.State).Print() == RollStates.Exempt;

    private string? Share(int? count, int? whole) =>
        count is null || whole is null or 0 ? null : shareOf(count.Value, whole.Value);

    private static string Hour(TimeOnly time) =>
        time.ToString(time.Minute == 0 ? "H' giờ'" : "H' giờ 'mm", CultureInfo.InvariantCulture);

    private Value FormValue(string field) => Value.GetValue(visit.Data, field);

    private void Put(string path, object? value)
    {
        if (value is not (null or ""))
            MergeFieldBuilder.Put(mergeFields, path, value);
    }
}
