using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>The information beside the form of a meeting while it is filled in.</summary>
internal static class MeetingOffer
{
    /// <summary>Returns who is on the roll and how each person counts, how many must be present, and the result so far.</summary>
    public static OfferedSheet GetOrBuild(Meeting meeting, StepContext context) =>
        StepContext.Try(() => Build(meeting, context), out var error) ?? new OfferedSheet { Trouble = error };

    private static OfferedSheet Build(Meeting meeting, StepContext context)
    {
        var errors = new Errors([]);
        var roll = MeetingForm.ReadRoll(meeting, context, MeetingForm.WithDefaults(meeting, context), errors);
        var members = MeetingForm.Members(meeting, context);
        var quorum = meeting.Quorum is { } share ? context.Rule(share).Threshold : null;
        var baseIfAbsent = MeetingForm.Base(meeting, context, quorum?.Base, RollWith(members, RollStates.Absent));
        var baseIfPresent = MeetingForm.Base(meeting, context, quorum?.Base, RollWith(members, RollStates.Present));
        var count = MeetingForm.Count(
            meeting,
            context,
            MeetingForm.Base(meeting, context, quorum?.Base, RollWith(members, RollStates.Absent, roll)),
            roll,
            quorum?.Threshold
        );
        var minimum = Math.Max(1, MeetingForm.Minimum(meeting, context));
        var alwaysCounted = baseIfAbsent.Counted.Select(member => member.Member).ToHashSet();
        return new OfferedSheet
        {
            Numbers =
            [
                new("summoned", new("Được tính", "Counted"), count.Summoned.Size),
                new("present", new("Có mặt", "Present"), count.Present),
                new("needed", new("Cần có mặt", "Quorum"), Needed(count.Summoned.Size)),
                // members who count only when they are present may raise the quorum
                .. baseIfPresent.Size == baseIfAbsent.Size
                    ? []
                    : Enumerable
                        .Range(0, baseIfPresent.Size - baseIfAbsent.Size + 1)
                        .Select(more => new OfferedNumber(
                            $"neededWith{more}",
                            new(
                                $"Cần có mặt khi {more} đồng chí được miễn đến dự",
                                $"Quorum if {Plural.Format(more, "exempt member attends", "exempt members attend")}"
                            ),
                            Needed(baseIfAbsent.Size + more)
                        )),
            ],
            Rows =
            [
                new(
                    "roll",
                    new("Danh sách điểm danh", "Attendance"),
                    [.. members.Select(member => new OfferedRow(member.Name, NoteOf(member), member.Person))]
                ),
                .. RollStates.Known.Select(state => new OfferedRows(
                    state,
                    RollStates.Describe(state),
                    RowsOf(member => RollStates.KnownOf(member) == state)
                )),
                new(
                    "onPaper",
                    new("Mời bằng giấy", "Invited on paper"),
                    meeting.MayBeHeldUninvited && MeetingInvitation.SentAheadOn(context) is null
                        ? []
                        : RowsOf(member => !member.HasMail && RollStates.KnownOf(member) is null)
                ),
                new(
                    "counted",
                    new("Được tính để họp", "Counted for the quorum"),
                    [.. baseIfAbsent.Counted.Select(member => new OfferedRow(member.Name, null, member.Member))]
                ),
                new(
                    "countedWhenPresent",
                    new("Chỉ tính khi có mặt", "Counted only when present"),
                    [
                        .. baseIfPresent
                            .Counted.Where(member => !alwaysCounted.Contains(member.Member))
                            .Select(member => new OfferedRow(member.Name, null, member.Member)),
                    ]
                ),
            ],
            // the items of a sitting have their own quorums
            Result =
                errors.IsEmpty && (meeting.TakesVotes || context.Case.Agenda is not { IsEmpty: false })
                    ? meeting.WithNotes(context, context.Typed, roll, count)
                    : null,
        };

        ImmutableArray<OfferedRow> RowsOf(Func<RollMember, bool> matches) =>
            [.. members.Where(matches).Select(member => new OfferedRow(member.Name, null, member.Person))];

        // the page compares attendance with this number, so a base that is too small must never reach it
        int Needed(int size) => size < minimum ? minimum : quorum?.Threshold.VotesNeeded(size) ?? 1;
    }

    /// <summary>Returns a roll on which everybody has the given state, except those whose state is known.</summary>
    private static MeetingRoll RollWith(ImmutableArray<RollMember> members, string state, MeetingRoll? known = null) =>
        new([
            .. members.Select(member =>
                known?.Rows.FirstOrDefault(row => row.Member.Person == member.Person) ?? new RollRow(member, state)
            ),
        ]);

    private static Text? NoteOf(RollMember member) =>
        member switch
        {
            { TemporaryHere: true } => new("sinh hoạt tạm thời", "temporary member"),
            { State: MemberStates.Probationary } => new("dự bị", "probationary"),
            _ => RollStates.KnownOf(member) is { } state ? DayNames.InSentence(RollStates.Describe(state)) : null,
        };
}
