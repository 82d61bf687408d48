using Procedures.Definitions;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Steps;

/// <summary>The form of a poll: the header fields of a vote, the ballots, and the votes for each name.</summary>
public static class PollFields
{
    public const string Summoned = "summoned";
    public const string Counts = "counts";
    public const string Member = "member";
    public const string Votes = "votes";

    /// <summary>Each is at most the one before it.</summary>
    internal static readonly ImmutableArray<string> Totals = [Summoned, Present, Issued, Collected, Valid];

    private static readonly ImmutableArray<Field> VoteFields = Build(new VotingBody(VotingBody.FullCommittee, null));

    internal static readonly ImmutableArray<Field> All =
    [
        VoteField(MeetingDate),
        VoteField(Place),
        VoteField(Chair),
        VoteField(MinutesTaker),
        new(Summoned, FieldType.Number, new("Số người được triệu tập", "Invited"))
        {
            Required = true,
            Whole = true,
            Min = 1,
            Help = new(
                "Tính cả người được giới thiệu, nếu người đó được triệu tập.",
                "Include any candidates who were invited."
            ),
        },
        .. Totals.Skip(1).Select((id, before) => VoteField(id) with { NotAfter = [new PathTerm(Totals[before])] }),
        new(Counts, FieldType.Repeat, new("Phiếu của từng người", "Votes per candidate"))
        {
            Required = true,
            Fields =
            [
                new(Member, FieldType.Member, new("Đồng chí", "Candidate"))
                {
                    Required = true,
                    ReadOnly = true,
                    IsFedByKind = true,
                },
                new(ContenderList.GroupName, FieldType.Text, new("Chức danh", "Title"))
                {
                    ReadOnly = true,
                    IsFedByKind = true,
                },
                Field.RequiredCount(Votes, "Số phiếu giới thiệu", "Votes") with
                {
                    NotAfter = [new PathTerm(Valid)],
                },
            ],
        },
        .. TieChoice.Fields,
        VoteField(MinutesKeptAt),
        VoteField(SecondPerson),
        PaperConfirmation.Field,
    ];

    /// <summary>A conference of key cadres is not a body in the register, so any member may chair it.</summary>
    private static Field VoteField(string id) =>
        VoteFields.Single(field => field.Id == id) with
        {
            OptionsFrom = null,
            ShownWhen = null,
        };
}
