using System.Collections.Frozen;

namespace Procedures.Votes.Elections;

/// <summary>Somebody whose name is on a list of an election.</summary>
public sealed record Candidate(PersonId Member, string Name);

/// <summary>Somebody whom the committee or the floor nominated but who is not on the list, with the reason.</summary>
public sealed record TurnedAway(PersonId Member, string Name, string Vi, string En);

/// <summary>
/// Who is eligible for election: a full member of the organisation who may vote on that date and is not suspended. Age and health are
/// not checked.
/// </summary>
public static class Standing
{
    public const string Probationary = "probationary",
        NotRecognisedYet = "not-recognised-yet",
        Suspended = "suspended",
        NotOfOrganisation = "not-of-organisation",
        NotElected = "not-elected",
        HoldsPost = "holds-post",
        Barred = "barred";

    private static readonly FrozenDictionary<string, (string Vi, string En)> Words = new Dictionary<
        string,
        (string, string)
    >
    {
        [Probationary] = ("đảng viên dự bị", "probationary"),
        [NotRecognisedYet] = (
            "ngày {0:dd/MM/yyyy} chưa ký quyết định công nhận",
            "recognition decision not signed by {0:dd/MM/yyyy}"
        ),
        [Suspended] = ("đang bị đình chỉ, khởi tố hoặc tạm giam", "suspended, prosecuted or detained"),
        [NotOfOrganisation] = ("không thuộc {1} ngày đó", "not a member of {1} on that date"),
        [NotElected] = ("không trúng cử cấp ủy", "not elected to the committee"),
        [HoldsPost] = ("đã trúng cử chức danh khác tại đại hội này", "elected to another post at this congress"),
    }.ToFrozenDictionary();

    /// <summary>Returns every reason why a person may not stand. Empty: the person may stand.</summary>
    /// <param name="member">the person's row on the organisation's roll that day; null: the person does not belong to it</param>
    /// <param name="among">the only people who may stand, when an office is filled from a committee that was just elected</param>
    public static ImmutableArray<string> ReasonsAgainst(
        PersonId person,
        RollMember? member,
        DateOnly on,
        IReadOnlySet<PersonId>? among = null
    )
    {
        var reasons = ImmutableArray.CreateBuilder<string>();
        if (member is null or { State: not ("official" or "probationary") } or { TemporaryHere: true })
            reasons.Add(NotOfOrganisation);
        else if (member.State == "probationary")
            reasons.Add(Probationary);
        else if (member.VotingFrom is not { } first || first > on)
            reasons.Add(NotRecognisedYet);
        if (member is { Suspended: true })
            reasons.Add(Suspended);
        if (among?.Contains(person) == false)
            reasons.Add(NotElected);
        return reasons.ToImmutable();
    }

    /// <summary>"{name} không được ứng cử, nhận đề cử: {reasons}."</summary>
    internal static TurnedAway Reject(Candidate who, IEnumerable<string> reasons, DateOnly on, string organisation)
    {
        // a barred person gets only this neutral sentence, without any other reason
        if (reasons.Contains(Barred))
            return new(
                who.Member,
                who.Name,
                $"{who.Name}: cần trao đổi với đảng ủy cơ sở trước khi tiếp tục.",
                $"{who.Name}: contact the grassroots committee before continuing."
            );
        var found = reasons.Select(reason => Words[reason]).ToArray();
        return new(
            who.Member,
            who.Name,
            $"{who.Name} không được ứng cử, nhận đề cử: {Joined(found.Select(reason => reason.Vi))}.",
            $"{who.Name} is not eligible to stand: {Joined(found.Select(reason => reason.En))}."
        );

        string Joined(IEnumerable<string> words) =>
            string.Join(
                "; ",
                words.Select(word => string.Format(CultureInfo.InvariantCulture, word, on, organisation))
            );
    }
}
