using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The stored result of a meeting, with the paths of <see cref="MeetingFields.PathsOf"/>, and what the next meeting needs from it.
/// </summary>
internal static class MeetingRecord
{
    /// <summary>Person → number of meetings missed in a row. People who have missed none are left out.</summary>
    public const string Missed = "missed";

    /// <summary>For participants whom a step names: how many of its meetings each has attended and missed.</summary>
    public const string Sessions = "sessions";
    private const string Came = "came",
        Absences = "missed";

    internal static readonly RecordPath SessionsPath = new(
        Sessions,
        RecordPath.Rows,
        new("Số buổi của từng người", "Attendance by member")
    )
    {
        Columns =
        [
            new(MeetingFields.Member, RecordPath.Member, new("Họ và tên", "Name")),
            new(Came, RecordPath.Number, new("Số buổi dự", "Attended")),
            new(Absences, RecordPath.Number, new("Số buổi vắng", "Missed")),
        ],
    };

    internal static readonly RecordPath AnnouncedPath = new(
        "announced",
        "yesNo",
        new("Đã mời trước ngày họp", "Invited before the day")
    );

    /// <summary>
    /// Records whether the meeting was convened before the day on which it was held. An invitation that was entered on
    /// that day or later does not count.
    /// </summary>
    public static JsonElement WithAnnouncement(JsonElement record, StepContext context, DateOnly? heldOn)
    {
        var updated = JsonObject.Create(record)!;
        updated[AnnouncedPath.Path] = MeetingInvitation.SentAheadOn(context) < heldOn;
        return JsonSerializer.SerializeToElement(updated);
    }

    /// <param name="before">the record with the attendance counts before this meeting</param>
    public static JsonArray SessionsOf(MeetingRoll roll, JsonElement? before)
    {
        var earlierCounts = before is { } record
            ? Value
                .GetValue(record, Sessions)
                .Items.OfType<ObjectValue>()
                .ToDictionary(row => Value.GetValue(row.Json, MeetingFields.Member).Whole ?? 0)
            : [];
        return new([
            .. roll.Rows.Select(row => new JsonObject
            {
                [MeetingFields.Member] = row.Member.Person.Value,
                [Came] = EarlierCount(row, Came) + (row.State == RollStates.Present ? 1 : 0),
                [Absences] = EarlierCount(row, Absences) + (row.State == RollStates.Present ? 0 : 1),
            }),
        ]);

        int EarlierCount(RollRow row, string column) =>
            earlierCounts.TryGetValue(row.Member.Person.Value, out var previous)
                ? Value.GetValue(previous.Json, column).Whole ?? 0
                : 0;
    }

    /// <summary>Returns the part of the record that is kept when the next meeting does not take place.</summary>
    public static JsonElement? SessionsOnly(JsonElement? before) =>
        before is { } record && Value.GetValue(record, Sessions) is { IsEmpty: false } sessions
            ? JsonSerializer.SerializeToElement(new JsonObject { [Sessions] = sessions.ToJson() })
            : null;

    /// <param name="sessions">null for the meeting of a body, whose members' sessions are not counted</param>
    public static JsonElement Build(
        MeetingRoll roll,
        MeetingCount count,
        IEnumerable<(string Motion, MotionCount Count)> motions,
        JsonArray? sessions
    ) =>
        JsonSerializer.SerializeToElement(
            new JsonObject
            {
                ["summoned"] = count.Summoned.Size,
                ["present"] = count.Present,
                ["needed"] = count.Needed,
                ["attended"] = roll.Attended,
                ["due"] = roll.Due,
                ["excused"] = roll.Excused,
                ["absent"] = roll.Absent,
                ["share"] = roll.Share,
                ["longestAbsence"] = roll.LongestAbsence,
                ["officials"] = roll.Rows.Count(row =>
                    row.Member is { State: MemberStates.Official, TemporaryHere: false }
                ),
                ["probationers"] = roll.Rows.Count(row =>
                    row.Member is { State: MemberStates.Probationary, TemporaryHere: false }
                ),
                ["motions"] = new JsonObject(
                    motions.Select(motion =>
                        KeyValuePair.Create(
                            motion.Motion,
                            (JsonNode?)
                                new JsonObject
                                {
                                    // a meeting without a quorum adopts no motion
                                    ["adopted"] = count.IsValid && motion.Count.IsAdopted,
                                    ["for"] = motion.Count.For,
                                    ["against"] = motion.Count.Against,
                                    ["noOpinion"] = motion.Count.NoOpinion,
                                    ["needed"] = motion.Count.Needed,
                                    ["base"] = motion.Count.Base,
                                }
                        )
                    )
                ),
                [Missed] = new JsonObject(
                    roll.Rows.Where(row => row.Missed > 0)
                        .Select(row =>
                            KeyValuePair.Create(row.Member.Person.ToString(), (JsonNode?)JsonValue.Create(row.Missed))
                        )
                ),
            }.WithSessions(sessions)
        );

    private static JsonObject WithSessions(this JsonObject record, JsonArray? sessions)
    {
        if (sessions is not null)
            record[Sessions] = sessions;
        return record;
    }
}
