using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Votes;

/// <summary>How votes are given; the meeting chooses. Written opinions: committees only (assumed).</summary>
[JsonConverter(typeof(EnumNameConverter<VoteForm>))]
public enum VoteForm
{
    [JsonStringEnumMemberName("secret-ballot")]
    SecretBallot,

    [JsonStringEnumMemberName("member-card")]
    MemberCard,

    [JsonStringEnumMemberName("written-opinion")]
    WrittenOpinion,
}

/// <summary>The counts of one vote as the tellers write them down. Only totals are stored, never a person's choice.</summary>
/// <param name="Present">members of the base who are present (by written opinion: who answered)</param>
/// <param name="Issued">ballots handed out; not asked when voting by card, nor are collected and valid</param>
/// <param name="NoOpinion">by card only: neither for nor against</param>
public sealed record VoteSheet(
    DateOnly MeetingDate,
    VoteForm Form,
    int Present,
    int? Issued,
    int? Collected,
    int? Valid,
    int For,
    int Against,
    int? NoOpinion
);

/// <summary>Why a sheet is not accepted, and what to do about it.</summary>
/// <param name="Path">the field, "valid"; "base" when nobody is entitled to vote</param>
public sealed record VoteProblem(string Path, string Vi, string En)
{
    internal static VoteProblem Create(string path, FormattableString vi, FormattableString en) =>
        new(path, FormattableString.Invariant(vi), FormattableString.Invariant(en));

    internal static VoteProblem Negative(string path) =>
        new(path, "Số đếm không được nhỏ hơn 0. Đồng chí nhập lại.", "A count cannot be negative. Enter it again.");
}

/// <summary>The verdict of a vote.</summary>
[JsonConverter(typeof(EnumNameConverter<VoteVerdict>))]
public enum VoteVerdict
{
    [JsonStringEnumMemberName("reached")]
    Reached,

    [JsonStringEnumMemberName("not-reached")]
    NotReached,

    [JsonStringEnumMemberName("no-meeting")]
    NoMeeting,
}

/// <summary>The computed result; nobody picks it. Its words show the arithmetic.</summary>
/// <param name="PresentNeeded">how many members must be present for a valid meeting; 0 when the base is empty</param>
/// <param name="Needed">the votes in favour that reach the threshold; 0 when the base is empty</param>
/// <param name="Missing">the votes in favour that are lacking; 0 when the threshold is reached</param>
public sealed record VoteResult(
    VoteVerdict Verdict,
    int Base,
    int Present,
    int PresentNeeded,
    int For,
    int Needed,
    int Missing,
    string Vi,
    string En
);
