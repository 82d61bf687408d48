using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>
/// Form 2: the members admitted in the period. Data that the register lacks comes from the forms of their admission cases. If a value is
/// missing for one person, the sum is unknown.
/// </summary>
public sealed record AdmissionForm() : ReportForm(2, new("Đảng viên mới kết nạp", "Members admitted"))
{
    private const string Prefix = Figure.Admitted,
        Readmitted = Prefix + ".again",
        Union = Prefix + ".youth-union",
        Religion = Prefix + ".religion",
        Education = Prefix + ".education-",
        Admitting = "grassroots.admitting",
        NotAdmitting = "grassroots.not-admitting";

    private static readonly (string Id, Text Name)[] Schooling =
    [
        ("none", new("Chưa học xong tiểu học", "Below primary")),
        ("primary", new("Tiểu học", "Primary")),
        ("lower-secondary", new("Trung học cơ sở", "Lower secondary")),
        ("upper-secondary", new("Trung học phổ thông", "Upper secondary")),
        ("intermediate", new("Trung cấp", "Intermediate vocational")),
        ("college", new("Cao đẳng", "College")),
        ("university", new("Đại học", "University")),
        ("master", new("Thạc sĩ", "Master’s degree")),
        ("doctor", new("Tiến sĩ", "Doctorate")),
    ];

    public override IEnumerable<FormRow> Rows(FormLook look) =>
        [
            new(Prefix, new("Đảng viên mới kết nạp", "Members admitted")) { Mark = "I" },
            new(Prefix + MemberLines.Women, new("Phụ nữ", "Women"), 1),
            new(Prefix + MemberLines.Minority, new("Dân tộc thiểu số", "Ethnic minorities"), 1),
            new(Religion, new("Có tôn giáo", "Religious affiliation"), 1),
            new(Union, new("Đoàn viên Đoàn Thanh niên Cộng sản Hồ Chí Minh", "Youth Union members"), 1),
            new(Readmitted, new("Kết nạp lại", "Readmitted"), 1),
            .. MemberLines.OfAges(Prefix, look),
            new(null, new("Trình độ học vấn", "Education")),
            .. Schooling.Select(level => new FormRow(Education + level.Id, level.Name, 1)),
            new(null, new("Nghề nghiệp", "Occupation")),
            .. MembershipForm.Occupations(Prefix),
            new(null, new("Tổ chức cơ sở đảng", "Grassroots organisations")) { Mark = "II" },
            new(Admitting, new("Có kết nạp đảng viên", "With new members"), 1),
            new(NotAdmitting, new("Chưa kết nạp được đảng viên", "Without new members"), 1),
        ];

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        var people = unit.Moves.AdmittedIn(unit.Unit);
        var known = unit.IsCountKnown(people.Count);
        MemberLines.Count(Prefix, [.. people.Select(move => move.Who)], unit, known, tally);
        tally.Set(
            Figure.AdmittedDecided,
            unit.Moves.Of(unit.Unit, UnitMoves.Decided),
            unit.IsCountKnown(unit.Moves.Of(unit.Unit, UnitMoves.Decided))
        );
        tally.MarkUnknown(MembershipForm.Occupations(Prefix));
        tally.Set(Readmitted, people.Count(move => move.Who.Readmitted), known);

        AdmittedPerson?[] answers = [.. people.Select(move => unit.Admissions.GetValueOrDefault(move.Person))];
        tally.Set(
            Union,
            answers.Count(admitted => admitted?.YouthUnion == true),
            known && answers.All(admitted => admitted?.YouthUnion is not null)
        );
        tally.Set(
            Religion,
            answers.Count(admitted => admitted is { Religion.Length: > 0 }),
            known && answers.All(admitted => admitted?.Religion is not null)
        );
        var isEducationKnown = known && answers.All(admitted => admitted?.Education is not null);
        foreach (var (id, _) in Schooling)
            tally.Set(Education + id, answers.Count(admitted => admitted?.Education == id), isEducationKnown);

        var grassroots = unit.Organisations.Count(organisation => OrganisationTypes.IsGrassroots(organisation.Type));
        tally.Set(Admitting, unit.GrassrootsAdmitting, known);
        tally.Set(NotAdmitting, Math.Max(0, grassroots - unit.GrassrootsAdmitting), known);
    }
}
