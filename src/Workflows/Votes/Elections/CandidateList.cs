namespace Procedures.Votes.Elections;

/// <summary>
/// The list of candidates for an office, as the meeting made it: who stands, who does not and why, and what is wrong
/// with it. Names from the floor that are not accepted do not
/// stop the list; they are named in the minutes.
/// </summary>
/// <param name="Names">in the order of Vietnamese lists, as on the ballot</param>
/// <param name="Most">the longest list that the rules allow; null: no limit</param>
/// <param name="Accepted">everybody who may stand and has enough support; if there are more than
/// <paramref name="Most"/>, the meeting chooses who stays</param>
public sealed record CandidateList(
    int Seats,
    ImmutableArray<Candidate> Names,
    ImmutableArray<TurnedAway> Away,
    int? Most,
    ImmutableArray<Candidate> Accepted,
    ImmutableArray<VoteProblem> Problems
)
{
    public bool IsTooLong => Accepted.Length > Most;

    public int Surplus => Names.Length - Seats;

    public int? SurplusMost => Most - Seats;

    public static CandidateList From(ListSheet sheet, ListRules rules, Electorate electorate)
    {
        var rejected = ImmutableArray.CreateBuilder<TurnedAway>();
        var contenders = new List<(Candidate Who, int Supporters)>();
        foreach (var person in sheet.Proposed.Distinct())
            if (MayStand(person, electorate, rejected))
                contenders.Add((electorate.ToCandidate(person), int.MaxValue));
        foreach (
            var name in sheet.Floor.DistinctBy(name => name.Member).Where(name => !sheet.Proposed.Contains(name.Member))
        )
            if (RejectionOf(name, sheet, rules, electorate) is { } rejection)
                rejected.Add(rejection);
            else if (MayStand(name.Member, electorate, rejected))
                contenders.Add((electorate.ToCandidate(name.Member), name.Supporters ?? 0));
        foreach (var leaver in sheet.Withdrawn.Where(withdrawal => withdrawal.Allowed))
            if (contenders.RemoveAll(contender => contender.Who.Member == leaver.Member) > 0)
                rejected.Add(
                    Reject(
                        electorate.ToCandidate(leaver.Member),
                        who => $"{who} xin rút, đại hội đồng ý.",
                        who => $"{who} withdrew with the meeting’s approval."
                    )
                );

        int? maxNames = rules.SurplusMax is { } cap ? sheet.Seats + cap.Allowed(sheet.Seats) : null;
        var names = Shorten(contenders, sheet.Keep, maxNames);
        foreach (var (who, _) in contenders.Where(contender => names?.Contains(contender.Who) == false))
            rejected.Add(
                Reject(
                    who,
                    name => $"{name}: danh sách quá dài, đại hội không giữ lại.",
                    name => $"{name} was removed by the meeting because the list was too long."
                )
            );
        var accepted = Sort(contenders.Select(contender => contender.Who));
        var list = new CandidateList(
            sheet.Seats,
            names is { } kept ? Sort(kept) : accepted,
            rejected.ToImmutable(),
            maxNames,
            accepted,
            []
        );
        return list with
        {
            Problems =
            [
                .. list.LengthProblems(rules),
                .. MotionProblems(sheet, rules, electorate),
                .. list.BoardProblems(sheet.Board, electorate),
            ],
        };
    }

    private static ImmutableArray<Candidate> Sort(IEnumerable<Candidate> names) =>
        [.. names.OrderBy(who => Organisations.NameOrder.GetKey(who.Name), StringComparer.Ordinal)];

    private static bool MayStand(PersonId person, Electorate electorate, ImmutableArray<TurnedAway>.Builder rejected)
    {
        if (electorate.RejectionOf(person) is not { } rejection)
            return true;
        rejected.Add(rejection);
        return false;
    }

    /// <summary>Returns why a nomination from the floor is not put to the meeting at all; null if it is.</summary>
    private static TurnedAway? RejectionOf(FloorName name, ListSheet sheet, ListRules rules, Electorate electorate)
    {
        var who = electorate.ToCandidate(name.Member);
        if (
            rules.BindsCommittee
            && new[] { name.Member, name.By ?? name.Member }
                .Where(electorate.Committee.Contains)
                .Select(electorate.ToCandidate)
                .FirstOrDefault()
                is { } bound
        )
            return new(
                who.Member,
                who.Name,
                $"{bound.Name} thuộc cấp ủy triệu tập: không được đề cử người ngoài danh sách của cấp ủy, không được nhận đề cử khi không có trong danh sách.",
                $"{bound.Name} is on the convening committee, so cannot nominate anyone outside its list or stand without being on it."
            );
        if (!name.Agreed)
            return Reject(
                who,
                nominee => $"{nominee} không nhận đề cử.",
                nominee => $"{nominee} declined the nomination."
            );
        if (rules.Support is not { } support || electorate.Present == 0)
            return null;
        var supporters = name.Supporters ?? 0;
        var needed = support.VotesNeeded(electorate.Present);
        return supporters >= needed
            ? null
            : Reject(
                who,
                nominee =>
                    $"{nominee} được {supporters}/{electorate.Present} người đồng ý giới thiệu, cần {needed}: chưa được vào danh sách.",
                nominee => $"{nominee} is supported by {supporters} of {electorate.Present}, but needs {needed}."
            );
    }

    /// <summary>
    /// Returns the candidates whom the meeting keeps. If it did not choose, the committee's names come first, then those with the most
    /// supporters. Null: there is a tie at the cut-off, or too many were kept, so the meeting has to choose.
    /// </summary>
    private static ImmutableArray<Candidate>? Shorten(
        List<(Candidate Who, int Supporters)> contenders,
        ImmutableArray<PersonId> keep,
        int? maxNames
    )
    {
        if (maxNames is not { } length || contenders.Count <= length)
            return [.. contenders.Select(contender => contender.Who)];
        if (
            contenders
                .Where(contender => keep.Contains(contender.Who.Member))
                .Select(contender => contender.Who)
                .ToImmutableArray() is
            { IsEmpty: false } chosen
        )
            return chosen.Length <= length ? chosen : null;
        var ranked = contenders.OrderByDescending(contender => contender.Supporters).ToArray();
        return ranked[length - 1].Supporters == ranked[length].Supporters
            ? null
            : [.. ranked.Take(length).Select(contender => contender.Who)];
    }

    private IEnumerable<VoteProblem> LengthProblems(ListRules rules)
    {
        if (Seats < Math.Max(1, rules.SeatsMin ?? 1) || Seats > rules.SeatsMax)
            yield return VoteProblem.Create(
                "seats",
                $"Được bầu từ {rules.SeatsMin ?? 1} đến {rules.SeatsMax ?? Seats} người; đồng chí đang ghi {Seats}.",
                $"The number of seats must be between {rules.SeatsMin ?? 1} and {rules.SeatsMax ?? Seats}. You entered {Seats}."
            );
        else if (Names.Length > Most)
            yield return VoteProblem.Create(
                "keep",
                $"Danh sách có {Names.Length} người, nhiều nhất được {Most}; đồng chí chọn người giữ lại.",
                $"There are {Names.Length} candidates, but the maximum is {Most}. Choose who to keep."
            );
        else if (rules.SurplusRequired && Surplus < 1)
            yield return VoteProblem.Create(
                "floor",
                $"Danh sách có {Names.Length} người, cần bầu {Seats}; phải có số dư, đồng chí giới thiệu thêm.",
                $"The list has {Plural.Format(Names.Length, "candidate")} for {Plural.Format(Seats, "seat")}. Add more, as there must be more candidates than seats."
            );
        else if (Surplus < 0)
            yield return VoteProblem.Create(
                "floor",
                $"Danh sách có {Names.Length} người, cần bầu {Seats}; đồng chí giới thiệu thêm.",
                $"The list has {Plural.Format(Names.Length, "candidate")} for {Plural.Format(Seats, "seat")}. Add more candidates."
            );
    }

    private static IEnumerable<VoteProblem> MotionProblems(ListSheet sheet, ListRules rules, Electorate electorate)
    {
        if (electorate.Base == 0)
            yield break;
        var sum = (long)sheet.For + sheet.Against;
        var needed = rules.Motion.VotesNeeded(electorate.Base);
        if (sum > electorate.Present)
            yield return VoteProblem.Create(
                "listFor",
                $"Đồng ý và không đồng ý danh sách cộng lại {sum}, nhưng chỉ có {electorate.Present} người có mặt được biểu quyết.",
                $"The votes on the list add up to {sum}, but only {Plural.Format(electorate.Present, "eligible voter is", "eligible voters are")} present."
            );
        else if (sheet.For < needed)
            yield return VoteProblem.Create(
                "listFor",
                $"Danh sách được {sheet.For}/{electorate.Base} người đồng ý, cần {needed}; đồng chí trình lại danh sách khác.",
                $"The list received {sheet.For} of {electorate.Base} votes, but needs {needed}. Put another list to the meeting."
            );
    }

    private IEnumerable<VoteProblem> BoardProblems(ImmutableArray<Teller> board, Electorate electorate)
    {
        for (var i = 0; i < board.Length; i++)
        {
            var who = electorate.ToCandidate(board[i].Member);
            if (Names.Contains(who))
                yield return new(
                    $"board[{i}].member",
                    $"{who.Name} có tên trong danh sách bầu cử nên không được kiểm phiếu.",
                    $"{who.Name} is a candidate and cannot count votes."
                );
            else if (!Eligibility.IsEligibleByRoll(Purpose.Election, electorate.Find(who.Member), electorate.On))
                yield return new(
                    $"board[{i}].member",
                    $"{who.Name} không phải đảng viên chính thức của {electorate.Organisation} ngày đó nên không được kiểm phiếu.",
                    $"{who.Name} is not a full member of {electorate.Organisation} on that date and cannot count votes."
                );
        }
        if (board.Count(teller => teller.Head) != 1)
            yield return new(
                "board",
                "Ban kiểm phiếu có một trưởng ban; đồng chí chọn một người.",
                "Choose one person to head the counting board."
            );
    }

    private static TurnedAway Reject(
        Candidate who,
        Func<string, FormattableString> vi,
        Func<string, FormattableString> en
    ) =>
        new(who.Member, who.Name, FormattableString.Invariant(vi(who.Name)), FormattableString.Invariant(en(who.Name)));
}
