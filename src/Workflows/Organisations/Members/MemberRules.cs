using Procedures.Deadlines;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>Why a record cannot be right.</summary>
/// <param name="Field">the id of the <see cref="MemberField"/> to correct</param>
public sealed record MemberFault(string Field, Text Sentence);

/// <summary>
/// Validates a member's record and derives the dates that follow from others. Forms, the API, imports, case steps and
/// undo all use this class.
/// </summary>
/// <param name="province">the scope of the rule values</param>
public sealed class MemberRules(RuleBook rules, string? province, DateOnly today)
{
    private const string MinAgeRule = "age.min";
    private const string EarlierMinAgeRule = "age.earlier-min";
    private const int MaxNameLength = 200;
    private const int MaxNumberLength = 30;
    private const int MaxDetailLength = 1000;
    private const int MaxTitleLength = 200;
    private const int MaxCustomDetails = 40;

    private static readonly DateOnly Earliest = new(1900, 1, 1);
    private static readonly MemberField Birth = MemberField.Get("birthDate");
    private static readonly MemberField Admission = MemberField.Get("joinDate");
    private static readonly MemberField Decision = MemberField.Get("decisionDate");
    private static readonly MemberField ProbationEnd = MemberField.Get("probationEnd");
    private static readonly MemberField Official = MemberField.Get("officialDate");
    private static readonly MemberField Voting = MemberField.Get("votingFrom");

    private static readonly MemberField[] DatesAfterBirth = [Admission, Decision, Official, Voting, ProbationEnd];
    private static readonly (MemberField Later, MemberField Earlier)[] DateOrderRules =
    [
        (Official, Admission),
        (ProbationEnd, Admission),
        (Voting, Admission),
        (Voting, Official),
    ];

    /// <summary>The length of probation in months.</summary>
    public int ProbationMonths =>
        rules.GetValue("probation", today, province).Content
            is DurationRule { Duration: { Unit: DeadlineUnit.Months, Amount: var months } }
            ? months
            : throw new InvalidOperationException("The rule value “probation” is not counted in months.");

    /// <summary>
    /// Returns the faults that a change introduces. An earlier release may have stored an invalid record, and it is
    /// corrected one value at a
    /// time. So a changed value may still disagree with an unchanged one that was already part of a fault.
    /// </summary>
    /// <param name="before">null for a person who is new to the register</param>
    public IEnumerable<MemberFault> FaultsOf(MemberRecord? before, MemberRecord after)
    {
        var clashes = ClashesIn(after).ToArray();
        if (before is null || clashes.Length == 0)
            return clashes.Select(clash => new MemberFault(clash.Fields[0], clash.Sentence));
        var changed = MemberField.DifferingFields(before, after).Select(field => field.Id).ToHashSet();
        var alreadyFaulty = ClashesIn(before).SelectMany(clash => clash.Fields).Except(changed).ToHashSet();
        return clashes
            .Where(clash => changed.Overlaps(clash.Fields) && !alreadyFaulty.Overlaps(clash.Fields))
            .Select(clash => new MemberFault(clash.Fields.First(changed.Contains), clash.Sentence));
    }

    /// <summary>
    /// Recomputes the end of probation and the first day of voting when the dates that they were derived from change. A
    /// date that was entered by hand stays, such as the day on which a recognition was signed. But nobody votes before
    /// they are a full member.
    /// </summary>
    /// <param name="before">null for a person who is new to the register</param>
    /// <param name="after">the record as it was entered</param>
    /// <param name="probationMonths">the length of probation in months</param>
    public static MemberRecord WithDerivedDates(MemberRecord? before, MemberRecord after, int probationMonths)
    {
        if (
            (before?.State, before?.JoinDate, before?.OfficialDate) == (after.State, after.JoinDate, after.OfficialDate)
        )
            return after;
        var isProbationary = after.State == MemberStates.Probationary;
        var wasEndDerived = after.ProbationEnd is null ? isProbationary : after.ProbationEnd == ProbationEndOf(before);
        if (after.ProbationEnd == before?.ProbationEnd && wasEndDerived)
            after = after with { ProbationEnd = ProbationEndOf(after) };
        if (after.VotingFrom != before?.VotingFrom)
            return after;
        if (isProbationary)
            return after with { VotingFrom = null };
        var shouldDeriveVotingDate = after.VotingFrom is { } voting
            ? voting == (before!.OfficialDate ?? ProbationEndOf(before)) || voting < after.OfficialDate
            : after.State == MemberStates.Official;
        return shouldDeriveVotingDate ? after with { VotingFrom = after.OfficialDate ?? ProbationEndOf(after) } : after;

        DateOnly? ProbationEndOf(MemberRecord? record) => record?.JoinDate?.AddMonths(probationMonths);
    }

    private IEnumerable<Clash> ClashesIn(MemberRecord record)
    {
        if (record.Name.Length == 0)
            yield return new(["name"], new("Đề nghị nhập họ và tên.", "Enter the full name."));
        if (record.Name.Length > MaxNameLength)
            yield return new(["name"], new("Họ và tên quá dài.", "The name is too long."));
        if (record.MemberNumber?.Length > MaxNumberLength)
            yield return new([MemberNumberRule.Field], new("Số lý lịch quá dài.", "The member number is too long."));
        foreach (var clash in DetailClashes(record.Details))
            yield return clash;
        if (record is { TemporaryHere: true, TemporaryElsewhere: true })
            yield return new(
                ["temporaryHere", "temporaryElsewhere"],
                new(
                    "Một đảng viên không thể vừa sinh hoạt tạm thời tại đây, vừa sinh hoạt tạm thời nơi khác.",
                    "A member cannot be temporarily transferred in and out at the same time."
                )
            );
        if (record.Born is { } born && (born.First < Earliest || born.First > today))
            yield return new(
                [Birth.Id],
                new($"Ngày sinh {born} không thể đúng.", $"{born} is not a valid date of birth.")
            );
        else
            foreach (var field in DatesAfterBirth)
                if ((OrderClash(record, field, Birth) ?? AgeClash(record, field)) is { } clash)
                    yield return clash;
        foreach (var (later, earlier) in DateOrderRules)
            if (OrderClash(record, later, earlier) is { } clash)
                yield return clash;
        foreach (var field in DatesAfterBirth)
            if (field != ProbationEnd && DayOf(record, field) is { } day && day.First > today)
                yield return new(
                    [field.Id],
                    new($"{field.Name.Vi}: ngày {day} chưa đến.", $"{field.Name.En}: {day} is in the future.")
                );
    }

    private static IEnumerable<Clash> DetailClashes(DetailValues details) =>
        details.Lines is null ? [] : [.. details.All.Select(LengthClash).Append(CountClash(details)).OfType<Clash>()];

    private static Clash? LengthClash(KeyValuePair<string, string> detail)
    {
        if (detail.Key.Length > MemberDetails.CustomPrefix.Length + MaxTitleLength)
            return new(
                [detail.Key],
                new(
                    $"Tên cột dài quá {MaxTitleLength} ký tự.",
                    $"A column’s title is longer than {MaxTitleLength} characters."
                )
            );
        if (detail.Value.Length <= MaxDetailLength)
            return null;
        var label = MemberDetails.LabelOf(detail.Key);
        return new(
            [detail.Key],
            new(
                $"“{label.Vi}” dài quá {MaxDetailLength} ký tự.",
                $"“{label.En}” is longer than {MaxDetailLength} characters."
            )
        );
    }

    private static Clash? CountClash(DetailValues details) =>
        details.OwnIds.ToArray() is { Length: > MaxCustomDetails } ids
            ? new(
                ids,
                new(
                    $"Mỗi đảng viên có nhiều nhất {MaxCustomDetails} cột do đơn vị tự đặt.",
                    $"A member can have at most {MaxCustomDetails} of the office’s own columns."
                )
            )
            : null;

    private static Clash? OrderClash(MemberRecord record, MemberField later, MemberField earlier) =>
        DayOf(record, later) is { } day && DayOf(record, earlier) is { } first && day.Last < first.First
            ? new(
                [later.Id, earlier.Id],
                new(
                    $"“{later.Name.Vi}” ({day}) không thể ở trước “{earlier.Name.Vi}” ({first}).",
                    $"“{later.Name.En}” ({day}) cannot be before “{earlier.Name.En}” ({first})."
                )
            )
            : null;

    /// <summary>Where a date is only partly known, the member gets the highest age that it allows.</summary>
    private Clash? AgeClash(MemberRecord record, MemberField field)
    {
        if (record.Born is not { } born || DayOf(record, field) is not { } day)
            return null;
        var admitted = record.JoinDate ?? day.First;
        var hasRule =
            rules.TryAt(MinAgeRule, admitted, out var minAge, province)
            || rules.TryAt(EarlierMinAgeRule, today, out minAge, province);
        var months = DeadlineArithmetic.CompletedMonths(born.First, day.Last);
        if (!hasRule || months >= minAge!.Count)
            return null;
        return new(
            [field.Id, Birth.Id],
            new(
                $"Sinh {born} thì đến {day} (“{field.Name.Vi}”) mới {months / 12} tuổi, chưa đủ {minAge.Short!.Vi}. Đề nghị kiểm tra lại hai ngày này.",
                $"A person born on {born} was only {Plural.Format(months / 12, "year")} old on {day} (“{field.Name.En}”). "
                    + $"The minimum age is {minAge.Short.En}. Check both dates."
            )
        );
    }

    private static KnownDay? DayOf(MemberRecord record, MemberField field) =>
        field.Read(record) switch
        {
            KnownDay known => known,
            DateOnly day => new KnownDay(day),
            _ => null,
        };

    /// <summary>Fields whose values are invalid or contradict each other, with the error message.</summary>
    private sealed record Clash(string[] Fields, Text Sentence);
}
