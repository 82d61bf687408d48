using Procedures.Rules;

namespace Procedures.Workflows.Tests.Rules;

/// <summary>Rules by which people and organisations are graded, as they stand in a file.</summary>
public sealed class GradingRulesTests
{
    internal static RuleValue Read(string content) =>
        RuleBook
            .Load([
                $$"""
                {"rules":[{"id":"x","version":"1","content":{{content}},"basis":null,"from":"2026-01-01","to":null,"scope":"country","state":"assumed","vi":"x","en":"x"}]}
                """,
            ])
            .All.Single();

    [Fact]
    public void Grades_are_kept_in_the_order_in_which_votes_are_added_up()
    {
        var rule = Read(
            """
            {"kind":"grades","vi":"xếp loại","en":"graded","grades":[
              {"id":"excellent","vi":"Hoàn thành xuất sắc nhiệm vụ","en":"Excellent","shortVi":"Xuất sắc","accumulates":"always"},
              {"id":"none","vi":"Không áp dụng","en":"None","accumulates":"never","toPropose":"vote.propose"}]}
            """
        ).Grades;
        rule.Grades.Select(grade => grade.Id).ShouldBe(["excellent", Grade.None]);
        (rule.Grades[0].Short.Vi, rule.Grades[1].Short.Vi, rule.Called!.Vi).ShouldBe(
            ("Xuất sắc", "Không áp dụng", "xếp loại")
        );
        (rule.Grades[1].Accumulates, rule.Grades[1].ToPropose).ShouldBe((Accumulates.Never, "vote.propose"));
    }

    [Fact]
    public void Bands_are_read_best_first_whatever_their_order()
    {
        var bands = Read(
            """{"kind":"bands","bands":[{"id":"completed","vi":"Đạt","en":"Done","from":50},{"id":"excellent","vi":"Xuất sắc","en":"Excellent","from":90}]}"""
        ).Bands;
        (bands.Find(89.9m)!.Id, bands.Find(90m)!.Id, bands.Find(49.9m)).ShouldBe(("completed", "excellent", null));
    }

    [Fact]
    public void Gates_and_criteria_use_workflow_conditions()
    {
        Read(
            """{"kind":"gates","gates":[{"id":"tasks","blocks":["excellent"],"unless":{"field":"terms.allDone","op":"is","value":true},"vi":"còn nhiệm vụ chưa xong","en":"a task is undone"}]}"""
        )
            .Gates.Gates.Single()
            .Unless.References.Select(reference => reference.Name)
            .ShouldBe(["terms.allDone"]);
        var criterion = Read(
            """{"kind":"criteria","criteria":[{"id":"attendance","vi":"Dự họp","en":"Attendance","max":20,"step":0.5,"by":"computed","of":"hold.share","worth":[[0,0],[0.8,50],["all",100]],"when":{"field":"terms.met","op":"is","value":true}}]}"""
        )
            .Criteria.Criteria.Single();
        criterion.Worth.Select(worth => worth.PerCent).ShouldBe([0, 50, 100]);
        criterion.When.ShouldNotBeNull();
    }

    [Theory]
    [InlineData("""{"kind":"grades","grades":[]}""")]
    [InlineData("""{"kind":"grades","grades":[{"id":"a","vi":"A","en":"A","accumulates":"sometimes"}]}""")]
    [InlineData(
        """{"kind":"grades","grades":[{"id":"a","vi":"A","en":"A","accumulates":"always"},{"id":"a","vi":"A","en":"A","accumulates":"always"}]}"""
    )]
    [InlineData("""{"kind":"gates","gates":[{"id":"a","blocks":["b"],"unless":{"op":"is"},"vi":"A","en":"A"}]}""")]
    [InlineData("""{"kind":"criteria","criteria":[{"id":"a","vi":"A","en":"A","max":0}]}""")]
    [InlineData("""{"kind":"criteria","criteria":[{"id":"a","vi":"A","en":"A","max":5,"by":"computed"}]}""")]
    [InlineData("""{"kind":"criteria","criteria":[{"id":"a","vi":"A","en":"A","max":5,"worth":[[1]]}]}""")]
    [InlineData("""{"kind":"criteria","criteria":[{"id":"a","vi":"A","en":"A","max":5,"weight":2}]}""")]
    public void An_invalid_grading_rule_is_refused_on_loading(string content) =>
        Should.Throw<FormatException>(() => Read(content));
}
