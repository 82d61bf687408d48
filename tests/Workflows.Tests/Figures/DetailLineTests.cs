using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>The lines of form 3 that members' details fill.</summary>
public sealed class DetailLineTests
{
    private static readonly FigurePeriod Period = FigurePeriod.HalfYear(2026, 1);

    [Theory]
    [InlineData(MemberDetails.Education, "12/12", "schooling-upper")]
    [InlineData(MemberDetails.Education, "thpt", "schooling-upper")]
    [InlineData(MemberDetails.Education, "7/10", "schooling-lower")]
    [InlineData(MemberDetails.Education, "Đại học", "schooling-upper")]
    [InlineData(MemberDetails.Education, "Đại học", "schooling-degree")]
    [InlineData(MemberDetails.Qualification, "Cử nhân Luật", "schooling-degree")]
    [InlineData(MemberDetails.PoliticalTraining, "Trung cấp", "theory-middle")]
    [InlineData(MemberDetails.Occupation, "Cán bộ, công chức", "work-official")]
    [InlineData(MemberDetails.Occupation, "Cán bộ hưu trí", "work-retired")]
    [InlineData(MemberDetails.Religion, "Công giáo", "religion")]
    public void A_typed_value_counts_in_its_line(string detail, string typed, string line) =>
        new AReport().MembersWith(6, detail, typed).Of(Period).At(1, $"members.{line}").ShouldBe(1);

    [Fact]
    public void A_missing_or_strange_value_counts_as_unknown()
    {
        var report = new AReport()
            .MembersWith(6, MemberDetails.Religion, "Không", "xem lý lịch")
            .Members(6, 1)
            .Of(Period);
        (report.At(1, "members.religion"), report.At(1, "members.religion-unknown")).ShouldBe((0, 2));
    }

    [Fact]
    public void An_unfinished_course_is_no_degree() =>
        new AReport()
            .MembersWith(6, MemberDetails.Qualification, "Đại học (đang học)", "Đại học")
            .Of(Period)
            .At(1, "members.schooling-degree")
            .ShouldBe(1);

    [Fact]
    public void A_unit_in_which_few_members_have_details_is_counted_by_hand() =>
        new AReport()
            .MembersWith(6, MemberDetails.Occupation, "Nông dân")
            .Members(6, 5)
            .Of(Period)
            .At(1, "members.work-farmer")
            .ShouldBeNull();

    [Fact]
    public void Members_who_were_counted_by_hand_are_not_unknown_to_the_level_above()
    {
        var report = new AReport()
            .MembersWith(6, MemberDetails.Occupation, "Nông dân", "Nông dân", "Nông dân")
            .Members(12, 2)
            .Typed(11, "members.work-farmer", 2, Period)
            .Of(Period);
        (report.At(1, "members.work-farmer"), report.At(1, "members.work-unknown")).ShouldBe((5, 0));
    }
}
