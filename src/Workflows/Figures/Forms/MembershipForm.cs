using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>
/// Form 3: the composition of the members. Occupation, schooling and theory are not stored, so these lines must be entered by hand.
/// </summary>
public sealed record MembershipForm() : ReportForm(3, new("Đội ngũ đảng viên", "Membership"))
{
    private const string Prefix = Figure.Members,
        Probationary = Prefix + ".probationary",
        Exempt = Prefix + ".exempt",
        JoinDateUnknown = Prefix + ".joined-unknown";

    public override IEnumerable<FormRow> Rows(FormLook look) =>
        [
            new(Prefix, new("Tổng số đảng viên", "All members")) { Mark = "I" },
            new(Prefix + MemberLines.Women, new("Phụ nữ", "Women"), 1),
            new(Probationary, new("Đảng viên dự bị", "Probationary members"), 1),
            new(Prefix + MemberLines.Minority, new("Dân tộc thiểu số", "Ethnic minorities"), 1),
            EthnicityForm.OfReligion,
            new(Exempt, new("Được miễn công tác và sinh hoạt đảng", "Exempt from work and Party activities"), 1),
            .. MemberLines.OfAges(Prefix, look),
            new(null, new("Thời gian vào Đảng", "Date joined")),
            .. look.Bands.JoinedGroups.Select(group => new FormRow($"{Prefix}.{group.Id}", group.Name, 1)),
            .. look.Shown.Contains(JoinDateUnknown)
                ?
                [
                    new FormRow(JoinDateUnknown, new("Chưa ghi ngày vào Đảng", "Date joined not recorded"), 1)
                    {
                        IsRare = true,
                    },
                ]
                : Array.Empty<FormRow>(),
            new(null, new("Nghề nghiệp", "Occupation")),
            .. Occupations(Prefix),
            new(null, new("Trình độ", "Education")),
            .. Schooling,
        ];

    private static readonly FormRow[] Schooling =
    [
        new(
            Prefix + ".schooling-lower",
            new("Học vấn: trung học cơ sở trở xuống", "School: lower secondary or below"),
            1
        ),
        new(Prefix + ".schooling-upper", new("Học vấn: trung học phổ thông", "School: upper secondary"), 1),
        new(
            Prefix + ".schooling-degree",
            new("Chuyên môn: cao đẳng, đại học trở lên", "Qualification: college, university or higher"),
            1
        ),
        new(Prefix + ".theory-basic", new("Lý luận chính trị: sơ cấp", "Political theory: basic"), 1),
        new(Prefix + ".theory-middle", new("Lý luận chính trị: trung cấp", "Political theory: intermediate"), 1),
        new(Prefix + ".theory-high", new("Lý luận chính trị: cao cấp, cử nhân", "Political theory: advanced"), 1),
    ];

    /// <summary>The lines for occupations, which the register does not store.</summary>
    internal static IEnumerable<FormRow> Occupations(string of) =>
        [
            new(of + ".work-official", new("Cán bộ, công chức, viên chức", "Officials and public employees"), 1),
            new(of + ".work-forces", new("Quân đội, công an", "Army and police"), 1),
            new(of + ".work-worker", new("Công nhân, người lao động trong doanh nghiệp", "Workers in enterprises"), 1),
            new(of + ".work-farmer", new("Nông dân", "Farmers"), 1),
            new(of + ".work-student", new("Học sinh, sinh viên", "Pupils and students"), 1),
            new(of + ".work-retired", new("Hưu trí", "Retired"), 1),
            new(of + ".work-other", new("Nghề nghiệp khác", "Other"), 1),
        ];

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        MemberLines.Count(Prefix, [.. unit.Members], unit, unit.IsKnown, tally);
        tally.MarkUnknown([.. Occupations(Prefix), .. Schooling, EthnicityForm.OfReligion]);
        tally.Set(Probationary, unit.Members.Count(member => member.State == MemberStates.Probationary), unit.IsKnown);
        tally.Set(Exempt, unit.Members.Count(member => member.Exempt), unit.IsKnown);
        foreach (var (id, _) in unit.Bands.JoinedGroups)
            tally.Set($"{Prefix}.{id}", 0, unit.IsKnown);
        foreach (var member in unit.Members)
            tally.Add(
                member.JoinDate is { } joined ? $"{Prefix}.{unit.Bands.GroupOf(joined)}" : JoinDateUnknown,
                unit.IsKnown
            );
    }
}
