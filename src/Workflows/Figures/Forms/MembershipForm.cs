using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>Form 3: the composition of the members.</summary>
public sealed record MembershipForm() : ReportForm(3, new("Đội ngũ đảng viên", "Membership"))
{
    private const string Prefix = Figure.Members,
        Probationary = Prefix + ".probationary",
        Exempt = Prefix + ".exempt",
        JoinDateUnknown = Prefix + ".joined-unknown";

    public override IEnumerable<FormRow> Rows(ReportFormContext context) =>
        [
            new(Prefix, new("Tổng số đảng viên", "All members")) { Mark = "I" },
            new(Prefix + MemberLines.Women, new("Phụ nữ", "Women"), 1),
            new(Probationary, new("Đảng viên dự bị", "Probationary members"), 1),
            new(Prefix + MemberLines.Minority, new("Dân tộc thiểu số", "Ethnic minorities"), 1),
            .. DetailGroup.Religion.Rows(Prefix, context),
            new(Exempt, new("Được miễn công tác và sinh hoạt đảng", "Exempt from work and Party activities"), 1),
            .. MemberLines.ListForAges(Prefix, context),
            new(null, new("Thời gian vào Đảng", "Date joined")),
            .. context.Bands.JoinedGroups.Select(group => new FormRow($"{Prefix}.{group.Id}", group.Name, 1)),
            .. context.Shown.Contains(JoinDateUnknown)
                ?
                [
                    new FormRow(JoinDateUnknown, new("Chưa ghi ngày vào Đảng", "Date joined not recorded"), 1)
                    {
                        IsRare = true,
                    },
                ]
                : Array.Empty<FormRow>(),
            new(null, new("Nghề nghiệp", "Occupation")),
            .. DetailGroup.Work.Rows(Prefix, context),
            new(null, new("Trình độ", "Education")),
            .. DetailGroup.Schooling.Rows(Prefix, context),
            .. DetailGroup.Degree.Rows(Prefix, context),
            .. DetailGroup.Theory.Rows(Prefix, context),
        ];

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        MemberLines.Count(Prefix, unit.Members, unit, unit.IsKnown, tally);
        foreach (var group in DetailGroup.All)
            group.Count(Prefix, unit.Members, unit.IsKnown, tally);
        tally.Set(Probationary, unit.Members.Count(member => member.State == MemberStates.Probationary), unit.IsKnown);
        tally.Set(Exempt, unit.Members.Count(member => member.Exempt), unit.IsKnown);
        foreach (var (id, _) in unit.Bands.JoinedGroups)
            tally.Set($"{Prefix}.{id}", 0, unit.IsKnown);
        var byGroup = unit.Members.CountBy(member =>
            member.JoinDate is { } joined ? unit.Bands.StartOf(joined) : DateOnly.MaxValue
        );
        foreach (var (start, count) in byGroup)
            tally.Add(
                start == DateOnly.MaxValue ? JoinDateUnknown : $"{Prefix}.{unit.Bands.GroupOf(start)}",
                unit.IsKnown,
                count
            );
    }
}
