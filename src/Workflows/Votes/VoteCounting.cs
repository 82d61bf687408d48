using Procedures.Rules;

namespace Procedures.Votes;

/// <summary>Checks the tellers' counts and computes the result from them.</summary>
public static class VoteCounting
{
    /// <summary>
    /// Checks that the counts add up. Ballot: for + against = valid ≤ collected ≤ issued ≤ present ≤ base. Card: for + against + no opinion
    /// = present ≤ base. Written opinions are for committees only. They count as ballots, and "present" is the number of answers. An empty
    /// result means that the sheet may be counted.
    /// </summary>
    public static ImmutableArray<VoteProblem> Check(VoteSheet sheet, int @base, bool committee)
    {
        if (@base <= 0)
            return
            [
                new(
                    "base",
                    "Không có ai được tính để biểu quyết vào ngày họp này. Đồng chí kiểm tra lại danh sách đảng viên và ngày họp.",
                    "Nobody is eligible to vote on that date. Check the register and the meeting date."
                ),
            ];

        var problems = ImmutableArray.CreateBuilder<VoteProblem>();
        RefuseNegatives(sheet, problems);
        if (problems.Count > 0)
            return problems.ToImmutable();

        if (sheet.Form == VoteForm.WrittenOpinion && !committee)
            problems.Add(
                new(
                    "form",
                    "Chi bộ không lấy ý kiến bằng văn bản. Đồng chí chọn bỏ phiếu kín hoặc biểu quyết bằng thẻ đảng viên.",
                    "A cell cannot hold a written vote. Choose a secret ballot or a show of membership cards."
                )
            );
        if (sheet.Present > @base)
            problems.Add(
                VoteProblem.Create(
                    "present",
                    $"Có mặt {sheet.Present} nhưng chỉ {@base} đồng chí được tính. Đồng chí chỉ ghi số có mặt trong những người được tính.",
                    $"You entered {sheet.Present} present, but only {Plural.Format(@base, "member is", "members are")} eligible to vote. Count only eligible voters."
                )
            );

        if (sheet.Form == VoteForm.MemberCard)
            CheckCards(sheet, problems);
        else
            CheckBallots(sheet, problems);
        return problems.ToImmutable();
    }

    /// <summary>The result of a sheet without problems. Quorum first: with too few present there was no meeting, whatever was voted.</summary>
    /// <param name="basis">if given, the result's sentence cites it</param>
    public static VoteResult Count(
        VoteSheet sheet,
        VoteBase @base,
        Threshold threshold,
        Threshold quorum,
        LegalBasis? basis = null
    )
    {
        var size = @base.Size;
        if (size == 0)
            return new(
                VoteVerdict.NoMeeting,
                0,
                sheet.Present,
                0,
                sheet.For,
                0,
                0,
                "Không có ai được tính để biểu quyết: không đủ điều kiện họp",
                "No quorum: nobody is eligible to vote"
            );

        var (whoVi, whoEn) = @base.Committee
            ? ("tổng số ủy viên", "all members of the body")
            : ("đảng viên chính thức", "full members");
        var presentNeeded = quorum.VotesNeeded(size);
        var needed = threshold.VotesNeeded(size);
        if (sheet.Present < presentNeeded)
            return new(
                VoteVerdict.NoMeeting,
                size,
                sheet.Present,
                presentNeeded,
                sheet.For,
                needed,
                Math.Max(0, needed - sheet.For),
                Text(
                    $"Cần có mặt {presentNeeded}/{size} ({quorum.Vi} {whoVi}); có mặt {sheet.Present}, thiếu {presentNeeded - sheet.Present}: không đủ điều kiện họp"
                ),
                Text(
                    $"No quorum: {sheet.Present} of {size} present, {presentNeeded - sheet.Present} short of the {presentNeeded} needed ({quorum.En} of {whoEn})"
                )
            );

        var missing = Math.Max(0, needed - sheet.For);
        var source = basis is null ? "" : $" – {basis}";
        var (vi, en) =
            missing == 0
                ? (Text($"được {sheet.For}: đạt"), Text($"{sheet.For} in favour: passed"))
                : (
                    Text($"được {sheet.For}, thiếu {missing}: không đạt"),
                    Text($"{sheet.For} in favour, {missing} short: not passed")
                );
        return new(
            missing == 0 ? VoteVerdict.Reached : VoteVerdict.NotReached,
            size,
            sheet.Present,
            presentNeeded,
            sheet.For,
            needed,
            missing,
            Text($"Cần {OutOf.Vi(needed, size)} phiếu ({threshold.Vi} {whoVi}{source}); {vi}"),
            Text($"{needed} of {size} votes needed ({threshold.En} of {whoEn}{source}); {en}")
        );
    }

    private static void RefuseNegatives(VoteSheet sheet, ImmutableArray<VoteProblem>.Builder problems)
    {
        foreach (
            var (path, count) in new (string, int?)[]
            {
                ("present", sheet.Present),
                ("issued", sheet.Issued),
                ("collected", sheet.Collected),
                ("valid", sheet.Valid),
                ("for", sheet.For),
                ("against", sheet.Against),
                ("noOpinion", sheet.NoOpinion),
            }
        )
        {
            if (count < 0)
                problems.Add(VoteProblem.Negative(path));
        }
    }

    private static void CheckCards(VoteSheet sheet, ImmutableArray<VoteProblem>.Builder problems)
    {
        if (sheet.NoOpinion is not { } noOpinion)
        {
            problems.Add(
                Missing("noOpinion", "số không có ý kiến (0 nếu không có)", "the number of abstentions (0 if none)")
            );
            return;
        }
        var sum = (long)sheet.For + sheet.Against + noOpinion;
        if (sum != sheet.Present)
            problems.Add(
                VoteProblem.Create(
                    FieldOfWrongSum(sheet),
                    $"Tán thành {sheet.For} + không tán thành {sheet.Against} + không có ý kiến {noOpinion} = {sum}, phải bằng số có mặt {sheet.Present}. Đồng chí đếm lại thẻ.",
                    $"{sheet.For} for, {sheet.Against} against and {Plural.Format(noOpinion, "abstention")} add up to {sum}, but the number present is {sheet.Present}. Count the votes again."
                )
            );
    }

    /// <summary>If the votes for and against alone are too many, no number of abstentions can be right.</summary>
    private static string FieldOfWrongSum(VoteSheet sheet)
    {
        if ((long)sheet.For + sheet.Against <= sheet.Present)
            return "noOpinion";
        return sheet.Against > sheet.For ? "against" : "for";
    }

    private static void CheckBallots(VoteSheet sheet, ImmutableArray<VoteProblem>.Builder problems)
    {
        if (sheet.Issued is null)
            problems.Add(Missing("issued", "số phiếu phát ra", "the number of ballots issued"));
        if (sheet.Collected is null)
            problems.Add(Missing("collected", "số phiếu thu về", "the number of ballots collected"));
        if (sheet.Valid is null)
            problems.Add(Missing("valid", "số phiếu hợp lệ", "the number of valid ballots"));
        if (sheet.NoOpinion > 0)
            problems.Add(
                new(
                    "noOpinion",
                    "Bỏ phiếu thì không có mục không có ý kiến. Đồng chí để trống ô này.",
                    "Abstentions do not apply to a ballot. Leave this field empty."
                )
            );

        if (sheet.Issued > sheet.Present)
            problems.Add(
                VoteProblem.Create(
                    "issued",
                    $"Phát ra {sheet.Issued} phiếu nhưng chỉ {sheet.Present} đồng chí có mặt. Đồng chí kiểm tra lại số phiếu phát ra hoặc số có mặt.",
                    $"{Plural.Format(sheet.Issued.Value, "ballot")} issued, but only {Plural.Format(sheet.Present, "voter")} present. Check both numbers."
                )
            );
        if (sheet.Collected > sheet.Issued)
            problems.Add(
                VoteProblem.Create(
                    "collected",
                    $"Thu về {sheet.Collected} phiếu, nhiều hơn {sheet.Issued} phiếu phát ra. Đồng chí đếm lại phiếu thu về.",
                    $"{Plural.Format(sheet.Collected.Value, "ballot")} collected, but only {sheet.Issued} issued. Count the collected ballots again."
                )
            );
        if (sheet.Valid > sheet.Collected)
            problems.Add(
                VoteProblem.Create(
                    "valid",
                    $"Hợp lệ {sheet.Valid} phiếu, nhiều hơn {sheet.Collected} phiếu thu về. Đồng chí đếm lại phiếu hợp lệ.",
                    $"{Plural.Format(sheet.Valid.Value, "valid ballot")}, but only {sheet.Collected} collected. Count the valid ballots again."
                )
            );
        else if (sheet.Valid is { } valid && (long)sheet.For + sheet.Against != valid)
            problems.Add(
                VoteProblem.Create(
                    "valid",
                    $"Tán thành {sheet.For} + không tán thành {sheet.Against} = {(long)sheet.For + sheet.Against}, phải bằng số phiếu hợp lệ {valid}. Đồng chí kiểm lại phiếu.",
                    $"{sheet.For} for and {sheet.Against} against add up to {(long)sheet.For + sheet.Against}, but the number of valid ballots is {valid}. Count the ballots again."
                )
            );
    }

    private static VoteProblem Missing(string path, string vi, string en) =>
        new(path, $"Đồng chí nhập {vi}.", $"Enter {en}.");

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
