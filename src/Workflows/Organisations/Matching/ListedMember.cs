namespace Procedures.Organisations.Matching;

/// <summary>
/// The data about a member that the register may take from a list. Null means that the list has no value, and erases nothing. The personal
/// number is not included.
/// </summary>
/// <param name="Cells">the cells that the member may belong to; exactly one if the cell is clear</param>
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
    string? Email = null,
    DetailValues Details = default
)
{
    public const string Exempt = "exempt",
        Suspended = "suspended",
        TemporaryElsewhere = "temporary-elsewhere",
        TemporaryHere = "temporary-here",
        TransferPending = "transfer-pending";

    /// <summary>The member's state according to the list, or null if the list does not give it.</summary>
    public string? Standing => State ?? (OfficialDate is null ? null : MemberStates.Official);

    /// <summary>Creates the first record of a new person. The person is a probationary member unless the list gives another state.</summary>
    /// <param name="probationMonths">the length of probation in months</param>
    public MemberRecord CreateRecord(PersonId person, OrganisationId cell, int probationMonths) =>
        ApplyTo(new MemberRecord(person, Name, null, "", "", MemberStates.Out, cell), cell, probationMonths)
            is var record
        && record.State == MemberStates.Out
            ? MemberRules.WithDerivedDates(record, record with { State = MemberStates.Probationary }, probationMonths)
            : record;

    /// <summary>
    /// Returns the record updated from the list. A less exact date that agrees changes nothing, and neither does a name in capitals.
    /// </summary>
    public MemberRecord ApplyTo(MemberRecord record, OrganisationId cell, int probationMonths)
    {
        var born = MergeDates(record.Born, BirthDate);
        var joined = MergeDates(record.Joined, JoinDate);
        var official = OfficialDate is { Part: KnownPart.Day } day ? day.First : record.OfficialDate;
        var updated = record with
        {
            Name = SameWords.AreEqual(record.Name, Name) ? record.Name : Name,
            BirthDate = born?.First,
            BirthKnown = born?.Part ?? KnownPart.Day,
            JoinDate = joined?.First,
            JoinKnown = joined?.Part ?? KnownPart.Day,
            Sex = Sex ?? record.Sex,
            Ethnicity = Ethnicity ?? record.Ethnicity,
            Cell = cell,
            DecisionDate = DecisionDate ?? record.DecisionDate,
            MemberNumber = MemberNumber ?? record.MemberNumber,
            Details = record.Details == default ? Details : record.Details.With(Details.All),
            OfficialDate = official,
            State = Standing ?? record.State,
            Exempt = record.Exempt || HasMark(Exempt),
            Suspended = record.Suspended || HasMark(Suspended),
            TemporaryElsewhere = record.TemporaryElsewhere || HasMark(TemporaryElsewhere),
            TemporaryHere = record.TemporaryHere || HasMark(TemporaryHere),
            TransferPending = record.TransferPending || HasMark(TransferPending),
        };
        return MemberRules.WithDerivedDates(record, updated, probationMonths);
    }

    private static KnownDay? MergeDates(KnownDay? known, KnownDay? listed) =>
        (known, listed) switch
        {
            (_, null) => known,
            (null, _) => listed,
            ({ } was, { } now) => was.Agrees(now) && was.Part <= now.Part ? was : now,
        };

    private bool HasMark(string mark) => !Marks.IsDefaultOrEmpty && Marks.Contains(mark);
}
