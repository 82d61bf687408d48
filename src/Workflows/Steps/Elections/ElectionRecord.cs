using System.Text.Json.Serialization;
using Procedures.Running;
using Procedures.Votes;
using Procedures.Votes.Elections;

namespace Procedures.Steps;

/// <summary>Somebody who came after the roll was closed, or left.</summary>
public sealed record RollChange(PersonId Member, bool Came);

/// <summary>A name as it is printed on the ballot, and how it came onto the list.</summary>
internal sealed record CandidateRow(int Number, PersonId Member, string Name, string How);

/// <summary>A name in the minutes of a round, in the order of votes.</summary>
/// <param name="Share">the votes as a percentage of the base: "94,12 %"</param>
internal sealed record CountedRow(
    int Rank,
    PersonId Member,
    string Name,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] int For,
    int? Against,
    string Share,
    string Result
);

/// <summary>A round in the minutes of the meeting.</summary>
internal sealed record HeldRow(int Round, string Kind, string Words);

/// <summary>An elected member, as a row of the list for the level above.</summary>
/// <param name="Again">"tái cử" for somebody who is re-elected</param>
internal sealed record ElectedRow(
    PersonId Member,
    string Name,
    int Votes,
    int Round,
    int Rank,
    string? Born,
    string? Sex,
    string? Ethnicity,
    string? Joined,
    string? Again
);

/// <summary>
/// The result of an election so far, with its last round. Conditions, the register and papers read it. The next part continues from
/// <see cref="Course"/>.
/// </summary>
internal sealed record ElectionRecord
{
    public string? Office { get; init; }
    public ImmutableArray<ElectedRow> Elected { get; init; } = [];

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Open { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public int Rounds { get; init; }
    public int Seats { get; init; }
    public string? Words { get; init; }

    public ImmutableArray<CandidateRow> Names { get; init; } = [];

    /// <summary>The nominees who were not put on the list, with the reasons.</summary>
    public ImmutableArray<TurnedAway> Away { get; init; } = [];

    /// <summary>How many present had to agree to a name from the floor.</summary>
    public int? Support { get; init; }

    /// <summary>The candidates of the next round. <see cref="AheadSeats"/> is its number of seats.</summary>
    public ImmutableArray<CandidateRow> Ahead { get; init; } = [];
    public int? AheadSeats { get; init; }

    /// <summary>The ballots of the next round have a "for" and an "against" box for each name.</summary>
    public bool Boxes { get; init; }

    public int? Round { get; init; }
    public int? ToElect { get; init; }
    public string? RoundKind { get; init; }
    public int? Base { get; init; }
    public int? Present { get; init; }
    public int? Needed { get; init; }
    public int? Invalid { get; init; }
    public string? Threshold { get; init; }
    public ImmutableArray<CountedRow> Counted { get; init; } = [];

    /// <summary>What the meeting decided about the seats that were left.</summary>
    public string? Decided { get; init; }

    /// <summary>All rounds so far.</summary>
    public ImmutableArray<HeldRow> Held { get; init; } = [];

    /// <summary>The votes needed to be elected, for each size of the base.</summary>
    public ImmutableArray<NeededRow> Shares { get; init; } = [];

    /// <summary>Why the last round was voided. Null if it counts.</summary>
    public string? Voided { get; init; }

    /// <summary>The complaint against the round.</summary>
    public string? Complaint { get; init; }

    /// <summary>The ballots of the last round had a "for" and an "against" box for each name.</summary>
    public bool HadBoxes { get; init; }

    public ImmutableArray<RollChange> Changes { get; init; } = [];
    public ElectionCourse Course { get; init; } = new();

    /// <summary>Returns this record with the content of the next round's ballots.</summary>
    public ElectionRecord WithNextBallot(ElectionCourse course) =>
        course is { Stage: ElectionStage.Ballot, Next: { } round }
            ? this with
            {
                Ahead = [.. round.Names.Select((who, i) => new CandidateRow(i + 1, who.Member, who.Name, ""))],
                AheadSeats = round.Seats,
                Boxes = !round.HasSurplus,
            }
            : this with
            {
                Ahead = [],
                AheadSeats = null,
                Boxes = false,
            };

    public static ElectionRecord? Read(JsonElement? record) =>
        record is { ValueKind: JsonValueKind.Object } found
            ? found.Deserialize<ElectionRecord>(CaseJson.Options)
            : null;

    /// <summary>The paths that only papers use.</summary>
    public static readonly ImmutableArray<RecordPath> PaperOnlyPaths =
    [
        new("held", RecordPath.Rows, new("Từng lần bầu", "All rounds"))
        {
            Columns =
            [
                new("round", RecordPath.Number, new("Lần bầu", "Round")),
                new("kind", RecordPath.Text, new("Hình thức", "Round type")),
                new("words", RecordPath.Text, new("Kết quả", "Result")),
            ],
        },
        MinutesPaths.VotesNeeded,
        new("voided", RecordPath.Text, new("Lý do hủy lần bầu này", "Reason for voiding")),
        new("complaint", RecordPath.Text, new("Khiếu nại về lần bầu này", "Complaints about this round")),
        new(
            "hadBoxes",
            RecordPath.YesNo,
            new("Phiếu lần này có ô đồng ý, không đồng ý", "This round’s ballot has for/against boxes")
        ),
    ];

    public static readonly ImmutableArray<RecordPath> Paths =
    [
        new("elected", "rows", new("Người trúng cử", "Elected"))
        {
            Columns =
            [
                new("member", "member", new("Đảng viên", "Member")),
                new("name", "text", new("Họ và tên", "Name")),
                new("votes", "number", new("Số phiếu", "Votes")),
                new("round", "number", new("Lần bầu", "Round")),
                new("rank", "number", new("Thứ tự", "Rank")),
                new("born", "text", new("Năm sinh", "Born")),
                new("sex", "text", new("Nam, nữ", "Sex")),
                new("ethnicity", "text", new("Dân tộc", "Ethnicity")),
                new("joined", "text", new("Ngày vào Đảng", "Joined")),
                new("again", "text", new("Tái cử", "Re-elected")),
            ],
        },
        new("open", "number", new("Số người còn khuyết", "Unfilled seats")),
        new("rounds", "number", new("Số lần bầu", "Rounds")),
        new("seats", "number", new("Số người cần bầu", "Seats")),
        new("words", "text", new("Kết quả bầu cử", "Result")),
        new("office", "text", new("Chức danh bầu", "Office")),
        new("names", "rows", new("Danh sách bầu cử", "Candidates"))
        {
            Columns =
            [
                new("number", "number", new("Số thứ tự", "Number")),
                new("name", "text", new("Họ và tên", "Name")),
                new("how", "text", new("Cách giới thiệu", "Nomination type")),
            ],
        },
        new("away", "rows", new("Không vào danh sách", "Not on the list"))
        {
            Columns = [new("name", "text", new("Họ và tên", "Name")), new("vi", "text", new("Lý do", "Reason"))],
        },
        new("support", "number", new("Số người phải đồng ý giới thiệu", "Supporters needed")),
        new("ahead", "rows", new("Tên trên phiếu bầu", "Names on the ballot"))
        {
            Columns =
            [
                new("number", "number", new("Số thứ tự", "Number")),
                new("name", "text", new("Họ và tên", "Name")),
            ],
        },
        new("aheadSeats", "number", new("Số người bầu trên phiếu", "Seats on the ballot")),
        new("toElect", "number", new("Số người bầu lần này", "Seats in this round")),
        new("boxes", "yesNo", new("Phiếu có ô đồng ý, không đồng ý", "Ballot has for/against boxes")),
        new("round", "number", new("Lần bầu này", "This round")),
        new("roundKind", "text", new("Hình thức", "Round type")),
        new("base", "number", new("Số được tính", "Eligible voters")),
        new("present", "number", new("Có mặt", "Present")),
        new("needed", "number", new("Số phiếu cần", "Votes needed")),
        new("invalid", "number", new("Phiếu không hợp lệ", "Invalid ballots")),
        new("threshold", "text", new("Tỷ lệ trúng cử", "Threshold")),
        new("decided", "text", new("Đại hội quyết định", "Meeting’s decision")),
        new("counted", "rows", new("Phiếu của từng người", "Votes per candidate"))
        {
            Columns =
            [
                new("rank", "number", new("Thứ tự", "Rank")),
                new("name", "text", new("Họ và tên", "Name")),
                new("for", "number", new("Phiếu bầu", "Votes")),
                new("against", "number", new("Không đồng ý", "Against")),
                new("share", "text", new("Tỷ lệ", "Percentage")),
                new("result", "text", new("Kết quả", "Result")),
            ],
        },
    ];
}
