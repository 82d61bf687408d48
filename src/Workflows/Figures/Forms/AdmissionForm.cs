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
        YouthUnion = Prefix + ".youth-union",
        Religion = Prefix + ".religion",
        Education = Prefix + ".education-",
        Admitting = "grassroots.admitting",
        NotAdmitting = "grassroots.not-admitting";

    public override IEnumerable<FormRow> Rows(ReportFormContext context) =>
        [
            new(Prefix, new("Đảng viên mới kết nạp", "Members admitted")) { Mark = "I" },
            new(Prefix + MemberLines.Women, new("Phụ nữ", "Women"), 1),
            new(Prefix + MemberLines.Minority, new("Dân tộc thiểu số", "Ethnic minorities"), 1),
            new(Religion, new("Có tôn giáo", "Religious affiliation"), 1),
            new(YouthUnion, new("Đoàn viên Đoàn Thanh niên Cộng sản Hồ Chí Minh", "Youth Union members"), 1),
            new(Readmitted, new("Kết nạp lại", "Readmitted"), 1),
            .. MemberLines.ListForAges(Prefix, context),
            new(null, new("Trình độ học vấn", "Education")),
            .. EducationLevels.All.Select(level => new FormRow(Education + level.Id, level.Name, 1)),
            new(null, new("Nghề nghiệp", "Occupation")),
            .. DetailGroup.Work.Rows(Prefix, context),
            new(null, new("Tổ chức cơ sở đảng", "Grassroots organisations")) { Mark = "II" },
            new(Admitting, new("Có kết nạp đảng viên", "With new members"), 1),
            new(NotAdmitting, new("Chưa kết nạp được đảng viên", "Without new members"), 1),
        ];

    internal override void Count(UnitFacts unit, FormTally tally)
    {
        var people = unit.Moves.AdmittedIn(unit.Unit);
        var isKnown = unit.IsCountKnown(people.Count);
        CountedMember[] members = [.. people.Select(move => move.Who)];
        MemberLines.Count(Prefix, members, unit, isKnown, tally);
        tally.Set(
            Figure.AdmittedDecided,
            unit.Moves.Count(unit.Unit, UnitMoves.Decided),
            unit.IsCountKnown(unit.Moves.Count(unit.Unit, UnitMoves.Decided))
        );
        DetailGroup.Work.Count(Prefix, members, isKnown, tally);
        tally.Set(Readmitted, people.Count(move => move.Who.Readmitted), isKnown);

        AdmittedPerson?[] answers = [.. people.Select(move => unit.Admissions.GetValueOrDefault(move.Person))];
        tally.Set(
            YouthUnion,
            answers.Count(admitted => admitted?.YouthUnion == true),
            isKnown && answers.All(admitted => admitted?.YouthUnion is not null)
        );
        tally.Set(
            Religion,
            answers.Count(admitted =>
                admitted is { Religion: { Length: > 0 } words } && !CountedDetails.IsNoReligion(words)
            ),
            isKnown && answers.All(admitted => admitted?.Religion is not null)
        );
        var isEducationKnown = isKnown && answers.All(admitted => admitted?.Education is not null);
        foreach (var (id, _) in EducationLevels.All)
            tally.Set(Education + id, answers.Count(admitted => admitted?.Education == id), isEducationKnown);

        var grassroots = unit.Organisations.Count(organisation => OrganisationTypes.IsGrassroots(organisation.Type));
        tally.Set(Admitting, unit.GrassrootsAdmitting, isKnown);
        tally.Set(NotAdmitting, Math.Max(0, grassroots - unit.GrassrootsAdmitting), isKnown);
    }
}
