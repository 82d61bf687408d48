using System.Collections.Immutable;

namespace Procedures.Organisations.Matching;

/// <summary>What a list says of a member and the register may take over. Null: nothing, and nothing is wiped by that. The personal number is not in it.</summary>
/// <param name="Cells">the cells that he may belong to; one when it is clear</param>
/// <param name="State">one of <see cref="MemberStates"/></param>
/// <param name="Marks">exempt, suspended, temporary-elsewhere, temporary-here, transfer-pending</param>
public sealed record ListedMember(
    string Name,
    KnownDay? BirthDate,
    ImmutableArray<OrganisationId> Cells,
    string? Sex = null,
    string? Ethnicity = null,
    KnownDay? JoinDate = null,
    KnownDay? OfficialDate = null,
    DateOnly? DecisionDate = null,
    string? State = null,
    ImmutableArray<string> Marks = default,
    string? CardNumber = null,
    string? MemberNumber = null,
    string? Email = null
)
{
    public const string Exempt = "exempt",
        Suspended = "suspended",
        TemporaryElsewhere = "temporary-elsewhere",
        TemporaryHere = "temporary-here",
        TransferPending = "transfer-pending";

    /// <summary>What the list makes of him; null when it does not say.</summary>
    public string? Standing => State ?? (OfficialDate is null ? null : MemberStates.Official);

    /// <summary>Somebody new, as the register begins to know him. Who is not said to be official is on probation.</summary>
    /// <param name="probation">its months</param>
    public MemberRecord Begin(PersonId person, OrganisationId cell, int probation) =>
        Follow(new MemberRecord(person, Name, null, "", "", MemberStates.Out, cell), cell, probation) is var made
        && made.State == MemberStates.Out
            ? Standingly(made with { State = MemberStates.Probationary }, probation)
            : made;

    /// <summary>The record with what the list knows better. A less exact day that agrees is no news, and neither is a name in capitals.</summary>
    public MemberRecord Follow(MemberRecord record, OrganisationId cell, int probation)
    {
        var (born, joined) = (Better(record.Born, BirthDate), Better(record.Joined, JoinDate));
        var official = OfficialDate is { Part: KnownPart.Day } day ? day.First : record.OfficialDate;
        var followed = record with
        {
            Name = SameWords.Are(record.Name, Name) ? record.Name : Name,
            BirthDate = born?.First,
            BirthKnown = born?.Part ?? KnownPart.Day,
            JoinDate = joined?.First,
            JoinKnown = joined?.Part ?? KnownPart.Day,
            Sex = Sex ?? record.Sex,
            Ethnicity = Ethnicity ?? record.Ethnicity,
            Cell = cell,
            DecisionDate = DecisionDate ?? record.DecisionDate,
            MemberNumber = MemberNumber ?? record.MemberNumber,
            OfficialDate = official,
            State = Standing ?? record.State,
            Exempt = record.Exempt || Has(Exempt),
            Suspended = record.Suspended || Has(Suspended),
            TemporaryElsewhere = record.TemporaryElsewhere || Has(TemporaryElsewhere),
            TemporaryHere = record.TemporaryHere || Has(TemporaryHere),
            TransferPending = record.TransferPending || Has(TransferPending),
        };
        if (
            followed.State == record.State
            && followed.OfficialDate == record.OfficialDate
            && followed.JoinDate == record.JoinDate
        )
            return followed;
        // a day of signing that a case has brought is better than what a list lets guess
        return
            followed.State == record.State
            && record.VotingFrom is { } votes
            && votes != record.OfficialDate
            && votes != record.JoinDate?.AddMonths(probation)
            ? followed
            : Standingly(followed, probation);
    }

    /// <summary>What follows from state and dates: when probation ends, and since when he votes.</summary>
    private static MemberRecord Standingly(MemberRecord record, int probation) =>
        record.State switch
        {
            // no list has the day on which the recognition was signed
            MemberStates.Official => record with
            {
                VotingFrom = record.OfficialDate ?? record.JoinDate?.AddMonths(probation),
            },
            MemberStates.Probationary => record with
            {
                ProbationEnd = record.JoinDate?.AddMonths(probation),
                VotingFrom = null,
            },
            _ => record,
        };

    private static KnownDay? Better(KnownDay? known, KnownDay? listed) =>
        (known, listed) switch
        {
            (_, null) => known,
            (null, _) => listed,
            ({ } was, { } now) => was.Agrees(now) && was.Part <= now.Part ? was : now,
        };

    private bool Has(string mark) => !Marks.IsDefaultOrEmpty && Marks.Contains(mark);
}
