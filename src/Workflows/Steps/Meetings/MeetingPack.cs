using Procedures.Organisations;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The data that is printed for a meeting that has to vote: who is invited, and the votes needed for each size of the base. With it, nobody
/// has to type anything in the hall.
/// </summary>
internal static class MeetingPack
{
    /// <summary>
    /// Returns the pack's paths. They have values from the invitation until the meeting is held. The last two have values after it was
    /// held.
    /// </summary>
    public static ImmutableArray<RecordPath> PathsOf(Meeting meeting) =>
        !MustVote(meeting)
            ? []
            :
            [
                new("invited", RecordPath.Rows, new("Người được triệu tập", "Invited"))
                {
                    Columns =
                    [
                        new("number", RecordPath.Number, new("Số thứ tự", "Number")),
                        new("name", RecordPath.Text, new("Họ và tên", "Name")),
                        new("note", RecordPath.Text, new("Ghi chú", "Note")),
                    ],
                },
                MinutesPaths.VotesNeeded,
                new("officials", RecordPath.Number, new("Đảng viên chính thức", "Full members")),
                new("probationers", RecordPath.Number, new("Đảng viên dự bị", "Probationary members")),
            ];

    /// <summary>Returns the data to print; null if the meeting has no required motion.</summary>
    /// <param name="day">the planned day. The minutes count the members of that day, so the attendance list names them too</param>
    public static JsonElement? Build(Meeting meeting, StepContext context, DateOnly day)
    {
        if (!MustVote(meeting))
            return null;
        var members = MeetingForm.Members(meeting, context with { On = day });
        var largestBase = members.Count(member =>
            member is { State: MemberStates.Official, Suspended: false, TemporaryHere: false }
        );
        var smallestBase =
            largestBase > 0 && meeting.Quorum is { } quorum
                ? context.Rule(quorum).Threshold.Threshold.VotesNeeded(largestBase)
                : 1;
        return Settled.SerializeRecord(
            new
            {
                invited = members.Select(
                    (member, i) =>
                        new
                        {
                            number = i + 1,
                            member = member.Person,
                            name = member.Name,
                            note = NoteOf(member),
                        }
                ),
                shares = NeededRow.List(
                    context.Rule(meeting.Motions.First(motion => motion.Required).Threshold).Threshold.Threshold,
                    smallestBase,
                    largestBase
                ),
            }
        );
    }

    public static bool MustVote(Meeting meeting) => meeting.Motions.Any(motion => motion.Required);

    private static string? NoteOf(RollMember member) =>
        member switch
        {
            { TemporaryHere: true } => "sinh hoạt tạm thời, không bầu",
            { State: MemberStates.Probationary } => "dự bị, không bầu",
            _ => RollStates.KnownOf(member) is { } state ? DayNames.InSentence(RollStates.Describe(state)).Vi : null,
        };
}
