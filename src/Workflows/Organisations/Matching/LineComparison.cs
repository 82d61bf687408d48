namespace Procedures.Organisations.Matching;

/// <summary>A value in which a list differs from the register. The old value is null if the register has none yet.</summary>
/// <param name="Field">name, birthDate, cell, state, …</param>
/// <param name="Old">the register's value as text; ids and dates are in their written form</param>
public sealed record FieldChange(string Field, string? Old, string? New);

/// <summary>An option for a line that needs a person's decision.</summary>
/// <param name="Id">keep, follow, new, person/12, cell/3</param>
public sealed record RowChoice(string Id, Text Words)
{
    public const string Keep = "keep",
        Follow = "follow",
        New = "new";

    /// <summary>Keeps the register's values.</summary>
    public static readonly RowChoice KeepRegister = new(Keep, new("Giữ như trong sổ", "Keep the register’s data"));

    /// <summary>Takes the list's values.</summary>
    public static readonly RowChoice UseFile = new(Follow, new("Theo tệp", "Use the file’s data"));

    public static RowChoice From(PersonId person, Text words) => new($"person/{person}", words);

    public static RowChoice From(OrganisationId cell, Text words) => new($"cell/{cell}", words);
}

/// <summary>A member's record with the other data that the register has about the member.</summary>
/// <param name="Personal">whether the register has the hash of the member's personal number</param>
public sealed record KnownMember(
    MemberRecord Record,
    string? CardNumber = null,
    string? Email = null,
    bool Personal = false
);

/// <summary>The result for a line about a person who is already in the register.</summary>
/// <param name="Followed">the record after the list's values are applied</param>
/// <param name="Reason">why somebody has to choose</param>
public sealed record Compared(
    RowState State,
    MemberRecord Followed,
    ImmutableArray<FieldChange> Changes,
    Text? Reason = null,
    ImmutableArray<RowChoice> Choices = default
);

/// <summary>Compares a line of a list with the register.</summary>
public static class LineComparison
{
    public const string Name = "name",
        BirthDate = "birthDate",
        Sex = "sex",
        Ethnicity = "ethnicity",
        State = "state",
        Cell = "cell",
        JoinDate = "joinDate",
        DecisionDate = "decisionDate",
        OfficialDate = "officialDate",
        CardNumber = "cardNumber",
        MemberNumber = "memberNumber",
        PersonalId = "personalId",
        Email = "email",
        Mark = "mark";

    /// <summary>The fields that cases decide. A list does not change them by itself while a case about the person is open.</summary>
    private static readonly string[] DecidedByCases = [State, Cell, JoinDate, DecisionDate, OfficialDate];

    /// <param name="hasPersonalId">whether the list gives the person's national identity number</param>
    /// <param name="openCase">an open case about the person: "Công nhận đảng viên chính thức 2026-000123"</param>
    /// <param name="cellName">returns the name of a cell</param>
    /// <param name="probationMonths">the length of probation in months</param>
    /// <param name="chosen">what somebody has chosen for this line</param>
    public static Compared Compare(
        ListedMember line,
        bool hasPersonalId,
        KnownMember known,
        string? openCase,
        Func<OrganisationId, string> cellName,
        int probationMonths,
        string? chosen = null
    )
    {
        var record = known.Record;
        var cell = line.Cells switch
        {
            [] => record.Cell,
            [var organisation] => organisation,
            _ when line.Cells.Contains(record.Cell) => record.Cell,
            _ => line.Cells.Select(candidate => (OrganisationId?)candidate)
                .FirstOrDefault(candidate => chosen == $"cell/{candidate}")
                ?? default,
        };
        if (cell == default)
        {
            var choices = line
                .Cells.Select(candidate => RowChoice.From(candidate, new(cellName(candidate))))
                .ToImmutableArray();
            return new(
                RowState.Conflict,
                record,
                [],
                new(
                    $"Có {choices.Length} chi bộ tên như vậy; đồng chí này chuyển đến chi bộ nào?",
                    $"{choices.Length} cells have this name. Which one did the member move to?"
                ),
                [.. choices, RowChoice.KeepRegister]
            );
        }
        var updated = line.ApplyTo(record, cell, probationMonths);
        ImmutableArray<FieldChange> changes =
        [
            .. ChangesBetween(record, updated),
            .. ChangesOutsideRecord(line, hasPersonalId, known),
        ];
        if (changes.IsEmpty || chosen == RowChoice.Keep)
            return new(RowState.Same, record, []);
        var usesFile = chosen is not null && chosen != RowChoice.Keep;
        if (!usesFile && ConflictReason(changes, record, updated, openCase) is { } reason)
            return new(RowState.Conflict, updated, changes, reason, [RowChoice.KeepRegister, RowChoice.UseFile]);
        return new(RowState.Changed, updated, changes);
    }

    /// <summary>What differs between two records of a person.</summary>
    public static IEnumerable<FieldChange> ChangesBetween(MemberRecord was, MemberRecord now)
    {
        if (was.Name != now.Name)
            yield return new(Name, was.Name, now.Name);
        if (was.Born != now.Born)
            yield return new(BirthDate, was.Born?.ToString(), now.Born?.ToString());
        if (was.Sex != now.Sex)
            yield return new(Sex, was.Sex.NullIfEmpty(), now.Sex);
        if (was.Ethnicity != now.Ethnicity)
            yield return new(Ethnicity, was.Ethnicity.NullIfEmpty(), now.Ethnicity);
        if (was.State != now.State)
            yield return new(State, was.State, now.State);
        if (was.Cell != now.Cell)
            yield return new(Cell, was.Cell.ToString(), now.Cell.ToString());
        if (was.Joined != now.Joined)
            yield return new(JoinDate, was.Joined?.ToString(), now.Joined?.ToString());
        if (was.DecisionDate != now.DecisionDate)
            yield return new(DecisionDate, was.DecisionDate.Print(), now.DecisionDate.Print());
        if (was.OfficialDate != now.OfficialDate)
            yield return new(OfficialDate, was.OfficialDate.Print(), now.OfficialDate.Print());
        if (was.MemberNumber != now.MemberNumber)
            yield return new(MemberNumber, was.MemberNumber, now.MemberNumber);
        foreach (var id in was.Details.DifferingIds(now.Details))
            yield return new(id, was.Details[id], now.Details[id]);
        if (was.Exempt != now.Exempt)
            yield return new(Mark, null, ListedMember.Exempt);
        if (was.Suspended != now.Suspended)
            yield return new(Mark, null, ListedMember.Suspended);
        if (was.TemporaryElsewhere != now.TemporaryElsewhere)
            yield return new(Mark, null, ListedMember.TemporaryElsewhere);
        if (was.TemporaryHere != now.TemporaryHere)
            yield return new(Mark, null, ListedMember.TemporaryHere);
        if (was.TransferPending != now.TransferPending)
            yield return new(Mark, null, ListedMember.TransferPending);
    }

    private static IEnumerable<FieldChange> ChangesOutsideRecord(
        ListedMember line,
        bool hasPersonalId,
        KnownMember known
    )
    {
        if (line.CardNumber is { } card && card != known.CardNumber)
            yield return new(CardNumber, known.CardNumber, card);
        if (hasPersonalId && !known.Personal)
            yield return new(PersonalId, null, null);
        if (line.Email is { } email && !string.Equals(email, known.Email, StringComparison.OrdinalIgnoreCase))
            yield return new(Email, known.Email, email);
    }

    private static Text? ConflictReason(
        ImmutableArray<FieldChange> changes,
        MemberRecord record,
        MemberRecord updated,
        string? openCase
    )
    {
        if (openCase is not null && changes.Any(change => DecidedByCases.Contains(change.Field)))
            return new($"Hồ sơ {openCase} đang mở về việc này.", $"There is an open case about this: {openCase}.");
        if (
            record.State != updated.State
            && (
                MemberStates.HasEnded(record.State)
                || (record.State, updated.State) is (MemberStates.Official, MemberStates.Probationary)
            )
        )
            return new(
                $"Trong sổ là “{MemberStates.UnrestrictedLabelOf(record.State).Vi}”, tệp ghi “{MemberStates.NameOf(updated.State)}”.",
                $"The register says “{MemberStates.UnrestrictedLabelOf(record.State).En}”, but the file says "
                    + $"“{MemberStates.LabelOf(updated.State).En}”."
            );
        if (record.Name != updated.Name)
            return new("Cùng số nhưng tên khác.", "Same number, but a different name.");
        if (record.Born is { } was && updated.Born is { } now && !was.Agrees(now))
            return new("Cùng số nhưng ngày sinh khác.", "Same number, but a different date of birth.");
        return null;
    }
}
