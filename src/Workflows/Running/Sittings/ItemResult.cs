using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The result of an item at a sitting.</summary>
/// <param name="Words">the result as worded in the minutes</param>
public sealed record ItemResult(string Fate, Text Words)
{
    public const string Adopted = "adopted",
        Rejected = "rejected",
        NoQuorum = "no-quorum",
        PutOff = "put-off",
        Open = "open",
        Skipped = "skipped";

    public static readonly ItemResult NotCalled = new(Open, new("Chưa xét", "Not yet considered"));

    public static readonly ItemResult Gone = new(
        Skipped,
        new(
            "Không xét: hồ sơ đã được xử lý riêng, trả lại hoặc rút",
            "Skipped: the case was decided separately, returned or withdrawn"
        )
    );

    /// <summary>The vote's case was reopened, or its count was returned.</summary>
    public static readonly ItemResult Voided = new(
        Open,
        new("Kết quả đã hủy, chờ ghi lại", "The result is void, and has not been entered again")
    );

    /// <summary>What looks wrong in an item that is not recorded yet, such as the order of its dates.</summary>
    public Text? Warning { get; init; }

    /// <summary>Why its count was refused, or what it still waits for.</summary>
    public Text? Note { get; init; }

    [JsonIgnore]
    public bool HadQuorum => Fate is Adopted or Rejected;

    public static ItemResult From(Refusal refusal)
    {
        if (refusal.Code == Refusal.AlreadyDone.Code || refusal.Code == Refusal.CaseClosed.Code)
            return Gone;
        Text[] sentences =
        [
            .. refusal.Errors.SelectMany(error => error.Value).Distinct().DefaultIfEmpty(refusal.Sentence),
        ];
        return new(Open, new("Chưa ghi được kết quả", "No result was recorded"))
        {
            Note = new(
                string.Join(' ', sentences.Select(text => text.Vi)),
                string.Join(' ', sentences.Select(text => text.En))
            ),
        };
    }

    internal static ItemResult From(Settled settled) => From(settled.Outcome, settled.Vote, settled.Record);

    public static ItemResult From(Visit vote) => From(vote.Outcome, vote.Vote, vote.Record);

    private static ItemResult From(string? outcome, VoteRecord? vote, JsonElement? record)
    {
        if (outcome == Outcome.NoMeeting)
            return new(NoQuorum, new("Không đủ số người dự họp để biểu quyết", "No quorum for the vote"));
        if (vote is null)
            return FromGrades(outcome, record ?? CaseJson.Empty);
        var count = $"{vote.For}/{vote.Base}";
        return outcome == Vote.Reached
            ? new(Adopted, new($"Thông qua, {count} tán thành", $"Adopted, {count} in favour"))
            : new(Rejected, new($"Không thông qua, {count} tán thành", $"Not adopted, {count} in favour"));
    }

    private static ItemResult FromGrades(string? outcome, JsonElement record)
    {
        if (Value.TextAt(record, "gradeName") is not { } grade)
            return new(Rejected, new("Không đủ số phiếu để quyết định", "Too few votes for a decision"));
        var count = $"{Value.GetValue(record, "sum").Print()}/{Value.GetValue(record, "base").Print()}";
        return outcome == GradedVote.Proposes
            ? new(Adopted, new($"Đề nghị: {grade}, {count} phiếu", $"Proposed: {grade}, {count} votes"))
            : new(Adopted, new($"{grade}, {count} phiếu", $"{grade}, {count} votes"));
    }
}
