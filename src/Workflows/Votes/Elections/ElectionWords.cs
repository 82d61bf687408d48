using Procedures.Rules;

namespace Procedures.Votes.Elections;

/// <summary>Writes the result of an election as a sentence, with its arithmetic and its legal basis.</summary>
public static class ElectionWords
{
    /// <summary>"Trúng cử 3/3: Nguyễn Văn An 16, Rơ Châm Bình 14, Trần Thị Cúc 11 (cần 9/17 phiếu, trên 1/2 đảng viên được tính – 190-QĐ/TW ngày 10-10-2024, điều 30)".</summary>
    public static Text Describe(ElectionCourse election, RuleValue threshold)
    {
        var elected = election.Elected;
        var head = $"{elected.Length}/{election.Seats}";
        var names = string.Join(
            ", ",
            elected.Select(member => string.Create(CultureInfo.InvariantCulture, $"{member.Name} {member.Votes}"))
        );
        var needed = DescribeVotesNeeded(election, threshold);
        var next = NextAction(election);
        return new(
            $"Trúng cử {head}{(names.Length > 0 ? $": {names}" : "")} ({needed.Vi}){(next is null ? "" : $". {next.Vi}")}",
            $"Elected {head}{(names.Length > 0 ? $": {names}" : "")} ({needed.En}){(next is null ? "" : $". {next.En}")}"
        );
    }

    public static Text Describe(RoundKind kind) =>
        kind switch
        {
            RoundKind.First => new("Bầu lần đầu", "First ballot"),
            RoundKind.Next => new("Bầu tiếp số còn thiếu", "Ballot for the remaining seats"),
            RoundKind.Tie => new("Bầu lại giữa những người bằng phiếu", "Run-off"),
        };

    /// <summary>A round in the minutes of the meeting, which are in Vietnamese: "Nguyễn Văn An 16, Rơ Châm Bình 8; cần 9/17 phiếu; trúng cử: Nguyễn Văn An".</summary>
    /// <param name="nameOf">writes a candidate's name; null: as it is</param>
    public static string Describe(HeldRound held, Func<PersonId, string, string>? nameOf = null)
    {
        if (held.Result is not { } result)
            return $"đã hủy ({held.Void})";
        var votes = string.Join(
            ", ",
            held.Count.Names.OrderByDescending(name => name.For)
                .Select(name => string.Create(CultureInfo.InvariantCulture, $"{NameOf(name)} {name.For}"))
        );
        var needed =
            result.Needed == 0 ? "ai nhiều phiếu hơn thì trúng cử" : $"cần {OutOf.Vi(result.Needed, held.Base)} phiếu";
        return $"{votes}; {needed}; {(result.Elected.IsEmpty ? "chưa ai trúng cử" : $"trúng cử: {string.Join(", ", result.Elected.Select(NameOf))}")}";

        string NameOf(NameCount count)
        {
            var (member, name) = held.Round.Names.First(candidate => candidate.Member == count.Member);
            return nameOf?.Invoke(member, name) ?? name;
        }
    }

    private static Text DescribeVotesNeeded(ElectionCourse election, RuleValue threshold)
    {
        if (election.Rounds.LastOrDefault(held => held.Result is not null) is not { } last)
            return new("chưa có lần bầu nào được tính", "no valid rounds yet");
        if (last.Result!.Needed == 0)
            return new(
                "bầu lại giữa những người bằng phiếu, ai nhiều phiếu hơn thì trúng cử",
                "in a run-off, the highest vote count wins"
            );
        var share = threshold.Threshold.Threshold;
        var (vi, en) = threshold.Basis is { } basis
            ? (
                string.Create(
                    CultureInfo.InvariantCulture,
                    $" – {basis.Number} ngày {basis.Date:d-M-yyyy}{(basis.Article is null ? "" : $", {basis.Article}")}"
                ),
                $" – {basis.Citation}"
            )
            : ("", "");
        return new(
            $"cần {OutOf.Vi(last.Result.Needed, last.Base)} phiếu, {share.Vi} đảng viên được tính{vi}",
            $"{last.Result.Needed} of {last.Base} votes needed, {share.En} of eligible voters{en}"
        );
    }

    private static Text? NextAction(ElectionCourse election)
    {
        if (
            election is { Stage: ElectionStage.Ballot or ElectionStage.Asks, Next: { Kind: RoundKind.Tie } tie }
            && election.Rounds[^1].Result is { } result
        )
        {
            var votes = election.Rounds[^1].Count.Names.First(name => result.Tied.Contains(name.Member)).For;
            var tiedNames = string.Join(", ", tie.Names.Select(name => name.Name));
            if (election.Stage == ElectionStage.Asks)
                return new(
                    $"{tiedNames} lại cùng {votes} phiếu: đại hội chọn bầu tiếp hay dừng",
                    $"{tiedNames} are tied again on {Plural.Format(votes, "vote")}: the meeting must decide "
                        + "whether to vote again or stop"
                );
            return new(
                $"{tiedNames} cùng {votes} phiếu: bầu lại riêng giữa những người này, lấy {tie.Seats} người",
                $"{tiedNames} are tied on {Plural.Format(votes, "vote")}: a run-off is needed for "
                    + $"{Plural.Format(tie.Seats, "seat")}"
            );
        }
        if (election.Open == 0 || election.Rounds.IsEmpty || election.Rounds[^1].Void is not null)
            return null;
        return election.Stage == ElectionStage.Incomplete && election.Elected.IsEmpty
            ? new(
                $"Đã bầu {election.Held} lần, chưa đồng chí nào đủ số phiếu. Đề nghị dừng bầu và báo cáo cấp trên xem xét, chỉ định",
                $"Nobody has enough votes after {Plural.Format(election.Held, "round")}. Stop the election and "
                    + "ask the level above to make an appointment"
            )
            : new($"Còn khuyết {election.Open}", $"{Plural.Format(election.Open, "seat")} unfilled");
    }
}
